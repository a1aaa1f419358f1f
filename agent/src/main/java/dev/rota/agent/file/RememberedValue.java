package dev.rota.agent.file;

import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A short text in a file of its own, which the coordinator or the product supplies again if it is lost. */
public final class RememberedValue {
    private static final Logger LOG = LoggerFactory.getLogger(RememberedValue.class);

    private RememberedValue() {}

    /** Empty if there is none, or it cannot be read. */
    public static String read(Path file) {
        try {
            return DurableFiles.readText(file).orElse("");
        } catch (IOException e) {
            LOG.warn("cannot read {}: {}", file, e.toString());
            return "";
        }
    }

    /** Writes the value if it has changed. */
    public static synchronized void write(Path file, String value) {
        try {
            if (!read(file).equals(value)) {
                DurableFiles.write(file, value);
            }
        } catch (IOException e) {
            LOG.warn("cannot write {}: {}", file, e.toString());
        }
    }
}
