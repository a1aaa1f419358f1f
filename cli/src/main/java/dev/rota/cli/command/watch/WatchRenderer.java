package dev.rota.cli.command.watch;

import com.google.protobuf.Message;
import dev.rota.cli.view.layout.Page;
import dev.rota.wire.operator.v1.Rollout;
import java.util.List;

/**
 * Renders the subject of one watch. May retain state about earlier output.
 *
 * @param <T> what is followed
 */
interface WatchRenderer<T extends Message> {
    /** Counts its changes. */
    long revision(T now);

    /** A line for each change that was not told before, each ended by a line feed. */
    String changes(T now, Page page);

    /** The rollout in progress; the default instance if there is none. */
    Rollout rollout(T now);

    /** The lines of a live view. */
    List<String> screen(T now, String notice, int rows, Page page);

    /** What is left to say once it has ended or waits for a person. */
    String conclusion(T last, Page page);
}
