package dev.rota.coordinator.domain.audit;

import dev.rota.contract.text.Labelled;
import java.time.Instant;
import java.util.List;

/**
 * One request in the audit log, with its retries.
 *
 * @param key equal for a request and its retries
 * @param attempt distinguishes a retry from a later report of the same call
 * @param sequence the order of recording; 0 until it is in the log
 * @param count how many rejected requests it stands for
 */
public record AuditEvent(
        String key,
        long attempt,
        long sequence,
        Instant at,
        Instant lastAt,
        long count,
        Origin origin,
        Request request,
        Target target,
        Result result) {

    /**
     * The caller and the request's source.
     *
     * @param role an operator's role, or the kind of another caller
     * @param coordinator the coordinator that received the request
     */
    public record Origin(String actor, String role, String source, String coordinator) {
        /** The role of a caller without an identity. */
        public static final String ANONYMOUS = "anonymous";

        /** The role of a coordinator that acts on the actor's behalf. */
        public static final String AUTOMATIC = "automatic";

        /** Whether the caller may operate clusters. Other callers can only obtain certificates. */
        public boolean privileged() {
            return role.equals("operator") || role.equals("admin") || role.equals(AUTOMATIC);
        }
    }

    /** The requested action. */
    public record Request(String action, String summary, String id) {}

    /** The target of the request; each part may be empty. */
    public record Target(List<String> clusters, String planId, String subject) {
        public static final Target NONE = new Target(List.of(), "", "");

        public Target {
            clusters = List.copyOf(clusters);
        }
    }

    /** How the request ended, with the code and message of a failure. */
    public record Result(Outcome outcome, String code, String detail) {
        public static final Result DONE = new Result(Outcome.DONE, "", "");
        public static final Result PENDING = new Result(Outcome.UNKNOWN, "", "no outcome was recorded");
    }

    /** Whether a request took effect. */
    public enum Outcome implements Labelled {
        DONE,
        /** The request is in progress, or ended without showing whether it took effect. */
        UNKNOWN,
        REFUSED,
        /** The caller is not authenticated, or lacks the role. */
        DENIED;

        public boolean rejected() {
            return this == REFUSED || this == DENIED;
        }
    }

    public Outcome outcome() {
        return result.outcome();
    }

    public AuditEvent ended(Target about, Result end) {
        return new AuditEvent(key, attempt, sequence, at, lastAt, count, origin, request, about, end);
    }

    public AuditEvent withKey(String other) {
        return new AuditEvent(other, attempt, sequence, at, lastAt, count, origin, request, target, result);
    }

    /** This event after a report with the same key. No retry can erase that an earlier attempt took, or may have taken, effect. */
    public AuditEvent merged(AuditEvent report) {
        boolean retry = report.attempt != attempt;
        boolean stands = outcome() == Outcome.DONE
                || (outcome() == Outcome.UNKNOWN && retry && report.outcome() != Outcome.DONE);
        long total = 1;
        if (outcome().rejected() && report.outcome().rejected()) {
            total = retry ? count + report.count : count;
        }
        Instant last = report.lastAt.isAfter(lastAt) ? report.lastAt : lastAt;
        return (stands ? this : report).placed(sequence, at, last, total);
    }

    AuditEvent placed(long number, Instant first, Instant last, long total) {
        return new AuditEvent(key, attempt, number, first, last, total, origin, request, target, result);
    }
}
