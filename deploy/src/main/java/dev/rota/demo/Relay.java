package dev.rota.demo;

import dev.rota.internal.DaemonThreads;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.stream.Stream;

/** Forwards a loopback port to an address in another network namespace, which a JVM cannot enter. */
final class Relay implements Closeable {
    /** The connection ends when either side closes it. */
    private static final String COPY =
            "exec 3<>\"/dev/tcp/${0%:*}/${0##*:}\" 4<&0 || exit; cat <&3 & cat <&4 >&3 & wait -n; kill $(jobs -p)";

    private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final ProcessBuilder copier;

    /** {@code enter} is the prefix that runs a command in the namespace, and {@code target} is {@code host:port}. */
    Relay(List<String> enter, String target) throws IOException {
        this.copier = new ProcessBuilder(Stream.concat(enter.stream(), Stream.of("bash", "-c", COPY, target))
                        .toList())
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        DaemonThreads.start("relay", this::accept);
    }

    String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                Socket client = server.accept();
                client.setTcpNoDelay(true);
                Process process = copier.start();
                InputStream fromClient = client.getInputStream();
                OutputStream toClient = client.getOutputStream();
                DaemonThreads.start("relay", () -> copy(fromClient, process.getOutputStream()));
                DaemonThreads.start("relay", () -> copy(process.getInputStream(), toClient));
            } catch (IOException e) {
                // Closed, or the client's command reports that it got no answer.
            }
        }
    }

    private static void copy(InputStream from, OutputStream to) {
        byte[] buffer = new byte[1 << 16];
        try (to) {
            for (int length = from.read(buffer); length >= 0; length = from.read(buffer)) {
                to.write(buffer, 0, length);
                to.flush();
            }
        } catch (IOException e) {
            // One side has disconnected. Closing notifies the other.
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
