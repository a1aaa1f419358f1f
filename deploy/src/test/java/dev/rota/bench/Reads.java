package dev.rota.bench;

import dev.rota.demo.Processes;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** Times the first use of the commands and console pages that change no node, in a small and a large installation after an upgrade. */
final class Reads implements Benchmark {
    private static final int SMALL = 10;
    private static final int LARGE = 500;
    private static final int SINGLES = 300;
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final String ROW = "  %-44s %8s %8s %6s%n";

    /** Done, and the exit codes with which a command reports a refusal or a finding. */
    private static final Set<Integer> ANSWERED = Set.of(0, 3, 7);

    private static final List<String> COMMANDS = List.of(
            "--version",
            "recipes list",
            "coordinators list",
            "status",
            "nodes",
            "nodes large",
            "nodes backups large",
            "releases list",
            "releases show sample 1.1",
            "plan show PLAN",
            "rollouts list",
            "rollouts show ROLLOUT",
            "rollouts report ROLLOUT",
            "logs ROLLOUT",
            "why large",
            "why node-0001",
            "recover large",
            "doctor",
            "plan large --to 1.2 --mode soft",
            "restart large",
            "run --check script.yaml",
            "run list",
            "windows list",
            "freezes list",
            "audit",
            "tokens list",
            "identities list",
            "notifications list");

    private static final List<String> PAGES = List.of(
            "/icon.svg",
            "/",
            "/clusters/large",
            "/clusters/large/recover",
            "/plans/PLAN",
            "/rollouts/ROLLOUT",
            "/rollouts/ROLLOUT/log",
            "/rollouts/ROLLOUT/report",
            "/calendar",
            "/scripts",
            "/releases",
            "/history",
            "/audit");

    @Override
    public String name() {
        return "reads";
    }

    @Override
    public void run(Ground ground) throws ExecutionException, IOException, InterruptedException, TimeoutException {
        Map<String, Long> small = measure(ground, SMALL, 0);
        Map<String, Long> large = measure(ground, LARGE, SINGLES);
        System.out.printf(
                Locale.ROOT,
                "milliseconds with a cluster of %d nodes, and with one of %,d beside %d single servers%n",
                SMALL,
                LARGE,
                SINGLES);
        System.out.printf(ROW, "", "small", "large", "ratio");
        small.forEach((what, ms) -> {
            long largeMs = Objects.requireNonNull(large.get(what));
            System.out.printf(ROW, what, ms, largeMs, String.format(Locale.ROOT, "%.1f", (double) largeMs / ms));
        });
    }

    private static Map<String, Long> measure(Ground ground, int size, int singles)
            throws ExecutionException, IOException, InterruptedException, TimeoutException {
        Map<String, Object> web = Map.of("web", Map.of("listen", "127.0.0.1:0"));
        try (LargeCluster cluster = new LargeCluster(ground, size, singles, web)) {
            Operator operator = cluster.operator();
            operator.addRelease(LargeCluster.PRODUCT, "1.1");
            String plan = operator.plan(LargeCluster.upgradeTo("1.1"));
            String rollout =
                    operator.awaitSuccess(operator.apply(plan), TIMEOUT).getId();
            operator.addRelease(LargeCluster.PRODUCT, "1.2");
            Files.writeString(
                    ground.directory().resolve("script.yaml"), "name: bench\nsteps: [{restart: {cluster: large}}]\n");
            Installation installation = new Installation(ground, cluster, plan, rollout);
            Map<String, Long> times = new LinkedHashMap<>();
            installation.timeCommands(times);
            installation.timePages(times);
            return times;
        }
    }

    private record Installation(Ground ground, LargeCluster cluster, String plan, String rollout) {
        void timeCommands(Map<String, Long> times) throws IOException, InterruptedException {
            Map<String, String> environment = Map.of(
                    "ROTA_COORDINATOR", cluster.address(),
                    "ROTA_IDENTITY", cluster.coordinator().writeIdentity().toString());
            for (String words : COMMANDS) {
                List<String> command = new ArrayList<>();
                command.add(ground.repository().resolve("deploy/bin/rota").toString());
                command.addAll(List.of(withIds(words).split(" ", -1)));
                long start = System.nanoTime();
                Processes.Outcome outcome =
                        ground.processes().run(command, environment, ground.directory(), TIMEOUT, line -> {});
                if (!ANSWERED.contains(outcome.exit())) {
                    throw new IOException("rota " + words + " failed: " + outcome.output());
                }
                times.put("rota " + words, millisSince(start));
            }
        }

        void timePages(Map<String, Long> times) throws IOException, InterruptedException {
            URI link = URI.create(cluster.operator().consoleLink());
            String origin = "https://" + link.getAuthority();
            curl("--header", "Origin: " + origin, "--data", link.getQuery(), origin + "/sign-in");
            for (String page : PAGES) {
                long start = System.nanoTime();
                curl(origin + withIds(page));
                times.put("GET " + page, millisSince(start));
            }
        }

        private void curl(String... request) throws IOException, InterruptedException {
            List<String> command = new ArrayList<>(List.of("curl", "--silent", "--show-error", "--fail"));
            command.addAll(List.of(
                    "--noproxy", "*", "--cacert", cluster.coordinator().ca().toString()));
            command.addAll(List.of("--cookie", "cookies", "--cookie-jar", "cookies", "--output", "/dev/null"));
            command.addAll(List.of(request));
            ground.processes().run(command, ground.directory(), TIMEOUT).orThrow("curl");
        }

        private String withIds(String text) {
            return text.replace("PLAN", plan).replace("ROLLOUT", rollout);
        }
    }

    private static long millisSince(long startNanos) {
        return Duration.ofNanos(System.nanoTime() - startNanos).toMillis();
    }
}
