package dev.rota.coordinator.runtime;

import com.google.protobuf.Timestamp;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.port.AgentLinks;
import dev.rota.wire.agent.v1.Backup;
import dev.rota.wire.agent.v1.BackupCopy;
import dev.rota.wire.agent.v1.BackupList;
import dev.rota.wire.agent.v1.CoordinatorMessage;
import dev.rota.wire.agent.v1.Hello;
import dev.rota.wire.agent.v1.ListModules;
import dev.rota.wire.agent.v1.Module;
import dev.rota.wire.agent.v1.ModuleList;
import dev.rota.wire.agent.v1.Observation;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepId;
import dev.rota.wire.agent.v1.StepOutcome;
import dev.rota.wire.agent.v1.StepResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Agents of a clustered product that answer at once, on the caller's thread. */
public final class FakeAgents implements AgentLinks {
    static final String DIGEST = "d".repeat(64);

    private final String artifact;
    private volatile String recipeDigest;
    private final Map<String, String> versions = new TreeMap<>();
    private final Set<String> members = new TreeSet<>();
    private final Set<String> stopped = new TreeSet<>();
    private final Set<String> unhealthy = new TreeSet<>();
    private final List<String> ran = new ArrayList<>();
    private final List<String> prefetched = new ArrayList<>();
    private final List<String> acknowledged = new ArrayList<>();
    /** Digests of the one module's file and of what runs, by node. */
    private final Map<String, String> files = new TreeMap<>();

    private final Map<String, String> loaded = new TreeMap<>();
    /** The files that reloads have replaced, by rollout and node. */
    private final Map<String, String> kept = new TreeMap<>();

    private final Set<String> connected = ConcurrentHashMap.newKeySet();
    private Function<RunStep, StepOutcome> outcome = s -> StepOutcome.STEP_OUTCOME_DONE;
    private Set<String> artifactVersions = Set.of("2.0");
    private Observation survey = Observation.getDefaultInstance();
    private int extraMinutes = -1;
    private volatile Coordinator coordinator;

    public FakeAgents(
            String artifact, String recipeDigest, Coordinator coordinator, String version, List<String> nodes) {
        this.artifact = artifact;
        this.recipeDigest = recipeDigest;
        this.coordinator = coordinator;
        nodes.forEach(n -> versions.put(n, version));
        members.addAll(nodes);
    }

    /** From now on steps end as this says; {@code UNSPECIFIED}: no answer at all. */
    public synchronized void answer(Function<RunStep, StepOutcome> with) {
        outcome = with;
    }

    synchronized int extraMinutes() {
        return extraMinutes;
    }

    /** From now on the agents add these fields when they are asked for a survey. */
    synchronized void survey(Observation fields) {
        survey = fields;
    }

    /** The releases that the artifact contains, instead of 2.0. */
    synchronized void artifactVersion(String... versions) {
        artifactVersions = Set.of(versions);
    }

    /** The digest that the agents report when they next connect. */
    void recipe(String digest) {
        recipeDigest = digest;
    }

    public void connectAll(Coordinator to) {
        coordinator = to;
        for (String n : List.copyOf(versions.keySet())) {
            connected.add(n);
            to.agentEvents().connected(n, hello());
        }
    }

    Hello hello() {
        return Hello.newBuilder()
                .setRecipe("shop")
                .setRecipeDigest(recipeDigest)
                .setAgentVersion("1.4.0")
                .build();
    }

    /** Whoever they were connected to is gone. */
    public void hangUp() {
        connected.clear();
    }

    public void disconnect(String node) {
        connected.remove(node);
        coordinator.agentEvents().disconnected(node);
    }

    public synchronized List<String> ran() {
        return List.copyOf(ran);
    }

    synchronized List<String> prefetched() {
        return List.copyOf(prefetched);
    }

    /** Steps whose result was acknowledged, {@code node.phase.attempt}. */
    synchronized List<String> acknowledged() {
        return List.copyOf(acknowledged);
    }

    public synchronized String version(String node) {
        return versions.getOrDefault(node, "");
    }

    public synchronized void version(String node, String v) {
        versions.put(node, v);
    }

    synchronized void stop(String node) {
        stopped.add(node);
    }

    public synchronized void unhealthy(String node) {
        unhealthy.add(node);
    }

    @Override
    public boolean connected(String node) {
        return connected.contains(node);
    }

