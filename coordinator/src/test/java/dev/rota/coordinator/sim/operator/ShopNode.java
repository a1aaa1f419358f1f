package dev.rota.coordinator.sim.operator;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.template.Values;
import dev.rota.contract.text.Digest;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.sim.NodeModel;
import dev.rota.wire.agent.v1.Backup;
import dev.rota.wire.agent.v1.BackupList;
import dev.rota.wire.agent.v1.Hello;
import dev.rota.wire.agent.v1.ListBackups;
import dev.rota.wire.agent.v1.ListModules;
import dev.rota.wire.agent.v1.Module;
import dev.rota.wire.agent.v1.ModuleList;
import dev.rota.wire.agent.v1.Observation;
import dev.rota.wire.agent.v1.Observe;
import dev.rota.wire.agent.v1.RehearsalOutcome;
import dev.rota.wire.agent.v1.RehearsalResult;
import dev.rota.wire.agent.v1.Rehearse;
import dev.rota.wire.agent.v1.RehearsedHop;
import dev.rota.wire.agent.v1.ReleaseOrigin;
import dev.rota.wire.agent.v1.ReplacedDataResult;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepResult;
import dev.rota.wire.agent.v1.UseReplacedData;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** A node of the {@link Shop}, as its agent sees it. */
record ShopNode(OperatorWorld world, Server server) implements NodeModel {

    /** The one module of the product, and the one package of its host. */
    static final String MODULE = "cart";

    /** The verdicts of a rehearsal that passes: whether the releases work together, and whether the old one works afterwards. */
    static final Map<String, List<String>> ANSWERS = Map.of(
            "pass", List.of("yes", "yes"),
            "apart", List.of("no", "no"),
            "rewrite", List.of("yes", "no"),
            "unanswered", List.of("unanswered", "unanswered"));

    static String version(int release) {
        return release + ".0";
    }

