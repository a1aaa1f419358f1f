package dev.rota.agent.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.agent.action.Bench;
import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.action.archive.RestoreLayout;
import dev.rota.agent.exec.RunAs;
import dev.rota.contract.Recipe;
import dev.rota.contract.Recipes;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ComposeRevisionsTest {
    @TempDir
    Path dir;

    /** Its script has no command {@code targets}, and expects the whole backup in one directory. */
    @Test
    void theFirstRevisionIsRestoredAsItWasAfterASecondBackup() {
        List<Recipe> revisions = Recipes.load(null).revisions(Recipes.COMPOSE);
        assertThat(layout(revisions.get(0)))
                .returns(true, RestoreLayout::movesMounts)
                .returns(false, RestoreLayout::needsSecondBackup);
        assertThat(layout(revisions.get(revisions.size() - 1)))
                .returns(false, RestoreLayout::movesMounts)
                .returns(true, RestoreLayout::needsSecondBackup);
    }

    private RestoreLayout layout(Recipe recipe) {
        Map<String, String> parameters = Map.of("compose", "project/web");
        return new RestoreLayout(new ContextFactory(
                        "n1",
                        recipe,
                        parameters,
                        RunAs.self(),
                        new DataLayout(dir),
                        Bench.nowhere(),
                        0,
                        0,
                        Clock.systemUTC())
                .observation());
    }
}
