package dev.rota.option;

import static dev.rota.option.OptionType.assumptions;
import static dev.rota.option.OptionType.bound;
import static dev.rota.option.OptionType.choice;
import static dev.rota.option.OptionType.countOrNames;
import static dev.rota.option.OptionType.flag;
import static dev.rota.option.OptionType.keyword;
import static dev.rota.option.OptionType.names;
import static dev.rota.option.OptionType.number;
import static dev.rota.option.OptionType.numberOrNone;
import static dev.rota.option.OptionType.text;
import static dev.rota.option.OptionType.time;
import static dev.rota.option.OptionType.window;
import static dev.rota.option.PlanKind.PATCH;
import static dev.rota.option.PlanKind.RECONFIGURE;
import static dev.rota.option.PlanKind.REJOIN;
import static dev.rota.option.PlanKind.RELOAD;
import static dev.rota.option.PlanKind.RESTORE;
import static dev.rota.option.PlanKind.ROLLBACK;
import static dev.rota.option.PlanKind.SELF_UPGRADE;
import static dev.rota.option.PlanKind.UPGRADE;
import static dev.rota.option.Usage.in;
import static dev.rota.option.Usage.inRoutineTurns;
import static dev.rota.option.Usage.inTurns;
import static dev.rota.option.Usage.onClusters;

import dev.rota.contract.protocol.ClusterLimits;
import dev.rota.contract.yaml.YamlNode;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.CreatePlanRequestOrBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Every option of a plan, with its type and request field, its operations and default, and its help. Flags, script keys, cluster defaults,
 * the console's forms and suggested command lines all come from this table, in its order.
 */
