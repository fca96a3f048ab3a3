// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Three nodes of etcd/raft for test/bench/raw_node.py, which describes the work and the output.
package main

import (
	"encoding/binary"
	"fmt"
	"io"
	"log"
	"math"
	"os"
	"slices"
	"strconv"
	"syscall"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

const (
	commandBytes      = 256
	compactionEntries = 16384
	retainedEntries   = 4096
)

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

// storage is faster than raft.MemoryStorage, because it has no lock and reuses its array.
type storage struct {
	state   pb.HardState
	entries []pb.Entry // the first one is compacted
}

func (s *storage) at(index uint64) uint64      { return index - s.entries[0].Index }
func (s *storage) FirstIndex() (uint64, error) { return s.entries[0].Index + 1, nil }
func (s *storage) LastIndex() (uint64, error)  { return s.entries[len(s.entries)-1].Index, nil }

func (s *storage) Term(index uint64) (uint64, error) { return s.entries[s.at(index)].Term, nil }

func (s *storage) InitialState() (pb.HardState, pb.ConfState, error) {
	return s.state, pb.ConfState{Voters: []uint64{1, 2, 3}}, nil
}

func (s *storage) Entries(low, high, _ uint64) ([]pb.Entry, error) {
	return slices.Clip(s.entries[s.at(low):s.at(high)]), nil
}

func (s *storage) Snapshot() (pb.Snapshot, error) {
	return pb.Snapshot{}, raft.ErrSnapshotTemporarilyUnavailable
}

type server struct {
	raft         *raft.RawNode
	log          storage
	applied, sum uint64
}

func (s *server) apply(entries []pb.Entry) {
	var base uint64
	for i := range entries {
		data := entries[i].Data
		if len(data) == 0 {
			continue
		}
		s.applied++
		s.sum += s.applied *
			(binary.LittleEndian.Uint64(data) + binary.LittleEndian.Uint64(data[len(data)-8:]))
		if s.applied%compactionEntries == 0 {
			base = entries[i].Index - retainedEntries
		}
	}
	if base != 0 {
		s.log.entries = slices.Delete(s.log.entries, 0, int(s.log.at(base)))
	}
}

type cluster struct {
	servers  [3]server
	proposed uint64
	wire     []byte
	entries  []pb.Entry // reused, because Step copies them
}

func newCluster() *cluster {
	c := &cluster{wire: make([]byte, 1<<20)}
	for i := range c.servers {
		s := &c.servers[i]
		s.log.entries = []pb.Entry{{}}
		s.raft = must(raft.NewRawNode(&raft.Config{
			ID: uint64(i + 1), ElectionTick: 10, HeartbeatTick: 1, Storage: &s.log,
			MaxSizePerMsg: math.MaxUint64, MaxInflightMsgs: 256,
			Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)}}))
	}
	check(c.servers[0].raft.Campaign())
	for range 30 {
		c.flush()
	}
	return c
}

// propose makes one proposal of all commands, which share one allocation.
func (c *cluster) propose(count uint64) {
	entries := c.entries[:0]
	for command := range slices.Chunk(make([]byte, count*commandBytes), commandBytes) {
		c.proposed++
		binary.LittleEndian.PutUint64(command, c.proposed)
		binary.LittleEndian.PutUint64(command[commandBytes-8:], c.proposed)
		entries = append(entries, pb.Entry{Data: command})
	}
	check(c.servers[0].raft.Step(pb.Message{Type: pb.MsgProp, From: 1, Entries: entries}))
	c.entries = entries
}

func (c *cluster) send(m *pb.Message) {
	size := must(m.MarshalToSizedBuffer(c.wire))
	decoded := pb.Message{Entries: c.entries[:0]}
	check(decoded.Unmarshal(c.wire[len(c.wire)-size:]))
	check(c.servers[m.To-1].raft.Step(decoded))
}

func (c *cluster) flush() {
	for i := range c.servers {
		s := &c.servers[i]
		ready := s.raft.Ready()
		s.log.entries = append(s.log.entries, ready.Entries...)
		if !raft.IsEmptyHardState(ready.HardState) {
			s.log.state = ready.HardState
		}
		for j := range ready.Messages {
			// New entries carry the commit index, so this does what skip_bcast_commit does in
			// raft-rs. It halves the messages.
			m := &ready.Messages[j]
			if m.Type != pb.MsgApp || len(m.Entries) != 0 || len(ready.Entries) == 0 {
				c.send(m)
			}
		}
		s.apply(ready.CommittedEntries)
		s.raft.Advance(ready)
	}
}

func cpuSeconds() float64 {
	var usage syscall.Rusage
	check(syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	return float64(usage.Utime.Nano()+usage.Stime.Nano()) / 1e9
}

func (c *cluster) commitsPerCPUSecond(width uint64, seconds float64) float64 {
	began, before := cpuSeconds(), c.proposed
	for {
		for n := uint64(0); n < compactionEntries; n += width {
			c.propose(width)
			c.flush()
			if c.servers[0].applied+width != c.proposed {
				log.Fatal("a turn did not commit its commands")
			}
		}
		if used := cpuSeconds() - began; seconds <= used {
			return float64(c.proposed-before) / used
		}
	}
}

func main() {
	if len(os.Args) != 3 {
		log.Fatal("usage: etcd_raft IN_FLIGHT SECONDS")
	}
	width := must(strconv.ParseUint(os.Args[1], 10, 64))
	seconds := must(strconv.ParseFloat(os.Args[2], 64))
	c := newCluster()
	c.commitsPerCPUSecond(width, seconds/2)
	rate := c.commitsPerCPUSecond(width, seconds)
	c.propose(1)
	c.flush()
	fmt.Println(rate, c.proposed-1, c.servers[0].sum, c.servers[1].sum, c.servers[2].sum)
}