    @Override
    public synchronized boolean send(String node, CoordinatorMessage m) {
        if (!connected.contains(node)) {
            return false;
        }
        if (m.hasObserve()) {
            if (m.getObserve().getChecks()) {
                extraMinutes = m.getObserve().getExtraMinutes();
            }
            Observation seen = observe(node, m.getObserve().getRequestId());
            if (m.getObserve().getStopped() && stopped.contains(node)) {
                seen = seen.toBuilder().setNotStopped("").build();
            }
            coordinator
                    .agentEvents()
                    .observation(
                            node,
                            m.getObserve().getSurvey() || m.getObserve().getSmoke()
                                    ? seen.toBuilder().mergeFrom(survey).build()
                                    : seen);
        } else if (m.hasListModules()) {
            coordinator.agentEvents().modules(node, modules(node, m.getListModules()));
        } else if (m.hasListBackups() && !m.getListBackups().getRepository().isEmpty()) {
            coordinator
                    .agentEvents()
                    .backups(
                            node,
                            BackupList.newBuilder()
                                    .setRequestId(m.getListBackups().getRequestId())
                                    .addCopies(BackupCopy.newBuilder()
                                            .setBackup(Backup.newBuilder().setAt(TimeCodec.timestamp(Shop.NOON))))
                                    .build());
        } else if (m.hasListBackups()) {
            coordinator
                    .agentEvents()
                    .backups(
                            node,
                            BackupList.newBuilder()
                                    .setRequestId(m.getListBackups().getRequestId())
                                    .build());
        } else if (m.hasRunStep()) {
            run(node, m.getRunStep());
        } else if (m.hasResultAck()) {
            acknowledged.add(name(m.getResultAck().getId()));
        } else if (m.hasPrefetch()) {
            prefetched.add(node + " " + m.getPrefetch().getArtifact().getFileName() + " "
                    + m.getPrefetch().getTerm()
                    + (m.getPrefetch().hasStage() ? " staged" : ""));
        }
        return true;
    }

    /** The node's module has another file now. */
    public synchronized void file(String node, String digest) {
        files.put(node, digest);
    }

    /** A person has the node load its module's file. */
    public synchronized void loadManually(String node) {
        loaded.put(node, files.getOrDefault(node, "old"));
    }

    /** Files that reloads have replaced are not kept any more. */
    public synchronized void cleanUp() {
        kept.clear();
    }

    /** What the node's module runs as. */
    public synchronized String runs(String node) {
        return loaded.getOrDefault(node, "old");
    }

    private ModuleList modules(String node, ListModules asked) {
        String file = files.getOrDefault(node, "old");
        String offered = asked.hasOffered() ? "offered" : "";
        String next = asked.hasOffered() ? offered : file;
        return ModuleList.newBuilder()
                .setRequestId(asked.getRequestId())
                .addModules(Module.newBuilder()
                        .setName("carts")
                        .setLoaded(runs(node))
                        .setInstalled(file)
                        .setOffered(offered)
                        .setChange(next.equals(runs(node)) ? "none" : "code"))
                .build();
    }

    private Observation observe(String node, long request) {
        boolean in = members.contains(node);
        return Observation.newBuilder()
                .setRequestId(request)
                .setMember(node)
                .setRunningVersion(versions.getOrDefault(node, ""))
                .setArtifactSha256(artifactVersions.contains(version(node)) ? artifact : "")
                .setHealthy(!unhealthy.contains(node))
                .setMembersKnown(true)
                .setReplicasKnown(true)
                .addAllMembers(
                        in
                                ? members.stream()
                                        .filter(m -> m.equals(node) || !stopped.contains(m))
                                        .toList()
                                : Set.of(node))
                .build();
    }

    private void run(String executor, RunStep s) {
        String node = s.getId().getNode();
        String key = name(s.getId());
        StepOutcome end = outcome.apply(s);
        ran.add(key);
        if (end == StepOutcome.STEP_OUTCOME_UNSPECIFIED) {
            return;
        }
        if (end == StepOutcome.STEP_OUTCOME_DONE) {
            if (!s.getModules()) {
                effect(node, s);
            } else {
                module(node, s);
            }
        }
        coordinator
                .agentEvents()
                .result(
                        executor,
                        StepResult.newBuilder()
                                .setId(s.getId())
                                .setOutcome(end)
                                .setMessage(end == StepOutcome.STEP_OUTCOME_DONE ? "" : "it broke")
                                .setStartedAt(Timestamp.getDefaultInstance())
                                .setFinishedAt(Timestamp.getDefaultInstance())
                                .putFacts("backup.sha256", DIGEST)
                                .putFacts("module.carts.after", runs(node))
                                .build());
    }

    /** As recipes do it: a way back puts back what it finds. */
    private void module(String node, RunStep s) {
        String key = s.getValuesOrThrow("rollout.id") + "/" + node;
        String file = files.getOrDefault(node, "old");
        switch (s.getId().getPhase()) {
            case "install" -> {
                if (s.getBack()) {
                    files.put(node, kept.getOrDefault(key, file));
                } else {
                    kept.putIfAbsent(key, file);
                    files.put(node, s.hasArtifact() ? "offered" : file);
                }
            }
            case "reload" -> loaded.put(node, file);
            default -> {}
        }
    }

    private static String name(StepId id) {
        return id.getNode() + "." + id.getPhase() + "." + id.getAttempt();
    }

    private void effect(String node, RunStep step) {
        switch (step.getId().getPhase()) {
            case "leave" -> members.remove(node);
            case "install" -> versions.put(node, step.getValuesOrThrow("release.version"));
            case "join" -> members.add(node);
            case "stop" -> stopped.add(node);
            case "start" -> stopped.remove(node);
            default -> {}
        }
    }
}
