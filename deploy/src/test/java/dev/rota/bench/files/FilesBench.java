package dev.rota.bench.files;

import dev.rota.demo.Harness;
import dev.rota.demo.Unavailable;
import dev.rota.demo.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code deploy/bench.sh files}: how the outage of an upgrade and of its rollback grows with the users' files. */
public final class FilesBench {
    private static final int MEGABYTE = 1_000_000;
    private static final int SMALL_FILES = 100;
    private static final int SMALL_BYTES_EACH = 100_000;
    private static final int MAX_BYTES_EACH = 100 * MEGABYTE;

    /** A precopy does not rely on a file that has changed in the last 30 seconds. */
    private static final Duration AGED = Duration.ofSeconds(32);

    @Option(names = "--size")
    private int megabytes = 10_000;

    @Option(names = "--files")
    private int files = 100_000;

    @Option(names = "--rounds")
    private int rounds = 3;

    @Option(names = "--steps")
    private boolean steps;

    @Option(names = "--stable")
    private String stable = "";

    @Parameters
    private final List<String> names = new ArrayList<>();

    private Instant agedAt = Instant.now();

    /** The figures of all rounds with one size. */
    private record Series(List<Duration> upgrades, List<Duration> rollbacks, long peakBytes) {}

    private FilesBench() {}

    /** The first argument is the repository. */
    public static void main(String[] arguments) throws InterruptedException {
        System.exit(Harness.run(
                "bench",
                arguments,
                (harness, words) -> Harness.parse(new FilesBench(), words).run(harness)));
    }

    private int run(Harness harness) throws IOException, InterruptedException, Unavailable, UsageException {
        List<FileProduct> products = Stream.of(FileProduct.values())
                .filter(product -> names.isEmpty() || names.contains(product.label()))
                .toList();
        if (products.size() < names.size()) {
            throw new UsageException("the products are nextcloud, seafile and mattermost, not " + names);
        }
        long bytesEach = (long) megabytes * MEGABYTE / Math.max(1, files);
        if (rounds < 1 || files < 1 || bytesEach < 1 || bytesEach > MAX_BYTES_EACH) {
            throw new UsageException("--size, --files and --rounds must be positive, and a file has at most 100 MB");
        }
        List<String> planOptions = stable.isEmpty() ? List.of() : List.of("--stable", stable);
        harness.removeFilesAtExit();
        // PostgreSQL runs as another user, and opens the way into its own product's directory.
        Files.setPosixFilePermissions(harness.directory(), PosixFilePermissions.fromString("rwx--x--x"));
        for (FileProduct product : products) {
            Path directory = Files.createDirectory(
                    harness.directory().resolve(product.label()),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            compare(
                    harness.use(new FileServer(harness.repository(), directory, product, planOptions)),
                    new UserFiles(product, SMALL_FILES, SMALL_BYTES_EACH),
                    new UserFiles(product, files, (int) bytesEach));
            harness.closeStage();
            execute("rm", "-rf", directory.toString());
        }
        return 0;
    }

    private void compare(FileServer server, UserFiles small, UserFiles large)
            throws IOException, InterruptedException, Unavailable {
        server.start();
        Path waiting = server.directory().resolve("large");
        small.create(server.data());
        large.create(waiting);
        agedAt = Instant.now().plus(AGED);
        execute("sync", "-f", waiting.toString());
        // Otherwise the small size would have the agent's first, slower rollout.
        server.upgrade();
        server.rollBack();

        Series few = measure(server, small);
        small.delete(server.data());
        large.move(waiting, server.data());
        Series many = measure(server, large);

        String name = large.product().label();
        System.out.printf(
                Locale.ROOT,
                "%s, outage of the upgrade: %s (target: at most 1.15)%n",
                name,
                ratio(many.upgrades(), few.upgrades()));
        System.out.printf(
                Locale.ROOT,
                "%s, outage of the rollback: %s (target: at most 1.3)%n",
                name,
                ratio(many.rollbacks(), few.rollbacks()));
        System.out.printf(
                Locale.ROOT,
                "%s, peak room / data: %.2f on %s (target: at most 1.1, or 0.05 with clones)%n",
                name,
                (double) many.peakBytes() / large.bytes(),
                server.disk().type());
    }

    private Series measure(FileServer server, UserFiles data) throws IOException, InterruptedException {
        List<Duration> upgrades = new ArrayList<>();
        List<Duration> rollbacks = new ArrayList<>();
        long freeBefore = server.disk().getUnallocatedSpace();
        long peak = 0;
        for (int round = 1; round <= rounds; round++) {
            TimeUnit.MILLISECONDS.sleep(Duration.between(Instant.now(), agedAt).toMillis());
            PollingClient.Figures upgrade = server.upgrade();
            printSteps(server);
            data.change(server.data(), round);
            execute("sync", "-f", server.data().toString());
            PollingClient.Figures rollback = server.rollBack();
            // Too little to show in the next outage otherwise.
            if ((long) data.changed() * data.bytesEach() > MEGABYTE) {
                agedAt = Instant.now().plus(AGED);
            }
            printSteps(server);
            data.verify(server.data(), round);
            upgrades.add(upgrade.outage());
            rollbacks.add(rollback.outage());
            peak = Math.max(peak, freeBefore - Math.min(upgrade.leastFreeBytes(), rollback.leastFreeBytes()));
            System.out.printf(
                    Locale.ROOT,
                    "%s, %d MB in %d files, round %d: upgrade %s s, rollback %s s, peak room %d MB%n",
                    data.product().label(),
                    data.bytes() / MEGABYTE,
                    data.count(),
                    round,
                    seconds(upgrade.outage()),
                    seconds(rollback.outage()),
                    peak / MEGABYTE);
        }
        return new Series(upgrades, rollbacks, peak);
    }

    private void printSteps(FileServer server) {
        if (steps) {
            System.out.println(server.steps());
        }
    }

    private static String ratio(List<Duration> large, List<Duration> small) {
        double ratio = (double) median(large).toMillis() / median(small).toMillis();
        return String.format(Locale.ROOT, "%s s / %s s = %.2f", seconds(median(large)), seconds(median(small)), ratio);
    }

    private static Duration median(List<Duration> times) {
        List<Duration> sorted = times.stream().sorted().toList();
        return sorted.get((sorted.size() - 1) / 2)
                .plus(sorted.get(sorted.size() / 2))
                .dividedBy(2);
    }

    private static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.2f", time.toMillis() / 1000.0);
    }

    private static void execute(String... command) throws IOException, InterruptedException {
        if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
            throw new IOException("'" + String.join(" ", command) + "' failed");
        }
    }
}
