package dev.rota.coordinator.check;

import dev.rota.contract.text.Text;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** The start and the end of a command's output. */
final class CommandOutput {
    private static final int KEPT_BYTES = 128 * 1024;

    private final ByteArrayOutputStream start = new ByteArrayOutputStream();
    private final ByteArrayOutputStream rest = new ByteArrayOutputStream();
    private long omitted;

    /** Takes what is there without waiting, and no more than a bounded part, so that an endless output cannot hide the time limit. */
    void read(InputStream from) throws IOException {
        for (int taken = 0; taken < 16 * KEPT_BYTES && from.available() > 0; ) {
            byte[] bytes = from.readNBytes(Math.min(from.available(), KEPT_BYTES));
            taken += bytes.length;
            (start.size() < KEPT_BYTES ? start : rest).writeBytes(bytes);
            if (rest.size() > 2 * KEPT_BYTES) {
                byte[] all = rest.toByteArray();
                omitted += all.length - KEPT_BYTES;
                rest.reset();
                rest.write(all, all.length - KEPT_BYTES, KEPT_BYTES);
            }
        }
    }

    String text() {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.writeBytes(start.toByteArray());
        if (omitted > 0) {
            all.writeBytes(("\n[" + Text.size(omitted) + " omitted]\n").getBytes(StandardCharsets.UTF_8));
        }
        all.writeBytes(rest.toByteArray());
        return all.toString(StandardCharsets.UTF_8);
    }
}
