package dev.rota.sample;

import java.io.Closeable;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.JChannel;
import org.jgroups.MergeView;
import org.jgroups.Message;
import org.jgroups.Receiver;
import org.jgroups.View;
import org.jgroups.blocks.MessageDispatcher;
import org.jgroups.blocks.RequestHandler;
import org.jgroups.blocks.RequestOptions;
import org.jgroups.blocks.ResponseMode;
import org.jgroups.util.Rsp;
import org.jspecify.annotations.Nullable;

/** This node's group membership, with requests to one member or to all. */
final class Group implements Closeable {
    private static final int FOUND_ALONE_MS = 1;
    private static final int LOOK_FOR_MEMBERS_MS = 3_000;
    private static final long ANSWER_MS = 2_000;
    private static final long REPLICATE_MS = 5_000;

    private final Settings settings;
    private final Handler handler;
    private @Nullable JChannel channel;
    private @Nullable MessageDispatcher dispatcher;
    private @Nullable View view;
    private String clusterId = "";
    private int merges;
    private int viewsSeen;

    /** Handles requests from other members. */
    interface Handler {
        /**
         * Responds to a message. An exception reaches the sender as an error.
         *
         * @param senderIsMember whether this node's view contains the sending process
         */
        byte[] answer(byte[] message, BooleanSupplier senderIsMember) throws Exception;

        /** Called after two partitions have merged and {@link Group#merges()} has been incremented. */
        void merged();
    }

    Group(Settings settings, Handler handler) {
        this.settings = settings;
        this.handler = handler;
    }

    /** Joins the cluster with that id, or founds it. */
    void connect(String id, boolean expectOthers) throws IOException {
        JChannel fresh = Stack.channel(settings, expectOthers ? LOOK_FOR_MEMBERS_MS : FOUND_ALONE_MS);
        MessageDispatcher requests = new MessageDispatcher();
        RequestHandler answers = message -> handler.answer(bytes(message), () -> sees(message.getSrc()));
        requests.setChannel(fresh)
                .setReceiver(new ViewWatch(fresh))
                .setRequestHandler(answers)
                .start();
        synchronized (this) {
            channel = fresh;
            dispatcher = requests;
            clusterId = id;
            view = null;
        }
        try {
            fresh.connect(id);
        } catch (Exception e) {
            close();
            throw new IOException("cannot become a member of cluster " + id + ": " + rootMessage(e), e);
        }
    }

    /** Leaves the group gracefully. */
    @Override
    public void close() {
        JChannel old;
        synchronized (this) {
            old = channel;
            channel = null;
            dispatcher = null;
            view = null;
            notifyAll();
        }
        if (old != null) {
            old.close();
        }
    }

    /** Names of the members, sorted; only this node when it is connected to none. */
    synchronized List<String> members() {
        return view == null
                ? List.of(settings.name())
                : view.getMembers().stream()
                        .map(Stack::nameOf)
                        .distinct()
                        .sorted()
                        .toList();
    }

    /** The member that has been in the group for longest; this node when it is connected to none. */
    synchronized String leader() {
        return view == null ? settings.name() : Stack.nameOf(view.getMembers().get(0));
    }

    /** Id of the cluster it was last connected to. */
    synchronized String clusterId() {
        return clusterId;
    }

    /** The number of partition merges so far. */
    synchronized int merges() {
        return merges;
    }

