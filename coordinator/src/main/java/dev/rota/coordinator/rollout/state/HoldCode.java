package dev.rota.coordinator.rollout.state;

/** Why a rollout is held. The names are stored in the journal and shown to clients, so they must not change. */
public enum HoldCode {
    // A step did not succeed.
    STEP_FAILED,
    STEP_TIMED_OUT,
    STEP_REFUSED,
    JOB_LOST,

    // A backup cannot be relied on.
    BACKUP_UNVERIFIED,
    BACKUP_UNREADABLE,
    BACKUP_MISSING,
    BACKUP_CHANGED,

    // A gate fails, or no agent can run a step.
    AGENT_SILENT,
    NODE_UNHEALTHY,
    MEMBERS_DISAGREE,
    REPLICAS_DIFFER,
    VERSION_WRONG,
    ARTIFACT_WRONG,
    NO_SLOT,
    NO_PEER,
    QUORUM,
    NOT_OK_TO_STOP,
    PROBE_FAILS,
    BLOCKED,
    METRICS_FAILED,
    SMOKE_FAILED,
    CENSUS_DIFFERS,

    // The cluster has changed outside the rollout.
    NODE_RESTARTED,
    DATA_CHANGED,
    CONFIGURATION_CHANGED,

    // A limit stops the rollout.
    SAFETY_RULE,
    BUDGET_EXCEEDED,
    WINDOW_CLOSED
}
