package dev.rota.agent.app;

import com.google.protobuf.Descriptors;
import com.google.protobuf.Message;
import dev.rota.contract.text.Text;
import dev.rota.summary.RehearsalSummary;
import dev.rota.wire.agent.v1.RehearsalAnswer;
import dev.rota.wire.agent.v1.RehearsalOutcome;
import dev.rota.wire.agent.v1.RehearsalResult;
import dev.rota.wire.agent.v1.RehearsedHop;
import dev.rota.wire.agent.v1.SchemaChange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the result of {@code rota-agent rehearse}. */
final class RehearsalReport {
    private static final String OUTCOME_PREFIX = "REHEARSAL_OUTCOME_";

    private RehearsalReport() {}

    static List<String> text(RehearsalResult result, List<String> versions) {
        List<String> lines = new ArrayList<>();
        if (result.getRestored()) {
            lines.add("backup: made in " + time(result.getBackupMs()) + ", restored in " + time(result.getRestoreMs()));
        }
        for (int i = 0; i < result.getHopsCount(); i++) {
            RehearsedHop hop = result.getHops(i);
            lines.add("hop to " + versions.get(i) + ": "
                    + (hop.getMigrated() ? "migrated in " + time(hop.getMigrateMs()) : "not migrated")
                    + (hop.getStarted() ? ", started in " + time(hop.getStartMs()) : ", not started")
                    + (hop.getVerified() ? ", verified" : ", not verified"));
            if (hop.getSchemaChangesCount() == 0) {
                lines.add("  schema: " + (hop.getSchemaCompared() ? "unchanged" : "not compared"));
            }
            hop.getSchemaChangesList()
                    .forEach(change -> lines.add("  " + change.getStore() + " " + change.getObject() + ": "
                            + change.getChange() + (change.getBreaksOldNodes() ? " (breaks old nodes)" : "")));
            if (hop.getSchemaChangesOmitted() > 0) {
                lines.add("  and " + hop.getSchemaChangesOmitted() + " more changes");
            }
            if (hop.getStarted()) {
                lines.add("  old and new work together: " + answer(hop.getTogether()));
                lines.add("  a rollback can keep the data: " + answer(hop.getRollback()));
                lines.add("  nothing is missing or logs new errors: " + answer(hop.getIntact()));
            }
        }
        result.getLeftOutList().forEach(line -> lines.add("left out: " + line));
        result.getOutputTail().lines().forEach(line -> lines.add("| " + line));
        if (result.getOutcome() == RehearsalOutcome.REHEARSAL_OUTCOME_PASSED
                && result.getHopsList().stream().anyMatch(RehearsalReport::hasFinding)) {
            lines.add(RehearsalSummary.WITH_FINDINGS);
            return lines;
        }
        lines.add(label(result.getOutcome().name())
                + (result.getFailedStage().isEmpty() ? "" : " in " + result.getFailedStage())
                + (result.getCode().isEmpty() ? "" : ": " + result.getCode())
                + ": " + result.getMessage());
        return lines;
    }

    private static boolean hasFinding(RehearsedHop hop) {
        return hop.getSchemaChangesList().stream().anyMatch(SchemaChange::getBreaksOldNodes)
                || Stream.of(hop.getTogether(), hop.getRollback(), hop.getIntact())
                        .anyMatch(a -> a.getVerdict().equals("no"));
    }

    private static String answer(RehearsalAnswer a) {
        return (a.getVerdict().isEmpty() ? "unanswered" : a.getVerdict())
                + (a.getCause().isEmpty() ? "" : ": " + a.getCause());
    }

    private static String time(long milliseconds) {
        return Text.duration(Duration.ofMillis(milliseconds));
    }

    private static String label(String outcome) {
        return outcome.replace(OUTCOME_PREFIX, "").toLowerCase(Locale.ROOT);
    }

    /** A message or one of its values as JSON, with all fields. */
    static String json(Object value) {
        if (value instanceof Message message) {
            return message.getDescriptorForType().getFields().stream()
                    .map(field -> json(field.getJsonName()) + ": " + json(message.getField(field)))
                    .collect(Collectors.joining(", ", "{", "}"));
        } else if (value instanceof List<?> list) {
            return list.stream().map(RehearsalReport::json).collect(Collectors.joining(", ", "[", "]"));
        } else if (value instanceof Descriptors.EnumValueDescriptor constant) {
            return json(label(constant.getName()));
        } else if (value instanceof String text) {
            return text.chars()
                    .mapToObj(c -> c < ' ' || c == '"' || c == '\\'
                            ? String.format(Locale.ROOT, "\\u%04x", c)
                            : String.valueOf((char) c))
                    .collect(Collectors.joining("", "\"", "\""));
        }
        return value.toString();
    }
}
