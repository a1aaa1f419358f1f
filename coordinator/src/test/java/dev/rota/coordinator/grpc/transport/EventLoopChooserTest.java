package dev.rota.coordinator.grpc.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultEventExecutor;
import io.grpc.netty.shaded.io.netty.util.concurrent.EventExecutor;
import io.grpc.netty.shaded.io.netty.util.concurrent.EventExecutorChooserFactory.EventExecutorChooser;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class EventLoopChooserTest {
    /** A small cluster is on one thread, a fleet on all of them, evenly. */
    @Test
    void oneThreadForEachBlockInTurn() {
        EventExecutor[] threads = {new DefaultEventExecutor(), new DefaultEventExecutor(), new DefaultEventExecutor()};
        EventExecutorChooser chooser = new EventLoopChooser().newChooser(threads);
        for (EventExecutor thread : List.of(threads[0], threads[1], threads[2], threads[0])) {
            assertThat(Stream.generate(chooser::next).limit(EventLoopChooser.SIZE))
                    .containsOnly(thread);
        }
    }
}