@SuppressWarnings("ImmutableEnumChecker") // The type and the usage do not change after their declaration.
public enum PlanOption {
    PARALLEL(
            number("self_upgrade.parallel", 1, 1000),
            in(SELF_UPGRADE),
            "How many agents to upgrade at once after the first; default: 10. Coordinators always go one at a time."),
    BACKUP(
            text("restore_backup", "HOP"),
            in(RESTORE),
            "The backup, identified by its hop, such as chat-7.1, or a copy by its snapshot. Default: the newest"
                    + " backup of the installed release."),
    RESTART(
            flag("reconfigure.restart"),
            in(RECONFIGURE),
            "Restart the changed nodes even if a reload would be enough."),
    LAST_GOOD(
            flag("reconfigure.last_good"),
            in(RECONFIGURE).notInSteps(),
            "Undo the pending edits instead. The edited files are kept beside the restored ones."),
    SECURITY_ONLY(flag("patch.security_only"), in(PATCH), "Install only security updates."),
    REBOOT(
            choice("patch.reboot", "WHEN", "when-needed", "always", "never"),
            in(PATCH),
            "Whether to reboot a node after its update: when-needed (default), always or never. With always, nodes"
                    + " without updates also take a turn."),
    MODULES(
            names("reload.names", "NAME", 200),
            in(RELOAD),
            "Reload only these modules, comma-separated. A module that no node knows is an error."),
    FROM(
            text("reload.release", "FILE|DIR|VERSION|ROLLOUT"),
            in(RELOAD),
            "Source of the new files: a file, a directory, a tar.gz archive or a release in the catalogue. They are"
                    + " installed on every node first. Give the id of an earlier reload to complete it on the"
                    + " remaining nodes. Default: the files already installed."),
    TO(
            text("to", "VERSION"),
            in(UPGRADE, SELF_UPGRADE).help(in(SELF_UPGRADE), "A release of rota that is already in the catalogue."),
            "The target version. Required unless --rollback-of is given."),
    ROLLBACK_OF(
            text("rollback_of", "ROLLOUT"),
            in(ROLLBACK),
            "Roll back a rollout that has ended. Its backups are restored if the previous release cannot use the"
                    + " current data. The plan shows what is lost."),
    FROM_BACKUPS(
            flag("from_backups"),
            in(ROLLBACK),
            "With --rollback-of: stop all nodes and restore the backups, whatever state the cluster is in. Works with"
                    + " every node down, and after later rollouts."),
    ACCEPT_LOSS(
            flag("accept_loss"),
            in(ROLLBACK, RESTORE, REJOIN).help(in(REJOIN), "Accept that what only these nodes have is replaced."),
            "Accept the loss of data written since the backups. Without this, a plan that loses data is refused,"
                    + " except in a dry run."),
    NO_BACKUP(
            flag("no_backup"),
            in(ROLLBACK, RESTORE),
            "Do not keep the data that the restore replaces; it will be lost. Use this if the product can no longer"
                    + " make a backup."),
    MODE(
            choice("mode", "MODE", "soft", "full-stop"),
            inTurns()
                    .inherited()
                    .help(
                            in(PlanKind.RESTART, RECONFIGURE, PATCH),
                            "soft or full-stop; default: soft. A full stop is an outage."),
            "soft or full-stop. Default: decided by the rules. soft is refused if a rule forbids it."),
    NODES(
            names("nodes", "NODE", ClusterLimits.MAX_NODES),
            inRoutineTurns().and(RELOAD, SELF_UPGRADE),
            "Work only on these nodes, comma-separated. Default: all."),
    EXCLUDE(
            names("exclude", "NODE", ClusterLimits.MAX_NODES),
            inRoutineTurns().and(RELOAD, SELF_UPGRADE),
            "Leave out these nodes, comma-separated. They may be down, and then count against the quorum."),
    MAX_UNAVAILABLE(
            bound("max_unavailable"),
            inTurns().inherited().byDefault("1"),
            "Maximum nodes out of service at once: a count, or a percentage of the cluster (rounded down, at least"
                    + " 1). Above 1, nodes of one zone take their turns in parallel. Default: 1."),
    MIN_SERVING(
            bound("min_serving"),
            inTurns().inherited().byDefault("1"),
            "Minimum nodes in service at all times: a count, or a percentage, rounded up. Default: 1."),
    CANARY(
            countOrNames("canary_count", "canaries", 50),
            inRoutineTurns().and(RELOAD).inherited(),
            "Nodes that take their turns first, one at a time: a count, or comma-separated names."),
    NO_CANARY(flag("no_canary"), inTurns().and(RELOAD), "Plan without the cluster's default canaries."),
    PAUSE_AFTER(
            keyword("pause_after_canary", "canary"),
            inRoutineTurns().and(RELOAD).inherited(),
            "Pause after the canaries until 'rota rollouts resume'. A command that follows the rollout exits with"
                    + " code 7."),
    GATE_WAIT(
            time("gate_wait_ms"),
            onClusters().inherited(),
            "Health gate: delay before the first probe. Default: from the recipe."),
    STABLE(
            time("gate_stable_ms"),
            onClusters().inherited(),
            "Health gate: how long a node must stay healthy; in a reload, only the first node. Default: from the recipe."),
    GATE_RETRY(
            time("gate_retry_ms"),
            onClusters().inherited(),
            "Health gate: how long to retry failing probes. Default: from the recipe."),
    GATE_EVERY(
            time("gate_every_ms", Duration.ofMillis(10), OptionType.LONGEST),
            onClusters().inherited(),
            "Health gate: interval between probes. Default: from the recipe."),
    BETWEEN_STABLE(
            time("between_stable_ms"),
            inTurns(),
            "How long the whole cluster must stay healthy before the next node leaves service. Default: from the"
                    + " recipe."),
    DOWNTIME_BUDGET(
            time("downtime_budget_ms"),
            inTurns(),
            "Hold the rollout if the total downtime measured by the outside probe exceeds this. Default: no limit."),
    FAILED_PROBES(
            number("failed_probes_budget", 0, Integer.MAX_VALUE),
            inTurns(),
            "Hold the rollout if more than N outside probes fail. Default: no limit."),
    BLOCKED_LIMIT(
            time("blocked_limit_ms"),
            inTurns().byDefault("1h"),
            "Hold the rollout if a blocker stays active this long. Default: 1h."),
    MIXED_LIMIT(
            time("mixed_limit_ms", Duration.ofMinutes(1), OptionType.LONGEST),
            in(UPGRADE, ROLLBACK).byDefault("24h"),
            "Raise an alarm if the cluster runs two versions for longer than this. From 1m to 24h. Default: 24h."),
    ON_FAILURE(
            choice("failure.then", "WHAT", "hold", "rollback-node", "rollback-all"),
            inTurns()
                    .and(RELOAD)
                    .inherited(inRoutineTurns().and(RELOAD, PlanKind.BACKUP))
                    .help(
                            in(RELOAD),
                            "Action when a node fails: rollback-node restores its previous modules (default);"
                                    + " rollback-all also rolls back the nodes already reloaded; hold waits for an"
                                    + " operator."),
            "Action when a step or health gate fails: hold waits for an operator; rollback-node rolls the node back"
                    + " and ends the rollout; rollback-all also rolls back the nodes already upgraded. Default: hold,"
                    + " but reconfigure rolls back, and so does a generic Compose application if that loses nothing."),
    RETRIES(
            numberOrNone("failure.retries", "no_retries", 20),
            inTurns().inherited().byDefault("0"),
            "Automatic retries of a failed step, where a retry may help, before --on-failure applies. Default: 0, at"
                    + " most 20."),
    RETRY_BACKOFF(
            time("failure.backoff_ms", Duration.ofMillis(1), Duration.ofMinutes(10)),
            inTurns().inherited().byDefault("10s"),
            "Delay before the first retry. It doubles each time, up to 10m. Default: 10s."),
    BEFORE_TURN(
            text("before_turn", "COMMAND"),
            inTurns().and(RELOAD, RESTORE, REJOIN).inherited(onClusters()).byDefault("none"),
            "Run this command of the agents' configuration on each node before its turn. 'none' turns the cluster's"
                    + " default off."),
    // A recovery keeps the commands that surround a turn, which may redirect its traffic, but does no maintenance.
    WHILE_STOPPED(
            text("while_stopped", "COMMAND"),
            inTurns().and(RESTORE, REJOIN).inherited(inRoutineTurns()).byDefault("none"),
            "Run this command on each node after it has stopped, before anything is installed."),
    AFTER_TURN(
            text("after_turn", "COMMAND"),
            inTurns().and(RELOAD, RESTORE, REJOIN).inherited(onClusters()).byDefault("none"),
            "Run this command on each node once it serves again, also if this rollout rolls it back."),
    IN_WINDOW(
            window("in_window"),
            inTurns().and(RELOAD, RESTORE, PlanKind.BACKUP).notInSteps(),
            "Run in this maintenance window, across several openings if needed. Without a name, use any matching"
                    + " window. Default: start when applied."),
    AT_CLOSE(
            choice("at_close", "WHAT", "finish", "rollback", "hold"),
            inTurns().and(RELOAD, RESTORE, PlanKind.BACKUP).notInSteps().byDefault("finish"),
            "Action for a node that is still in its turn when the window closes: finish continues until it serves"
                    + " (default); rollback rolls it back and ends the rollout; hold waits for an operator."),
    IMAGE(
            text("image", "NAME"),
            in(UPGRADE, ROLLBACK),
            "Allow releases from this image repository, although the service runs another."),
    DEFER_FINALIZE(
            flag("defer_finalize"),
            in(UPGRADE).inherited().byDefault("false"),
            "Leave the recipe's irreversible finalize phase to 'rota rollouts finalize', so that a rollback stays"
                    + " possible until then."),
    WATCH_DRAINED(
            flag("watch_drained"),
            onClusters().inherited().byDefault("false"),
            "In a full stop, keep each node drained for the --stable time. The outage is longer, but clients write"
                    + " nothing to a release that fails in that time."),
    VERIFY(
            flag("verify"),
            in(PlanKind.BACKUP),
            "Make no backup, but prove the newest one: restore it in a sandbox, start the product there, log in and"
                    + " compare the census. Nothing is stopped."),
    ALLOW_DOWNGRADE(
            flag("allow_downgrade"),
            in(UPGRADE, ROLLBACK),
            "Allow a target older than the running version, if the recipe supports it."),
    AGAIN(
            text("again", "WHY"),
            in(UPGRADE, ROLLBACK),
            "Retry a version that was rolled back on this cluster. The reason is saved with the plan."),
    OVERRIDE_NOTES(
            text("override_notes", "WHY"),
            in(UPGRADE, ROLLBACK).notInSteps(),
            "Do not treat unclear release notes as a ban on a soft upgrade. Explicit bans still apply. Admins only;"
                    + " the reason is saved with the plan."),
    ASSUME(
            assumptions(),
            in(UPGRADE, ROLLBACK),
            "State a fact that release notes or manual steps depend on, such as storage=sql, or ldap=no if the plan"
                    + " says [only ldap=yes]. Applied on top of the coordinator's assume setting. Repeatable.");

