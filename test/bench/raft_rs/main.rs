// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

//! Three nodes of raft-rs for test/bench/raw_node.py, which describes the work and the output.

use raft::prelude::*;
use raft::{GetEntriesContext, Result, StorageError};

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

const COMMAND_BYTES: usize = 256;
const COMPACTION_ENTRIES: u64 = 16384;
const RETAINED_ENTRIES: u64 = 4096;

/// Faster than `MemStorage`, because it has no lock and takes entries without cloning them.
struct Log {
    state: HardState,
    entries: Vec<Entry>, // the first one is compacted
}

impl Log {
    fn at(&self, index: u64) -> usize {
        (index - self.entries[0].index) as usize
    }
}

impl Storage for Log {
    fn initial_state(&self) -> Result<RaftState> {
        Ok(RaftState::new(self.state.clone(), ([1, 2, 3], []).into()))
    }
    fn entries(
        &self,
        low: u64,
        high: u64,
        _: impl Into<Option<u64>>,
        _: GetEntriesContext,
    ) -> Result<Vec<Entry>> {
        Ok(self.entries[self.at(low)..self.at(high)].to_vec())
    }
    fn term(&self, index: u64) -> Result<u64> {
        Ok(self.entries[self.at(index)].term)
    }
    fn first_index(&self) -> Result<u64> {
        Ok(self.entries[0].index + 1)
    }
    fn last_index(&self) -> Result<u64> {
        Ok(self.entries[self.entries.len() - 1].index)
    }
    fn snapshot(&self, _: u64, _: u64) -> Result<Snapshot> {
        Err(StorageError::SnapshotTemporarilyUnavailable.into())
    }
}

struct Server {
    raft: RawNode<Log>,
    applied: u64,
    sum: u64,
}

impl Server {
    fn new(id: u64) -> Self {
        // `batch_append` has nothing to merge, because each turn has one proposal.
        let config = Config {
            max_size_per_msg: raft::NO_LIMIT,
            skip_bcast_commit: true,
            ..Config::new(id)
        };
        let log = Log {
            state: HardState::default(),
            entries: vec![Entry::default()],
        };
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        Self {
            raft: RawNode::new(&config, log, &logger).unwrap(),
            applied: 0,
            sum: 0,
        }
    }

    fn apply(&mut self, entries: &[Entry]) {
        for entry in entries.iter().filter(|e| !e.data.is_empty()) {
            let words = u64::from_le_bytes(*entry.data.first_chunk().unwrap())
                + u64::from_le_bytes(*entry.data.last_chunk().unwrap());
            self.applied += 1;
            self.sum = self.sum.wrapping_add(self.applied * words);
            if self.applied % COMPACTION_ENTRIES == 0 {
                let log = self.raft.mut_store();
                log.entries.drain(..log.at(entry.index - RETAINED_ENTRIES));
            }
        }
    }

    /// Returns the messages to send.
    fn flush(&mut self) -> Vec<Message> {
        let mut ready = self.raft.ready();
        let log = self.raft.mut_store();
        log.entries.append(&mut ready.take_entries());
        if let Some(state) = ready.hs() {
            log.state = state.clone();
        }
        self.apply(ready.committed_entries());
        let messages = if ready.messages().is_empty() {
            ready.take_persisted_messages()
        } else {
            ready.take_messages()
        };
        // Unlike `advance`, this leaves further work to the next turn.
        let number = ready.number();
        self.raft.advance_append_async(ready);
        self.raft.on_persist_ready(number);
        self.raft.advance_apply();
        messages
    }
}

fn fill(command: &mut [u8], number: u64) {
    *command.first_chunk_mut().unwrap() = number.to_le_bytes();
    *command.last_chunk_mut().unwrap() = number.to_le_bytes();
}

/// Entries share the buffer of their proposal or message.
#[cfg(feature = "protobuf-codec")]
mod codec {
    use super::*;
    use protobuf::{CodedInputStream, CodedOutputStream, Message as _};

    pub fn commands(first: u64, count: u64) -> impl Iterator<Item = bytes::Bytes> {
        let mut all = vec![0; count as usize * COMMAND_BYTES];
        for (command, number) in all.chunks_exact_mut(COMMAND_BYTES).zip(first..) {
            fill(command, number);
        }
        let mut all = bytes::Bytes::from(all);
        (0..count).map(move |_| all.split_to(COMMAND_BYTES))
    }

