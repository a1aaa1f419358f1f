package dev.rota.coordinator.sim.operator;

import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.sim.Fault;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the lines of a sequence while it runs, so that most commands fit the situation. Some are sent blindly. */
final class Generator {

    static final int RELEASES = 3;

    private static final List<String> CONTROLS = List.of(
            "pause shop",
            "resume shop",
            "abort shop",
            "abort shop --force --reason gone",
            "retry shop",
            "skip shop",
            "rollback shop",
            "rollback shop --all",
            "retry shop --no-backup",
            "rollback shop --no-backup",
            "confirm shop",
            "accept-migration shop --reason repaired",
            "adopt-recipe shop --reason corrected");
    private static final List<Fault> STEP_FAILURES =
            List.of(Fault.FAILS_BEFORE_EFFECT, Fault.FAILS_AFTER_EFFECT, Fault.HALF_DONE);

    private final Session session;
    private final OperatorWorld world;
    private final Shop shop;
    private final Random random;
    private boolean destroyed;

    Generator(Session session, Random random) {
        this.session = session;
        this.world = session.world();
        this.shop = world.shop();
        this.random = random;
    }

    void run() {
        for (int operations = 2 + random.nextInt(3); operations > 0; operations--) {
            maybe(20, this::nodeFault);
            maybe(world.committed().rollouts().isEmpty() ? 5 : 30, this::inventory);
            if (shop.has(Trait.SHARED_HOSTS)) {
                maybe(35, this::neighbour);
            }
            if (shop.has(Trait.CENSUS)) {
                maybe(55, () -> line("lose-plugin " + node()));
                maybe(30, () -> line("replace-account"));
            }
            maybe(8, this::requirement);
            maybe(4, () -> line("config " + Requirements.REHEARSAL));
            if (chance(22)) {
                waitingOperation();
            } else {
                maybe(45, this::stepFault);
                maybe(12, () -> line("break-on-start " + node()));
                operation("");
                for (int n = random.nextInt(3); n > 0 && world.active().isPresent(); n--) {
                    interrupt();
                }
            }
            if (leavesTrouble()) {
                return;
            }
            finish();
            maybe(60, () -> line("heal"));
            if (shop.runsOnNewerData() && chance(40)) {
                line("rota nodes accept " + pick("shop", node()) + " --restored");
                maybe(40, this::coordinatorFault);
            }
        }
    }

    /** Operations with changes behind Rota's back before, during and after them. */
    void runWithOutsideEvents() {
        line("snapshot");
        line("back-up-coordinator");
        if (shop.has(Trait.FINALIZE) && chance(30)) {
            pick(List.<Runnable>of(this::upgradeIsRepeated, this::finalizeIsForgotten))
                    .run();
        } else if (!shop.has(Trait.FULL_STOP) && chance(20)) {
            upgradeIsOvertaken();
        }
        for (int operations = 2 + random.nextInt(2); operations > 0; operations--) {
            maybe(world.committed().rollouts().isEmpty() ? 15 : 55, this::outsideEvent);
            maybe(6, this::nodeFault);
            maybe(40, this::stepFault);
            if (chance(8)) {
                smokeFailureEndsInWait();
            } else if (chance(10)) {
                gateIsDisturbed();
            } else {
                operation(option(15, "--canary 1 --pause-after-canary"));
            }
            if (world.active().isPresent() && chance(45)) {
                line("until " + phase());
                maybe(40, () -> line("rota rollouts pause shop"));
                maybe(50, () -> line("settle"));
                outsideEvent();
                maybe(15, this::coordinatorFault);
            }
            if (leavesTrouble()) {
                return;
            }
            finish();
            line("heal");
            maybe(30, () -> line(pick("snapshot", "back-up-coordinator")));
        }
        maybe(30, this::outsideEvent);
    }

