package dev.rota.coordinator.notes;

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

    public enum Kind {
        BAN("ban"),
        CONDITIONAL_BAN("conditional-ban"),
        PERMISSION("permission"),
        /** A step may run while old nodes run. This does not permit a soft upgrade. */
        STEP_PERMISSION("step-permission"),
        NO_CHANGE("no-change"),
        DATABASE_CHANGE("database-change"),
        SCHEMA_CHANGE("schema-change"),
        STOP_STEP("stop-step"),
        CONFIGURATION_CHANGE("configuration-change"),
        MINIMUM_VERSION("minimum-version"),
        STEPPING_STONE("stepping-stone"),
        PATH_BAN("path-ban"),
        ONE_WAY("one-way"),
        PROXY_CHANGE("proxy-change"),
        DNS_CHANGE("dns-change"),
        LINK("link"),
        /** An operator must do it: it becomes a manual step. */
        ACTION("action"),
        /** It may be worth doing, but no rollout waits for it. */
        ADVICE("advice");

        private final String label;

        Kind(String label) {
            this.label = label;
        }

        /** The name in reports. */
        public String label() {
            return label;
        }
    }

    /** When a step is due. */
    public enum Timing {
        BEFORE("before"),
        WHILE_RUNNING("while-running"),
        AFTER("after");

        private final String label;

        Timing(String label) {
            this.label = label;
        }

        /** The name in reports. */
        public String label() {
            return label;
        }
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
