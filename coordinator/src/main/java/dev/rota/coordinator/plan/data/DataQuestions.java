package dev.rota.coordinator.plan.data;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.data.ClusterData;
import dev.rota.coordinator.domain.data.Contradiction;
import dev.rota.coordinator.domain.data.DataFit;
import dev.rota.coordinator.domain.data.DataState;
import dev.rota.coordinator.plan.PlanResult.Refused;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Asks an operator about unknown data, with one command for each explanation. */
public record DataQuestions(String cluster, List<String> nodes, DataFit fit, ClusterData data) {
    /**
     * One store, or all of a cluster if they are alike.
     *
     * @param subject the cluster or the node
     * @param problem what was recorded and what is seen
     * @param answers the commands, for the oldest format first
     */
    public record Question(String subject, String problem, List<Option> options, String answers) {
        public Refused refusal() {
            return new Refused(RefusalCode.DATA_UNKNOWN, problem, answers);
        }
    }

    /** What may have happened to the data. Without a format, the record is right. */
    public record Option(String explanation, Optional<Version> format, boolean finalized) {
        /** The value of {@code --data}. */
        public String data() {
            return format.map(Version::text).orElse("unchanged");
        }
    }

    /** Everything that is unknown. */
    public List<Question> open() {
        boolean together = together();
        return nodes.stream()
                .flatMap(node -> unknown(node).map(misfit -> about(misfit, node, together)).stream())
                .limit(together ? 1 : nodes.size())
                .toList();
    }

    Question about(DataFit.Misfit misfit, String node) {
        return about(misfit, node, together());
    }

    private Optional<DataFit.Misfit> unknown(String node) {
        Optional<DataState> shared = data.shared().filter(s -> s.contradiction().isPresent());
        Optional<DataState> own = data.node(node).filter(s -> s.contradiction().isPresent());
        return shared.or(() -> own).flatMap(s -> fit.misfit(shared, own, node, s.version()));
    }

    private boolean together() {
        return fit.sharesData()
                || (nodes.stream().allMatch(node -> unknown(node).isPresent())
                        && releases(nodes).distinct().count() == 1);
    }

    private Stream<Version> releases(List<String> users) {
        return users.stream().flatMap(node -> Stream.ofNullable(data.installed().get(node)));
    }

    private Question about(DataFit.Misfit misfit, String node, boolean together) {
        DataState state = misfit.state();
        Contradiction seen = state.contradiction().orElseThrow();
        String subject = together ? cluster : node;
        SortedSet<Version> formats =
                new TreeSet<>(releases(together ? nodes : List.of(node)).toList());
        formats.add(state.version());
        formats.addAll(seen.releases());
        state.unfinished().ifPresent(u -> formats.add(u.target()));
        List<Option> options = new ArrayList<>();
        for (Version format : formats) {
            String explanation = format.compareTo(state.version()) > 0
                    ? "it was migrated to " + format
                    : format.equals(state.version()) && state.unfinished().isEmpty()
                            ? "it still has the format of " + format
                            : "it was restored to the format of " + format;
            boolean mayBeFinalized = fit.finalizes()
                    && (seen.kind() == Contradiction.Kind.JOURNAL
                            || data.finalization()
                                    .filter(f -> f.version().equals(format) && seen.concernsFinalize())
                                    .isPresent());
            options.add(new Option(
                    explanation + (mayBeFinalized ? " and is not finalized" : ""), Optional.of(format), false));
            if (mayBeFinalized) {
                options.add(new Option("it is finalized for " + format, Optional.of(format), true));
            }
        }
        if (state.unfinished().isPresent()) {
            options.add(new Option("it is still half changed", Optional.empty(), false));
        }
        List<String> answers = new ArrayList<>();
        options.forEach(o ->
                answers.add("if " + o.explanation() + ", run '" + command(subject, o.data(), o.finalized()) + "'"));
        boolean several = together && !fit.sharesData() && nodes.size() > 1;
        answers.add("otherwise give --data the release whose format it has, after any repair"
                + (several ? ", and name single nodes if they differ" : ""));
        return new Question(
                subject,
                misfit.sentence() + (several ? ". The data of the other nodes is unknown too" : ""),
                options,
                String.join("; ", answers));
    }

    /** The command that accepts a node or cluster; {@code data} may be empty. */
    public static String command(String subject, String data, boolean finalized) {
        return "rota nodes accept " + subject + (data.isEmpty() ? "" : " --data " + data)
                + (finalized ? " --finalized" : "") + " --reason TEXT";
    }
}