    /** The accidents of a cluster whose nodes join each other, between operations and while one is paused. */
    void runAccidents() {
        for (int accidents = 1 + random.nextInt(2); accidents > 0; accidents--) {
            if (chance(50)) {
                maybe(25, this::stepFault);
                operation(option(25, "--canary 1 --pause-after-canary"));
                if (chance(70)) {
                    finish();
                }
                line("settle");
                line("heal");
            }
            accident();
            line("sleep 25");
            if (chance(50)) {
                rejoin();
            }
        }
    }

    private void accident() {
        Server victim = pick(shop.servers());
        if (shop.donor(victim.name).filter(shop::serves).isEmpty()) {
            // No observer could tell that the remaining nodes are empty.
            return;
        }
        switch (random.nextInt(4)) {
            case 0 -> line("partition " + victim.name + option(25, "," + node()).strip());
            case 1 -> line("empty " + victim.name);
            case 2 -> {
                line("destroy " + victim.name);
                line("rota nodes replace " + victim.name + " with-empty-disk");
                maybe(50, () -> line("rota restore-host " + victim.name));
            }
            default -> {
                line("install " + victim.name + " " + ShopNode.version(Math.min(victim.installed + 1, RELEASES)));
                line("crash " + victim.name);
            }
        }
    }

    /** The operator joins the nodes outside the largest side, or any node but the last with data, and may be disturbed in that. */
    private void rejoin() {
        Optional<Server> donor = shop.donor("");
        String apart = shop.servers().stream()
                .filter(s -> donor.filter(d -> shop.members(d).contains(s)).isEmpty())
                .map(s -> s.name)
                .collect(Collectors.joining(" "));
        String joining = apart.isEmpty() || chance(10) ? node() : apart;
        if (shop.servers().stream().allMatch(s -> joining.contains(s.name) || s.store.empty)) {
            return;
        }
        maybe(
                40,
                () -> line("fail " + pick("backup", "stop", "leave", "install", "start", "join", "verify") + " "
                        + pick(STEP_FAILURES)));
        plan("rota nodes rejoin " + joining + option(90, "--accept-loss"));
        if (world.active().filter(r -> r.plan().rejoins()).isPresent() && chance(50)) {
            interrupt();
        }
        if (!leavesTrouble()) {
            finish();
        }
        line("heal");
    }

    /** Edits before and during reconfigurations and other operations. */
    void runEdits() {
        maybe(10, () -> line("config approval"));
        for (int operations = 2 + random.nextInt(2); operations > 0; operations--) {
            edit(pick("all", "all", node()));
            maybe(30, () -> edit(node()));
            maybe(10, () -> line("crash " + node()));
            maybe(20, () -> line("fail " + pick("reload", "verify", "drain", "start") + " " + pick(STEP_FAILURES)));
            if (chance(20)) {
                operation("");
            } else if (chance(20)) {
                plan("rota reload shop" + option(30, "--on-failure hold") + selection());
            } else {
                plan("rota reconfigure shop" + option(12, "--last-good") + option(15, "--restart")
                        + option(30, "--on-failure hold") + options() + selection());
            }
            for (int n = random.nextInt(3); n > 0 && world.active().isPresent(); n--) {
                line("until " + pick("verify", "verify", "reload", "stop"));
                switch (random.nextInt(6)) {
                    case 0, 1, 2 -> edit(pick("all", node(), node()));
                    case 3 -> line("rota rollouts " + pick("pause", "abort") + " shop");
                    case 4 -> coordinatorFault();
                    default -> line(pick("stop-agent " + node(), "rota freezes add sale"));
                }
            }
            if (leavesTrouble()) {
                return;
            }
            maybe(15, this::rollback);
            maybe(25, () -> line("rota rollouts abort shop"));
            finish();
            line("heal");
            maybe(40, this::rollback);
        }
    }

