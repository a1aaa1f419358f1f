package dev.rota.internal.restic;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import dev.rota.enrollment.LocalHost;
import dev.rota.enrollment.RotaCertificates;
import dev.rota.secret.Redactor;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs the program restic, 0.14 or newer, on one repository. An interrupt ends the program. Messages contain no secret. */
public final class Restic {
    /** The tag that tells the snapshots of two installations of Rota apart. */
    public static final String INSTALLATION = "installation";

    private static final String TAG = "rota";
    private static final Pattern LOCATION =
            Pattern.compile("(/|(local|sftp|rest|s3|swift|b2|azure|gs|rclone):(?!-|//-))[^\\s\\p{Cntrl}]*");
    private static final Pattern USER_AND_PASSWORD = Pattern.compile("(?<=//)[^/:@]*:[^/]*@");
    private static final Duration UNLIMITED = Duration.ofDays(7);
    /** Another node may be pruning. */
    private static final Duration LOCK_PATIENCE = Duration.ofMinutes(30);

    private static final Duration FOR_LOCKS = Duration.ofMinutes(1);

    private static final int EXIT_LOCKED = 11;
    private static final int MAX_ERRORS = 200;
    private static final int MAX_CAUSE = 300;

    private final String repository;
    private final Map<String, String> environment = new TreeMap<>();
    private final Redactor redactor;
    private final List<String> cache;

    /** Another process holds a lock that conflicts. */
    private static final class LockedException extends IOException {
        private static final long serialVersionUID = 1L;

        LockedException(String message) {
            super(message);
        }
    }

    /** Prepares the calls. The secrets may name the repository too, as they must for a URL with a password, but no other one. */
    public Restic(String repository, ResticSecrets secrets, Optional<Path> cacheDirectory) throws IOException {
        Optional<String> problem = locationProblem(repository);
        if (problem.isPresent()) {
            throw new IOException(problem.get());
        }
        this.repository = repository;
        this.redactor = new Redactor(secrets.secretValues());
        this.cache = cacheDirectory
                .map(directory -> List.of("--cache-dir", directory.toString()))
                .orElse(List.of("--no-cache"));
        environment.putAll(secrets.variables());
        environment.remove("RESTIC_REPOSITORY_FILE");
        // It would hide the snapshots of other hosts.
        environment.remove("RESTIC_HOST");
        String own = environment.computeIfAbsent("RESTIC_REPOSITORY", name -> repository);
        if (!USER_AND_PASSWORD
                .matcher(own)
                .replaceFirst("")
                .replaceFirst("/+$", "")
                .equals(repository.replaceFirst("/+$", ""))) {
            throw new IOException(
                    secrets.file() + " is for another repository than " + repository + "; correct one of the two");
        }
        // Regular output also ends a restic whose parent was killed, because nothing reads it any more.
        environment.put("RESTIC_PROGRESS_FPS", "2");
    }

    /** Why this is no repository that a configuration may name. */
    public static Optional<String> locationProblem(String repository) {
        if (USER_AND_PASSWORD.matcher(repository).find()) {
            return Optional.of("the repository has a password; leave it out here, and set RESTIC_REPOSITORY with it in "
                    + ResticSecrets.DEFAULT_FILE);
        }
        return LOCATION.matcher(repository).matches() && repository.length() <= MAX_CAUSE
                ? Optional.empty()
                : Optional.of(
                        "expected a restic repository, such as s3:https://s3.example.org/BUCKET, sftp:USER@HOST:/PATH or an absolute path");
    }

    /** The value of {@link #INSTALLATION} for the holders of certificates from these authorities. */
    public static String installation(List<X509Certificate> authorities) {
        return RotaCertificates.fingerprint(authorities).replace("sha256:", "").substring(0, 16);
    }

