// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Aeron Cluster under the load of test/bench/service.cpp: 256-byte writes, WIDTH in flight.
//   Load node ID PORT_BASE DIRECTORY        one member, which syncs its log
//   Load client PORT_BASE SECONDS WIDTH...  prints the rate, and p50 and p99 in microseconds
// -Didle=yield|backoff|park chooses what idle threads do. -Dmemory names a directory in memory.
// With one shared thread for the driver and one for the archive, it needs the fewest cores.
import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.cluster.ClusteredMediaDriver;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.logbuffer.Header;
import io.aeron.samples.cluster.ClusterConfig;
import java.io.File;
import java.util.Arrays;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.*;

public class Load {
    static final List<String> HOSTS = List.of("127.0.0.1", "127.0.0.1", "127.0.0.1");
    static final String MEMORY = System.getProperty("memory");

    static IdleStrategy idle() {
        switch (System.getProperty("idle", "yield")) {
            case "backoff": return new BackoffIdleStrategy(1, 1, 1_000, 1_000_000);
            case "park": return new SleepingIdleStrategy(20_000);
            default: return new YieldingIdleStrategy();
        }
    }

    /** Answers each write with its first eight bytes, the time at which it was sent. */
    static class Echo implements ClusteredService {
        Cluster cluster;
        public void onStart(Cluster c, Image snapshot) { cluster = c; }
        public void onSessionMessage(
                ClientSession s, long t, DirectBuffer b, int at, int n, Header h) {
            while (s != null && s.offer(b, at, 8) < 0 && !s.isClosing())
                cluster.idleStrategy().idle();
        }
        public void onSessionOpen(ClientSession s, long t) {}
        public void onSessionClose(ClientSession s, long t, CloseReason r) {}
        public void onTimerEvent(long id, long t) {}
        public void onTakeSnapshot(ExclusivePublication p) {}
        public void onRoleChange(Cluster.Role r) {}
        public void onTerminate(Cluster c) {}
    }

    static void node(int id, int base, String dir) throws Exception {
        var c = ClusterConfig.create(0, id, HOSTS, HOSTS, base, new File(dir), new Echo());
        c.aeronDirectoryName(MEMORY + "/" + id);
        c.errorHandler(Throwable::printStackTrace);
        c.mediaDriverContext().threadingMode(ThreadingMode.SHARED).sharedIdleStrategy(idle())
            .mtuLength(8192).initialWindowLength(2 << 20).socketRcvbufLength(2 << 20)
            .socketSndbufLength(2 << 20).dirDeleteOnStart(true);
        c.archiveContext().threadingMode(ArchiveThreadingMode.SHARED)
            .idleStrategySupplier(Load::idle).fileSyncLevel(1).catalogFileSyncLevel(1);
        c.consensusModuleContext().ingressChannel("aeron:udp?term-length=16m")
            .idleStrategySupplier(Load::idle).fileSyncLevel(1).ingressFragmentLimit(1024);
        c.clusteredServiceContext().idleStrategySupplier(Load::idle).logFragmentLimit(1024);
        ClusteredMediaDriver.launch(
            c.mediaDriverContext(), c.archiveContext(), c.consensusModuleContext());
        ClusteredServiceContainer.launch(c.clusteredServiceContext());
        Thread.sleep(600_000);
        System.exit(0);
    }

    static long[] samples = new long[20_000_000];
    static int done, inFlight;

    static void client(int base, double seconds, int[] widths) {
        var d = MediaDriver.launch(new MediaDriver.Context().threadingMode(ThreadingMode.SHARED)
            .sharedIdleStrategy(idle()).aeronDirectoryName(MEMORY + "/client")
            .mtuLength(8192).initialWindowLength(2 << 20).socketRcvbufLength(2 << 20)
            .socketSndbufLength(2 << 20).dirDeleteOnStart(true).dirDeleteOnShutdown(true));
        var cluster = AeronCluster.connect(new AeronCluster.Context()
            .egressListener((session, t, b, at, n, h) -> {
                samples[done++] = System.nanoTime() - b.getLong(at);
                inFlight--;
            })
            .messageTimeoutNs(60_000_000_000L).aeronDirectoryName(d.aeronDirectoryName())
            .egressChannel("aeron:udp?endpoint=127.0.0.1:0")
            .ingressChannel("aeron:udp?term-length=16m")
            .ingressEndpoints(ClusterConfig.ingressEndpoints(
                HOSTS, base, ClusterConfig.CLIENT_FACING_PORT_OFFSET)));
        var message = new UnsafeBuffer(new byte[256]);
        var idle = idle();
        for (int round = -1; round < widths.length; round++) { // the first one warms the JIT up
            int width = round < 0 ? 256 : widths[round];
            double time = round < 0 ? 12 : seconds;
            long end = System.nanoTime() + (long) (time * 1e9);
            done = 0;
            while (System.nanoTime() < end) {
                for (; inFlight < width; inFlight++) {
                    message.putLong(0, System.nanoTime());
                    if (cluster.offer(message, 0, 256) < 0) break;
                }
                idle.idle(cluster.pollEgress());
            }
            int n = done;
            while (inFlight > 0 && System.nanoTime() < end + 5_000_000_000L)
                idle.idle(cluster.pollEgress());
            Arrays.sort(samples, 0, n);
            if (round >= 0 && n > 0)
                System.out.printf("result %d %.0f %d %d%n", width, n / time,
                    samples[n / 2] / 1000, samples[(int) (n * 0.99)] / 1000);
        }
        cluster.close();
        d.close();
    }

    public static void main(String[] a) throws Exception {
        if (a[0].equals("node")) node(Integer.parseInt(a[1]), Integer.parseInt(a[2]), a[3]);
        else client(Integer.parseInt(a[1]), Double.parseDouble(a[2]),
            Arrays.stream(a, 3, a.length).mapToInt(Integer::parseInt).toArray());
    }
}