    /** Scripts with commands, which meet faults, closing windows, urgent work and an operator. */
    void runScripts() {
        String schedule = pick("", "", " --in-window", " --repeat");
        if (!schedule.isEmpty()) {
            line("rota windows add night --short");
            maybe(50, () -> line("sleep " + (200 + random.nextInt(120))));
        }
        String script = "rota run silence" + option(40, "banner") + option(70, "vacuum" + option(25, "or-continue"))
                + option(15, "manual") + option(70, "compact") + option(60, pick("latest", "2.0"))
                + option(80, "report") + schedule;
        maybe(50, this::commandFault);
        line(script);
        for (int events = 2 + random.nextInt(5); events > 0; events--) {
            line(pick("sleep 1", "sleep 3", "sleep 70", "until run", "until while-stopped", "until drain"));
            disturbScript(script);
            maybe(30, () -> line("await-undo"));
        }
        line("heal");
        line("await-undo");
        line("rota run remove nightly");
        line("rota run abort nightly");
        finish();
        line("await-undo");
        maybe(40, this::commandFault);
        plan(pick("rota restart shop", "rota plan shop --to 3.0", "rota patch shop")
                + " --before-turn flush --while-stopped compact --after-turn warm" + options() + selection());
        maybe(50, this::interrupt);
        finish();
    }

    private void disturbScript(String script) {
        switch (random.nextInt(14)) {
            case 0, 1, 2 -> coordinatorFault();
            case 3, 4 -> commandFault();
            case 5 -> line(pick("stop-agent ", "crash ", "power-off ") + node());
            case 6, 7 -> line("rota run " + pick("abort", "retry", "retry", "confirm", "pause", "resume") + " nightly");
            case 8 -> line(script);
            case 9 -> line("rota rollouts " + pick("pause", "resume", "retry", "abort") + " shop");
            case 10 ->
                List.of("rota freezes add sale", "settle", "sleep 10", "rota freezes remove sale")
                        .forEach(this::line);
            case 11 ->
                List.of("rota hold --all", "settle", "sleep 10", "rota hold --release")
                        .forEach(this::line);
            case 12 -> otherWork();
            default -> stepFault();
        }
    }

    private void otherWork() {
        line("rota windows add night --short --replace");
        line("settle");
        if (shop.has(Trait.CONFIGURATION)) {
            line("edit all good reload");
        }
        String change = shop.has(Trait.CONFIGURATION) ? "reconfigure" : "reload";
        line("rota " + pick(change, "backup", "restart") + " shop" + option(30, "--in-window night") + " --apply");
    }

    private void commandFault() {
        if (chance(15)) {
            line("hang-command " + pick("silence", "unsilence", "report"));
        } else if (chance(50)) {
            line("fail-command "
                    + pick("silence", "unsilence", "banner", "unbanner", "vacuum", "compact", "warm", "report"));
        } else {
            Fault fault = pick(Stream.of(Fault.values())
                    .filter(any -> any != Fault.CLAIMS_EFFECT)
                    .toList());
            line("fail " + pick("run", "run", "run", "while_stopped", "before_turn", "after_turn") + " " + fault);
        }
    }

    private void edit(String nodes) {
        line("edit " + nodes + " " + pick("good", "good", "good", "invalid", "fatal", "fatal", "harmful") + " "
                + pick("reload", "reload", "restart", shop.has(Trait.MASTER) ? "master-first" : "restart"));
    }

    /** A test fails when the plan is applied, passes when the rollout begins, and is then broken by it. */
    private void smokeFailureEndsInWait() {
        String node = node();
        line("fail-smoke " + node);
        line("rota freezes add sale");
        operation("");
        line("sleep 5");
        line("mend-smoke " + node);
        line("break-on-start " + node);
        line("rota freezes remove sale");
    }

    /** All hosts return to their snapshots after an upgrade, which is then repeated without its finalize. */
    private void upgradeIsRepeated() {
        plan("rota plan shop --to 2.0");
        finish();
        line("revert all with-store");
        line("sleep 25");
        plan("rota plan shop --to 2.0 --again repaired --defer-finalize");
        finish();
    }

