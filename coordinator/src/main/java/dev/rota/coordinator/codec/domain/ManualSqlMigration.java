package dev.rota.coordinator.codec.domain;

import com.google.common.base.Strings;
import dev.rota.coordinator.domain.plan.ManualStep.Sql;
import dev.rota.wire.journal.v1.ManualStepRecord;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the SQL steps that Rota 1.0.0 and earlier stored, which have their count and dialect only in the title. */
final class ManualSqlMigration {
    private static final Pattern TITLE =
            Pattern.compile("run (\\d{1,6}) SQL statements?(?: \\(([^():,]+)(?:, ([^():]+) schema)?\\))?");

    private ManualSqlMigration() {}

    static Optional<Sql> of(ManualStepRecord step) {
        Matcher title = TITLE.matcher(step.getTitle());
        if (!title.matches() || step.getLinesCount() == 0) {
            return Optional.empty();
        }
        boolean doubtful = step.getLinesList().stream()
                .anyMatch(l -> l.startsWith("-- not run by Rota") || l.startsWith("-- line ") || l.contains("\\"));
        int runnable = doubtful ? 0 : Integer.parseInt(title.group(1));
        return Optional.of(new Sql(runnable, Strings.nullToEmpty(title.group(2)), Strings.nullToEmpty(title.group(3))));
    }
}
