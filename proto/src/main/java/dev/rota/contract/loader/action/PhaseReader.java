package dev.rota.contract.loader.action;

import dev.rota.contract.action.ActionSpec;
import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.RehearsalSpec;
import dev.rota.contract.recipe.RehearsalSpec.Stage;
import dev.rota.contract.yaml.Nearest;
import dev.rota.contract.yaml.Units;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the phases of a recipe. */
public final class PhaseReader {
    private static final Duration MIN_WITHIN = Duration.ofMillis(10);
    private static final Duration MAX_WITHIN = Duration.ofHours(24);
    private static final Duration MIN_EVERY = Duration.ofMillis(10);
    private static final Duration MAX_EVERY = Duration.ofMinutes(1);
    private static final Duration DEFAULT_EVERY = Duration.ofMillis(50);
    /** Phases that a peer may run. All others access the node's own files and processes. */
    private static final Set<Phase> PEER_PHASES =
            EnumSet.of(Phase.ANNOUNCE, Phase.DRAIN, Phase.LEAVE, Phase.JOIN, Phase.UNDRAIN);
    /** Phases whose effect may be shared by the whole cluster. */
    private static final Set<Phase> ONCE_PHASES = EnumSet.of(Phase.ANNOUNCE, Phase.MIGRATE, Phase.FINALIZE);

    /** Phases that may have an {@code undo}: they precede any node change, and no other phase reverts their effect. */
    private static final Set<Phase> UNDO_PHASES = EnumSet.of(Phase.CHECK, Phase.ANNOUNCE);

    /** Phases that a recipe may define for a rollback. The others cannot be rolled back, or need no rollback of their own. */
    private static final Set<Phase> BACK_PHASES = EnumSet.of(
            Phase.DRAIN,
            Phase.LEAVE,
            Phase.STOP,
            Phase.MIGRATE,
            Phase.INSTALL,
            Phase.RESTORE,
            Phase.START,
            Phase.JOIN,
            Phase.VERIFY,
            Phase.UNDRAIN);

    private static final Set<Phase> TURN = EnumSet.complementOf(EnumSet.of(
            Phase.RELOAD,
            Phase.EXPAND,
            Phase.CONTRACT,
            Phase.BEFORE_TURN,
            Phase.WHILE_STOPPED,
            Phase.AFTER_TURN,
            Phase.RUN,
            Phase.PREPARE_COPY,
            Phase.COPY,
            Phase.DRILL));

    /** The phases of a module reload, during which the product keeps running. */
    private static final Set<Phase> MODULES =
            EnumSet.of(Phase.STAGE, Phase.CHECK, Phase.INSTALL, Phase.RELOAD, Phase.VERIFY, Phase.CLEANUP);

    private static final Set<Phase> MODULES_BACK = EnumSet.of(Phase.INSTALL, Phase.RELOAD, Phase.VERIFY);

    private static final Set<Stage> REQUIRED_STAGES = EnumSet.of(Stage.BACKUP, Stage.RESTORE, Stage.START, Stage.STOP);
    private static final Duration STAGE_WITHIN = Duration.ofHours(1);

    private final TemplateCheck templates;
    private final boolean membersKnown;
    private final boolean system;
    private final boolean modules;

    /** {@code system} marks the recipe {@code system}, whose stage phase blocks other package updates and so may have an undo. */
    public PhaseReader(TemplateCheck templates, boolean membersKnown, boolean system) {
        this(templates, membersKnown, system, false);
    }

    private PhaseReader(TemplateCheck templates, boolean membersKnown, boolean system, boolean modules) {
        this.system = system;
        this.templates = templates;
        this.membersKnown = membersKnown;
        this.modules = modules;
    }

    /** A reader for the phases of the section {@code modules}, which each node runs without a peer. */
    public static PhaseReader ofModules(TemplateCheck templates, boolean membersKnown) {
        return new PhaseReader(templates, membersKnown, false, true);
    }

    public Map<Phase, PhaseSpec> read(YamlNode node) {
        YamlMap map = node.map();
        if (node.isMap() && map.keys().isEmpty()) {
            node.problem("expected at least one phase");
        }
        Map<Phase, PhaseSpec> phases = new EnumMap<>(Phase.class);
        for (String key : map.keys()) {
            Phase.of(key)
                    .filter((modules ? MODULES : TURN)::contains)
                    .ifPresentOrElse(
                            phase -> phases.put(phase, phase(phase, map.require(key))), () -> unknown(map, key));
        }
        return Collections.unmodifiableMap(phases);
    }