    /** The coordinators return to a backup from between an upgrade and its finalize. */
    private void finalizeIsForgotten() {
        plan("rota plan shop --to 2.0 --defer-finalize");
        finish();
        line("back-up-coordinator");
        line("rota rollouts finalize UPGRADE");
        finish();
        line("restore-coordinator");
        plan("rota plan shop --rollback-of UPGRADE");
        finish();
    }

    /** A node is upgraded manually during the pause after the canary. */
    private void upgradeIsOvertaken() {
        plan("rota plan shop --to 2.0 --canary 1 --pause-after-canary");
        line("settle");
        line("install " + node() + " 2.0" + option(80, "migrate"));
        line("rota rollouts resume shop");
        finish();
    }

    /** Time misbehaves while a node is judged, and a failure would roll it back. */
    private void gateIsDisturbed() {
        operation(" --on-failure " + pick("rollback-node", "rollback-all"));
        line("until-health-gate");
        line(chance(50) ? "slow " + node() : "clock " + pick(-3600, -3600, 3600));
    }

    private void outsideEvent() {
        String hosts = pick("all", node(), node());
        int installed = pick(shop.servers()).installed;
        int release = installed == 1 || (installed < RELEASES && chance(50)) ? installed + 1 : installed - 1;
        line(
                switch (random.nextInt(16)) {
                    case 0, 1, 2, 3 -> "revert " + pick("all", hosts) + option(60, "with-store");
                    case 4, 5, 6, 7 -> "install " + hosts + " " + ShopNode.version(release) + option(50, "migrate");
                    case 8, 9 -> "reboot " + hosts;
                    case 10 -> "lose-backups " + node();
                    case 11 -> "clock " + pick(-3600, -90, 90, 3600);
                    case 12, 13 -> "slow " + node();
                    default -> "restore-coordinator";
                });
        maybe(70, () -> line("sleep " + pick(3, 25)));
    }

    /** Publishes releases to a cluster with a policy, and gets in the policy's way. */
    void runPolicy() {
        maybe(70, () -> List.of("2.0", "3.0").forEach(v -> line("rota releases remove shop " + v)));
        maybe(25, () -> line("config " + pick(Requirements.APPROVAL, Requirements.REVIEW)));
        line("rota windows add night");
        line("policy on");
        line("snapshot");
        List<Server> snapshotted = List.copyOf(shop.servers());
        if (shop.has(Trait.HOPS) && chance(50)) {
            steppingStoneComesLate();
        } else if (chance(20)) {
            fetchedFileIsReplaced();
        }
        for (String version : List.of(pick("2.0", "2.0", "3.0"), pick("2.0", "3.0", "3.0"))) {
            line("source " + pick("ok", "ok", "ok", "ok", "down", "forged"));
            line("source " + version);
            if (shop.has(Trait.STAGING)) {
                trial(version);
            }
            maybe(
                    25,
                    () -> List.of(
                                    "sleep 20",
                                    "source " + (version.equals("2.0") ? "3.0" : "2.0"),
                                    "rota releases check")
                            .forEach(this::line));
            maybe(40, () -> line("rota releases " + pick("check", "check", "fetch shop latest")));
            maybe(40, this::stepFault);
            for (int waits = 0; waits < 20 && world.active().isEmpty(); waits++) {
                line("sleep 4");
                maybe(
                        8,
                        pick(List.<Runnable>of(
                                this::requirement, this::coordinatorFault, this::nodeFault, this::inventory)));
                maybe(
                        15,
                        () -> line(pick(
                                "rota plan approve NEWEST",
                                "rota plan reject NEWEST",
                                "rota releases review shop " + version + " --from " + pick("1.0", "2.0"),
                                "heal")));
                maybe(2, () -> line("rota apply NEWEST"));
                maybe(10, () -> releaseEvent(version));
            }
            maybe(20, () -> line("policy off"));
            maybe(50, this::interrupt);
            finish();
            maybe(35, () -> {
                operation("");
                finish();
            });
            maybe(shop.running().isEmpty() ? 100 : 20, () -> line("rota releases fetch shop " + version));
            line("heal");
            line("policy on");
            maybe(snapshotted.containsAll(shop.servers()) ? 35 : 0, this::stepBack);
        }
    }

