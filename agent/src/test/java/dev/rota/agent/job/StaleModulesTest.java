package dev.rota.agent.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.job.store.StaleModules;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StaleModulesTest {
    @TempDir
    private Path data;

    private StaleModules process() throws IOException {
        return new StaleModules(new DataLayout(data));
    }

    @Test
    void aNameOutlivesTheProcessUntilItIsProven() throws IOException {
        process().begin(List.of("mod_b", "mod_a"));
        StaleModules next = process();
        assertThat(next.names()).containsExactly("mod_a", "mod_b");
        next.proven(List.of("mod_b"));
        assertThat(process().names()).containsExactly("mod_a");
    }

    @Test
    void whatIsSeenAlikeIsStaleNoMore() throws IOException {
        StaleModules stale = process();
        stale.begin(List.of("mod_a"));
        stale.end();
        stale.seenAlike(List.of("mod_a"), stale.changes());
        assertThat(process().names()).isEmpty();
    }

    @Test
    void aLookSaysNothingAboutFilesThatWereChangedSinceOrAreBeingChanged() throws IOException {
        StaleModules stale = process();
        long before = stale.changes();
        stale.begin(List.of("mod_a"));
        stale.seenAlike(List.of("mod_a"), stale.changes());
        assertThat(stale.names()).containsExactly("mod_a");
        stale.end();
        stale.seenAlike(List.of("mod_a"), before);
        assertThat(stale.names()).containsExactly("mod_a");
    }
}