    /** Rota's snapshots, newest first. */
    public List<Snapshot> snapshots(Duration limit) throws IOException, InterruptedException {
        StringBuilder json = new StringBuilder();
        run(List.of("snapshots", "--no-lock", "--json", "--tag", TAG), new File("/"), limit, json::append);
        try {
            List<Snapshot> all = new ArrayList<>();
            JsonElement list = JsonParser.parseString(json.toString());
            if (!list.isJsonNull()) {
                list.getAsJsonArray().forEach(snapshot -> all.add(Snapshot.of(snapshot.getAsJsonObject())));
            }
            all.sort(Comparator.comparing(Snapshot::time).reversed());
            return all;
        } catch (JsonParseException | IllegalStateException | DateTimeParseException e) {
            throw new IOException("restic's list of snapshots cannot be read; version 0.14 or newer is needed", e);
        }
    }

    /** A new snapshot, and the bytes that it has added to the repository, before compression. */
    public record Saved(String id, long addedBytes) {}

    /** Saves the content of a directory. {@code progress} receives the bytes that were read since its last call. */
    public Saved backup(Path directory, Map<String, String> tags, LongConsumer progress)
            throws IOException, InterruptedException {
        List<String> arguments =
                new ArrayList<>(List.of("backup", "--json", "--force", "--host", LocalHost.name(), "--tag", TAG));
        tags.forEach((name, value) -> arguments.addAll(List.of("--tag", name + "=" + value.replace(',', ' '))));
        arguments.add(".");
        List<Saved> saved = new CopyOnWriteArrayList<>();
        AtomicLong read = new AtomicLong();
        locking(arguments, directory.toFile(), LOCK_PATIENCE, line -> {
            JsonObject message = message(line);
            if (message.has("snapshot_id")) {
                saved.add(new Saved(
                        message.get("snapshot_id").getAsString(),
                        message.get("data_added").getAsLong()));
            } else if (message.has("bytes_done")) {
                long done = message.get("bytes_done").getAsLong();
                progress.accept(Math.max(0, done - read.getAndSet(done)));
            }
        });
        return saved.stream().findFirst().orElseThrow(() -> new IOException("restic has reported no snapshot"));
    }

    private static JsonObject message(String line) {
        try {
            return JsonParser.parseString(line.substring(Math.max(0, line.indexOf('{'))))
                    .getAsJsonObject();
        } catch (JsonParseException | IllegalStateException notJson) {
            return new JsonObject();
        }
    }

    /** Restores a snapshot, or only one of its top-level entries, and compares the written files with it. */
    public void restore(Snapshot snapshot, Optional<String> entry, Path target)
            throws IOException, InterruptedException {
        List<String> arguments =
                new ArrayList<>(List.of("restore", "--no-lock", "--verify", "--target", target.toString()));
        entry.ifPresent(name -> arguments.addAll(List.of("--include", "/" + name)));
        arguments.add(snapshot.id());
        run(arguments, new File("/"), UNLIMITED, line -> {});
    }

    /** Removes these snapshots and frees their space. Returns false if the repository is in use, and they have to wait for the next time. */
    public boolean forget(List<Snapshot> snapshots) throws IOException, InterruptedException {
        try {
            if (!snapshots.isEmpty()) {
                locking(
                        Stream.concat(Stream.of("forget"), snapshots.stream().map(Snapshot::id))
                                .toList(),
                        new File("/"),
                        Duration.ZERO,
                        line -> {});
                locking(List.of("prune"), new File("/"), Duration.ZERO, line -> {});
            }
            return true;
        } catch (LockedException busy) {
            return false;
        }
    }

    private void locking(List<String> arguments, File directory, Duration patience, Consumer<String> output)
            throws IOException, InterruptedException {
        long end = System.nanoTime() + patience.toNanos();
        for (boolean first = true; ; first = false) {
            try {
                run(arguments, directory, UNLIMITED, output);
                return;
            } catch (LockedException e) {
                if (!first && System.nanoTime() - end >= 0) {
                    throw e;
                }
                TimeUnit.SECONDS.sleep(first ? 0 : 5);
                if (allLocksAreAbandoned()) {
                    run(List.of("unlock"), directory, UNLIMITED, line -> {});
                }
            }
        }
    }