    /** The source replaces a fetched file before the window opens. */
    private void fetchedFileIsReplaced() {
        line("source 2.0");
        line("rota releases fetch shop 2.0");
        line("replace 2.0");
        line("sleep 70");
    }

    /** The window is open and the target old enough when a release on the way to it is published. */
    private void steppingStoneComesLate() {
        line("policy off");
        line("source 3.0");
        line("rota releases check");
        line("sleep 60");
        line("source 2.0");
        line("rota releases check");
        line("policy on");
        line("sleep 15");
    }

    /** Upgrades and returns twice. The running release may be withdrawn first, and the recipe corrected at any point. */
    void runFalsePromise() {
        maybe(25, () -> line("rota releases withdraw shop 1.0"));
        for (int round = 0; round < 2; round++) {
            maybe(35, () -> line("fail undrain FAILS_BEFORE_EFFECT"));
            line("rota plan shop --to 2.0 --again retry"
                    + option(40, "--on-failure " + pick("rollback-node", "rollback-all")) + " --apply");
            line("until drain");
            for (String next : List.of(
                    "settle",
                    chance(25)
                            ? "rota rollback shop --accept-loss"
                            : "rota rollouts "
                                    + pick("retry shop", "skip shop", "rollback shop", "rollback shop --all"),
                    "rota rollouts abort shop",
                    "rota plan shop --rollback-of UPGRADE --accept-loss --apply",
                    "rota rollouts abort shop",
                    "rota plan shop --rollback-of UPGRADE --from-backups --accept-loss --apply")) {
                maybe(10, () -> List.of("config corrected-recipe", "sleep 2").forEach(this::line));
                line(next);
                line("settle");
                maybe(10, () -> List.of("leader killed", "sleep 30").forEach(this::line));
            }
        }
    }

    private void trial(String version) {
        line("staging " + version);
        line("sleep 6");
        maybe(70, () -> line("rota nodes accept staging"));
        if (chance(50)) {
            line("staging " + pick("down", "1.0"));
            line("sleep 60");
            line("staging " + version);
        }
    }

    private void releaseEvent(String version) {
        switch (random.nextInt(6)) {
            case 0, 1 -> line("source " + pick("2.0", "3.0"));
            case 2, 3 -> line("replace " + version);
            case 4 -> line("rota releases withdraw shop " + version);
            default -> line("rota plan reject NEWEST");
        }
        maybe(30, () -> line("rota releases remove shop " + version));
    }

    /** Returns the hosts to their snapshots, and gives the policy time to undo that. */
    private void stepBack() {
        maybe(25, () -> line("install all 2.0 migrate"));
        line("sleep 12");
        int step = pick(-3600, 3600);
        maybe(15, () -> List.of("clock " + step, "sleep 20", "clock " + -step).forEach(this::line));
        line("revert all with-store");
        maybe(20, this::coordinatorFault);
        line("sleep " + pick(2, 25));
        maybe(80, () -> line("rota nodes accept shop" + option(80, "--data 1.0")));
        line("sleep 30");
        finish();
    }

