package dev.rota.sample;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** What members send each other: one byte for the kind, then its body. */
final class Request {
    private final Kind kind;
    private final byte[] body;

    private Request(Kind kind, byte[] body) {
        this.kind = kind;
        this.body = body;
    }

    Kind kind() {
        return kind;
    }

    byte[] body() {
        return body.clone();
    }

    /** The message types. Their codes are shared between releases and must never be reused. */
    enum Kind {
        /** Applies the entries in the body. */
        APPLY(1),
        /** Announces a joining node. The receiver replies once it sees the sender, and then sends it every write. */
        HELLO(2),
        /** Requests all entries. */
        SNAPSHOT(3),
        /** Asks the receiver to leave the cluster, erase its data and exit. The body names the requester. */
        LEAVE(4),
        /** Carries the sender's name and view. The receiver confirms if its own view is the same. */
        CONFIRM(5);

        private final byte code;

        Kind(int code) {
            this.code = (byte) code;
        }

        static Kind of(byte code) throws IOException {
            return Arrays.stream(values())
                    .filter(k -> k.code == code)
                    .findFirst()
                    .orElseThrow(() -> new IOException("a member sent a message of unknown kind " + code));
        }
    }

    static byte[] of(Kind kind, byte[] body) {
        byte[] bytes = new byte[body.length + 1];
        bytes[0] = kind.code;
        System.arraycopy(body, 0, bytes, 1, body.length);
        return bytes;
    }

    static byte[] of(Kind kind, String body) {
        return of(kind, bytes(body));
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    static Request read(byte[] bytes) throws IOException {
        return new Request(Kind.of(bytes[0]), Arrays.copyOfRange(bytes, 1, bytes.length));
    }

    String text() {
        return text(body);
    }
}
