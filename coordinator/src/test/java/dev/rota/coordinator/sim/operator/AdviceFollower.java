package dev.rota.coordinator.sim.operator;

import dev.rota.coordinator.sim.Breach;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * An operator who wants the cluster to serve, and does only what Rota prints. The sources are {@code rota why}, {@code rota doctor},
 * refusals, and the answer to repeating the last upgrade. They replace or remove destroyed hosts of their own accord.
 */
final class AdviceFollower {

    private static final int ROUNDS = 30;
    private static final int DEPTH = 4;
    private static final Pattern COMMAND = Pattern.compile("\\brota(?: [^\\s'();]*[^\\s'();.,:])+");
    private static final Pattern READS = Pattern.compile("rota (why|doctor(?!.* --(fix|by-hand)))\\b.*");
    /** Commands that cannot bring a cluster into service. */
    private static final Pattern USELESS = Pattern.compile(
            "rota (logs|status|recipes|coordinators|tokens|reload|\\w+ (list|show|watch|report|preview|backups|pause)|nodes$|windows$).*");

    private static final Pattern OPTION =
            Pattern.compile("--(accept-loss|mode full-stop|from-backups|no-backup|again|allow-downgrade|force)\\b");
    private static final Pattern PLANS = Pattern.compile("rota (plan (?!approve)|upgrade|restart|nodes restore).*");
    private static final Pattern MANUAL_STOP = Pattern.compile("drain and stop the product on (.*?) manually");
    private static final Pattern MANUAL_START = Pattern.compile("\\bstart (it|them|the product|the one|n\\d)");

    private static final Pattern REINSTALL = Pattern.compile("(n\\d) was changed by mistake, install (\\S+)");

    private final OperatorWorld world;
    private final Shop shop;
    private final Commands commands;
    private final Set<String> tried = new HashSet<>();

    AdviceFollower(OperatorWorld world, Commands commands) {
        this.world = world;
        this.shop = world.shop();
        this.commands = commands;
    }

    void recover() {
        for (int round = 0; round < ROUNDS; round++) {
            world.settle();
            if ((shop.allServe() && world.depot().allServe() && idle() && dataIsSound()) || !shop.dataExists()) {
                return;
            }
            if (!act()) {
                // Agents reconnect and faults of coordinators end by themselves.
                world.sleep(60_000);
                if (tried.add(situation() + "wait")) {
                    tried.removeIf(t -> t.startsWith(situation() + "rota"));
                } else {
                    break;
                }
            }
        }
        throw new Breach(
                !idle() ? "the advice does not end a rollout" : "the advice does not lead to a serving cluster",
                situation());
    }

    /** A product may serve on data that was not migrated, and Rota may still have a question. */
    private boolean dataIsSound() {
        boolean asks = commands.run("rota doctor").text().contains(Commands.QUESTION);
        return !asks && shop.running().stream().allMatch(s -> s.store.version >= s.running);
    }

    /** Answers the doctor's questions: with a printed command if one is true, and otherwise with the format, after a repair. */
    static boolean answer(Shop shop, Function<String, Commands.Output> run) {
        boolean answered = false;
        for (String question : run.apply("rota doctor")
                .text()
                .lines()
                .filter(l -> l.contains(Commands.QUESTION))
                .toList()) {
            List<String> offered = commandsIn(question);
            if (offered.stream().anyMatch(command -> !run.apply(command).refused())) {
                answered = true;
                continue;
            }
            String subject = Arguments.of(offered.get(0)).at(3);
            for (Server s : shop.server(subject).map(List::of).orElseGet(shop::servers)) {
                s.store.unfinished = 0;
                answered |= !run.apply("rota nodes accept " + (shop.has(Trait.SHARED) ? subject : s.name) + " --data "
                                + ShopNode.version(s.store.version)
                                + (s.store.floor >= s.store.version ? " --finalized" : ""))
                        .refused();
            }
        }
        return answered;
    }

    private boolean idle() {
        return world.active().isEmpty() && world.committed().active(Depot.NAME).isEmpty();
    }

    private String situation() {
        return shop.toString()
                + world.depot()
                + world.committed()
                        .active(Depot.NAME)
                        .map(r -> "; " + r.id() + " is " + r.status().label() + " in batch " + r.batch())
                        .orElse("")
                + world.active()
                        .map(r -> "; " + r.id() + " is " + r.status().label() + " in batch " + r.batch())
                        .orElse("");
    }

    /** Does one thing that was not tried in this situation. */
    private boolean act() {
        for (Server s : shop.servers()) {
            if (s.destroyed
                    && follow(
                            "rota nodes " + (shop.donor(s.name).isPresent() ? "replace " : "remove ") + s.name,
                            DEPTH)) {
                return true;
            }
        }
        String advice = read();
        if (stopManually(advice)) {
            return true;
        }
        if (idle() && advice.contains(Commands.QUESTION) && answer(shop, commands::run)) {
            tried.clear();
            return true;
        }
        return commandsIn(advice).stream().anyMatch(command -> follow(command, DEPTH))
                || (idle()
                        && (manually(advice)
                                || commands.lastTarget()
                                        .filter(to -> follow("rota upgrade shop --to " + to, DEPTH))
                                        .isPresent()));
    }