    pub fn encode_and_decode(message: &Message, _: &mut Vec<u8>) -> Message {
        let mut wire = Vec::with_capacity(message.compute_size() as usize);
        let mut out = CodedOutputStream::vec(&mut wire);
        message.write_to_with_cached_sizes(&mut out).unwrap();
        out.flush().unwrap();
        drop(out);
        let mut decoded = Message::default();
        decoded.set_entries(Vec::with_capacity(message.entries.len()).into());
        decoded
            .merge_from(&mut CodedInputStream::from_carllerche_bytes(&wire.into()))
            .unwrap();
        decoded
    }
}

/// Each entry owns its bytes, so all messages can use one buffer.
#[cfg(feature = "prost-codec")]
mod codec {
    use super::*;
    use prost::Message as _;

    pub fn commands(first: u64, count: u64) -> impl Iterator<Item = Vec<u8>> {
        (first..first + count).map(|number| {
            let mut command = vec![0; COMMAND_BYTES];
            fill(&mut command, number);
            command
        })
    }

    pub fn encode_and_decode(message: &Message, wire: &mut Vec<u8>) -> Message {
        wire.clear();
        message.encode_raw(wire);
        let mut decoded = Message::default();
        decoded.entries.reserve(message.entries.len());
        decoded.merge(&wire[..]).unwrap();
        decoded
    }
}

struct Cluster {
    servers: [Server; 3],
    proposed: u64,
    wire: Vec<u8>,
}

impl Cluster {
    /// Makes one proposal of all commands.
    fn propose(&mut self, count: u64) {
        let entries = codec::commands(self.proposed + 1, count).map(|data| Entry {
            data,
            ..Entry::default()
        });
        self.proposed += count;
        let mut proposal = Message::default();
        proposal.set_msg_type(MessageType::MsgPropose);
        proposal.set_entries(entries.collect());
        self.servers[0].raft.step(proposal).unwrap();
    }

    fn flush(&mut self) {
        for from in 0..3 {
            for message in &self.servers[from].flush() {
                let to = &mut self.servers[message.to as usize - 1];
                to.raft
                    .step(codec::encode_and_decode(message, &mut self.wire))
                    .unwrap();
            }
        }
    }

    fn commits_per_cpu_second(&mut self, width: u64, seconds: f64) -> f64 {
        let (began, before) = (cpu_seconds(), self.proposed);
        loop {
            for _ in 0..COMPACTION_ENTRIES.div_ceil(width) {
                self.propose(width);
                self.flush();
                assert_eq!(self.servers[0].applied + width, self.proposed);
            }
            let used = cpu_seconds() - began;
            if seconds <= used {
                return (self.proposed - before) as f64 / used;
            }
        }
    }
}

fn cpu_seconds() -> f64 {
    let mut time = libc::timespec {
        tv_sec: 0,
        tv_nsec: 0,
    };
    // SAFETY: `time` is valid for writing.
    let status = unsafe { libc::clock_gettime(libc::CLOCK_PROCESS_CPUTIME_ID, &mut time) };
    assert_eq!(status, 0);
    time.tv_sec as f64 + time.tv_nsec as f64 / 1e9
}

fn main() {
    let arguments: Vec<String> = std::env::args().collect();
    assert!(arguments.len() == 3, "usage: raft_rs IN_FLIGHT SECONDS");
    let width = arguments[1].parse().unwrap();
    let seconds: f64 = arguments[2].parse().unwrap();
    let mut cluster = Cluster {
        servers: [1, 2, 3].map(Server::new),
        proposed: 0,
        wire: Vec::new(),
    };
    cluster.servers[0].raft.campaign().unwrap();
    for _ in 0..30 {
        cluster.flush();
    }
    cluster.commits_per_cpu_second(width, seconds / 2.0);
    let rate = cluster.commits_per_cpu_second(width, seconds);
    cluster.propose(1);
    cluster.flush();
    let [a, b, c] = cluster.servers.map(|s| s.sum);
    println!("{rate} {} {a} {b} {c}", cluster.proposed - 1);
}
