// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// One dragonboat host and its callers, for test/bench/groups.py:
//
//	dragonboat_server ID DIRECTORY ADDRESS,ADDRESS,...
//
// It is the counterpart of test/servers/groups/server.cpp, and has those of its commands that the
// comparison needs. The one difference: every host must get the command `create`.
package main

import (
	"bufio"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"io"
	"math/bits"
	"math/rand"
	"os"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lni/dragonboat/v4"
	"github.com/lni/dragonboat/v4/config"
	"github.com/lni/dragonboat/v4/logger"
	"github.com/lni/dragonboat/v4/statemachine"
)

const (
	commandBytes = 256
	pause        = 10 * time.Millisecond
	loadTimeout  = 10 * time.Second
	// A write that is forwarded to a dead leader fails only by its timeout.
	failoverTimeout = 300 * time.Millisecond
)

// One worker and one log database let all groups share each sync. On two cores that is faster than
// the default of 16. The log store is the default one, Pebble, which syncs each batch.
func hostConfig(directory, address string) config.NodeHostConfig {
	expert := config.GetDefaultExpertConfig()
	expert.Engine.ExecShards = 1
	expert.Engine.CommitShards = 1
	expert.Engine.ApplyShards = 1
	expert.LogDB.Shards = 1
	return config.NodeHostConfig{
		NodeHostDir: directory, RaftAddress: address, RTTMillisecond: 100, Expert: expert}
}

// The timeouts are quorate's defaults: 100 ms for heartbeats, and 1 s for elections. Unlike
// quorate, dragonboat is spared all snapshots.
func replicaConfig(group, id uint64) config.Config {
	return config.Config{ShardID: group, ReplicaID: id, HeartbeatRTT: 1, ElectionRTT: 10,
		CheckQuorum: true, PreVote: true, Quiesce: true}
}

func require(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, "dragonboat_server:", err)
		os.Exit(1)
	}
}

// The result of a command is its position among all commands, from 1.
type ledger struct{ count uint64 }

func newLedger(uint64, uint64) statemachine.IStateMachine { return &ledger{} }

func (l *ledger) Update(statemachine.Entry) (statemachine.Result, error) {
	l.count++
	return statemachine.Result{Value: l.count}, nil
}

func (l *ledger) SaveSnapshot(
	out io.Writer, _ statemachine.ISnapshotFileCollection, _ <-chan struct{}) error {
	return binary.Write(out, binary.LittleEndian, l.count)
}

func (l *ledger) RecoverFromSnapshot(
	in io.Reader, _ []statemachine.SnapshotFile, _ <-chan struct{}) error {
	return binary.Read(in, binary.LittleEndian, &l.count)
}

func (l *ledger) Lookup(any) (any, error) { return l.count, nil }
func (l *ledger) Close() error            { return nil }

type server struct {
	id        uint64
	members   map[uint64]dragonboat.Target
	host      *dragonboat.NodeHost
	groups    []uint64
	callers   sync.WaitGroup
	isLoading atomic.Bool
	counting  sync.Mutex // guards the two maps while there are callers
	outcomes  map[string]uint64
	latencies map[uint64]uint64
}

// open starts the host, and the replicas that its directory has.
func open(id uint64, directory string, addresses []string) *server {
	s := &server{id: id, members: map[uint64]dragonboat.Target{},
		outcomes: map[string]uint64{}, latencies: map[uint64]uint64{}}
	for i, address := range addresses {
		s.members[uint64(i+1)] = address
	}
	var err error
	s.host, err = dragonboat.NewNodeHost(hostConfig(directory, s.members[id]))
	require(err)
	for _, stored := range s.host.GetNodeHostInfo(dragonboat.NodeHostInfoOption{}).LogInfo {
		s.startReplica(stored.ShardID)
	}
	return s
}

