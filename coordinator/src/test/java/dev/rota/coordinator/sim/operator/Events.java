package dev.rota.coordinator.sim.operator;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.sim.Agent;
import dev.rota.coordinator.sim.Fault;
import java.util.List;
import java.util.Locale;

/** Runs the lines of a sequence that are not {@code rota} commands: waiting, faults, repairs and changes of the configuration. */
final class Events {

    /** In the order of {@link Site#strikeLeader}. */
    static final List<String> LEADER_FAULTS =
            List.of("paused", "deposed", "isolated", "killed", "killed-with-all", "cut-off");

    private final OperatorWorld world;
    private final Shop shop;

    Events(OperatorWorld world) {
        this.world = world;
        this.shop = world.shop();
    }

    void run(String line) {
        Arguments a = Arguments.of(line);

        switch (a.at(0)) {
            case "settle" -> world.settle();
            case "sleep" -> world.sleep(1_000L * a.number("sleep"));
            case "until" -> world.awaitPhase(a.at(1));
            case "until-health-gate" -> world.awaitHealthGate();
            case "fail" -> world.arm(Phase.valueOf(a.at(1).toUpperCase(Locale.ROOT)), Fault.valueOf(a.at(2)));
            case "fail-command" -> world.commands().fail(a.at(1));
            case "hang-command" -> world.commands().hang(a.at(1));
            case "rehearsals" -> world.rehearsals(a.at(1));
            case "outage" -> world.outage(1_000L * a.number("outage"));
            case "leader" -> world.strikeLeader(LEADER_FAULTS.indexOf(a.at(1)));
            case "config" -> world.reconfigure(a.at(1), !a.has("off"));
            case "policy" -> world.reconfigure(Requirements.NO_POLICY, a.has("off"));
            case "source" -> world.source().change(a.at(1));
            case "staging" -> world.source().staging().run(a.has("down") ? 0 : ShopSteps.release(a.at(1)));
            case "replace" -> world.source().replace(ShopSteps.release(a.at(1)));
            case "edit" -> world.edits().edit(a);
            case "heal" -> heal();
            case "crash-neighbour" -> world.depot().member(a.at(1)).ifPresent(world.depot()::crash);
            case "stop-neighbour-agent" ->
                world.depot().member(a.at(1)).ifPresent(m -> world.agent(m.name).stop());
            default -> shop.server(a.at(1)).filter(s -> !s.destroyed).ifPresent(s -> strike(a.at(0), s));
        }
    }

    private void strike(String fault, Server s) {
        Agent agent = world.agent(s.name);
        // Another fault may keep Rota from seeing the test pass.
        shop.servers().forEach(any -> any.mendedIn = fault.equals("break-on-start") ? any.mendedIn : "");
        switch (fault) {
            case "stop-agent" -> agent.stop();
            case "lose-jobs" -> {
                agent.loseJobs();
                if (world.clockWasStepped()) {
                    // Only its age tells an emptied job directory from an old one.
                    world.changedOutside();
                }
            }
            case "lose-backups" -> s.backups.clear();
            case "damage-backups" -> s.backups.forEach(b -> s.damaged.add(b.sha256()));
            case "sicken" -> s.sick = s.runs();
            case "break-on-start" -> s.fragile = true;
            case "break" ->
                world.active()
                        .filter(r -> r.status().waitsSince().isPresent() && s.runs() && s.brokenIn.isEmpty())
                        .ifPresent(r -> s.brokenIn = r.id());
            case "slow" -> s.slow = true;
            case "fail-smoke" -> s.failing = true;
            case "mend-smoke" -> mend(s);
            case "flap" -> s.flaps = true;
            case "lock" -> s.locked = true;
            case "mute" -> s.mute = s.runs();
            case "crash" -> crash(s);
            case "power-off" -> {
                crash(s);
                agent.powerOff();
            }
            case "destroy" -> {
                crash(s);
                agent.powerOff();
                shop.destroy(s);
            }
            default -> throw new IllegalArgumentException("no event " + fault);
        }
    }

    private void mend(Server s) {
        world.active()
                .filter(r -> r.status().waitsSince().isPresent() && r.untouched() && s.failing && s.brokenIn.isEmpty())
                .ifPresent(r -> s.mendedIn = r.id());
        s.failing = false;
    }

    private void crash(Server s) {
        shop.giveUpWritesBehindPartition(s);
        shop.stop(s);
        s.disturbed = true;
    }

    /** Ends every fault. Products that have stopped stay stopped, and destroyed hosts stay gone. */
    void heal() {
        world.disarm();
        world.census().heal();
        world.commands().heal();
        world.rehearsals("pass");
        for (Server s : shop.servers()) {
            s.damaged.clear();
            s.foundDamaged.clear();
            s.sick = false;
            s.flaps = false;
            s.slow = false;
            s.failing = false;
            s.mute = false;
            s.locked = false;
            s.fragile = false;
            s.brokenIn = "";
            if (!s.destroyed) {
                world.agent(s.name).start();
            }
        }
        world.depot().members().forEach(m -> world.agent(m.name).start());
        world.sleep(1_000);
    }
}
