package dev.rota.agent.action.proxy;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.OutputExpectations;
import dev.rota.contract.protocol.StepCode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;

/** A client for HAProxy's runtime API. Uses one connection per command, because HAProxy closes it after responding. */
final class HaproxySocket implements HaproxyAdmin {
    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final int MAX_ANSWER = 4 * 1024 * 1024;

    private final String address;
    private final Deadline deadline;

    /** Creates a client for {@code host:port} or a Unix socket path. */
    HaproxySocket(String address, Deadline deadline) {
        this.address = address;
        this.deadline = deadline;
    }

    @Override
    public void setState(String backend, String server, String state) throws ActionFailure, IOException {
        execute("set server " + backend + "/" + server + " state " + state);
    }

    @Override
    public void closeSessions(String backend, String server) throws ActionFailure, IOException {
        execute("shutdown sessions server " + backend + "/" + server);
    }

    @Override
    public String statistics() throws ActionFailure, IOException {
        return query("show stat");
    }

    /** Runs a command for which HAProxy returns nothing on success, and an error message otherwise. */
    void execute(String command) throws ActionFailure, IOException {
        String answer = query(command).strip();
        boolean refused = answer.toLowerCase(Locale.ROOT).contains("permission denied");
        if (!answer.isEmpty()) {
            throw new ActionFailure(
                    StepCode.UNEXPECTED_OUTPUT,
                    "haproxy refused '" + command + "': " + OutputExpectations.excerpt(answer)
                            + (refused ? " (its stats socket needs 'level admin')" : ""),
                    answer);
        }
    }

    /** Runs a command and returns HAProxy's response. */
    String query(String command) throws ActionFailure, IOException {
        Deadline end = Deadline.in(deadline.remaining(LIMIT).plusMillis(100), deadline.clock());
        boolean file = address.startsWith("/");
        try (SocketChannel channel = file ? SocketChannel.open(StandardProtocolFamily.UNIX) : SocketChannel.open();
                Selector selector = Selector.open()) {
            if (file) {
                channel.connect(UnixDomainSocketAddress.of(address));
            } else {
                channel.socket().connect(place(), (int) end.remaining().toMillis() + 1);
            }
            channel.write(ByteBuffer.wrap((command + "\n").getBytes(StandardCharsets.UTF_8)));
            channel.configureBlocking(false);
            channel.register(selector, SelectionKey.OP_READ);
            return answer(channel, selector, end, command);
        } catch (IOException e) {
            throw new ActionFailure(
                    StepCode.HTTP_STATUS,
                    "cannot send '" + command + "' to haproxy at " + address + ": " + e.getMessage());
        }
    }

    private SocketAddress place() throws ActionFailure {
        int colon = address.lastIndexOf(':');
        try {
            return new InetSocketAddress(
                    address.substring(0, Math.max(0, colon)).replaceAll("^\\[|]$", ""),
                    Integer.parseInt(address.substring(colon + 1)));
        } catch (IllegalArgumentException e) {
            throw new ActionFailure(
                    StepCode.BAD_REQUEST,
                    "'" + address + "' is neither host:port nor the path of a socket (" + e + ")");
        }
    }

    private static String answer(SocketChannel channel, Selector selector, Deadline end, String command)
            throws IOException {
        ByteBuffer all = ByteBuffer.allocate(64 * 1024);
        while (true) {
            selector.select(end.remaining().toMillis() + 1);
            selector.selectedKeys().clear();
            if (channel.read(all) < 0) {
                return new String(all.array(), 0, all.position(), StandardCharsets.UTF_8);
            }
            if (end.passed()) {
                throw new IOException("timed out");
            }
            if (!all.hasRemaining()) {
                if (all.capacity() >= MAX_ANSWER) {
                    throw new IOException("the answer to '" + command + "' is longer than " + MAX_ANSWER + " bytes");
                }
                all = ByteBuffer.allocate(2 * all.capacity()).put(all.flip());
            }
        }
    }
}
