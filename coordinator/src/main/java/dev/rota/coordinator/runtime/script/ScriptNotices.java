package dev.rota.coordinator.runtime.script;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.text.Digest;
import dev.rota.contract.text.Text;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.notification.NotificationKind;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.runtime.release.PassedOver;
import dev.rota.coordinator.script.Script;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The notifications about what a script does not do. Equal ones have the same request id, so each is sent once. */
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

    /** Empty if a retained run has passed over the same work for the same reason. Request ids are not remembered for as long. */
    static Optional<Entry> passedOver(CoordinatorState s, Script script, String cluster, PassedOver why, Instant now) {
        boolean known = s.runs().all().stream()
                .filter(run -> run.script().name().equals(script.name()))
                .flatMap(run -> run.ends().stream())
                .anyMatch(end -> end.said().equals(why.sentence()));
        String unique = Digest.sha256(cluster + why.subject() + why.code()).substring(0, 16);
        String sentence = "script " + script.name() + " passes over work on " + cluster + " that needs an operator: "
                + why.notice();
        return Optional.of(notice(NotificationKind.RELEASE, DiagnosticCode.PASSED_OVER, script, unique, sentence, now))
                .filter(entry -> !RefusalCode.CLUSTER_BUSY.matches(why.code()))
                .filter(entry -> !known && !s.requests().containsKey(entry.requestId()));
    }

    private static Entry notice(
            NotificationKind kind, DiagnosticCode code, Script script, String unique, String sentence, Instant now) {
        String id = Entry.Announced.SCRIPT + String.join("/", kind.label(), code.name(), script.name(), unique);
        return new Entry.Announced(
                id, script.clusters().size() == 1 ? script.clusters().first() : "", Text.shorten(sentence, 2000), now);
    }
}
