package dev.rota.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class EndpointsTest {
    @Test
    void rotatesAndFailsOverUntilNoAddressAccepts() throws IOException {
        Endpoints endpoints;
        try (ServerSocket first = listen()) {
            try (ServerSocket second = listen()) {
                endpoints = new Endpoints(List.of((InetSocketAddress) first.getLocalSocketAddress(), (InetSocketAddress)
                        second.getLocalSocketAddress()));
                assertThat(List.of(port(endpoints), port(endpoints)))
                        .containsExactly(first.getLocalPort(), second.getLocalPort());
            }
            assertThat(List.of(port(endpoints), port(endpoints))).containsOnly(first.getLocalPort());
        }
        assertThatThrownBy(() -> port(endpoints)).isInstanceOf(ConnectException.class);
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    }

    private static int port(Endpoints endpoints) throws IOException {
        try (Socket socket = endpoints.connect(Duration.ofSeconds(10))) {
            return socket.getPort();
        }
    }
}