    private final OptionType type;
    private final Usage usage;
    private final String help;

    PlanOption(OptionType type, Usage usage, String help) {
        this.type = type;
        this.usage = usage;
        this.help = help;
    }

    /** The flag without its dashes, which is also the name in files and forms. */
    public String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public Syntax syntax() {
        return type.syntax();
    }

    /** The only values that it takes; empty if there is no such list. */
    public List<String> choices() {
        return type.choices();
    }

    OptionType type() {
        return type;
    }

    String help(PlanKind kind) {
        return usage.specialHelp.getOrDefault(kind, help);
    }

    public boolean appliesTo(PlanKind kind) {
        return usage.operations.contains(kind);
    }

    public boolean allowedInScriptSteps() {
        return usage.inScripts;
    }

    public boolean allowedInDefaults() {
        return !usage.heirs.isEmpty();
    }

    /** Whether the operation takes the cluster's default for this option. */
    public boolean isInheritedBy(PlanKind kind) {
        return usage.heirs.contains(kind);
    }

    /** Empty if the option is simply absent by default, or if the recipe or the operation decides. */
    public Optional<String> builtInDefault() {
        return usage.builtInDefault;
    }

    public boolean isGiven(CreatePlanRequestOrBuilder request) {
        return type.fields().stream().anyMatch(field -> field.isSet(request));
    }

