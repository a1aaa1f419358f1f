package dev.rota.demo;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/**
 * Allocates loopback ports. They lie below the kernel's range for outgoing connections, so a port stays free while its server restarts.
 * A JVM reserves a range by listening on its first port until it exits, which keeps concurrent tests and demos apart.
 */
public final class Ports {
    private static final int FIRST = 20_000;
    private static final int RANGE = 100;
    private static final int RANGES = 120;
    private static final List<ServerSocket> RESERVATIONS = new ArrayList<>();

    private static int next;
    private static int end;

    /** The next free port. */
    public int next() {
        return block(1);
    }

    /**
     * The first of that many consecutive free ports.
     *
     * @throws IllegalStateException when there are none left
     */
    public int block(int count) {
        return allocate(count);
    }

    private static synchronized int allocate(int count) {
        while (true) {
            if (next + count > end) {
                next = reserveRange() + 1;
                end = next - 1 + RANGE;
            }
            int first = next;
            next += count;
            if (allFree(first, count)) {
                return first;
            }
        }
    }

    /** The search starts at a place that depends on the process, because a demo that was left running holds no reservation. */
    private static int reserveRange() {
        for (int i = 0; i < RANGES; i++) {
            int start = FIRST + RANGE * (int) ((ProcessHandle.current().pid() + i) % RANGES);
            if (reserve(start)) {
                return start;
            }
        }
        throw new IllegalStateException("no free loopback ports between " + FIRST + " and " + (FIRST + RANGE * RANGES));
    }

    private static boolean reserve(int port) {
        try {
            return RESERVATIONS.add(new ServerSocket(port, 1, InetAddress.getLoopbackAddress()));
        } catch (IOException taken) {
            return false;
        }
    }

    private static boolean allFree(int first, int count) {
        for (int port = first; port < first + count; port++) {
            try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                socket.setReuseAddress(true);
            } catch (IOException taken) {
                return false;
            }
        }
        return true;
    }
}
