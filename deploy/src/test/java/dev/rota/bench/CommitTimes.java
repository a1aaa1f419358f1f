package dev.rota.bench;

import dev.rota.coordinator.journal.JournalPeers;
import dev.rota.coordinator.journal.RaftJournal;
import dev.rota.coordinator.port.JournalException;
import dev.rota.coordinator.security.Authority;
import dev.rota.coordinator.security.Credentials;
import dev.rota.coordinator.security.PeerTls;
import dev.rota.demo.Ports;
import dev.rota.demo.Until;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** How long an entry takes to be committed by journals that do nothing else, one entry after the other; all in this process. */
final class CommitTimes implements AutoCloseable {
    private static final int WARM_UP = 500;
    private static final Duration LEADER_WITHIN = Duration.ofSeconds(30);

    private final List<RaftJournal> journals;
    private final RaftJournal leader;
    private final byte[] entry;

    private CommitTimes(List<RaftJournal> journals, RaftJournal leader, byte[] entry) {
        this.journals = journals;
        this.leader = leader;
        this.entry = entry;
    }

    /** Starts the journal of that many members, and has it commit until it is as quick as it gets. */
    static CommitTimes begin(Path directory, int members, byte[] entry)
            throws IOException, InterruptedException, JournalException {
        List<RaftJournal> journals = members == 1
                ? List.of(new RaftJournal(directory.resolve("alone"), "alone", Optional.empty()))
                : replicated(directory, members);
        try {
            for (RaftJournal journal : journals) {
                journal.start(new Silent());
            }
            CommitTimes times = new CommitTimes(journals, leader(journals), entry);
            times.measure(WARM_UP);
            return times;
        } catch (IOException | InterruptedException | JournalException | RuntimeException e) {
            journals.forEach(RaftJournal::close);
            throw e;
        }
    }

    /** Nanoseconds of each of {@code count} commits, in their order. */
    List<Long> measure(int count) {
        List<Long> took = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            long start = System.nanoTime();
            leader.append(entry).toCompletableFuture().join();
            took.add(System.nanoTime() - start);
        }
        return took;
    }

    @Override
    public void close() {
        journals.forEach(RaftJournal::close);
    }

    private static RaftJournal leader(List<RaftJournal> journals) throws IOException, InterruptedException {
        Until.holds(
                "one of the journals leads",
                LEADER_WITHIN,
                () -> journals.stream().anyMatch(RaftJournal::leader));
        return journals.stream().filter(RaftJournal::leader).findFirst().orElseThrow();
    }

    private static List<RaftJournal> replicated(Path directory, int members) throws IOException {
        Authority authority = Authority.init(directory.resolve("ca"), "floor", Instant::now);
        int port = new Ports().block(members);
        SortedMap<String, InetSocketAddress> addresses = new TreeMap<>();
        for (int i = 1; i <= members; i++) {
            addresses.put("j" + i, new InetSocketAddress(InetAddress.getLoopbackAddress(), port + i - 1));
        }
        List<RaftJournal> journals = new ArrayList<>();
        for (String name : addresses.keySet()) {
            Path tls = directory.resolve(name + "-tls");
            authority.issueCoordinator(name, List.of("127.0.0.1")).writeTo(tls);
            JournalPeers peers = new JournalPeers(
                    addresses,
                    PeerTls.context(
                            tls.resolve(Credentials.CA_FILE),
                            tls.resolve(Credentials.CERTIFICATE_FILE),
                            tls.resolve(Credentials.KEY_FILE)),
                    JournalPeers.Detection.NORMAL);
            journals.add(new RaftJournal(directory.resolve(name), name, Optional.of(peers)));
        }
        return journals;
    }
}
