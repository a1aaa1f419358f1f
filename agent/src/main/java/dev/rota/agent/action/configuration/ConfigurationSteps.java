package dev.rota.agent.action.configuration;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.file.RememberedValue;
import dev.rota.contract.protocol.Activation;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.recipe.Configuration;
import dev.rota.contract.template.Values;
import dev.rota.internal.ConfigurationFacts;
import dev.rota.wire.agent.v1.RunStep;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a step does with the configuration: it validates edits before the product stops or reads them, restores the copy, and checks the effect. */
public final class ConfigurationSteps {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigurationSteps.class);
    private static final Set<Phase> PREPARES = EnumSet.of(Phase.CHECK, Phase.BACKUP, Phase.DRAIN, Phase.STOP);
    private static final Set<Phase> ACTIVATES = EnumSet.of(Phase.START, Phase.JOIN, Phase.RELOAD);
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration TAKES_EFFECT = Duration.ofSeconds(30);
    private static final int MAX_FACTS = 100;

    private final SnapshotStore store;

    /** The files and the occasion of the last validation that passed. */
    private volatile String validated = "";

    public ConfigurationSteps(SnapshotStore store) {
        this.store = store;
    }

    /** Whether a rollback to that release has a configuration to fall back on. */
    public boolean hasCopy(String release) {
        try {
            return store.of(release).isPresent();
        } catch (IOException damaged) {
            return false;
        }
    }

    /** Called once before the actions of a step of this node. Adds what it restores to {@code facts}, even if it then fails. */
    public void before(RunStep order, Phase phase, StepContext step, Map<String, String> facts)
            throws ActionFailure, InterruptedException {
        // For the validation, the previous release is the installed one.
        StepContext context = ACTIVATES.contains(phase) ? step.with(Values.RELEASE_PREVIOUS, release(order)) : step;
        boolean returns = order.getBack() || order.getLastGood();
        if (!applies(order, context) || !(ACTIVATES.contains(phase) || (PREPARES.contains(phase) && !returns))) {
            return;
        }
        boolean required = !order.getActivation().isEmpty();
        try {
            CurrentFiles current = current(context);
            required |= !current.changesSince(current.saved().good()).isEmpty();
            required |=
                    returns && !current.changesSince(store.of(release(order))).isEmpty();
            if (!returns) {
                validate(order, context, current);
            } else if (restore(order, context, current, facts)) {
                facts.put(ConfigurationFacts.RESTORED, "yes");
                current = current(context);
            }
            if (!order.getUndoneRollout().isEmpty()) {
                // The files may be months old, and a certificate among them may have expired.
                validate(order, context, current);
            }
            required = !order.getActivation().isEmpty() && !returns;
            if (ACTIVATES.contains(phase)) {
                beginTrial(order, context, current);
            }
        } catch (IOException | IllegalArgumentException e) {
            // A full disk or a damaged copy must not keep a product with unchanged files from starting.
            if (required) {
                throw failure(e);
            }
            LOG.warn("cannot compare or record the configuration: {}", e.toString());
        }
    }

    /** Called after the actions of a step of this node have succeeded. */
    public void after(RunStep order, Phase phase, StepContext context, Map<String, String> facts)
            throws ActionFailure, InterruptedException {
        if (!applies(order, context)) {
            return;
        }
        // A setting that is stored elsewhere stays pending when the files return, and a restart has read those for
        // certain.
        boolean proves = order.getLastGood()
                ? order.getActivation().equals(Activation.RELOAD.label())
                : !order.getActivation().isEmpty();
        if (phase == Phase.VERIFY && proves) {
            if (!awaitEffect(context) && order.getActivation().equals(Activation.RELOAD.label())) {
                facts.put(ConfigurationFacts.UNCHECKED, "yes");
            }
        } else if (phase == Phase.START
                && context.recipe()
                        .configuration()
                        .flatMap(Configuration::rewrites)
                        .isPresent()) {
            try {
                beginTrial(order, context, current(context));
            } catch (IOException | IllegalArgumentException e) {
                LOG.warn("cannot record the configuration: {}", e.toString());
            }
        }
    }

    /** What to add to the message of a failed start, if edits may have caused it. */
    public String suspicion(RunStep order, Phase phase, StepContext context) throws InterruptedException {
        if (!applies(order, context)
                || !ACTIVATES.contains(phase)
                || !order.getActivation().isEmpty()) {
            return "";
        }
        try {
            Set<String> changed =
                    current(context).changesSince(store.of(release(order))).keySet();
            return changed.isEmpty()
                    ? ""
                    : "; edited since this release last worked: " + String.join(", ", changed)
                            + " (see 'rota-agent configuration' on the node)";
        } catch (IOException | IllegalArgumentException unknown) {
            return "";
        }
    }

    private static boolean applies(RunStep order, StepContext context) {
        return CurrentFiles.named(context) && !order.getModules() && !order.getUndo() && !order.getVerifyOnly();
    }

    private void validate(RunStep order, StepContext context, CurrentFiles current)
            throws ActionFailure, IOException, InterruptedException {
        Set<String> changed = current.changesSince(current.saved().good()).keySet();
        String installed = context.values().asMap().getOrDefault(Values.RELEASE_PREVIOUS, "");
        String occasion = String.join(
                " ",
                order.getId().getRolloutId(),
                installed,
                release(order),
                CurrentFiles.digest(context, current.files()));
        if (!changed.isEmpty() && !occasion.equals(validated)) {
            List<String> problems = current.problems(changed);
            if (!problems.isEmpty()) {
                throw new ActionFailure(StepCode.CONFIGURATION_INVALID, String.join("; ", problems));
            }
            validated = occasion;
        }
    }

    /** A rollout restores once, so that an operator can repair the files and retry. A planned rollback keeps what the old release accepts. */
    private boolean restore(RunStep order, StepContext context, CurrentFiles current, Map<String, String> facts)
            throws IOException, InterruptedException {
        String rollout = order.getId().getRolloutId();
        String occasion = rollout + " " + release(order);
        Optional<Snapshot> copy = store.before(order.getUndoneRollout(), release(order));
        Set<String> changed = current.changesSince(copy).keySet();
        if (copy.isEmpty() || RememberedValue.read(store.restoredBy()).equals(occasion)) {
            return false;
        }
        boolean restored = false;
        if (!changed.isEmpty()
                && (order.getLastGood() || !current.problems(changed).isEmpty())) {
            Set<String> spared = new TreeSet<>();
            if (!order.getLastGood() && current.fileProblems(changed).isEmpty()) {
                current.listing().certificates().forEach(spared::addAll);
            }
            restored = new Restoration(
                            context,
                            store,
                            rollout,
                            path -> facts.put(ConfigurationFacts.REJECTED + Math.min(facts.size(), MAX_FACTS), path))
                    .restore(copy.get(), spared, Deadline.in(LIMIT, context.clock()));
        }
        RememberedValue.write(store.restoredBy(), occasion);
        // Another node may have restored the files that they share.
        return restored
                || (changed.isEmpty()
                        && !order.getActivation().isEmpty()
                        && !current.changesSince(current.saved().trial()).isEmpty());
    }

    private void beginTrial(RunStep order, StepContext context, CurrentFiles current) throws IOException {
        store.beginTrial(new Snapshot(
                release(order), order.getId().getRolloutId(), context.clock().instant(), Set.of(), current.files()));
    }

    /** Returns whether the recipe can tell for all changes. */
    private boolean awaitEffect(StepContext context) throws ActionFailure, InterruptedException {
        Deadline deadline = Deadline.in(TAKES_EFFECT, context.clock());
        while (true) {
            String cause;
            try {
                CurrentFiles current = current(context);
                CurrentFiles.Status status = current.status(current.files().keySet());
                Set<String> pending = status.pending().keySet();
                if (pending.isEmpty()) {
                    return context.recipe()
                                    .configuration()
                                    .flatMap(Configuration::status)
                                    .isPresent()
                            || status.active()
                                    .containsAll(
                                            current.changesSince(current.saved().good())
                                                    .keySet());
                }
                cause = "still not in effect: " + String.join(", ", pending);
            } catch (IOException | IllegalArgumentException e) {
                cause = "it is unknown what is in effect: " + e.getMessage();
            }
            if (deadline.passed()) {
                throw new ActionFailure(StepCode.NOT_PROVEN, cause);
            }
            deadline.pause(Duration.ofMillis(500));
        }
    }

    private CurrentFiles current(StepContext context) throws IOException, InterruptedException {
        return new CurrentFiles(context, store, Deadline.in(LIMIT, context.clock()));
    }

    private static String release(RunStep order) {
        return order.getValuesOrDefault(Values.RELEASE_VERSION, "");
    }

    private static ActionFailure failure(Exception e) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException("the agent is shutting down");
        }
        return new ActionFailure(
                StepCode.IO_ERROR, e instanceof FileSystemException ? e.toString() : String.valueOf(e.getMessage()));
    }
}