func (s *server) startReplica(group uint64) {
	require(s.host.StartReplica(s.members, false, newLedger, replicaConfig(group, s.id)))
	s.groups = append(s.groups, group)
}

func (s *server) run(name string, number uint64) any {
	switch name {
	case "status":
		led, leaderless := s.leaders()
		return map[string]int{
			"groups": len(s.groups), "leading": len(led), "leaderless": leaderless, "stopped": 0}
	case "finish":
		s.isLoading.Store(false)
		s.callers.Wait()
		return take(&s.outcomes)
	case "latencies":
		return take(&s.latencies)
	case "create":
		for group := uint64(1); group <= number; group++ {
			s.startReplica(group)
		}
	case "write_all":
		s.writeAll()
	case "load_led":
		s.loadLed(number)
	default:
		require(fmt.Errorf("there is no command %s", name))
	}
	return nil
}

func take[Key comparable](counts *map[Key]uint64) map[Key]uint64 {
	taken := *counts
	*counts = map[Key]uint64{}
	return taken
}

func (s *server) leaders() (led []uint64, leaderless int) {
	for _, group := range s.groups {
		leader, _, isKnown, err := s.host.GetLeaderID(group)
		require(err)
		if !isKnown {
			leaderless++
		} else if leader == s.id {
			led = append(led, group)
		}
	}
	return led, leaderless
}

// writeAll returns when each group has acknowledged a write.
func (s *server) writeAll() {
	for _, group := range s.groups {
		s.callers.Add(1)
		go func(group uint64) {
			defer s.callers.Done()
			for !s.write(group, failoverTimeout) {
				time.Sleep(pause)
			}
		}(group)
	}
	s.callers.Wait()
}

// loadLed keeps `width` writes to random groups of this leader in flight until `finish`.
func (s *server) loadLed(width uint64) {
	led, _ := s.leaders()
	s.isLoading.Store(len(led) != 0)
	for i := uint64(0); i < width; i++ {
		s.callers.Add(1)
		go func(random *rand.Rand) {
			defer s.callers.Done()
			for s.isLoading.Load() {
				began := time.Now()
				if s.write(led[random.Intn(len(led))], loadTimeout) {
					s.count("acknowledged", time.Since(began))
				} else {
					s.count("unacknowledged", 0)
					time.Sleep(pause)
				}
			}
		}(rand.New(rand.NewSource(int64(i))))
	}
}

var command = []byte(strings.Repeat("x", commandBytes))

// write returns whether the command was applied. Propose copies it.
func (s *server) write(group uint64, timeout time.Duration) bool {
	request, err := s.host.Propose(s.host.GetNoOPSession(group), command, timeout)
	if err != nil {
		return false
	}
	defer request.Release()
	result := <-request.AppliedC()
	return result.Completed()
}

func (s *server) count(outcome string, latency time.Duration) {
	s.counting.Lock()
	defer s.counting.Unlock()
	s.outcomes[outcome]++
	if latency != 0 {
		microseconds := uint64(latency.Microseconds())
		dropped := bits.Len64(microseconds >> 6) // keeps the six highest bits
		s.latencies[microseconds>>dropped<<dropped]++
	}
}

func main() {
	if len(os.Args) != 4 {
		require(fmt.Errorf("give an id, a directory and the addresses of all hosts"))
	}
	id, err := strconv.ParseUint(os.Args[1], 10, 64)
	require(err)
	answers := json.NewEncoder(os.Stdout)
	for _, name := range []string{
		"config", "dragonboat", "logdb", "pebblekv", "raft", "raftpb", "rsm", "transport"} {
		logger.GetLogger(name).SetLevel(logger.CRITICAL)
	}
	s := open(id, os.Args[2], strings.Split(os.Args[3], ","))
	require(answers.Encode(nil))
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var name string
		var number uint64
		_, _ = fmt.Sscan(lines.Text(), &name, &number) // the number is optional
		require(answers.Encode(s.run(name, number)))
	}
}
