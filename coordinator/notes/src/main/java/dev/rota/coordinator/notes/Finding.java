package dev.rota.coordinator.notes;

import dev.rota.contract.text.Labelled;
import dev.rota.coordinator.notes.action.OperatorAction;
import dev.rota.coordinator.notes.sql.SqlBlock;
import java.util.List;
import java.util.Optional;

/**
 * A statement relevant to an upgrade, with its location in a release note.
 *
 * @param file the note
 * @param firstLine first line it was read from, counted from 1
 * @param lastLine last line it was read from
 * @param headings the enclosing headings, outermost first
 * @param quote words of those lines, white space folded, at most {@value Quotes#MAX_LENGTH} characters
 * @param rule the name of the rule that found it
 * @param conditions its conditions, as written; empty if it is unconditional
 * @param timing when it is due, if the note says so
 * @param optional whether the note leaves it to the reader
 * @param sql the statements, for a change of a database
 * @param action what to do, for an action or advice
 */
public record Finding(
        Kind kind,
        String file,
        int firstLine,
        int lastLine,
        List<String> headings,
        String quote,
        String rule,
        List<String> conditions,
        Optional<Timing> timing,
        boolean optional,
        Optional<SqlBlock> sql,
        Optional<OperatorAction> action) {
    public Finding {
        headings = List.copyOf(headings);
        conditions = List.copyOf(conditions);
    }

    public enum Kind implements Labelled {
        BAN,
        CONDITIONAL_BAN,
        PERMISSION,
        /** A step may run while old nodes run. This does not permit a soft upgrade. */
        STEP_PERMISSION,
        NO_CHANGE,
        DATABASE_CHANGE,
        SCHEMA_CHANGE,
        STOP_STEP,
        CONFIGURATION_CHANGE,
        MINIMUM_VERSION,
        STEPPING_STONE,
        PATH_BAN,
        ONE_WAY,
        PROXY_CHANGE,
        DNS_CHANGE,
        LINK,
        /** An operator must do it: it becomes a manual step. */
        ACTION,
        /** It may be worth doing, but no rollout waits for it. */
        ADVICE
    }

    /** When a step is due. */
    public enum Timing implements Labelled {
        BEFORE,
        WHILE_RUNNING,
        AFTER
    }

    /** Whether both have the same kind, location and quote. */
    boolean saysTheSameAs(Finding other) {
        return kind == other.kind
                && firstLine == other.firstLine
                && file.equals(other.file)
                && quote.equals(other.quote);
    }

    /** The file and lines, for display. */
    public String place() {
        return file + ":" + firstLine + (lastLine > firstLine ? "-" + lastLine : "");
    }
}
