package dev.rota.coordinator.service.recovery;

import dev.rota.wire.operator.v1.Remedy;

/** Describes a remedy in one line. */
public final class RemedyText {
    private RemedyText() {}

    /** What to do first, what it does, and what that costs. */
    public static String effect(Remedy r) {
        return (r.hasPrecondition()
                        ? r.getPrecondition().getSentence() + (r.getEffect().isEmpty() ? "" : ", then ")
                        : "")
                + r.getEffect()
                + (r.getDowntime().equals("full-stop") ? ", in a full stop" : "")
                + (r.getLoses().isEmpty() ? "" : "; it loses " + r.getLoses())
                + (r.getDoubt().isEmpty() ? "" : " (" + r.getDoubt() + ")");
    }

    /** The effect and the command. */
    public static String sentence(Remedy r) {
        return effect(r) + (r.getCommand().isEmpty() ? "" : ": '" + r.getCommand() + "'");
    }
}
