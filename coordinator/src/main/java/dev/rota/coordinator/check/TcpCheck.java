package dev.rota.coordinator.check;

import dev.rota.coordinator.port.check.Check;
import dev.rota.coordinator.port.check.CheckResult;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;

/** Checks that a TCP port accepts connections. */
final class TcpCheck {
    private TcpCheck() {}

    static CheckResult ask(Check.Tcp check, Duration timeout) {
        InetSocketAddress address = new InetSocketAddress(check.host(), check.port());
        if (address.isUnresolved()) {
            return new CheckResult(false, "cannot resolve host '" + check.host() + "'");
        }
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(address, (int) Math.max(1, timeout.toMillis()));
            return new CheckResult(true, "");
        } catch (SocketTimeoutException e) {
            return new CheckResult(false, "no connection within " + timeout.toMillis() + " ms");
        } catch (IOException e) {
            return new CheckResult(false, "no connection: " + e.getMessage());
        }
    }
}
