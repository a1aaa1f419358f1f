package dev.rota.coordinator.sim.operator;

import dev.rota.coordinator.domain.Compensation;
import dev.rota.wire.operator.v1.Precondition;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The work that Rota asks an operator to do first. It is prose, unlike the steps of a remedy. */
record ManualWork(OperatorWorld world, Shop shop, Commands commands) {
    private static final Pattern COMMAND = Pattern.compile("\\brota(?: [^\\s'();]*[^\\s'();.,:])+");
    private static final Pattern MANUAL_STOP = Pattern.compile("drain and stop the product on (.*?) manually");
    private static final Pattern MANUAL_START = Pattern.compile("\\bstart (it|them|the product|the one|n\\d)");
    private static final Pattern REINSTALL = Pattern.compile("(n\\d) was changed by mistake, install (\\S+)");

    private static final Pattern CORRECT = Pattern.compile("correct the (?:configuration of|files; .* on) ([n\\d, ]+)");
    private static final Pattern NAMED = Pattern.compile(
            "rota (plan approve|releases (review|add|remove)|rehearse|hold --release|freezes remove|nodes (replace|accept)|doctor \\S+ \\S+ --by-hand|upgrade \\S+ --to \\S+ --nodes).*");

    /** Does what a precondition says, and returns whether that changed anything. */
    boolean perform(Precondition first, String cluster) {
        String text = first.getSentence();
        if (first.getCode().equals("DATA_UNKNOWN") && first.getBlocks()) {
            return answer(shop, commands::run);
        }
        if (stopManually(text) || correctFiles(text)) {
            return true;
        }
        if (!first.getBlocks()) {
            return false;
        }
        if (world.wasChangedOutside() && text.contains("own procedure")) {
            String before = situation();
            upgradeManually();
            return !situation().equals(before);
        }
        String calendar = switch (first.getCode()) {
            case "FROZEN" -> "rota freezes remove sale";
            case "ALL_HELD" -> "rota hold --release";
            default -> "";
        };
        String leftover = world.committed().clusterFacts().leftOver(cluster).stream()
                .map(Compensation::id)
                .findFirst()
                .orElse("");
        return manually(text.replace("back into service", "start it"))
                || commandsIn(calendar + "; " + text).stream()
                        .filter(NAMED.asMatchPredicate())
                        .anyMatch(command -> !commands.run(command.replace(" ID ", " " + leftover + " ")
                                        + (command.startsWith("rota rehearse") ? " --wait" : ""))
                                .refused());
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

    private static List<String> commandsIn(String text) {
        return COMMAND.matcher(text).results().map(m -> m.group()).distinct().toList();
    }

    private String situation() {
        return shop.toString() + world.depot();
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

    private boolean correctFiles(String advice) {
        List<Server> bad = CORRECT.matcher(advice)
                .results()
                .flatMap(m -> shop.servers().stream().filter(s -> m.group(1).contains(s.name)))
                .filter(s -> !s.files.disk.starts())
                .toList();
        bad.forEach(s -> world.edits().write(s, s.files.good(s.installed)));
        return !bad.isEmpty();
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
