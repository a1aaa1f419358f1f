package dev.rota.coordinator.service.view;

import static dev.rota.coordinator.service.view.ExplanationViews.answer;

import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.explain.Awaited;
import dev.rota.coordinator.runtime.script.AdvanceChecks;
import dev.rota.coordinator.runtime.script.StandingScripts;
import dev.rota.coordinator.script.StandingScript;
import dev.rota.wire.operator.v1.Explanation;
import java.util.Optional;

/** Builds the responses that describe standing scripts. */
public record StandingScriptViews(StandingScripts scripts, AdvanceChecks checks) {

    public dev.rota.wire.operator.v1.StandingScript of(StandingScript standing) {
        var b = dev.rota.wire.operator.v1.StandingScript.newBuilder()
                .setName(standing.name())
                .setDigest(standing.script().digest())
                .setInWindow(standing.script().window())
                .setBy(standing.by())
                .setSubmittedAt(TimeCodec.timestamp(standing.submittedAt()))
                .setMissed(standing.missed());
        if (standing.paused()) {
            return b.setState("paused")
                    .setSentence("paused by " + standing.pausedBy())
                    .build();
        }
        scripts.next(standing).ifPresent(opening -> b.setNext(TimeCodec.timestamp(opening.from())));
        Optional<String> obstacle = scripts.obstacle(standing);
        return b.setState(obstacle.isPresent() ? "blocked" : "scheduled")
                .setSentence(obstacle.orElse(""))
                .build();
    }

    public static dev.rota.wire.operator.v1.StandingScript removed(String name) {
        return dev.rota.wire.operator.v1.StandingScript.newBuilder()
                .setName(name)
                .setState("removed")
                .build();
    }

    /** What a standing script waits for between its runs. */
    Explanation explanation(StandingScript standing) {
        dev.rota.wire.operator.v1.StandingScript view = of(standing);
        Explanation.Builder b =
                Explanation.newBuilder().setSubject(standing.name()).setState(view.getState());
        if (standing.paused()) {
            b.mergeFrom(RolloutViews.waitingFor(Awaited.operator("the script was " + view.getSentence())))
                    .addAnswers(answer("resume", "let it run again", "rota run resume " + standing.name()));
        } else if (!view.getSentence().isEmpty()) {
            b.mergeFrom(RolloutViews.waitingFor(Awaited.operator(view.getSentence())))
                    .setCode(DiagnosticCode.SCRIPT_BLOCKED.name());
        } else {
            b.setWaitingFor(scripts.queued(standing)
                    .map(why -> "its cluster: " + why)
                    .orElse("the calendar: window " + view.getInWindow()
                            + (view.hasNext()
                                    ? " opens at " + TimeCodec.instant(view.getNext())
                                    : " is frozen in all its remaining openings")));
        }
        if (!standing.missed().isEmpty()) {
            b.addEvidence(standing.missed());
        }
        checks.findings().stream()
                .filter(found -> found.script().name().equals(standing.name()))
                .forEach(found -> b.addEvidence(found.sentence()));
        return b.addAnswers(answer("list", "show its runs", "rota run list " + standing.name()))
                .build();
    }
}
