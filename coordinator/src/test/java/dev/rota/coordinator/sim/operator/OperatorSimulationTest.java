package dev.rota.coordinator.sim.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.sim.Runs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Random sequences of operator commands and faults. See {@code contributing/simulation.md} for the properties that it reads. */
class OperatorSimulationTest {

    private static final int SAMPLE = 100;
    private static final int SEQUENCES = Integer.getInteger("sim.sequences", 2_000);
    private static final int FIRST = Integer.getInteger("sim.first", 1);
    /** How many failures of each rule are shrunk and shown. */
    private static final int SHOWN = Integer.getInteger("sim.shown", 1);

    private static final Pattern SHOWN_RULES = Pattern.compile(System.getProperty("sim.rules", ""));

    @Test
    void noneOfAFewSequencesBreaksARule() {
        check(Runs.seeds(SAMPLE / 10), Session::generate);
    }

    @Test
    @Tag("soak")
    void noSampledSequenceBreaksARule() {
        check(Runs.seeds(SAMPLE), Session::generate);
    }

    @Test
    @Tag("soak")
    void noSequenceWithAFalsePromiseBreaksARule() {
        check(seeds(Integer.getInteger("sim.sequences", SAMPLE / 5)), Session::generateFalsePromise);
    }

    @Test
    @Tag("soak")
    void noSequenceOnAComposeServiceBreaksARule() {
        check(Runs.seeds(Integer.getInteger("sim.sequences", SAMPLE / 2)), Session::generateCompose);
    }

    @Test
    @Tag("soak")
    void noSequenceWithAReleasePolicyBreaksARule() {
        check(seeds(Integer.getInteger("sim.sequences", SAMPLE / 2)), Session::generatePolicy);
    }

    @ParameterizedTest
    @EnumSource(names = {"ROLES", "SHARDS", "SHARED_HOSTS"})
    @Tag("soak")
    void noSequenceWithGroupsOrSharedHostsBreaksARule(Trait trait) {
        check(Runs.seeds(Integer.getInteger("sim.sequences", SAMPLE / 2)), seed -> Session.generate(seed, trait));
    }

    @ParameterizedTest
    @Tag("soak")
    @EnumSource(names = {"OVERWRITES", "COPIES"})
    void noSequenceWithAnotherKindOfRestoreBreaksARule(Trait trait) {
        check(Runs.seeds(Integer.getInteger("sim.sequences", SAMPLE / 2)), seed -> Session.generate(seed, trait));
    }

    @Test
    @Tag("soak")
    void noSequenceWithACensusBreaksARule() {
        check(seeds(Integer.getInteger("sim.sequences", SAMPLE / 2)), seed -> Session.generate(seed, Trait.CENSUS));
    }

    @Test
    @Tag("soak")
    void noSequenceWithEditsBreaksARule() {
        check(seeds(Integer.getInteger("sim.sequences", SAMPLE / 2)), Session::generateEdits);
    }

    @Test
    @Tag("soak")
    void noSequenceOfScriptsBreaksARule() {
        check(seeds(Integer.getInteger("sim.sequences", SAMPLE / 2)), Session::generateScripts);
    }

    @Test
    @Tag("core")
    void noSequenceBreaksARule() {
        check(seeds(SEQUENCES), Session::generate);
    }

    @Test
    @Tag("core")
    void noSequenceWithOutsideEventsBreaksARule() {
        check(seeds(SEQUENCES), Session::generateWithOutsideEvents);
    }

    @Test
    @Tag("soak")
    void noSampledSequenceWithOutsideEventsBreaksARule() {
        check(Runs.seeds(2 * SAMPLE), Session::generateWithOutsideEvents);
    }

    @Test
    @Tag("soak")
    void noSequenceWithAccidentsBreaksARule() {
        check(seeds(Integer.getInteger("sim.sequences", SAMPLE)), Session::generateAccidents);
    }

    private static List<Long> seeds(int count) {
        String only = System.getProperty("sim.only", "");
        return only.isEmpty()
                ? Runs.seeds(count).stream().map(seed -> seed + FIRST - 1).toList()
                : Arrays.stream(only.split(",", -1)).map(Long::valueOf).toList();
    }

    /** Replays a file, or the sequence of a seed, and prints its trace. */
    @Test
    @EnabledIfSystemProperty(named = "sim.replay", matches = ".+")
    void replay() throws IOException {
        String what = System.getProperty("sim.replay");
        Sequence sequence = what.matches("\\d+")
                ? Session.generate(Long.parseLong(what)).sequence()
                : Sequence.parse(Files.readString(Path.of(what)));
        Session.Result result = Session.replay(sequence);
        System.out.println(sequence + String.join("\n", result.trace()));
        assertThat(result.detail()).isEmpty();
    }

    private static void check(List<Long> seeds, Function<Long, Session.Result> generator) {
        List<Session.Result> results = Runs.inParallel("operator", seeds, generator);
        List<List<String>> recoveries =
                results.stream().map(Session.Result::remedies).toList();
        System.out.println("sequences by the number of remedies: "
                + counts(recoveries.stream()
                        .map(names -> names.stream()
                                .filter(name -> name.matches("[a-z].*"))
                                .count())));
        System.out.println("sequences by remedy: "
                + counts(recoveries.stream()
                        .flatMap(names -> names.stream()
                                .map(name -> name.replaceAll("^(data|manual|rejoin)-.*", "$1"))
                                .distinct())));
        results.stream()
                .filter(r -> r.remedies().toString().matches(System.getProperty("sim.remedies", "")))
                .forEach(r -> {
                    System.out.println(r.sequence().seed() + " " + r.remedies());
                    report(Session.replay(r.sequence()));
                });
        Map<String, List<Sequence>> failures = new TreeMap<>();
        results.stream()
                .filter(r -> !r.rule().isEmpty())
                .forEach(r -> failures.computeIfAbsent(r.rule(), rule -> new ArrayList<>())
                        .add(r.sequence()));
        List<String> summary = new ArrayList<>();
        failures.forEach((rule, sequences) -> {
            summary.add(sequences.size() + " x " + rule + ", seeds "
                    + sequences.stream().limit(30).map(Sequence::seed).toList());
            sequences.stream()
                    .sorted(Comparator.comparingInt(s -> s.lines().size()))
                    .limit(SHOWN_RULES.matcher(rule).find() ? SHOWN : 0)
                    .forEach(s -> report(Session.replay(Boolean.getBoolean("sim.whole") ? s : s.shrink(rule))));
        });
        assertThat(summary)
                .as("broken rules; the shrunk scripts and their traces are in target/sim")
                .isEmpty();
    }

    private static void report(Session.Result result) {
        String script = result.sequence()
                + result.detail().lines().map(l -> "# " + l + "\n").collect(Collectors.joining());
        System.out.println(script);
        try {
            Path directory = Files.createDirectories(Path.of("target", "sim"));
            Files.writeString(directory.resolve(result.sequence().seed() + ".txt"), script);
            Files.write(directory.resolve(result.sequence().seed() + ".trace"), result.trace());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static <T> Map<T, Long> counts(Stream<T> values) {
        return values.collect(Collectors.groupingBy(value -> value, TreeMap::new, Collectors.counting()));
    }
}
