package dev.rota.coordinator.port.audit;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * The step logs on this coordinator's disk, as append-only files that can be copied. A file is named {@code ORIGIN/ROLLOUT}, after
 * the coordinator that received the output. Thread-safe.
 */
public interface StepLogFiles {
    /** The sizes of the files of these rollouts, by name. */
    Map<String, Long> sizes(Collection<String> rollouts) throws IOException;

    /** About a megabyte of what lies beyond {@code sizes} in the files of these rollouts. */
    List<Piece> beyond(Collection<String> rollouts, Map<String, Long> sizes) throws IOException;

    /** Appends a piece to its copy, if that ends where the piece starts. Returns whether it did. */
    boolean extend(Piece piece) throws IOException;

    /** Deletes the logs of all other rollouts, this coordinator's own and the copies. */
    void retain(Collection<String> rollouts) throws IOException;

    /** A part of a file. */
    record Piece(String name, long offset, ByteString data) {}
}
