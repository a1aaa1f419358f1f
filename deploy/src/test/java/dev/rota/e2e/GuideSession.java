package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.demo.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;

/** Runs the examples of how-to pages on a sample cluster, and compares their output with what the pages show. */
final class GuideSession {
    private static final Pattern TRANSCRIPT = Pattern.compile("(?ms)^\\$ ((?:rota|curl)[^\n]*)\n(.*?)(?=^\\$ |^```)");
    private static final Pattern ANSWER = Pattern.compile("(?m)(?<=\\[y/N]|for none]) (\\w+)$");
    private static final Pattern PLAN = Pattern.compile("(?m)^plan ([0-9a-f]{12})");

    private final Path directory;
    private final String environment;
    private final List<Example> examples = new ArrayList<>();
    private final Map<String, String> values = new LinkedHashMap<>();
    private final SoftAssertions transcripts = new SoftAssertions();
    private String plan = "";

    private record Example(String command, String output) {}

    private GuideSession(Path directory, String environment) {
        this.directory = directory;
        this.environment = environment + "; cd " + directory + "; ";
    }

    /** Starts the tutorial's cluster, whose directory is {@code $DEMO} in the commands. */
    static GuideSession onTutorialCluster(Path directory) throws IOException, InterruptedException {
        String setUp = Scripts.run(directory, 0, "deploy/demo.sh --setup-only");
        return new GuideSession(directory, TranscriptsIT.find("(?m)^  (\\. \\S+/env\\.sh)$", setUp));
    }

    static GuideSession on(Installation rota, Path directory) {
        StringBuilder exports = new StringBuilder("export PATH='%s':\"$PATH\""
                .formatted(Path.of(rota.program("rota")).resolveSibling("")));
        rota.environment().forEach((name, value) -> exports.append(" %s='%s'".formatted(name, value)));
        return new GuideSession(directory, exports.toString());
    }

    /** Reads the examples of a page: its transcripts, then its shell blocks. */
    void open(String page) throws IOException {
        assertThat(examples).as("examples that were neither run nor skipped").isEmpty();
        values.clear();
        TRANSCRIPT
                .matcher(Files.readString(Scene.repository().resolve("deploy/doc/how-to/" + page)))
                .results()
                .forEach(found -> examples.add(new Example(found.group(1), found.group(2))));
        Runbook.commands(page).forEach(line -> examples.add(new Example(line.replaceFirst(" +#.*", ""), "")));
    }

    /** Replaces a name or path in the examples of the current page. */
    void set(String placeholder, Object value) {
        values.put(placeholder, value.toString());
    }

    /** Runs the first remaining example that starts with these words. script(1) gives it a terminal if it answers a question. */
    String example(String start, int exit) throws IOException, InterruptedException {
        Example example = take(start);
        String command = withValues(example.command().replaceAll("\\b(PLAN|[0-9a-f]{12})\\b", plan));
        Matcher answer = ANSWER.matcher(withValues(example.output()));
        if (answer.find()) {
            command = "echo %s | script -qec '%s 2>&1 | cat' /dev/null".formatted(answer.group(1), command);
        }
        String output = run(exit, command);
        List<String> shown = Pattern.compile("(?m)^\\.\\.\\.$")
                .splitAsStream(answer.replaceAll(""))
                .map(GuideSession::normalized)
                .filter(part -> !part.isEmpty())
                .toList();
        if (!shown.isEmpty()) {
            transcripts.assertThat(normalized(output)).as(command).containsSubsequence(shown);
        }
        return output;
    }

    /** Passes over an example that this cluster cannot run. */
    void skip(String start) {
        take(start);
    }

    /** Runs a command that is on no page. The last plan that a command prints replaces the plan ids in later examples. */
    String run(int exit, String command) throws IOException, InterruptedException {
        String output = Scripts.run(directory, exit, environment + command);
        PLAN.matcher(output).results().forEach(found -> plan = found.group(1));
        return output;
    }

    void assertFinished() {
        assertThat(examples).isEmpty();
        transcripts.assertAll();
    }

    void stopTutorialCluster() throws IOException, InterruptedException {
        run(0, Scene.repository() + "/deploy/demo.sh --stop $DEMO");
    }

    private String withValues(String example) {
        String text = example;
        for (Map.Entry<String, String> value : values.entrySet()) {
            text = text.replace(value.getKey(), value.getValue());
        }
        return text;
    }

    private Example take(String start) {
        Example example = examples.stream()
                .filter(candidate -> candidate.command().startsWith(start))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no example starts with '" + start + "': " + examples));
        examples.remove(example);
        return example;
    }

    private static String normalized(String text) {
        return TranscriptsIT.normalized(text.replaceAll("\\b\\d+d\\d+h\\b", "1s"))
                .replaceAll("shop-\\d+", "ROLLOUT")
                .replaceAll("(?<=outside its limits: )[\\d.]+", "VALUE")
                .replaceAll("\\br-[0-9a-f]{10}\\b", "REHEARSAL")
                .replaceAll("\\b(Mon|Tue|Wed|Thu|Fri|Sat|Sun)\\b", "DAY");
    }
}
