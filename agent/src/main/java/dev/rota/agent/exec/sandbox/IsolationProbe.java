package dev.rota.agent.exec.sandbox;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Proves that a sandbox is isolated. The agent offers a file, a Unix socket and a TCP port, and the sandbox must fail to use them. */
public final class IsolationProbe implements AutoCloseable {
    private static final Path INSIDE = Path.of("/run/rota-isolation-test");
    private static final List<String> NAMESPACES = List.of("net", "mnt", "pid", "ipc");
    private static final int MAX_SOCKET_PATH = 100;

    private final ServerSocketChannel unix = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    private final ServerSocketChannel tcp = ServerSocketChannel.open();

    /** Opens the sockets; nothing listens before {@link #offer}. */
    public IsolationProbe() throws IOException {}

    /** Creates the targets in a new directory, shows it in the otherwise complete sandbox, and returns the argument of {@link #leak}. */
    public Map<String, String> offer(Path directory, Sandbox sandbox) throws IOException {
        Files.createFile(Files.createDirectory(directory).resolve("file"));
        listen(directory);
        tcp.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        sandbox.mirror(directory, INSIDE);
        Map<String, String> host = new TreeMap<>();
        for (String kind : NAMESPACES) {
            host.put(kind, namespace(kind));
        }
        host.put("port", Integer.toString(tcp.socket().getLocalPort()));
        host.put("writable", sandbox.writable().stream().map(Path::toString).collect(Collectors.joining("\0")));
        return host;
    }

    private void listen(Path directory) throws IOException {
        Path socket = directory.resolve("s");
        if (socket.toString().getBytes(StandardCharsets.UTF_8).length <= MAX_SOCKET_PATH) {
            unix.bind(UnixDomainSocketAddress.of(socket));
            return;
        }
        Path shortcut = Files.createSymbolicLink(Path.of("/tmp/rota-" + UUID.randomUUID()), directory);
        try {
            unix.bind(UnixDomainSocketAddress.of(shortcut.resolve("s")));
        } finally {
            Files.delete(shortcut);
        }
    }

    private static String namespace(String kind) throws IOException {
        return Files.readSymbolicLink(Path.of("/proc/self/ns", kind)).toString();
    }

    /** Runs in the sandbox, and returns the first way in which it is not isolated from that host. */
    public static Optional<String> leak(Map<String, String> host) throws IOException {
        for (String kind : NAMESPACES) {
            if (namespace(kind).equals(host.get(kind))) {
                return Optional.of("it shares the host's " + kind + " namespace");
            }
        }
        if (!Files.exists(INSIDE.resolve("s")) || !Files.exists(INSIDE.resolve("file"))) {
            return Optional.of("it does not show the files of the test");
        }
        if (Files.isWritable(INSIDE.resolve("file")) || Files.isWritable(Path.of("/proc/sys/kernel/core_pattern"))) {
            return Optional.of("it can write the host's files");
        }
        if (connects(UnixDomainSocketAddress.of(INSIDE.resolve("s")))) {
            return Optional.of("it can connect to the host's Unix sockets");
        }
        int port = Integer.parseInt(host.getOrDefault("port", ""));
        if (connects(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))) {
            return Optional.of("it can connect to the host's TCP ports");
        }
        List<String> writable = List.of(host.getOrDefault("writable", "").split("\0", -1));
        for (MountEntry mount : MountEntry.all()) {
            Path point = mount.point();
            boolean own = point.startsWith("/dev") || writable.stream().anyMatch(point::startsWith);
            if (mount.writable() && !own && Files.isWritable(point)) {
                return Optional.of("it can write to " + point);
            }
        }
        return privilege();
    }

    private static boolean connects(SocketAddress address) {
        try (SocketChannel channel = SocketChannel.open(address)) {
            // A connection to a free local port can end at itself.
            return !address.equals(channel.getLocalAddress());
        } catch (IOException refused) {
            return false;
        }
    }

    private static Optional<String> privilege() throws IOException {
        String status = Files.readString(Path.of("/proc/self/status"));
        long allowed = Sandbox.CAPABILITIES.keySet().stream()
                .mapToLong(bit -> 1L << bit)
                .sum();
        Matcher held = Pattern.compile("CapPrm:\\s+(\\p{XDigit}+)").matcher(status);
        if (!held.find() || (Long.parseUnsignedLong(held.group(1), 16) & ~allowed) != 0) {
            return Optional.of("it has capabilities that it must not have");
        }
        return status.contains("NoNewPrivs:\t1") ? Optional.empty() : Optional.of("it can gain privileges");
    }

    @Override
    public void close() throws IOException {
        try (tcp) {
            unix.close();
        }
    }
}
