package dev.rota.chaos;

import com.google.common.collect.Maps;
import com.google.gson.JsonObject;
import dev.rota.demo.Following;
import dev.rota.demo.Json;
import dev.rota.demo.ServingMonitor;
import dev.rota.demo.Until;
import dev.rota.demo.ejabberd.Clients;
import dev.rota.demo.ejabberd.Node;
import dev.rota.load.api.ApiFigures;
import dev.rota.load.xmpp.XmppFigures;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** One upgrade under load. Each of its cases must hold the rollout or roll a node back, and the documented answers must finish it. */
final class Trial {
    private static final int USERS = 20;
    private static final Duration WITHIN = Duration.ofMinutes(5);
    private static final long LOOK_EVERY_MS = 20;
    private static final String ACCOUNT = "{\"user\":\"o0\",\"host\":\"localhost\"}";
    private static final String AGAIN = "the cause was removed";

    private final ChaosStage rig;
    private final List<Hazard> hazards;
    private final List<Answered> answered = new ArrayList<>();
    private final List<String> wrong = new ArrayList<>();

    // The current case.
    private Hazard hazard;
    private final List<String> answer = new ArrayList<>();
    private long begin = System.nanoTime();
    private String code = "";
    private String sentence = "";
    private boolean pending;
    private boolean rolledBack;

    private record Answered(
            Hazard hazard, String outcome, String code, String sentence, List<String> answer, long millis) {}

    Trial(ChaosStage rig, List<Hazard> hazards) {
        this.rig = rig;
        this.hazards = hazards;
        this.hazard = hazards.get(0);
        this.pending = hazard.point().isPresent();
    }

    /** Returns a result for each case. A violation counts against all of them. */
    List<Result> run() throws IOException, InterruptedException {
        try {
            rig.fresh();
            rig.estate().make();
            try (Clients clients = new Clients(USERS, rig.nodes(), rig.product().balancer())) {
                clients.register();
                clients.start();
                return upgrade(clients);
            }
        } catch (IOException | RuntimeException e) {
            wrong.add("in " + hazard.name() + ": " + e.getMessage() + " (logs in " + rig.directory() + ")");
            return hazards.stream()
                    .map(each -> Result.failed(each, String.join("; ", wrong), millis()))
                    .toList();
        } finally {
            for (Hazard.Point point : points()) {
                rig.points().release(point.phase(), point.node(), point.at());
            }
        }
    }

    private List<Hazard.Point> points() {
        return hazards.stream().flatMap(each -> each.point().stream()).toList();
    }