    /** The value as {@link #set} takes it; empty if the option is not given. */
    public List<String> get(CreatePlanRequestOrBuilder request) {
        return isGiven(request) ? type.reader().apply(request) : List.of();
    }

    /** The arguments that give the option on a command line, not quoted. */
    public List<String> arguments(CreatePlanRequestOrBuilder request) {
        return isGiven(request) ? syntax().arguments(key(), get(request)) : List.of();
    }

    /**
     * Sets a value, which is described at {@link Syntax}. An empty list sets nothing.
     *
     * @throws InvalidOption if the value is invalid
     */
    public void set(CreatePlanRequest.Builder request, List<String> value) {
        if (!value.isEmpty()) {
            Given given = new Given(key(), value);
            given.require(value.stream().noneMatch(String::isBlank), "must not be empty");
            type.writer().accept(request, given);
        }
    }

    /** Sets a value from a YAML file. What is wrong with it is recorded as a problem of the file, at the position {@code at}. */
    public void set(CreatePlanRequest.Builder request, YamlNode node, String at) {
        int before = node.problems().lines().size();
        List<String> value = syntax().read(node);
        try {
            if (node.problems().lines().size() == before) {
                set(request, value);
            }
        } catch (InvalidOption invalid) {
            node.problems().add(at, invalid.inFile());
        }
    }

    /** Copies the option if it is given, without checking it. */
    public void copy(CreatePlanRequestOrBuilder from, CreatePlanRequest.Builder to) {
        type.fields().stream().filter(field -> field.isSet(from)).forEach(field -> field.set(to, field.get(from)));
    }

    /** Throws {@link InvalidOption} if options contradict each other, or one lacks another that it needs. */
    public static void checkCombination(CreatePlanRequestOrBuilder request) {
        boolean canaries = CANARY.isGiven(request);
        InvalidOption.require(
                !canaries || !NO_CANARY.isGiven(request), "canary", "use either --canary or --no-canary, not both");
        InvalidOption.require(
                canaries || !PAUSE_AFTER.isGiven(request),
                "pause-after",
                "--pause-after canary needs --canary with a count or node names");
        InvalidOption.require(
                IN_WINDOW.isGiven(request) || !AT_CLOSE.isGiven(request), "at-close", "--at-close needs --in-window");
    }
}
