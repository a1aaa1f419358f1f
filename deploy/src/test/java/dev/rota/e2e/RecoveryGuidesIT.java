package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Provokes the examples of the guides to rollbacks and holds, and compares the output with what they show. */
@Tag("soak")
class RecoveryGuidesIT {
    private static final Pattern EXAMPLE = Pattern.compile("(?ms)^\\$ (rota [^\n]*)\n(.*?)(?=^\\$ |^```)");
    private static final Pattern ANSWER = Pattern.compile("(?m)(?<=\\[y/N]|for none]) (\\w+)$");
    private static final String UPGRADE = "rota upgrade shop --stable 0s --yes --again test --to ";

    private final Path directory;
    private final Deque<Example> examples = new ArrayDeque<>();
    private final SoftAssertions transcripts = new SoftAssertions();
    private String environment = "";

    private record Example(String command, String output) {}

    RecoveryGuidesIT(@TempDir Path directory) {
        this.directory = directory;
    }

    @Test
    void theExamplesWorkAsWritten() throws IOException, InterruptedException {
        for (String page : List.of("roll-back.md", "resolve-a-hold.md")) {
            EXAMPLE.matcher(Files.readString(Scene.repository().resolve("deploy/doc/how-to/" + page)))
                    .results()
                    .forEach(found -> examples.add(new Example(found.group(1), found.group(2))));
        }
        environment = TranscriptsIT.find("(?m)^  (\\. \\S+/env\\.sh)$", run(0, "deploy/demo.sh --setup-only")) + "; ";
        try {
            run(0, "for v in 1.1 1.2; do rota releases add sample $v --file $DEMO/artifacts/sample-$v.tar.gz; done");
            rollbacks();
            holds();
            assertThat(examples).isEmpty();
            transcripts.assertAll();
        } finally {
            run(0, "deploy/demo.sh --stop $DEMO");
        }
    }

    private void rollbacks() throws IOException, InterruptedException {
        run(0, UPGRADE.replace(" --again test", "") + "1.1");
        example(0);
        run(Scene.HELD, "echo 1.1 > $DEMO/n2/fault/start; " + UPGRADE + "1.1");
        example(0);
        run(Scene.HELD, UPGRADE + "1.1 --mode full-stop");
        example(Scene.REFUSED);
        example(0);
    }

    private void holds() throws IOException, InterruptedException {
        run(Scene.HELD, UPGRADE + "1.1");
        run(0, "rm $DEMO/n2/fault/start");
        example(0);
        run(Scene.HELD, "touch $DEMO/n2/fault/backup; " + UPGRADE.replace(" --again test", "") + "1.2");
        example(Scene.HELD);
        run(0, "rm $DEMO/n2/fault/backup");
        example(0);
        run(Scene.HELD, "touch $DEMO/n2/fault/start; rota restart shop --mode full-stop --stable 0s --apply");
        run(0, "rota rollouts abort shop; rm $DEMO/n2/fault/start");
        example(0);
    }

    /** Runs the next example. script(1) gives it a terminal if it answers a question. */
    private void example(int exit) throws IOException, InterruptedException {
        Example example = examples.remove();
        Matcher answer = ANSWER.matcher(example.output());
        String command = answer.find()
                ? "echo %s | script -qec '%s 2>&1 | cat' /dev/null".formatted(answer.group(1), example.command())
                : example.command();
        String output = run(exit, command);
        transcripts
                .assertThat(normalized(output))
                .containsSubsequence(Pattern.compile("(?m)^\\.\\.\\.$")
                        .splitAsStream(answer.replaceAll(""))
                        .map(RecoveryGuidesIT::normalized)
                        .filter(part -> !part.isEmpty())
                        .toList());
    }

    private static String normalized(String text) {
        return TranscriptsIT.normalized(text).replaceAll("shop-\\d+", "ROLLOUT");
    }

    private String run(int exit, String command) throws IOException, InterruptedException {
        return Scripts.run(directory, exit, environment + command);
    }
}
