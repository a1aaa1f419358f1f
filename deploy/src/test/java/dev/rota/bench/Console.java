package dev.rota.bench;

import dev.rota.browser.Browser;
import dev.rota.browser.Chromium;
import dev.rota.demo.Unavailable;
import java.util.Map;

/** Measures the web console of a coordinator with one large cluster, in a real browser. */
final class Console implements Benchmark {
    private static final int NODES = Integer.getInteger("bench.console.nodes", 1_000);

    @Override
    public String name() {
        return "console";
    }

    @Override
    public void run(Ground ground) throws Exception {
        Chromium chromium;
        try {
            chromium = Chromium.find();
        } catch (Unavailable e) {
            throw new Skipped(String.valueOf(e.getMessage()));
        }

        try (LargeCluster cluster = new LargeCluster(ground, NODES, Map.of("web", Map.of("listen", "127.0.0.1:0")));
                Browser browser = chromium.start(ground.directory().resolve("profile"))) {
            ConsoleRun run = new ConsoleRun(cluster, NODES, browser);
            run.report(run.pages(), ground.directory().resolve("report.html"));
            run.rollouts();
        }
    }
}
