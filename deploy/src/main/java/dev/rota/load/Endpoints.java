package dev.rota.load;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** The addresses of a service, used in rotation, as by a client with several DNS records. Thread-safe. */
public final class Endpoints {
    private final List<InetSocketAddress> addresses;
    private final AtomicInteger next = new AtomicInteger();

    /** Takes at least one address. */
    public Endpoints(List<InetSocketAddress> addresses) {
        if (addresses.isEmpty()) {
            throw new IllegalArgumentException("a service needs at least one address");
        }
        this.addresses = List.copyOf(addresses);
    }

    public static Endpoints of(InetSocketAddress address) {
        return new Endpoints(List.of(address));
    }

    /**
     * Connects to the next address that accepts, trying each at most once.
     *
     * @param timeout the limit for each address
     * @throws IOException the last failure, if no address accepts
     */
    public Socket connect(Duration timeout) throws IOException {
        int first = next.getAndIncrement();
        for (int tried = 0; ; tried++) {
            Socket socket = new Socket();
            try {
                socket.setTcpNoDelay(true);
                socket.connect(
                        addresses.get(Math.floorMod(first + tried, addresses.size())),
                        Math.toIntExact(timeout.toMillis()));
                return socket;
            } catch (IOException e) {
                socket.close();
                if (tried == addresses.size() - 1) {
                    throw e;
                }
            }
        }
    }
}