    /** Starts an operation that has to wait, and changes its requirements meanwhile. */
    private void waitingOperation() {
        int kind = random.nextInt(3);
        maybe(30, () -> line("config approval"));
        line(List.of("rota freezes add sale", "rota hold --all", "rota windows add night")
                .get(kind));
        operation(kind == 2 ? " --in-window night" : "");
        maybe(25, () -> line("rota rollouts pause shop"));
        line("sleep 5");
        for (int n = 1 + random.nextInt(2); n > 0; n--) {
            requirement();
        }
        line("sleep " + pick(2, 12));
        maybe(10, () -> line("break " + node()));
        line(List.of("rota freezes remove sale", "rota hold --release", "sleep 60")
                .get(kind));
        maybe(40, this::coordinatorFault);
        maybe(40, () -> line("rota rollouts pause shop"));
        maybe(20, () -> line("rota windows remove night"));
    }

    private void requirement() {
        int to =
                world.active().map(r -> ShopSteps.release(r.plan().to().text())).orElseGet(() -> pick(2, 3));
        String release = "shop " + ShopNode.version(to);
        String review = "rota releases review " + release + " --from " + ShopNode.version(Math.max(1, to - 1));
        switch (random.nextInt(12)) {
            case 0, 1 -> line("rota releases withdraw " + release);
            case 2 -> line(review + " --full-stop");
            case 3 -> line(pick(review, "rota releases import shop", "rota releases import shop silent"));
            case 4 -> line("rota identities revoke approver");
            case 5 -> line(pick("rota identities revoke approver", "rota plan reject PLAN"));
            case 6 -> line("config approval" + pick("", "", " off"));
            case 7 ->
                line("config " + pick(Requirements.REVIEW, Requirements.ALWAYS_REVIEW, Requirements.REHEARSAL)
                        + pick("", "", " off"));
            case 8, 9 -> {
                line("rehearsals " + pick("fail", "fail", "pass", "apart", "rewrite", "unanswered"));
                line("rota rehearse PLAN --wait");
                maybe(20, () -> line("rota rehearse override shop"));
            }
            case 10 -> {
                line("rota rehearse PLAN");
                maybe(50, () -> line("rota rehearse cancel shop"));
            }
            default -> {
                line("rota releases remove " + release);
                maybe(70, () -> line("rota releases add " + release));
            }
        }
    }

    private void operation(String window) {
        int newest = shop.servers().stream().mapToInt(s -> s.installed).max().orElseThrow();
        boolean mixed = shop.servers().stream().anyMatch(s -> s.installed < newest || !s.runs());
        if (shop.has(Trait.SHARED_HOSTS) && chance(55)) {
            plan("rota patch shop" + options() + selection() + window);
            maybe(40, this::neighbour);
            return;
        }
        int dice = newest == 1 && chance(75) ? 0 : random.nextInt(100);
        if (dice < 32) {
            int to = mixed && newest > 1 && chance(80)
                    ? newest
                    : Math.min(RELEASES, newest + (chance(shop.has(Trait.HOPS) ? 65 : 20) ? 2 : 1));
            plan("rota plan shop --to " + ShopNode.version(to) + options() + selection()
                    + option(world.committed().rollouts().isEmpty() ? 0 : 70, "--again repaired")
                    + option(shop.has(Trait.FINALIZE) ? 45 : 0, "--defer-finalize") + watch(dice)
                    + window);
        } else if (dice < 42) {
            rollback();
        } else if (dice < 62) {
            plan("rota plan shop --rollback-of " + pick("UPGRADE", "ROLLOUT") + option(20, "--from-backups")
                    + option(40, "--accept-loss") + option(5, "--no-backup") + options() + watch(dice) + window);
        } else if (dice < 68) {
            plan("rota plan shop --to " + ShopNode.version(Math.max(1, newest - 1)) + " --allow-downgrade" + options()
                    + window);
        } else if (dice < 77 && shop.has(Trait.COPIES)) {
            plan("rota backup shop" + (dice % 3 == 0 ? " --verify" : "") + window);
        } else if (dice < 77) {
            plan("rota restart shop" + options() + selection() + window);
        } else if (dice < 83) {
            plan("rota nodes restore " + node() + option(70, "--accept-loss") + window);
        } else if (dice < 88) {
            plan(pick("rota patch shop", "rota reload shop") + selection() + window);
        } else if (dice < 92) {
            line("rota doctor shop --fix");
        } else if (dice < 96) {
            line("rota rollouts finalize UPGRADE");
        } else {
            line("rota run " + pick("", "manual ", "restart ") + ShopNode.version(Math.min(RELEASES, newest + 1))
                    + pick("", " manual", " restart"));
            line("sleep 3");
            maybe(60, () -> line("rota run " + pick("confirm", "confirm", "abort") + " nightly"));
        }
    }

