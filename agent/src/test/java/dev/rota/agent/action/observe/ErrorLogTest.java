package dev.rota.agent.action.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.job.ContextFactory;
import dev.rota.contract.loader.Recipes;
import dev.rota.contract.recipe.Recipe;
import dev.rota.wire.agent.v1.LoggedError;
import dev.rota.wire.agent.v1.SmokeResults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With the pattern of the recipe ejabberd, and lines of its 23.01. */
class ErrorLogTest {
    private static final String CRASH = """
        2027-01-04 22:41:30.399262+00:00 [error] <0.%d.0>@ejabberd_hooks:safe_apply/4:324 Hook filter_packet crashed when running mod_x:filter/1:
        ** exception error: undefined function mod_y:get/1
           in function  mod_x:filter/1 (src/mod_x.erl, line 10)
        ** Arg 1 = {message,<<"ada@localhost">>,<<"private words">>}
        """;
    private static final String DATABASE =
            "2027-01-04 22:41:30.1+00:00 [error] <0.5.0>@mod_mam:store/2:9 Failed to store for bob@localhost from 10.0.0.7: {badarg,<<\"words\">>}\n";

    @TempDir
    Path directory;

    private Instant now = Instant.parse("2027-01-04T00:00:00Z");
    private final Clock clock = new Clock() {
        @Override
        public Instant instant() {
            return now;
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }
    };
    private Path file;
    private StepContext context;
    private ErrorLog log;

    @BeforeEach
    void start() throws IOException {
        file = Files.createFile(directory.resolve("ejabberd.log"));
        Recipe recipe = Recipes.load(null).find("ejabberd").orElseThrow();
        context = new ContextFactory(
                        "n1",
                        recipe,
                        Map.of("log", file.toString()),
                        RunAs.self(),
                        new DataLayout(directory),
                        (sha256, offset, limit, sink) -> {},
                        65_536,
                        0,
                        clock)
                .observation();
        log = new ErrorLog(context.places(), clock);
    }

    private void append(String text) throws IOException {
        Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private SmokeResults results() {
        SmokeResults.Builder results = SmokeResults.newBuilder();
        log.addTo(results, context);
        return results.build();
    }

    private List<String> blamed() {
        return results().getErrorsList().stream()
                .filter(error -> !error.getRollout().isEmpty())
                .map(LoggedError::getText)
                .toList();
    }

    @Test
    void aNewErrorIsQuotedWithoutUserContentUntilItEnds() throws IOException {
        log.beginTurn("chat-1", context);
        append(CRASH.formatted(1) + CRASH.formatted(2) + DATABASE);
        assertThat(blamed())
                .containsExactlyInAnyOrder(
                        "Hook filter_packet crashed when running mod_x:filter/1: undefined function mod_y:get/1",
                        "Failed to store for ... from ...");

        now = now.plusSeconds(13);
        assertThat(blamed()).isEmpty();
        assertThat(results().getErrorsList())
                .hasSize(2)
                .allMatch(error -> error.getText().isEmpty());
    }

    @Test
    void oldErrorsStartUpNoiseWarningsAndOtherNodesErrorsDoNotCount() throws IOException {
        append(CRASH.formatted(1));
        log.beginTurn("chat-1", context);
        append(DATABASE);
        log.changed("chat-1", context);
        append(CRASH.formatted(2) + DATABASE.replace("[error]", "[warning]") + DATABASE.replace("<0.5", "<238.5"));
        assertThat(blamed()).isEmpty();
    }

    @Test
    void anErrorThatWasRolledBackIsNewAgainEvenForAnotherAgentProcess() throws IOException {
        for (int attempt = 1; attempt <= 3; attempt++) {
            log.beginTurn("chat-" + attempt, context);
            append(CRASH.formatted(attempt));
            assertThat(blamed()).hasSize(1);
            log.changed("chat-" + attempt, context);
            if (attempt == 2) {
                log = new ErrorLog(context.places(), clock);
            }
        }
    }

    @Test
    void aTurnSurvivesARestartOfTheAgentAndARotation() throws IOException {
        append(DATABASE);
        log.beginTurn("chat-1", context);
        log = new ErrorLog(context.places(), clock);
        assertThat(blamed()).isEmpty();
        Files.move(file, directory.resolve("ejabberd.log.1"));
        append(DATABASE + CRASH.formatted(1));
        assertThat(blamed()).singleElement().asString().startsWith("Hook");
    }

    @Test
    void aLogThatBecomesALinkIsNotReadAndFailsTheTest() throws IOException {
        log.beginTurn("chat-1", context);
        Files.delete(file);
        Files.createSymbolicLink(file, Files.writeString(directory.resolve("other"), DATABASE));
        assertThat(results().getFailuresMap()).containsOnlyKeys("error log/unreadable");
        assertThat(results().getErrorsList()).isEmpty();
    }
}
