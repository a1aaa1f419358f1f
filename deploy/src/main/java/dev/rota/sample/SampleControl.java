package dev.rota.sample;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/**
 * The product's command line: {@code samplectl NODE-DIRECTORY COMMAND [ARGUMENT] [STEP]}. Exit codes: 0 done, 1 the node refused,
 * 2 usage, 3 the node does not answer.
 */
public final class SampleControl {
    private static final int PATIENCE_MS = 60_000;
    private static final int NOISE_LINES = 50_000;
    private static final String NOISE = "noise ".repeat(17);
    private static final List<String> QUESTIONS = List.of("members", "version", "count", "digest", "rows");

    private SampleControl() {}

    public static void main(String[] args) throws InterruptedException {
        if (args.length < 2 || args.length > 4) {
            usage();
            System.exit(2);
        }
        int exit;
        try {
            exit = run(Path.of(args[0]), args[1], args.length > 2 ? args[2] : "", args.length > 3 ? args[3] : "");
        } catch (IOException e) {
            System.err.println("samplectl: " + e.getMessage());
            exit = 3;
        }
        System.exit(exit);
    }

    private static int run(Path home, String command, String argument, String step)
            throws IOException, InterruptedException {
        Settings settings = Settings.read(home);
        Faults faults = Faults.of(home);
        if (faults.on(Faults.NOISY_CTL)) {
            for (int i = 0; i < NOISE_LINES; i++) {
                System.out.println(NOISE);
            }
        }
        if (faults.on(Faults.HANG_CTL)) {
            new CountDownLatch(1).await();
        }
        if (command.equals("check-backup")) {
            System.out.println(Restoration.check(Path.of(argument)) + " entries");
            return 0;
        }
        if (command.equals("schema")) {
            System.out.println("record\tsample\tentries\tentry key counter writer value"
                    + (faults.on(Faults.SCHEMA) ? " origin" : ""));
            return 0;
        }
        if (command.equals("migrate")) {
            return migrate(settings, faults);
        }
        if (command.equals("restore")) {
            return restore(settings, Path.of(argument), step);
        }
        if (command.equals("backup")
                && new Neighbours(settings).identity(settings.name()).isEmpty()) {
            System.out.println(Restoration.dump(settings, Path.of(argument)) + " entries");
            return 0;
        }
        Optional<String> path = path(command, argument);
        if (path.isEmpty()) {
            usage();
            return 2;
        }
        if (command.equals("check") && faults.on(Faults.CHECK)) {
            System.err.println("samplectl: the check fails: fault/" + Faults.CHECK);
            return 1;
        }
        return ask(settings.own().url() + path.get(), path.get().startsWith("/admin/") ? "POST" : "GET", step);
    }

    /** Opening the log rewrites it, so the node must not run. */
    private static int migrate(Settings settings, Faults faults) throws IOException {
        if (new Neighbours(settings).identity(settings.name()).isPresent()) {
            System.err.println("samplectl: " + settings.name() + " is running; stop it first");
            return 1;
        }
        if (faults.on(Faults.MIGRATE)) {
            System.err.println("samplectl: the migration fails: fault/" + Faults.MIGRATE);
            return 1;
        }
        try (Store store = new Store(settings.data().resolve("store.log"))) {
            if (faults.on(Faults.REWRITE)) {
                store.apply(store.snapshot().stream()
                        .map(e -> new Entry(
                                e.key(), e.counter() + 1, e.writer(), e.value().map(value -> '"' + value + '"')))
                        .toList());
            }
            System.out.println(store.snapshot().size() + " entries");
        }
        return 0;
    }

    /** The node must be stopped, because a running one would keep using its data in memory. */
    private static int restore(Settings settings, Path backup, String step) throws IOException {
        if (new Neighbours(settings).identity(settings.name()).isPresent()) {
            System.err.println("samplectl: " + settings.name() + " is running; stop it first");
            return 1;
        }
        new Counters(settings.home()).add("restore", step);
        System.out.println(Restoration.restore(settings, backup) + " entries");
        return 0;
    }

    private static Optional<String> path(String command, String argument) {
        String value = URLEncoder.encode(argument, StandardCharsets.UTF_8);
        return switch (command) {
            case "leave" -> Optional.of("/admin/leave?member=" + value);
            case "join" -> Optional.of("/admin/join?peer=" + value);
            case "backup" -> Optional.of("/admin/backup?to=" + value);
            case "stop" -> Optional.of("/admin/stop");
            case "check", "status" -> Optional.of("/ready");
            default -> QUESTIONS.contains(command) ? Optional.of("/" + command) : Optional.empty();
        };
    }

    private static int ask(String url, String method, String step) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(url).toURL().openConnection();
        connection.setRequestMethod(method);
        connection.setConnectTimeout(PATIENCE_MS);
        connection.setReadTimeout(PATIENCE_MS);
        if (!step.isEmpty()) {
            connection.setRequestProperty(Api.ASKED_BY, step);
        }
        int status = connection.getResponseCode();
        boolean done = status >= 200 && status < 300;
        try (InputStream in = done ? connection.getInputStream() : connection.getErrorStream()) {
            String text = in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
            (done ? System.out : System.err).print(text);
        }
        return done ? 0 : 1;
    }

    private static void usage() {
        System.err.println(
                "usage: samplectl NODE-DIRECTORY (members|version|count|digest|rows|status|check|leave MEMBER|join PEER"
                        + "|backup FILE|check-backup FILE|restore FILE|schema|migrate|stop) [STEP]");
    }
}
