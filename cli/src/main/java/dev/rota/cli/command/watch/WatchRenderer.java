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
    /** The subject's revision, which increases with each change. */
    long revision(T now);

    /** One newline-terminated line for each change not yet reported. */
    String changes(T now, Page page);

    /** The rollout in progress; the default instance if there is none. */
    Rollout rollout(T now);

    /** The lines of a live view. */
    List<String> screen(T now, String notice, int rows, Page page);

    /** The final output, once the subject has ended or needs an operator. */
    String conclusion(T last, Page page);
}
