package dev.rota.bench;

import dev.rota.browser.Browser;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.demo.Until;
import dev.rota.wire.operator.v1.Rollout;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** The measurements of the console benchmark, on one coordinator and in one browser. */
final class ConsoleRun {
    private static final Optional<Path> SCREENSHOTS =
            Optional.ofNullable(System.getProperty("bench.console.screenshots")).map(Path::of);
    private static final int STALLED = Integer.getInteger("bench.console.stalled", 20);
    private static final int MAX_PICTURE_HEIGHT = 3000;
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final String COOKIE = "__Host-rota";
    private static final String ROW = "  %-9s %8s %22s %22s %22s %8s";

    private final LargeCluster cluster;
    private final int nodes;
    private final Operator operator;
    private final Browser browser;
    private final PageLoads loads;
    private final String origin;
    private int upgrades;

    /** A page and its load times in milliseconds. */
    private record Page(String name, String url, long first, List<Long> during) {}

    ConsoleRun(LargeCluster cluster, int nodes, Browser browser) {
        this.cluster = cluster;
        this.nodes = nodes;
        this.operator = cluster.operator();
        this.browser = browser;
        this.loads = new PageLoads(browser);
        this.origin = "https://" + URI.create(operator.consoleLink()).getAuthority();
    }

    /** Loads each page for the first time, during the first rollout and after it. Returns that rollout. */
    String pages() throws ExecutionException, IOException, InterruptedException, TimeoutException {
        String plan = plan();
        // Keeps the start of the browser's own processes out of the first load.
        browser.open(origin + "/icon.svg");
        browser.signIn(operator.consoleLink());
        List<Page> pages = new ArrayList<>();
        pages.add(new Page("overview", origin + "/", loads.current(), new ArrayList<>()));
        pages.add(first("cluster", "/clusters/" + LargeCluster.NAME));
        pages.add(first("plan", "/plans/" + plan));
        screenshots(Map.of(
                "cluster",
                "/clusters/" + LargeCluster.NAME,
                "plan",
                "/plans/" + plan,
                "apply",
                "/plans/" + plan + "/apply",
                "review",
                "/reviews/" + LargeCluster.PRODUCT + "?to=1.1&plan=" + plan));
        browser.open("about:blank");
        String rollout = operator.apply(plan);
        Until.holds("the first node is upgraded", TIMEOUT, () -> cluster.nodes().upgraded() > 0);
        pages.add(first("rollout", "/rollouts/" + rollout));
        for (int round = 0; round < PageLoads.REPEATS; round++) {
            for (Page page : pages) {
                long time = loads.once(page.url());
                if (cluster.nodes().upgraded() < nodes) {
                    page.during().add(time);
                }
            }
            if (round == 1) {
                screenshots(Map.of(
                        "rollout-running",
                        "/rollouts/" + rollout,
                        "overview",
                        "/",
                        "calendar",
                        "/calendar",
                        "abort",
                        "/rollouts/" + rollout + "/abort"));
            }
        }
        var unused = operator.awaitSuccess(rollout, TIMEOUT);
        print(pages);
        screenshots(Map.of("rollout-finished", "/rollouts/" + rollout, "history", "/history", "audit", "/audit"));
        return rollout;
    }

    private Page first(String name, String path) {
        return new Page(name, origin + path, loads.once(origin + path), new ArrayList<>());
    }

    private void print(List<Page> pages) throws IOException {
        say(
                "the console with %,d nodes, %d processors for coordinator, agents and browser",
                nodes, Runtime.getRuntime().availableProcessors());
        say("  milliseconds until a page is loaded and painted: median (maximum of so many loads)");
        say(ROW, "page", "first", "during the rollout", "after it", "static copy", "size");
        for (Page page : pages) {
            List<Long> after = loads.repeated(page.url());
            byte[] source = loads.source(page.url());
            say(
                    ROW,
                    page.name(),
                    page.first(),
                    PageLoads.summary(page.during()),
                    PageLoads.summary(after),
                    PageLoads.summary(loads.ofCopy(source)),
                    source.length / 1000 + " kB");
        }
    }

