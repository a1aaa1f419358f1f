package dev.rota.coordinator.runtime.loop;

import dev.rota.contract.RefusalCode;
import dev.rota.coordinator.plan.PlanResult;

/** A rejected request, with a code and a one-sentence message for the operator. */
public final class Refusal extends Exception {
    private static final long serialVersionUID = 1L;

    private final Kind kind;
    private final String code;
    private final String leader;

    /** What kind of refusal it is; decides the status on the wire and the exit code. */
    public enum Kind {
        USAGE,
        NOT_FOUND,
        REFUSED,
        UNAVAILABLE,
        /** The caller lacks the role. */
        DENIED
    }

    /** Creates the refusal with its stable code and sentence. */
    public Refusal(Kind kind, RefusalCode code, String sentence) {
        this(kind, code.name(), sentence, "");
    }

    /** A refusal whose kind needs no further code. */
    public Refusal(Kind kind, String sentence) {
        this(kind, "", sentence, "");
    }

    private Refusal(Kind kind, String code, String sentence, String leader) {
        super(sentence);
        this.kind = kind;
        this.code = code;
        this.leader = leader;
    }

    /** No plan can be made. */
    public static Refusal of(PlanResult.Refused no) {
        Kind kind = RefusalCode.UNKNOWN_MODULE.matches(no.code()) || RefusalCode.NO_RELEASE.matches(no.code())
                ? Kind.NOT_FOUND
                : Kind.REFUSED;
        return new Refusal(kind, no.code(), no.sentence(), "");
    }

    /** Only the leader can do it; {@code leader} is where it is, {@code host:port}, empty when that is not known. */
    static Refusal notLeader(String sentence, String leader) {
        return new Refusal(Kind.UNAVAILABLE, RefusalCode.NOT_LEADER.name(), sentence, leader);
    }

    /** Its kind. */
    public Kind kind() {
        return kind;
    }

    /** Stable word for scripts; empty if the kind says it all. */
    public String code() {
        return code;
    }

    /** Where to ask instead, as {@code host:port}; empty when that would not help or is not known. */
    public String leader() {
        return leader;
    }
}
