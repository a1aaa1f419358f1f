package dev.rota.coordinator.runtime.loop;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.wire.operator.v1.Remedy;
import java.util.Optional;

/** A rejected request, with a code and a one-sentence message for the operator. */
public final class Refusal extends Exception {

    private final Kind kind;
    private final String code;
    private final String leader;
    private final Optional<Remedy> remedy;
    private final Optional<PlanResult.Refused> ofPlanner;

    /** What kind of refusal it is; decides the status on the wire and the exit code. */
    public enum Kind {
        USAGE,
        NOT_FOUND,
        REFUSED,
        UNAVAILABLE,
        /** The caller lacks the role. */
        DENIED
    }

    public Refusal(Kind kind, RefusalCode code, String sentence) {
        this(kind, code.name(), sentence, "");
    }

    /** A refusal whose kind needs no further code. */
    public Refusal(Kind kind, String sentence) {
        this(kind, "", sentence, "");
    }

    private Refusal(Kind kind, String code, String sentence, String leader) {
        this(kind, code, sentence, leader, Optional.empty(), Optional.empty());
    }

    private Refusal(
            Kind kind,
            String code,
            String sentence,
            String leader,
            Optional<Remedy> remedy,
            Optional<PlanResult.Refused> ofPlanner) {
        super(sentence);
        this.kind = kind;
        this.code = code;
        this.leader = leader;
        this.remedy = remedy;
        this.ofPlanner = ofPlanner;
    }

    /** The same refusal, with advice after its sentence. */
    public Refusal with(String advice, Optional<Remedy> checked) {
        return new Refusal(kind, code, getMessage() + ". " + advice, leader, checked, ofPlanner);
    }

    /** The same refusal, with another sentence. */
    public Refusal reworded(String sentence) {
        return new Refusal(kind, code, sentence, leader, remedy, ofPlanner);
    }

    /** The obstacle, without a planner's advice on it. */
    public String obstacle() {
        return ofPlanner.map(PlanResult.Refused::cause).orElse(String.valueOf(getMessage()));
    }

    /** The release that must be added to the catalogue; empty if the refusal has another cause. */
    public String missingRelease() {
        return ofPlanner.map(PlanResult.Refused::missingRelease).orElse("");
    }

    /** What the adviser has found to work instead. */
    public Optional<Remedy> remedy() {
        return remedy;
    }

    /** Converts the planner's refusal. */
    public static Refusal of(PlanResult.Refused no) {
        Kind kind = RefusalCode.UNKNOWN_MODULE.matches(no.code()) || RefusalCode.NO_RELEASE.matches(no.code())
                ? Kind.NOT_FOUND
                : Kind.REFUSED;
        return new Refusal(kind, no.code(), no.sentence(), "", Optional.empty(), Optional.of(no));
    }

    /** Refuses a request that only the leader serves. {@code leader} is its {@code host:port}, or empty if unknown. */
    static Refusal notLeader(String sentence, String leader) {
        return new Refusal(Kind.UNAVAILABLE, RefusalCode.NOT_LEADER.name(), sentence, leader);
    }

    public Kind kind() {
        return kind;
    }

    /** A stable code for scripts; empty if the kind is specific enough. */
    public String code() {
        return code;
    }

    /** The {@code host:port} to redirect to; empty if it is unknown or a redirect would not help. */
    public String leader() {
        return leader;
    }
}