    static byte[] artifact(int release) {
        return ("shop " + version(release)).getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public Hello.Builder hello() {
        List<String> revisions = world.recipeDigests();
        return Hello.newBuilder()
                .setCopiesBackups(true)
                .setRecipe(world.product())
                .setRecipeDigest(revisions.get(0))
                .addAllCommands(ShopCommands.ofAgents())
                .addAllRecipeRevisions(revisions);
    }

    @Override
    public boolean reportsUnasked() {
        return true;
    }

    @Override
    public Observation observe(Observe ask) {
        Shop shop = world.shop();
        boolean answers = server.runs() && !server.mute;
        boolean relapsed =
                server.flaps && server.running > 1 && world.schedule().nowMs() % 10_000 >= 5_000;
        boolean healthy = answers && !relapsed && !server.sick && shop.hasQuorum();
        Observation.Builder b = Observation.newBuilder()
                .setRequestId(ask.getRequestId())
                .setAt(TimeCodec.timestamp(world.schedule().now()))
                .setMember(server.name)
                .setRole(server.place.role())
                .setShard(server.place.shard())
                .setArtifactSha256(
                        server.artifacts.getOrDefault(server.installed, Digest.sha256(artifact(server.installed))))
                .setHealthy(healthy)
                .setUnhealthyReason(healthy ? "" : "/bin/ready failed")
                .setDiskFreeBytes(1L << 30)
                .setExited(!server.runs())
                .addAllLog(ask.getLog() || !server.runs() ? List.of("log of " + server.name) : List.of())
                .setNotStopped(server.runs() ? "the process of /run/shop.pid runs" : "");
        if (ask.getSurvey()) {
            b.setSurveyKnown(true).setInstalledVersion(version(server.installed));
        }
        if (ask.getSurvey() && server.running != 0) {
            server.places.forEach(
                    (name, state) -> b.addPlacesBuilder().setState(state).setName(name));
        }
        if (ask.getSurvey() && shop.has(Trait.COMPOSE)) {
            b.putFacts("rota_project", "shop");
            if (shop.has(Trait.EXTERNAL_DATABASE)) {
                b.putFacts("rota_databases", "the database at db.example.org");
            }
        }
        if (ask.getSurvey()) {
            b.getBackupsBuilder().setComplete(true);
            for (Server.Backup backup : server.backups) {
                if (server.foundDamaged.contains(backup.sha256())) {
                    b.getBackupsBuilder().addDamaged(backup.hop());
                } else {
                    b.getBackupsBuilder().addArchives(backup.hop() + "/" + backup.sha256());
                }
            }
        }
        if (ask.getSurvey() && shop.has(Trait.DATA_VERSION) && server.store.usable()) {
            b.setDataVersion(version(server.store.version));
        }
        if (ask.getStopped() && server.bootedMs >= 0) {
            b.setUptimeMs(world.schedule().nowMs() - server.bootedMs);
        }
        if (server.locked && (ask.getInstalls() || ask.getPatches())) {
            b.setStopObjection("apt-get holds the package lock");
        }
        if (ask.getOkToStop() && !b.hasStopObjection()) {
            b.setStopObjection(server.lagging.isEmpty() ? "" : "a replica lags")
                    .addAllStopCauses(server.lagging.isEmpty() ? List.of() : List.of(server.lagging));
        }
        if (ask.getSmoke()) {
            server.smokeRuns++;
            b.getSmokeBuilder().addTests("checkout").mergeFrom(server.alsoReports);
        }
        if (ask.getSmoke() && answers && server.slow) {
            b.getSmokeBuilder().putFailures("checkout/time limit", "no result in 10s");
        } else if (ask.getSmoke()
                && answers
                && (server.failing
                        || (server.wiped && server.store.empty)
                        || server.files.loaded.quality() == NodeFiles.Quality.HARMFUL
                        || shop.outdated(server)
                        || !server.brokenIn.isEmpty())) {
            b.getSmokeBuilder().putFailures("checkout", "the cart is empty");
        }
        if ((ask.getSurvey() || ask.getConfiguration()) && shop.has(Trait.CONFIGURATION)) {
            b.setConfiguration(server.files.report(ask, server, healthy));
            world.edits().observed(server);
        }
        if (shop.has(Trait.HOT_FIXES) && server.moduleLoaded) {
            b.addHotFixesBuilder().setName(MODULE).setDigest("b");
        }
        if (ask.getCensus() && answers && shop.has(Trait.CENSUS)) {
            b.putCensus("shop", world.census().lines(server));
        }
        if (answers) {
            b.setRunningVersion(version(server.running))
                    .setMembersKnown(true)
                    .setMaster(ask.getMaster() ? shop.master(server) : "");
            shop.members(server).stream()
                    .filter(m -> m.place.role().equals(server.place.role()))
                    .forEach(m -> b.addMembers(m.name));
        }
        if (answers && ask.getVoters() && shop.has(Trait.QUORUM)) {
            b.setVotersKnown(true);
            shop.voters().forEach(s -> b.addVoters(s.name));
        }
        return b.build();
    }

    @Override
    public ModuleList modules(ListModules ask) {
        if (ask.getOrigin()) {
            return ModuleList.newBuilder()
                    .setRequestId(ask.getRequestId())
                    .setOrigin(ReleaseOrigin.newBuilder().setPackageName("shop"))
                    .build();
        }
        boolean current = server.moduleLoaded && ask.getRecipe().isEmpty();
        return ModuleList.newBuilder()
                .setRequestId(ask.getRequestId())
                .setRecipe(ask.getRecipe())
                .addModules(Module.newBuilder()
                        .setName(MODULE)
                        .setLoaded(current ? "b" : "a")
                        .setInstalled("b")
                        .setChange(current ? "none" : "code"))
                .build();
    }

    @Override
    public BackupList backups(ListBackups ask) {
        BackupList.Builder list = BackupList.newBuilder().setRequestId(ask.getRequestId());
        server.room.filter(any -> ask.hasRoomFor()).ifPresent(list::setRoom);
        server.backups.forEach(b -> list.addBackupsBuilder(0)
                .setRollout(b.rollout())
                .setHop(b.hop())
                .setNode(server.name)
                .setVersion(version(b.release()))
                .setSha256(b.sha256())
                .setVerified(true));
        return list.addAllReplaced(server.replaced.values()).build();
    }

    @Override
    public ReplacedDataResult useReplacedData(UseReplacedData ask) {
        Backup copy = ask.getMerge() ? server.replaced.get(ask.getHop()) : server.replaced.remove(ask.getHop());
        return ReplacedDataResult.newBuilder()
                .setRequestId(ask.getRequestId())
                .setUnknown(copy == null)
                .build();
    }

    @Override
    public RehearsalResult rehearse(Rehearse ask) {
        RehearsalResult.Builder b =
                RehearsalResult.newBuilder().setId(ask.getId()).setRestored(true);
        List<String> verdicts = ANSWERS.get(world.rehearsals());
        if (verdicts == null) {
            b.addHopsBuilder();
            return b.setOutcome(RehearsalOutcome.REHEARSAL_OUTCOME_FAILED)
                    .setCode("EXIT_STATUS")
                    .setFailedStage("start")
                    .build();
        }
        ask.getHopsList()
                .forEach(hop ->
                        b.addHopsBuilder().setMigrated(true).setStarted(true).setVerified(true));
        RehearsedHop.Builder last = b.getHopsBuilder(ask.getHopsCount() - 1);
        last.getTogetherBuilder().setVerdict(verdicts.get(0));
        last.getRollbackBuilder().setVerdict(verdicts.get(1));
        if (verdicts.get(0).equals("yes")) {
            world.requirements().prove(ask.getHops(ask.getHopsCount() - 1).getValuesOrThrow(Values.RELEASE_VERSION));
        }
        return b.setOutcome(RehearsalOutcome.REHEARSAL_OUTCOME_PASSED).build();
    }

    @Override
    public void begins(RunStep order) {
        if (order.hasCommand()) {
            world.commands().begins(order);
        } else {
            world.steps().begins(order);
        }
        if (order.getId().getPhase().equals(Phase.DRAIN.label())) {
            world.commands().drains(order);
        }
        world.begun(order.getId());
    }

    @Override
    public String perform(RunStep order) {
        if (order.hasCommand()) {
            return world.commands().perform(order, server);
        }
        world.depot().checkPatch(order, server.name);
        return world.steps().perform(order);
    }

    @Override
    public void breaksOff(RunStep order) {
        if (!order.hasCommand()) {
            world.steps().breaksOff(order);
        }
    }

    @Override
    public StepResult ends(RunStep order, StepResult result) {
        if (order.hasCommand()) {
            return result;
        }
        StepResult complete = world.steps().ends(order, server.files.withFacts(result));
        // After a forced abort, Rota has told the operator that it does not know the outcome.
        world.committed()
                .rollout(order.getId().getRolloutId())
                .filter(r -> r.status().ended())
                .ifPresent(world.oracle()::doubtUnconfirmedMigrations);
        return complete;
    }
}