    /** Reads the phases of the section {@code rollback}. */
    public Map<Phase, PhaseSpec> readRollback(YamlNode node) {
        Map<Phase, PhaseSpec> phases = read(node);
        Set<Phase> back = modules ? MODULES_BACK : BACK_PHASES;
        phases.values().stream()
                .filter(spec -> !back.contains(spec.phase()))
                .forEach(spec -> node.problems()
                        .add(
                                node.map().at(spec.phase().label()),
                                "phase '" + spec.phase().label() + "' is not allowed in a rollback; allowed: "
                                        + labels(back)));
        phases.values().stream()
                .filter(PhaseSpec::once)
                .forEach(spec -> node.problems()
                        .add(
                                node.map().at(spec.phase().label()),
                                "'once' is not allowed here: a node can be rolled back alone"));
        return phases;
    }

    /** The actions with which a running product activates its configuration. */
    public PhaseSpec readReload(YamlNode node) {
        return phase(Phase.RELOAD, node);
    }

    /** The section {@code sql}, as a phase that migrates once. */
    public PhaseSpec readSql(YamlNode node) {
        YamlMap map = node.map();
        map.allowOnly("within", "estimate", "do");
        Duration within =
                map.get("within").map(n -> n.duration(MIN_WITHIN, MAX_WITHIN)).orElse(PhaseSpec.DEFAULT_WITHIN);
        List<ActionSpec> actions =
                actions(Phase.MIGRATE, map.require("do"), templates.in(TemplateCheck.Scope.SQL), within);
        return new PhaseSpec(
                Phase.MIGRATE, PhaseSpec.On.SELF, true, false, within, estimate(map, within), actions, List.of());
    }

    /** The section {@code rehearsal}, whose stages are read like phases. */
    public RehearsalSpec readRehearsal(YamlNode node) {
        YamlMap map = node.map();
        map.allowOnly(Stream.concat(
                        Stream.of("left_out", "needs", "mounts", "hosts"),
                        Stream.of(Stage.values()).map(Stage::label))
                .toArray(String[]::new));
        TemplateCheck here = templates.in(TemplateCheck.Scope.REHEARSAL);
        Map<Stage, PhaseSpec> stages = new EnumMap<>(Stage.class);
        for (Stage stage : Stage.values()) {
            if (REQUIRED_STAGES.contains(stage) || map.has(stage.label())) {
                stages.put(stage, stage(stage, map.require(stage.label()), here));
            }
        }
        Stream.of("rows", "mixed", "errors")
                .filter(stage -> map.has(stage) && !map.has("previous"))
                .forEach(stage ->
                        map.problems().add(map.at(stage), "the stage '" + stage + "' needs the stage 'previous'"));
        return new RehearsalSpec(
                map.get("left_out").map(n -> n.list(here::word)).orElse(List.of()),
                map.get("needs")
                        .map(new ConditionReader(here, membersKnown)::list)
                        .orElse(List.of()),
                map.get("mounts").map(n -> n.list(item -> mount(item, here))).orElse(List.of()),
                map.get("hosts").map(n -> n.list(here::word)).orElse(List.of()),
                Collections.unmodifiableMap(stages));
    }

    private PhaseSpec stage(Stage stage, YamlNode node, TemplateCheck here) {
        YamlMap map = node.map();
        Duration within =
                map.get("within").map(n -> n.duration(MIN_WITHIN, MAX_WITHIN)).orElse(STAGE_WITHIN);
        boolean single = stage.lists() && map.has("run");
        if (!single) {
            map.allowOnly("within", "do");
        }
        List<ActionSpec> actions = single
                ? List.of(action(stage.phase(), node, here, within))
                : actions(stage.phase(), map.require("do"), here, within);
        for (int i = 0; i < actions.size(); i++) {
            YamlNode written = single ? node : map.require("do").list().get(i);
            objection(stage, actions.get(i).work()).ifPresent(written::problem);
        }
        return new PhaseSpec(
                stage.phase(), PhaseSpec.On.SELF, false, false, within, Optional.empty(), actions, List.of());
    }

