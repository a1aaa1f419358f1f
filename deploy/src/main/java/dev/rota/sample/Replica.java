package dev.rota.sample;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Replicates this node's data with the other members.
 *
 * <p>A write is applied locally, then by every member, and is acknowledged once all members of the final view have replied. A joining node
 * greets every member, and each replies once it sees that node. Only then does the node request all entries, so every write is either in
 * that snapshot or sent to it.
 */
final class Replica implements Group.Handler {
    private static final long MEET_MS = 45_000;
    private static final long RETRY_MS = 100;
    private static final long MERGE_MS = 15_000;
    private static final long SEEN_MS = 5_000;
    private static final long LEASE_MS = 1_000;

    private final Settings settings;
    private final Store store;
    private final Group group;
    private final Lease lease;
    private final OrderToLeave orderToLeave;

    /** Handles another member's request to leave the cluster. */
    interface OrderToLeave {
        /** Starts leaving, or returns the reason for refusing. */
        Optional<String> leave(String askedBy);
    }

    Replica(Settings settings, Store store, OrderToLeave orderToLeave) {
        this.settings = settings;
        this.store = store;
        this.orderToLeave = orderToLeave;
        this.group = new Group(settings, this);
        this.lease = new Lease(settings, group);
    }

    /** Renews this node's lease in an endless loop. */
    void keepServing() throws InterruptedException {
        lease.keep();
    }

    boolean mayServe() {
        return lease.isValid();
    }

    List<String> members() {
        return group.members();
    }

    String leader() {
        return group.leader();
    }

    boolean isAlone() {
        return group.members().equals(List.of(settings.name()));
    }

    /** Founds a new cluster. */
    void found(String clusterId) throws IOException {
        group.connect(clusterId, false);
    }

    /** Joins the cluster, waits for the peer if one is given, and copies the other members' data. */
    void enter(String clusterId, Optional<String> peer) throws IOException, InterruptedException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(MEET_MS);
        while (true) {
            try {
                group.connect(clusterId, peer.isPresent());
                // A node that is not admitted at once forms its own cluster of the same name, and the others merge with
                // it. If it left during the merge, they would wait for it and block all joins, including its own.
                if (peer.isPresent() && !group.await(() -> group.members().contains(peer.get()), MERGE_MS)) {
                    throw new IOException(peer.get() + " was not found in the cluster");
                }
                exchange();
                return;
            } catch (IOException e) {
                group.close();
                if (System.nanoTime() - end > 0) {
                    throw e;
                }
                TimeUnit.MILLISECONDS.sleep(RETRY_MS);
            }
        }
    }

    /** Leaves the group gracefully. */
    void quit() {
        group.close();
    }

    /** The newest acknowledged value. */
    Optional<String> read(String key) throws IOException, InterruptedException {
        awaitLease();
        return store.get(key);
    }

    /** Applies a client's write, and returns once all members have it. */
    void write(String key, Optional<String> value) throws IOException, InterruptedException {
        awaitLease();
        Entry entry = store.write(key, value, settings.name());
        group.askAll(Request.of(Request.Kind.APPLY, Entry.encode(List.of(entry))), lease::onlyServedBy);
    }

    private void awaitLease() throws IOException, InterruptedException {
        if (!lease.await(LEASE_MS)) {
            throw new IOException("the members do not see each other");
        }
    }

    /** Asks a member to leave, and returns its refusal, if any. No reply is not a refusal, because the member may leave before replying. */
    Optional<String> askToLeave(String member, String askedBy) {
        try {
            String refusal = Request.text(group.ask(member, Request.of(Request.Kind.LEAVE, askedBy)));
            return refusal.isEmpty() ? Optional.empty() : Optional.of(refusal);
        } catch (IOException noAnswer) {
            return Optional.empty();
        }
    }

    /** Waits until a member has gone. */
    boolean awaitGone(String member, long withinMs) throws InterruptedException {
        return group.await(() -> !group.members().contains(member), withinMs);
    }

    @Override
    public byte[] answer(byte[] message, BooleanSupplier senderIsMember) throws IOException, InterruptedException {
        Request request = Request.read(message);
        return switch (request.kind()) {
            case APPLY -> {
                store.apply(Entry.decode(request.body()));
                if (!lease.onlyServedBy(group.members())) {
                    throw new IOException("a node that " + settings.name() + " no longer sees may still serve");
                }
                yield new byte[0];
            }
            case HELLO -> {
                if (!group.await(senderIsMember, SEEN_MS)) {
                    throw new IOException(settings.name() + " does not see " + request.text());
                }
                yield new byte[0];
            }
            case CONFIRM -> {
                List<String> names = List.of(request.text().split(" ", -1));
                lease.confirm(names.get(0), names.subList(1, names.size()));
                yield new byte[0];
            }
            case SNAPSHOT -> Entry.encode(store.snapshot());
            case LEAVE -> Request.bytes(orderToLeave.leave(request.text()).orElse(""));
        };
    }

    /** After a partition has healed, exchanges data with the other side. */
    @Override
    public void merged() {
        Background.run(() -> {
            int merges = group.merges();
            while (!hasExchanged()) {
                TimeUnit.MILLISECONDS.sleep(RETRY_MS);
            }
            lease.caughtUp(merges);
        });
    }

    private boolean hasExchanged() throws InterruptedException {
        try {
            exchange();
            return true;
        } catch (IOException changedMeanwhile) {
            return false;
        }
    }

    private void exchange() throws IOException, InterruptedException {
        List<Entry> own = store.snapshot();
        group.askAll(Request.of(Request.Kind.HELLO, settings.name()), members -> true);
        for (String other : group.members()) {
            if (!other.equals(settings.name())) {
                store.apply(Entry.decode(group.ask(other, Request.of(Request.Kind.SNAPSHOT, ""))));
            }
        }
        if (!own.isEmpty()) {
            group.askAll(Request.of(Request.Kind.APPLY, Entry.encode(own)), members -> true);
        }
    }
}
