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

    /** For a notification. What blocks a remedy or speaks against it may quote a product's log, so that is only named. */
    public static String notice(Remedy r) {
        Remedy.Builder plain = r.toBuilder().setDoubt(r.getDoubt().isEmpty() ? "" : "it may not help");
        if (r.getPrecondition().getBlocks()) {
            plain.getPreconditionBuilder()
                    .setSentence("resolve " + r.getPrecondition().getCode());
        }
        return sentence(plain.build());
    }

    /** The effect and the command. */
    public static String sentence(Remedy r) {
        return effect(r) + (r.getCommand().isEmpty() ? "" : ": '" + r.getCommand() + "'");
    }
}
