package dev.rota.e2e;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** One connection to a Redis server, for commands whose answer is one line. */
final class RedisClient implements AutoCloseable {
    private final Socket socket;
    private final BufferedReader answers;

    RedisClient(String address, int port) throws IOException {
        socket = new Socket(address, port);
        socket.setSoTimeout(15_000);
        answers = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
    }

    /** The answer with its type prefix, such as {@code +OK} or {@code :1}. */
    String call(String command) throws IOException {
        socket.getOutputStream().write((command + "\r\n").getBytes(StandardCharsets.UTF_8));
        String answer = answers.readLine();
        if (answer == null) {
            throw new EOFException("the server closed the connection");
        }
        return answer;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
