package dev.rota.coordinator.notes.phrase;

/** The kinds of statement that matter for an upgrade. */
public enum StatementKind {
    /** Nodes of two releases must not run together, or the service has to stop. */
    FORBIDS,
    /** A required action stops the service. Phrased positively, so a preceding "not" turns it into a permission. */
    DEMANDS_STOP,
    /** The upgrade may be rolling, or no downtime is needed. */
    ALLOWS,
    /** Old nodes tolerate the new release's changes. */
    COMPATIBLE,
    /** A change does not lock tables. */
    NON_LOCKING,
    /** The schema of the database changes. */
    CHANGES_SCHEMA,
    /** A table is locked, writes are held up, or the migration takes long. */
    LOCKS,
    /** The migration or start takes long. */
    TAKES_LONG,
    /** Nothing changes and no action is needed. */
    NO_CHANGE,
    /** A step may be done while old nodes run. */
    ALLOWS_STEP,
    /** An old node, or the service, is stopped: a step of a procedure. */
    STOPS,
    /** Something cannot be undone. */
    ONE_WAY,
    /** An intermediate release must be installed. */
    STEPPING_STONE,
    /** A direct upgrade path is unsupported. */
    FORBIDS_PATH,
    /** A minimum version of other software is required. */
    MINIMUM_VERSION,
    /** A configuration has to be edited. */
    CONFIGURATION,
    /** A reverse proxy or load balancer has to be edited. */
    PROXY,
    /** A name, certificate, port or firewall has to be changed. */
    DNS
}
