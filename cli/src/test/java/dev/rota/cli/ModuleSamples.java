package dev.rota.cli;

import dev.rota.wire.operator.v1.FailurePolicy;
import dev.rota.wire.operator.v1.NodeList;
import dev.rota.wire.operator.v1.NodeModule;
import dev.rota.wire.operator.v1.NodeModuleList;
import dev.rota.wire.operator.v1.NodeReload;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.PlannedModule;
import dev.rota.wire.operator.v1.Problem;
import dev.rota.wire.operator.v1.ReloadedModule;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.Status;
import java.util.List;

/** Modules that are loaded again while the product runs. */
public final class ModuleSamples {
    private static final String OLD = "0f343b0931126a20f133d67c2b018a3b";
    private static final String NEW = "9e107d9d372bb6826bd81d3542a419d6";

    private ModuleSamples() {}

    private static NodeModule.Builder module(String node, String name, String installed, String change) {
        return NodeModule.newBuilder()
                .setCluster("chat")
                .setNode(node)
                .setName(name)
                .setLoaded(OLD)
                .setInstalled(installed)
                .setChange(change);
    }

    /** One of each kind, and an agent that does not answer. */
    public static NodeModuleList modules() {
        return NodeModuleList.newBuilder()
                .addModules(module("n1", "mod_muc", OLD, "none"))
                .addModules(module("n1", "mod_ping", NEW, "code").setListed(true))
                .addModules(module("n1", "mod_roster", NEW, "structure").setDetail("record state has 7 fields, 6 run"))
                .addModules(module("n1", "mod_mine", NEW, "unknown")
                        .setOwner("mine")
                        .setDetail("without debug information"))
                .addModules(module("n2", "mod_ping", "", "broken").setDetail("the file is cut off"))
                .addProblems("the agent of n3 did not report its modules")
                .build();
    }

    /** Every node runs what it has, and not all have the same. */
    public static NodeModuleList apart() {
        return NodeModuleList.newBuilder()
                .addModules(module("n1", "mod_ping", NEW, "none").setLoaded(NEW))
                .addModules(module("n2", "mod_ping", OLD, "none"))
                .addApart("mod_ping: n2 0f343b093112; n1 9e107d9d372b")
                .build();
    }

    /** A plan that loads one module on two nodes. */
    public static Plan patch() {
        Plan.Builder plan = reload().toBuilder()
                .setOperation("patch")
                .setDescription("operating system update")
                .clearModules()
                .clearModulesSha256()
                .setReboot("when-needed")
                .setSecurityOnly(true);
        for (String node : List.of("n1", "n2", "n3")) {
            plan.addPackages(PlannedModule.newBuilder()
                    .setNode(node)
                    .setName("libssl3")
                    .setBefore("3.0.11-1~deb12u2")
                    .setAfter("3.0.15-1~deb12u1"));
        }
        return plan.addPackages(PlannedModule.newBuilder()
                        .setNode("n3")
                        .setName("linux-image-6.1.0-28-amd64")
                        .setAfter("6.1.119-1"))
                .build();
    }

    public static Plan reload() {
        Plan.Builder plan = PlanSamples.softPlan().toBuilder()
                .setOperation("reload")
                .setDescription("reload of mod_ping from the files on the nodes")
                .setTo("23.10")
                .clearPath()
                .addAllPath(List.of("23.10", "23.10"))
                .setFailure(FailurePolicy.newBuilder().setThen("rollback-node"));
        for (String node : List.of("n1", "n2")) {
            plan.addModules(PlannedModule.newBuilder()
                    .setNode(node)
                    .setName("mod_ping")
                    .setBefore(node.equals("n1") ? OLD : "")
                    .setAfter(NEW));
        }
        return PlanSamples.withOneHop(plan);
    }

    /** The plan that takes a reload back on the one node that has something of it. */
    public static Plan back() {
        return reload().toBuilder()
                .setRollbackOf("chat-7")
                .setDescription("undo of the reload chat-7 (mod_new, mod_ping)")
                .clearModules()
                .addModules(PlannedModule.newBuilder()
                        .setNode("n1")
                        .setName("mod_ping")
                        .setBefore(NEW)
                        .setAfter(OLD))
                .addModules(PlannedModule.newBuilder()
                        .setNode("n1")
                        .setName("mod_new")
                        .setBefore(NEW))
                .setFailure(FailurePolicy.newBuilder().setThen("hold"))
                .build();
    }

    /** A node has loaded it, the other one is at it. */
    public static Rollout reloading() {
        ReloadedModule module = ReloadedModule.newBuilder()
                .setName("mod_ping")
                .setBefore(OLD)
                .setWanted(NEW)
                .build();
        return Samples.running().toBuilder()
                .setOperation("reload")
                .setDescription("reload of mod_ping from the files on the nodes")
                .addReloads(NodeReload.newBuilder()
                        .setNode("n1")
                        .setState("loaded")
                        .addModules(module.toBuilder().setAfter(NEW).setLoadMs(12))
                        .setSessionsBefore(60)
                        .setSessionsAfter(60)
                        .setTookMs(1_240))
                .addReloads(NodeReload.newBuilder()
                        .setNode("n2")
                        .setState("under way")
                        .addModules(module))
                .build();
    }

    /** Files are newer than what may run. */
    public static Status stale() {
        Status status = Samples.status();
        return status.toBuilder()
                .setClusters(
                        0,
                        status.getClusters(0).toBuilder()
                                .setStale(1)
                                .addProblems(Problem.newBuilder()
                                        .setCluster("chat")
                                        .setCode("STALE_MODULES")
                                        .setSentence("n3 may not run the installed mod_ping")
                                        .setAdvice("rota reload chat --modules mod_ping")))
                .build();
    }

    /** A reload was aborted, and the agent of a node is silent since its install. */
    public static Status left() {
        Status status = Samples.status();
        return status.toBuilder()
                .setClusters(
                        0,
                        status.getClusters(0).toBuilder()
                                .clearActiveRollout()
                                .clearActiveRolloutState()
                                .setConnected(2)
                                .setStale(1)
                                .addProblems(Problem.newBuilder()
                                        .setCluster("chat")
                                        .setCode("MODULES_DIFFER")
                                        .setSentence("since reload chat-7 the nodes run different versions of mod_ping")
                                        .setAdvice("rota reload chat --from chat-7"))
                                .addProblems(Problem.newBuilder()
                                        .setCluster("chat")
                                        .setCode("STALE_MODULES")
                                        .setSentence("n3 may not run the installed mod_ping")
                                        .setAdvice("rota reload chat --from chat-7"))
                                .addAlarms(
                                        "MODULES_DIFFER: since reload chat-7 the nodes run different versions of mod_ping (n2"
                                                + " 0f343b093112; n1 9e107d9d372b); 'rota doctor chat' shows how to complete it or roll it back")
                                .addAlarms(
                                        "STALE_MODULES: n3 may not run the installed mod_ping: it has not been verified since the"
                                                + " install step of reload chat-7 at 2026-03-01T11:59:00Z, and its agent is not connected"))
                .build();
    }

    /** The same, node by node. */
    public static NodeList staleNodes() {
        NodeList nodes = Samples.nodes();
        return nodes.toBuilder()
                .setNodes(
                        0,
                        nodes.getNodes(0).toBuilder()
                                .addStaleModules("mod_ping")
                                .addStaleModules("mod_muc"))
                .build();
    }
}