    /** Waits until a condition on the members holds. */
    synchronized boolean await(BooleanSupplier condition, long withinMs) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(withinMs);
        while (!condition.getAsBoolean()) {
            long leftMs = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
            if (leftMs <= 0) {
                return false;
            }
            wait(leftMs);
        }
        return true;
    }

    /** Sends a request to the named member. */
    byte[] ask(String member, byte[] message) throws IOException {
        Address target = address(member).orElseThrow(() -> new IOException(member + " is not a member"));
        try {
            byte[] answer = connected().sendMessage(new BytesMessage(target, message), options(REPLICATE_MS));
            return answer == null ? new byte[0] : answer;
        } catch (Exception e) {
            throw new IOException(member + " did not apply the request: " + rootMessage(e), e);
        }
    }

    /**
     * Sends a request and waits until every member of the final view has replied. Includes members that join meanwhile, and does not wait
     * for those that leave.
     *
     * @param enough decides from the member names whether their replies suffice
     */
    void askAll(byte[] message, Predicate<List<String>> enough) throws IOException, InterruptedException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(REPLICATE_MS);
        Set<Address> answered = new HashSet<>();
        while (true) {
            int seen = viewsSeen();
            List<String> members = members();
            Set<Address> missing = others(answered);
            if (missing.isEmpty() && enough.test(members) && seen == viewsSeen()) {
                return;
            }
            if (System.nanoTime() - end > 0) {
                throw new IOException("not all members applied the request; missing: "
                        + missing.stream().map(Stack::nameOf).sorted().toList() + " of " + members);
            }
            Set<Address> now = missing.isEmpty() ? Set.of() : cast(missing, message);
            answered.addAll(now);
            if (now.isEmpty()) {
                await(() -> seen != viewsSeen(), ANSWER_MS / 20);
            }
        }
    }

    /** Sends a request to every member once, and returns whether all succeeded. */
    boolean allAnswer(byte[] message) {
        try {
            Set<Address> asked = others(Set.of());
            return cast(asked, message).containsAll(asked);
        } catch (IOException noLongerConnected) {
            return false;
        }
    }

    private Set<Address> cast(Collection<Address> targets, byte[] message) throws IOException {
        Set<Address> answered = new HashSet<>();
        try {
            RequestOptions options = options(ANSWER_MS).anycasting(true);
            Map<Address, Rsp<byte[]>> answers =
                    connected().castMessage(List.copyOf(targets), new BytesMessage(null, message), options);
            answers.forEach((from, answer) -> {
                if (answer.wasReceived() && !answer.hasException()) {
                    answered.add(from);
                }
            });
            return answered;
        } catch (Exception e) {
            throw new IOException("cannot reach the other members: " + rootMessage(e), e);
        }
    }

    private synchronized int viewsSeen() {
        return viewsSeen;
    }

    private synchronized Set<Address> others(Set<Address> without) {
        Set<Address> others = new HashSet<>();
        if (view != null && channel != null) {
            others.addAll(view.getMembers());
            others.remove(channel.getAddress());
            others.removeAll(without);
        }
        return others;
    }

    private synchronized Optional<Address> address(String member) {
        return view == null
                ? Optional.empty()
                : view.getMembers().stream()
                        .filter(a -> Stack.nameOf(a).equals(member))
                        .reduce((older, newer) -> newer);
    }

    private synchronized MessageDispatcher connected() throws IOException {
        if (dispatcher == null) {
            throw new IOException("this node is not connected to a cluster");
        }
        return dispatcher;
    }

    private synchronized boolean sees(Address address) {
        return view != null && view.containsMember(address);
    }

    private static byte[] bytes(Message message) {
        int from = message.getOffset();
        return Arrays.copyOfRange(message.getArray(), from, from + message.getLength());
    }

    /** Out of band: requests of one sender do not wait for each other; stamps decide about the order of writes. */
    private static RequestOptions options(long timeoutMs) {
        return new RequestOptions(ResponseMode.GET_ALL, timeoutMs).setFlags(Message.Flag.OOB);
    }

    private static String rootMessage(Throwable e) {
        Throwable root = e;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return String.valueOf(root.getMessage());
    }

    private final class ViewWatch implements Receiver {
        private final JChannel watched;

        ViewWatch(JChannel watched) {
            this.watched = watched;
        }

        @Override
        public void viewAccepted(View newView) {
            synchronized (Group.this) {
                if (channel != watched) {
                    return;
                }
                view = newView;
                viewsSeen++;
                merges += newView instanceof MergeView ? 1 : 0;
                Group.this.notifyAll();
            }
            if (newView instanceof MergeView) {
                handler.merged();
            }
        }
    }
}