    /** Works on the other product of the hosts, or lets it fail. */
    private void neighbour() {
        maybe(50, () -> line("until " + phase()));
        String member = "s" + pick(1, 2, 3);
        line(pick(
                "rota restart depot --apply",
                "rota restart depot --apply",
                "rota patch depot --apply",
                "rota patch depot --apply",
                "crash-neighbour " + member,
                "stop-neighbour-agent " + member,
                "rota rollouts " + pick("abort", "abort", "pause", "retry", "rollback") + " depot",
                "rota doctor depot --fix",
                "rota nodes add depot " + member + " --host n" + member.substring(1)));
        maybe(40, () -> line("settle"));
    }

    /** Plans and applies, and usually does what a refusal asks for. */
    private void plan(String command) {
        Commands.Output output = line(command + " --apply");
        for (int tries = 0; tries < 2 && output.refused() && chance(85); tries++) {
            String text = output.text();
            Matcher remedy = Pattern.compile("rota (releases review|nodes accept|restart|rollouts finalize) [^']*")
                    .matcher(text);
            Matcher option = Pattern.compile("--(accept-loss|mode full-stop|exclude n\\d|from-backups)")
                    .matcher(text);
            if (text.contains("APPROVAL_REQUIRED")) {
                line("rota plan approve PLAN");
                maybe(10, () -> line("rota plan reject PLAN"));
                output = line("rota apply PLAN");
            } else if (text.contains("REHEARSAL_REQUIRED")) {
                line("rehearsals " + pick("pass", "pass", "apart", "rewrite", "unanswered"));
                line("rota rehearse PLAN --wait");
                output = line(command + " --apply");
            } else if (text.contains(Commands.QUESTION)) {
                line(chance(80) ? "answer" : "rota nodes accept shop");
                output = line(command + " --apply");
            } else if (remedy.find()) {
                boolean restart = remedy.group(1).equals("restart");
                output = line(remedy.group() + (restart ? " --mode full-stop --apply" : ""));
                output = restart ? output : line(command + " --apply");
            } else if (option.find()) {
                output = line(command + " " + option.group() + " --apply");
            }
        }
    }

    private String options() {
        return option(18, "--mode full-stop")
                + option(25, "--retries 1")
                + option(25, "--on-failure " + pick("rollback-node", "rollback-all"))
                + option(8, "--max-unavailable 2")
                + option(8, "--canary 1" + option(60, "--pause-after-canary"));
    }

    private String selection() {
        return option(22, pick("--nodes ", "--exclude ") + node());
    }

    /** Waits for a step of the rollout, and does something while it runs. */
    private void interrupt() {
        line("until " + phase());
        switch (random.nextInt(13)) {
            case 12 -> rollback();
            case 10, 11 -> stepFault();
            case 0, 1, 2 -> line("rota rollouts " + pick("pause shop", "abort shop", "abort shop", pick(CONTROLS)));
            case 3, 4 -> coordinatorFault();
            case 5, 6, 7 -> nodeFault();
            case 8 -> line(pick("config recipe", "rota hold --all", "rota freezes add sale"));
            default ->
                pick(List.<Runnable>of(this::inventory, this::requirement)).run();
        }
    }