    /** The output of {@code why} and {@code doctor}, and of the {@code why} commands that they name. */
    private String read() {
        List<String> questions = new ArrayList<>(List.of("rota why shop", "rota doctor"));
        if (!world.depot().members().isEmpty()) {
            questions.add(1, "rota why depot");
        }
        StringBuilder all = new StringBuilder();
        for (int i = 0; i < questions.size(); i++) {
            String text = commands.run(questions.get(i)).text();
            all.append(text).append('\n');
            commandsIn(text).stream()
                    .filter(c -> c.startsWith("rota why "))
                    .map(c -> "rota why " + Arguments.of(c).at(2))
                    .filter(c -> !questions.contains(c))
                    .forEach(questions::add);
        }
        return all.toString();
    }

    private static List<String> commandsIn(String text) {
        return COMMAND.matcher(text).results().map(m -> m.group()).distinct().toList();
    }

    /** Runs the command, and after a refusal does what that says. Returns whether anything was granted. */
    private boolean follow(String command, int depth) {
        if (depth == 0
                || READS.matcher(command).matches()
                || USELESS.matcher(command).matches()
                || !tried.add(situation() + command)) {
            return false;
        }
        boolean plans = PLANS.matcher(command).matches();
        Commands.Output output = commands.run(plans ? command.replace(" --dry-run", "") + " --apply" : command);
        if (!output.refused()) {
            return true;
        }
        if (world.wasChangedOutside() && output.text().matches(".*own procedure .(MIXED_VERSIONS|FINALIZE_PENDING).")) {
            upgradeManually();
            return true;
        }
        if (world.wasChangedOutside() && output.text().contains("[BACKUP_NEEDED]") && manually(output.text())) {
            return true;
        }
        List<String> options = OPTION.matcher(COMMAND.matcher(output.text()).replaceAll(""))
                .results()
                .map(m -> m.group())
                .toList();
        if (options.stream()
                .anyMatch(option -> !command.contains(option) && follow(command + " " + option, depth - 1))) {
            return true;
        }
        for (String next : commandsIn(output.text())) {
            if (follow(next, depth - 1)) {
                // The obstacle may be gone, so the command deserves another try, but only one for each remedy.
                if (next.startsWith("rota plan approve")) {
                    commands.run("rota apply PLAN");
                } else {
                    tried.removeIf(t -> t.startsWith(situation())
                            && PLANS.matcher(t.substring(situation().length())).matches()
                            && !t.endsWith(next));
                }
                return true;
            }
        }
        return false;
    }

    private void upgradeManually() {
        int newest = shop.servers().stream()
                .mapToInt(s -> Math.max(s.installed, s.store.version))
                .max()
                .orElseThrow();
        for (Server s : shop.servers()) {
            shop.stop(s);
            s.installed = newest;
            s.store.revertTo(newest);
            s.store.changedOutside = true;
        }
        shop.servers().stream().filter(s -> !s.destroyed).forEach(shop::start);
    }

    private boolean stopManually(String advice) {
        List<Server> named = MANUAL_STOP
                .matcher(advice)
                .results()
                .flatMap(m -> shop.running().stream().filter(s -> m.group(1).contains(s.name)))
                .toList();
        named.forEach(shop::drain);
        named.forEach(shop::stop);
        return !named.isEmpty();
    }

    /** Starts and joins nodes with the product's own commands, if the advice says so. A release that cannot use its data does not start. */
    private boolean manually(String advice) {
        String before = situation();
        REINSTALL
                .matcher(advice)
                .results()
                .filter(m -> world.wasChangedOutside())
                .forEach(m -> shop.server(m.group(1)).ifPresent(s -> {
                    shop.stop(s);
                    s.installed = ShopSteps.release(m.group(2));
                }));
        world.depot()
                .members()
                .forEach(m -> m.runs |= MANUAL_START.matcher(advice).find());
        // Rota upgrades no stopped node that joins, so without a peer or a restore only the operator can migrate its
        // data.
        if (shop.has(Trait.JOIN)
                && !shop.has(Trait.RESTORE)
                && shop.running().stream().allMatch(s -> s.store.empty)
                && advice.contains("repair the data yourself, start the product")) {
            shop.servers().stream()
                    .filter(s -> !s.destroyed && !s.runs() && !s.store.empty)
                    .forEach(s -> {
                        s.store.version = s.installed;
                        s.store.unfinished = 0;
                    });
        }
        for (Server s : shop.servers()) {
            if (!s.destroyed
                    && MANUAL_START.matcher(advice).find()
                    && shop.startObstacle(s).isEmpty()) {
                shop.start(s);
            }
        }
        for (Server s : shop.running()) {
            if (world.wasChangedOutside() && s.store.empty && advice.contains("rejoin it manually")) {
                shop.donor(s.name).ifPresent(peer -> s.installed = peer.running);
                s.running = s.installed;
            }
            shop.donor(s.name)
                    .filter(peer -> advice.contains("join")
                            && (s.store.empty
                                    || shop.members(peer).size()
                                            >= shop.members(s).size())
                            && (!shop.has(Trait.FULL_STOP) || peer.running == s.running))
                    .ifPresent(peer -> shop.join(s, peer));
        }
        shop.takeLostWrites();
        world.trace(() -> "# manually: " + shop);
        return !before.equals(situation());
    }
}