    /** Why a stage of a rehearsal must not do this work. */
    private static Optional<String> objection(Stage stage, Work work) {
        if (stage.lists() && !(work instanceof Work.Run)) {
            return Optional.of("'" + stage.label() + "' can only run commands, which print the listing");
        }
        if (work instanceof Work.Haproxy
                || work instanceof Work.Nginx
                || (work instanceof Work.Packages p && p.operation() != Work.Packages.Operation.STAGE)
                || (work instanceof Work.Service s
                        && !(stage.isolated() && s.unit().isEmpty()))) {
            return Optional.of("a rehearsal cannot change production's proxy, packages or services;"
                    + " start the copy in the sandbox with service: {start: [PROGRAM], pid: FILE}");
        }
        if (stage.isolated()) {
            return work instanceof Work.Fetch || work instanceof Work.Packages
                    ? Optional.of("the sandbox has no network; move this action to 'stage'")
                    : Optional.empty();
        }
        return written(work).stream()
                .filter(path -> !isScratch(path))
                .findFirst()
                .map(path -> "'" + stage.label() + "' runs outside the sandbox and may write only below"
                        + " ${rehearsal.dir} or ${backup.dir}, not to '" + path + "'");
    }

    private static List<String> written(Work work) {
        if (work instanceof Work.Unpack w) {
            return List.of(w.to());
        } else if (work instanceof Work.Copy w) {
            return List.of(w.to());
        } else if (work instanceof Work.Archive w) {
            return List.of(w.to());
        } else if (work instanceof Work.Restore w) {
            return List.of(w.to());
        } else if (work instanceof Work.Link w) {
            return List.of(w.link());
        } else if (work instanceof Work.Packages w) {
            return w.to().stream().toList();
        }
        return work instanceof Work.Remove w ? w.paths() : List.of();
    }

    /** An empty path has been reported already. */
    private static boolean isScratch(String path) {
        return path.isEmpty()
                || (path.matches("\\$\\{(rehearsal|backup|state)\\.dir}(/.*)?") && !(path + "/").contains("/../"));
    }

    private static RehearsalSpec.Mount mount(YamlNode node, TemplateCheck here) {
        YamlMap map = node.map();
        map.allowOnly("path", "from", "when");
        String from = here.path(map.require("from"));
        if (!isScratch(from)) {
            map.require("from").problem("expected a path below ${rehearsal.dir}, found '" + from + "'");
        }
        return new RehearsalSpec.Mount(
                here.path(map.require("path")),
                from,
                map.get("when").map(here::matches).orElse(Map.of()));
    }

    private void unknown(YamlMap map, String key) {
        Set<Phase> known = modules ? MODULES : TURN;
        if (Phase.of(key)
                .filter(phase -> !phase.runsCommand() && !phase.copies())
                .isPresent()) {
            map.problems()
                    .add(
                            map.at(key),
                            "phase '" + key + "' is not allowed " + (modules ? "in" : "outside")
                                    + " the section 'modules'; phases here: " + labels(known));
            return;
        }
        String hint = Nearest.to(key, known.stream().map(Phase::label).toList())
                .map(near -> "; did you mean '" + near + "'?")
                .orElse(";");
        map.problems().add(map.at(key), "unknown phase '" + key + "'" + hint + " phases: " + labels(known));
    }

    private PhaseSpec phase(Phase phase, YamlNode node) {
        YamlMap map = node.map();
        if (modules) {
            map.allowOnly("within", "estimate", "do");
        } else {
            map.allowOnly("on", "once", "stopped", "within", "estimate", "do", "undo");
        }
        boolean peer = !modules && map.get("on").map(n -> on(phase, n)).orElse(false);
        boolean once = !modules && map.get("once").map(n -> once(phase, n)).orElse(false);
        boolean stopped =
                !modules && map.get("stopped").map(n -> stopped(phase, n)).orElse(false);
        Duration within =
                map.get("within").map(n -> n.duration(MIN_WITHIN, MAX_WITHIN)).orElse(PhaseSpec.DEFAULT_WITHIN);
        TemplateCheck.Scope scope = scope(peer || phase == Phase.JOIN);
        List<ActionSpec> actions = actions(phase, map.require("do"), templates.in(scope), within);
        List<ActionSpec> undo =
                map.get("undo").map(n -> undo(phase, n, scope, within)).orElse(List.of());
        return new PhaseSpec(
                phase,
                peer ? PhaseSpec.On.PEER : PhaseSpec.On.SELF,
                once,
                stopped,
                within,
                estimate(map, within),
                actions,
                undo);
    }

    private TemplateCheck.Scope scope(boolean peer) {
        if (modules) {
            return TemplateCheck.Scope.MODULES;
        }
        return peer ? TemplateCheck.Scope.PEER : TemplateCheck.Scope.PHASE;
    }

    private List<ActionSpec> undo(Phase phase, YamlNode node, TemplateCheck.Scope scope, Duration within) {
        if (!UNDO_PHASES.contains(phase) && !(system && phase == Phase.STAGE)) {
            node.problem("phase '" + phase.label() + "' cannot have 'undo'; allowed in: " + labels(UNDO_PHASES));
        }
        return actions(phase, node, templates.in(scope), within);
    }