    /** {@code restic unlock} takes no single lock, and also removes that of a running process which it may not signal, such as another user's. */
    private boolean allLocksAreAbandoned() throws IOException, InterruptedException {
        int uid = (int) Files.getAttribute(Path.of("/proc/self"), "unix:uid");
        List<String> ids = lockIds();
        for (String id : ids) {
            StringBuilder json = new StringBuilder();
            try {
                run(List.of("cat", "--no-lock", "lock", id), new File("/"), FOR_LOCKS, json::append);
            } catch (IOException releasedOrRenewed) {
                return false;
            }
            if (!RepositoryLock.of(message(json.toString())).isAbandoned(LocalHost.name(), uid, Instant.now())) {
                return false;
            }
        }
        // Reading them takes seconds, in which a backup may have begun.
        return !ids.isEmpty() && ids.containsAll(lockIds());
    }

    private List<String> lockIds() throws IOException, InterruptedException {
        List<String> ids = new CopyOnWriteArrayList<>();
        run(List.of("list", "--no-lock", "locks"), new File("/"), FOR_LOCKS, ids::add);
        return ids;
    }

    private void run(List<String> arguments, File directory, Duration limit, Consumer<String> output)
            throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(Stream.of(List.of("restic"), cache, arguments)
                        .flatMap(List::stream)
                        .toList())
                .directory(directory);
        builder.environment().keySet().removeIf(name -> name.startsWith("RESTIC_"));
        builder.environment().putAll(environment);
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new IOException("restic cannot be run; install it, for example with: apt-get install restic", e);
        }
        try {
            process.getOutputStream().close();
            List<String> errors = new CopyOnWriteArrayList<>();
            List<Thread> readers =
                    List.of(read(process.getInputStream(), output), read(process.getErrorStream(), line -> {
                        errors.add(line);
                        if (errors.size() > MAX_ERRORS) {
                            errors.remove(0);
                        }
                    }));
            if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IOException(repository + " did not answer within " + limit.toSeconds() + " s"
                        + (errors.isEmpty() ? "" : ": " + cause(errors)));
            }
            for (Thread reader : readers) {
                reader.join();
            }
            // Before version 0.17, restic has no exit code for this.
            if (process.exitValue() == EXIT_LOCKED
                    || (process.exitValue() != 0
                            && errors.stream().anyMatch(line -> line.contains("repository is already locked")))) {
                throw new LockedException(repository + " is locked by another program; see 'restic list locks'");
            } else if (process.exitValue() != 0) {
                throw new IOException(repository + ": "
                        + (errors.isEmpty() ? "restic exited with code " + process.exitValue() : cause(errors)));
            }
        } finally {
            process.destroy();
            if (!process.waitFor(5, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        }
    }

    private static Thread read(InputStream stream, Consumer<String> lines) {
        Thread thread = new Thread(
                () -> {
                    try (BufferedReader reader =
                            new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))) {
                        for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                            if (!line.isBlank()) {
                                lines.accept(line);
                            }
                        }
                    } catch (IOException ended) {
                        // The exit code or the time limit reports it.
                    }
                },
                "restic-output");
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    /** The fatal error, or else the last line. */
    private String cause(List<String> errors) {
        List<String> texts = errors.stream()
                .map(line -> message(line).has("message")
                        ? message(line).get("message").getAsString()
                        : line)
                .flatMap(String::lines)
                .toList();
        String line = texts.stream()
                .filter(text -> text.contains("Fatal: "))
                .findFirst()
                .orElse(errors.get(errors.size() - 1));
        String cause = redactor.text(line.replace("Fatal: ", "")
                .replaceAll("\\p{Cntrl}(\\[\\w+K)?", "")
                .strip());
        boolean unopened = texts.stream().anyMatch(text -> text.startsWith("Is there a repository"));
        return cause.substring(0, Math.min(cause.length(), MAX_CAUSE))
                + (unopened ? " (a new repository needs 'restic init')" : "");
    }
}