    private long millis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin);
    }

    /** Records the current case, and makes the next one current. */
    private void finishCase() {
        if (pending) {
            wrong.add("the rollout never reached " + hazard.point().orElseThrow());
        }
        if (code.isEmpty()) {
            wrong.add(hazard.name() + " neither held the rollout nor rolled it back");
        }
        answered.add(new Answered(
                hazard, rolledBack ? Result.ROLLED_BACK : Result.HELD, code, sentence, List.copyOf(answer), millis()));
        if (answered.size() < hazards.size()) {
            hazard = hazards.get(answered.size());
            pending = hazard.point().isPresent();
            begin = System.nanoTime();
            code = "";
            sentence = "";
            answer.clear();
        }
    }

    private List<Result> upgrade(Clients clients) throws IOException, InterruptedException {
        Hazard.Expectation expected = hazard.expected();
        boolean finished;
        boolean serving;
        AccountProbe probe = new AccountProbe(rig.product(), ACCOUNT);
        ServingMonitor monitor = new ServingMonitor(probe);
        try (probe;
                monitor) {
            for (Hazard each : hazards) {
                each.before().to(rig);
            }
            String plan = plan(List.of());
            for (Hazard each : hazards) {
                each.planned().to(rig);
            }
            for (Hazard.Point point : points()) {
                rig.points().set(point.phase(), point.node(), point.at());
            }
            apply(plan);
            finished = Json.text(rig.rota().rollout(), "state").equals("succeeded");
        }
        serving = monitor.fewest().size() >= expected.serving()
                && probe.emptyInService().isEmpty();
        if (!serving) {
            wrong.add("expected at least " + expected.serving() + " serving nodes, found " + monitor.fewest()
                    + (probe.emptyInService().isEmpty() ? "" : "; in service without data: " + probe.emptyInService()));
        }
        if (!finished) {
            wrong.add("the last rollout is " + Json.text(rig.rota().rollout(), "state"));
        }
        XmppFigures xmpp = clients.stopXmpp();
        ApiFigures api = clients.stopApi();
        Map<String, String> upgraded =
                Maps.toMap(rig.product().nodes(), node -> rig.product().defaultTarget());
        List<String> whole = Until.settled(() -> disorder(upgraded));
        List<String> lost = new ArrayList<>(clients.lostWrites());
        lost.addAll(clients.missingAccounts());
        lost.addAll(rig.estate().missing());
        wrong.addAll(whole);
        wrong.addAll(lost);
        if (api.failedRequests() > 0 && !expected.serversDie()) {
            wrong.add(api.failedRequests() + " requests failed: " + api.failures());
        }
        Map<String, Long> evidence = new LinkedHashMap<>();
        evidence.put("looks", monitor.samples());
        evidence.put("fewestServing", (long) monitor.fewest().size());
        evidence.put("requests", api.requests());
        evidence.put("failedRequests", api.failedRequests());
        evidence.put("longestGapMs", api.maxGapMs());
        evidence.put("messagesLost", xmpp.lost());
        return answered.stream()
                .map(each -> new Result(
                        each.hazard(),
                        wrong.isEmpty() ? each.outcome() : Result.VIOLATED,
                        each.code(),
                        each.sentence(),
                        each.answer(),
                        serving,
                        lost.isEmpty(),
                        finished && whole.isEmpty(),
                        each.millis(),
                        List.copyOf(wrong),
                        each.hazard().equals(hazard) ? evidence : Map.of()))
                .toList();
    }

    private String plan(List<String> more) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(
                List.of("plan", rig.product().cluster(), "--to", rig.product().defaultTarget(), "--gate-retry", "10s"));
        words.addAll(hazard.words());
        words.addAll(more);
        return Json.text(rig.rota().planWithoutDelays(words), "id");
    }

    /** Applies a plan, injects each fault at its point, and answers the holds. */
    private void apply(String plan) throws IOException, InterruptedException {
        Following following = Following.start(rig.rota(), "apply", plan, "--wait");
        while (true) {
            if (pending && reached()) {
                pending = false;
                hazard.deed().to(rig);
                Hazard.Point point = hazard.point().orElseThrow();
                rig.points().release(point.phase(), point.node(), point.at());
            }
            if (following.ended()) {
                int exit = following.exit();
                if (exit == 0) {
                    break;
                }
                following = exit == Following.HELD ? resume() : again();
                if (!code.isEmpty() && answered.size() + 1 < hazards.size()) {
                    finishCase();
                }
            }
            if (millis() > WITHIN.toMillis()) {
                throw new IOException("the rollout did not end within " + WITHIN.toSeconds() + " s");
            }
            TimeUnit.MILLISECONDS.sleep(LOOK_EVERY_MS);
        }
        while (answered.size() < hazards.size()) {
            finishCase();
        }
    }

    private boolean reached() throws IOException {
        Hazard.Point point = hazard.point().orElseThrow();
        return rig.points().reached(point.phase(), point.node(), point.at()).isPresent();
    }

    private Following resume() throws IOException, InterruptedException {
        String cluster = rig.product().cluster();
        if (rig.rota().confirmManualSteps()) {
            return Following.start(rig.rota(), "rollouts", "watch", cluster);
        }
        JsonObject why = rig.rota().query("why", cluster);
        if (pending || !code.isEmpty()) {
            throw new IOException("held unexpectedly by " + Json.text(why, "code") + ": " + Json.text(why, "waitingFor")
                    + " " + Json.strings(why, "evidence"));
        }
        compare(why);
        mend();
        switch (hazard.ending()) {
            case RETRY -> {
                command(why, "retry");
                return Following.start(rig.rota(), "rollouts", "watch", cluster);
            }
            case ABORT_AND_REPLACE -> {
                command(why, "abort");
                answer.addAll(rig.exchange(rig.product().defaultTarget()));
                answer.add("rota plan " + cluster + " --to " + rig.product().defaultTarget());
                return Following.start(rig.rota(), "apply", plan(List.of()), "--wait");
            }
            case ROLLBACK -> {
                command(why, "rollback");
                return Following.start(rig.rota(), "rollouts", "watch", cluster);
            }
            default -> throw new IOException("expected a rollback by the plan's policy, found a hold");
        }
    }

    private void mend() throws IOException, InterruptedException {
        hazard.remedy().to(rig);
        if (!hazard.remedyText().isEmpty()) {
            answer.add(hazard.remedyText());
        }
    }

    /** Checks that the rolled-back node serves with the previous release, and plans the upgrade again. */
    private Following again() throws IOException, InterruptedException {
        JsonObject rollout = rig.rota().rollout();
        JsonObject rollback = Json.object(rollout, "rollback");
        String state = Json.text(rollout, "state");
        boolean byPolicy = hazard.ending() == Hazard.Ending.POLICY;
        if (rolledBack || !state.equals("rolled-back") || (!byPolicy && hazard.ending() != Hazard.Ending.ROLLBACK)) {
            throw new IOException("the rollout ended as " + state + ": " + Json.text(rollback, "why"));
        }
        rolledBack = true;
        if (!Json.strings(rollback, "nodes").equals(List.of(hazard.expected().node()))) {
            wrong.add("rolled back " + Json.strings(rollback, "nodes") + ", expected "
                    + hazard.expected().node());
        }
        if (byPolicy) {
            code = Result.BACK;
            sentence = Json.text(rollback, "why");
            compareWords(sentence);
            mend();
        }
        wrong.addAll(Until.settled(() -> disorder(versionsAfterRollback())));
        String cluster = rig.product().cluster();
        String target = rig.product().defaultTarget();
        answer.add("rota plan " + cluster + " --to " + target + " --again '" + AGAIN + "'");
        answer.add("rota apply PLAN --wait");
        return Following.start(rig.rota(), "apply", plan(List.of("--again", AGAIN)), "--wait");
    }

    /** The expected versions after a node's rollback: the target on earlier nodes, and the installed release on the rest. */
    private Map<String, String> versionsAfterRollback() {
        Map<String, String> versions = new LinkedHashMap<>();
        String version = rig.product().defaultTarget();
        for (String node : rig.product().nodes()) {
            if (node.equals(hazard.expected().node())) {
                version = rig.product().installedVersion();
            }
            versions.put(node, version);
        }
        return versions;
    }

    /** Runs the exact command that {@code rota why} prints for that answer. */
    private void command(JsonObject why, String name) throws IOException, InterruptedException {
        for (JsonObject each : Json.objects(why, "answers")) {
            if (Json.text(each, "name").equals(name)) {
                String command = Json.text(each, "command");
                answer.add(command);
                List<String> words = Arrays.asList(command.split(" "));
                rig.rota()
                        .rota(words.subList(1, words.size()).toArray(String[]::new))
                        .orThrow(command);
                return;
            }
        }
        throw new IOException("rota why names no command to " + name);
    }

    private void compare(JsonObject why) {
        Hazard.Expectation expected = hazard.expected();
        code = Json.text(why, "code");
        sentence = Json.text(why, "waitingFor");
        String all = sentence + "\n" + String.join("\n", Json.strings(why, "evidence"));
        if (!code.equals(expected.code())) {
            wrong.add("held by " + code + ", not by " + expected.code() + ": " + all);
        }
        boolean other =
                !expected.node().equals(Hazard.ANY) && !Json.text(why, "node").equals(expected.node());
        if (other || !Json.text(why, "phase").equals(expected.phase())) {
            wrong.add("held in " + Json.text(why, "phase") + " of " + Json.text(why, "node") + ", not in "
                    + expected.phase() + " of " + expected.node() + ": " + all);
        }
        compareWords(all);
    }

    private void compareWords(String all) {
        Hazard.Expectation expected = hazard.expected();
        expected.says().stream()
                .filter(word -> !sentence.contains(word))
                .forEach(word -> wrong.add("the sentence does not contain '" + word + "': " + sentence));
        expected.shows().stream()
                .filter(word -> !all.contains(word))
                .forEach(word -> wrong.add("neither the sentence nor the evidence contains '" + word + "': " + all));
    }

    private List<String> disorder(Map<String, String> versions) throws InterruptedException {
        List<String> wrong = new ArrayList<>(rig.product().verify(versions));
        List<String> names = rig.nodes().all().stream().map(Node::name).toList();
        rig.product()
                .balancer()
                .serving()
                .filter(up -> up.size() < names.size())
                .ifPresent(up -> wrong.add("the balancer uses only " + up));
        return wrong;
    }
}