    private static Optional<Duration> estimate(YamlMap map, Duration within) {
        return map.get("estimate").map(node -> {
            Duration estimate = node.duration(MIN_WITHIN, MAX_WITHIN);
            if (estimate.compareTo(within) > 0) {
                node.problem("exceeds the phase's time limit (" + Units.format(within) + ")");
            }
            return estimate;
        });
    }

    private static boolean on(Phase phase, YamlNode node) {
        boolean peer = node.oneOf("self", "peer").equals("peer");
        if (peer && !PEER_PHASES.contains(phase)) {
            node.problem("phase '" + phase.label() + "' cannot run on a peer; 'on: peer' is allowed in: "
                    + labels(PEER_PHASES));
        }
        return peer;
    }

    private static boolean once(Phase phase, YamlNode node) {
        boolean once = node.bool();
        if (once && !ONCE_PHASES.contains(phase)) {
            node.problem(
                    "phase '" + phase.label() + "' runs on every node; 'once' is allowed in: " + labels(ONCE_PHASES));
        }
        return once;
    }

    private static boolean stopped(Phase phase, YamlNode node) {
        boolean stopped = node.bool();
        if (stopped && phase != Phase.BACKUP) {
            node.problem(
                    "phase '" + phase.label() + "' has a fixed place in a full stop; 'stopped' is allowed in: backup");
        }
        return stopped;
    }

    private static String labels(Set<Phase> phases) {
        return String.join(", ", phases.stream().map(Phase::label).toList());
    }

    private List<ActionSpec> actions(Phase phase, YamlNode node, TemplateCheck here, Duration phaseWithin) {
        if (node.isList() && node.list().isEmpty()) {
            node.problem("expected at least one action");
        }
        return node.list(item -> action(phase, item, here, phaseWithin));
    }

    private ActionSpec action(Phase phase, YamlNode item, TemplateCheck here, Duration phaseWithin) {
        ConditionReader conditions = new ConditionReader(here, membersKnown);
        Work work = new ActionReader(here).work(item);
        YamlMap map = item.map();
        ActionSpec action = new ActionSpec(
                map.get("title").map(here::word).orElseGet(() -> title(work)),
                work,
                map.get("unless").map(conditions::list).orElse(List.of()),
                map.get("until").map(conditions::list).orElse(List.of()),
                map.get("alive").map(conditions::list).orElse(List.of()),
                map.get("within").map(n -> within(n, phaseWithin)).orElse(phaseWithin),
                map.get("every").map(n -> n.duration(MIN_EVERY, MAX_EVERY)).orElse(DEFAULT_EVERY),
                map.get("stalled").map(n -> within(n, phaseWithin)),
                map.get("when").map(here::matches).orElse(Map.of()));
        if (!action.alive().isEmpty() && action.until().isEmpty()) {
            map.problems()
                    .add(map.at("alive"), "'alive' needs 'until': it is checked while the action waits for 'until'");
        }
        if (action.stalled().isPresent() && action.until().isEmpty()) {
            map.problems().add(map.at("stalled"), "'stalled' needs 'until': it ends the wait for 'until'");
        }
        if (phase == Phase.STOP) {
            provenWhenSkipped(action, map);
        }
        return action;
    }

    /** A skipped stop needs proof too: a running product that is assumed to be stopped would be upgraded in place. */
    private static void provenWhenSkipped(ActionSpec action, YamlMap map) {
        action.until().stream()
                .filter(c -> !action.unless().isEmpty() && !action.unless().contains(c))
                .findFirst()
                .ifPresent(c -> map.problems()
                        .add(
                                map.at("unless"),
                                "a skipped stop needs the same proof as one that runs; add this 'until' condition to 'unless': "
                                        + c.describe()));
    }

    private static Duration within(YamlNode node, Duration phaseWithin) {
        Duration within = node.duration(MIN_WITHIN, MAX_WITHIN);
        if (within.compareTo(phaseWithin) > 0 && phaseWithin.compareTo(MIN_WITHIN) > 0) {
            node.problem("exceeds the phase's time limit (" + Units.format(phaseWithin)
                    + "); raise the phase's own 'within' too");
        }
        return within;
    }

    /** A command that could not be read has no main argument. */
    private static String title(Work work) {
        return work instanceof Work.Run run && run.command().isEmpty()
                ? "run"
                : ComposeReader.title(work).orElseGet(work::describe);
    }
}
