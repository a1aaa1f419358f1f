package dev.rota.coordinator.app.recovery;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import picocli.CommandLine.Option;

/** Refuses to start a new generation, which would shut the other coordinators down, while one of them is running. */
final class PeerCheck {
    private static final int CONNECT_MS = 2000;

    @Option(names = "--force", description = "Continue although the peer address of another coordinator answers.")
    private boolean force;

    void requireStopped(ConfigOutline config) throws IOException {
        if (force) {
            return;
        }
        List<String> running = config.peers().entrySet().stream()
                .filter(peer -> answers(peer.getValue()))
                .map(peer -> peer.getKey() + " (" + peer.getValue() + ")")
                .toList();
        if (!running.isEmpty()) {
            throw new IOException("other coordinators are running: " + String.join(", ", running)
                    + "; nothing was changed. If they are a majority, replace this coordinator with 'rota coordinators"
                    + " remove' and 'add' instead. Otherwise stop them first. If something else listens there, use"
                    + " --force");
        }
    }

    private static boolean answers(String address) {
        int colon = address.lastIndexOf(':');
        if (!address.matches(".+:\\d{1,5}")) {
            throw new IllegalArgumentException("expected host:port as a peer address, found '" + address + "'");
        }
        try (Socket socket = new Socket()) {
            socket.connect(
                    new InetSocketAddress(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1))),
                    CONNECT_MS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
