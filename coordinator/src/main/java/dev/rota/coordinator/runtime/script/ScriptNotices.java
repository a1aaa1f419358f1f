package dev.rota.coordinator.runtime.script;

import dev.rota.contract.text.Digest;
import dev.rota.contract.text.Text;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.notification.NotificationKind;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.script.Script;
import java.time.Instant;
import java.util.List;

/** The notifications about a script that is not running. Equal ones have the same request id, so each is sent once. */
final class ScriptNotices {

    private ScriptNotices() {}

    static Entry missed(Script script, Instant opening, String sentence, Instant now) {
        return notice(
                NotificationKind.MISSED, DiagnosticCode.SCRIPT_BLOCKED, script, opening.toString(), sentence, now);
    }

    /** {@code causes} identify the problems without details that change by the minute. */
    static Entry wouldStop(Script script, Instant opening, List<String> causes, String sentence, Instant now) {
        String unique = opening + "/" + Digest.sha256(script.digest() + causes).substring(0, 16);
        return notice(NotificationKind.HELD, DiagnosticCode.SCRIPT_WOULD_STOP, script, unique, sentence, now);
    }

    private static Entry notice(
            NotificationKind kind, DiagnosticCode code, Script script, String unique, String sentence, Instant now) {
        String id = Entry.Announced.SCRIPT + String.join("/", kind.label(), code.name(), script.name(), unique);
        return new Entry.Announced(
                id, script.clusters().size() == 1 ? script.clusters().first() : "", Text.shorten(sentence, 2000), now);
    }
}