    /** Answers the rollout until it ends, or gives up. */
    private void finish() {
        line("settle");
        for (int answers = 0; answers < 5 && world.active().isPresent(); answers++) {
            maybe(30, () -> line("heal"));
            if (shop.has(Trait.CENSUS)) {
                line("replace-account");
            }
            maybe(10, () -> line("break " + node()));
            List<String> offered = Pattern.compile("(?m)^rota (rollouts|hold|freezes|rollback|recover) .*$")
                    .matcher(session.run("rota why shop").text())
                    .results()
                    .map(m -> m.group().replaceAll("shop-\\d+", "shop"))
                    .toList();
            if (chance(8)) {
                rollback();
            } else if (offered.isEmpty() || chance(12)) {
                line("rota rollouts " + pick(CONTROLS));
            } else {
                line(answers < 2 && chance(35) ? offered.get(0) : pick(offered));
            }
            maybe(10, this::stepFault);
            line("settle");
        }
    }

    /** Some sequences end at a hold, which the adviser must then resolve. */
    private boolean leavesTrouble() {
        line("settle");
        return world.active()
                        .filter(r -> r.status() instanceof RolloutStatus.Held)
                        .isPresent()
                && chance(30);
    }

    private void rollback() {
        String command = "rota rollback shop" + option(60, "--accept-loss");
        line(command);
        maybe(40, () -> line(command));
    }

    private String phase() {
        return shop.has(Trait.MIGRATE) && chance(40)
                ? "migrate"
                : pick(
                        "stage",
                        "backup",
                        "drain",
                        "drain",
                        "stop",
                        "stop",
                        "install",
                        "start",
                        "start",
                        "undrain",
                        pick("restore", "finalize", "join", "leave"));
    }

    private void stepFault() {
        String phase = phase();
        // Most faults last for the step's whole time limit.
        boolean brief = chance(60) || (phase.equals("migrate") && shop.has(Trait.SLOW));
        Fault fault = brief ? pick(STEP_FAILURES) : pick(List.of(Fault.values()));
        // Only the health gate can notice that a step lied, and it follows only a start.
        line("fail " + (fault == Fault.CLAIMS_EFFECT ? "start" : phase) + " " + fault);
    }

    private void coordinatorFault() {
        line(chance(60) ? "outage " + pick(2, 50, 50) : "leader " + pick(Events.LEADER_FAULTS));
    }

    private void nodeFault() {
        String fault = pick(
                "stop-agent",
                "stop-agent",
                "lose-jobs",
                "lose-jobs",
                "sicken",
                "mute",
                "crash",
                "power-off",
                "destroy",
                "destroy");
        if (!fault.equals("destroy") || (!destroyed && shop.servers().size() > 1)) {
            destroyed |= fault.equals("destroy");
            line(fault + " " + (world.active().isPresent() && chance(70) ? world.working() : node()));
        }
    }

    private void inventory() {
        if (shop.has(Trait.ROLES) && chance(30)) {
            Server s = pick(shop.servers());
            line("rota nodes add shop " + s.name + " --role " + s.place.role());
            return;
        }
        line("rota nodes "
                + pick("add shop n4", "remove " + node(), "remove " + node(), "replace " + node(), "accept shop"));
        line("sleep 2");
    }

    private String node() {
        return pick(shop.servers()).name;
    }

    private Commands.Output line(String line) {
        return session.run(line);
    }

    /** Half of these plans have a stable time, and a third of those keep a full stop drained for it. */
    private static String watch(int dice) {
        return (dice % 2 == 0 ? " --stable 6" : "") + (dice % 6 == 2 ? " --watch-drained" : "");
    }

    private String option(int percent, String option) {
        return chance(percent) ? " " + option : "";
    }

    private void maybe(int percent, Runnable action) {
        if (chance(percent)) {
            action.run();
        }
    }

    private boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    @SafeVarargs
    private <T> T pick(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