    /** Times the HTML report of a rollout, and opens it from a file. */
    void report(String rollout, Path file) throws IOException {
        List<Long> times = new ArrayList<>();
        for (int i = 0; i < PageLoads.REPEATS; i++) {
            long start = System.nanoTime();
            Files.write(file, operator.report(rollout));
            times.add(Duration.ofNanos(System.nanoTime() - start).toMillis());
        }
        say(
                "  HTML report: %,d kB, written in %s ms, opened in %s ms",
                Files.size(file) / 1000,
                PageLoads.summary(times),
                PageLoads.summary(loads.repeated(file.toUri().toString())));
        screenshot("report");
    }

    /** Times further rollouts. The two without a browser show how much warm-up and noise account for. */
    void rollouts()
            throws ExecutionException, GeneralSecurityException, IOException, InterruptedException, TimeoutException {
        browser.open(origin + "/history");
        String cookie = COOKIE + "=" + browser.cookie(COOKIE);
        browser.open("about:blank");
        say("  %-30s %8s %16s %12s", "rollout with", "time", "coordinator CPU", "peak memory");
        String finished = time("no browser", id -> {});
        time("a watching browser", id -> browser.open(origin + "/rollouts/" + id));
        browser.awaitText("#state", "succeeded");
        browser.open("about:blank");
        try (StalledBrowsers stalled = new StalledBrowsers(cluster.coordinator().ca(), cookie)) {
            time(STALLED + " stalled browsers", id -> {
                for (int i = 0; i < STALLED; i++) {
                    stalled.request(URI.create(origin + "/rollouts/" + finished + "/report"));
                }
            });
            say("    %d of them were being sent their page", stalled.served());
        }
        time("no browser", id -> {});
    }

    /** What happens once a rollout has started. */
    private interface Audience {
        void attend(String rollout) throws IOException;
    }

    private String time(String label, Audience audience)
            throws ExecutionException, IOException, InterruptedException, TimeoutException {
        String plan = plan();
        long pid = cluster.coordinator().pid();
        double cpu = ProcFile.cpuSeconds(pid);
        String id = operator.apply(plan);
        audience.attend(id);
        Rollout done = operator.awaitSuccess(id, TIMEOUT);
        Duration took = Duration.between(TimeCodec.instant(done.getStartedAt()), TimeCodec.instant(done.getEndedAt()));
        say(
                "  %-30s %6.1f s %14.1f s %9d MB",
                label,
                took.toMillis() / 1000.0,
                ProcFile.cpuSeconds(pid) - cpu,
                ProcFile.kilobytes(Path.of("/proc/" + pid + "/status"), "VmHWM") >> 10);
        return id;
    }

    private String plan() throws ExecutionException, InterruptedException, TimeoutException {
        upgrades++;
        String version = "1." + upgrades;
        operator.addRelease(LargeCluster.PRODUCT, version);
        return operator.plan(LargeCluster.upgradeTo(version));
    }

    private void screenshots(Map<String, String> paths) throws IOException {
        if (SCREENSHOTS.isPresent()) {
            for (Map.Entry<String, String> page : paths.entrySet()) {
                browser.open(origin + page.getValue());
                screenshot(page.getKey());
            }
        }
    }

    private void screenshot(String name) throws IOException {
        if (SCREENSHOTS.isPresent()) {
            Path directory = Files.createDirectories(SCREENSHOTS.get());
            for (int width : List.of(Browser.DESKTOP, Browser.PHONE)) {
                browser.screenshot(directory.resolve(name + "-" + width + ".png"), width, "body", MAX_PICTURE_HEIGHT);
            }
        }
    }

    private static void say(String format, Object... values) {
        System.out.println(String.format(Locale.ROOT, format, values));
    }
}
