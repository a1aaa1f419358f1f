package dev.rota.internal.restic;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import dev.rota.enrollment.LocalHost;
import dev.rota.enrollment.RotaCertificates;
import dev.rota.internal.restic.ResticProgram.Call;
import dev.rota.internal.restic.ResticProgram.FailedException;
import dev.rota.internal.restic.ResticProgram.LockedException;
import dev.rota.secret.Redactor;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collections;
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

/** A repository, used through restic 0.14 or newer. An interrupt ends the program. Messages contain no secret. */
public final class Restic {
    /** The tag that tells the snapshots of two installations of Rota apart. */
    public static final String INSTALLATION = "installation";

    private static final String TAG = "rota";
    private static final Pattern LOCATION =
            Pattern.compile("(/|(local|sftp|rest|s3|swift|b2|azure|gs|rclone):(?!-|//-))[^\\s\\p{Cntrl}]*");
    private static final Pattern USER_AND_PASSWORD = Pattern.compile("(?<=//)[^/:@]*:[^/]*@");
    private static final Duration UNLIMITED = Duration.ofDays(7);
    /** Another node may be pruning, or still copying. */
    public static final Duration LOCK_PATIENCE = Duration.ofMinutes(30);

    private static final Duration FOR_LOCKS = Duration.ofMinutes(1);

    private static final int MAX_LOCATION = 300;

    private final String repository;
    private final ResticProgram program;

    /** Prepares the calls. The secrets may name the repository too, as they must for a URL with a password, but no other one. */
    public Restic(String repository, ResticSecrets secrets, Optional<Path> cacheDirectory) throws IOException {
        this("restic", repository, secrets, cacheDirectory);
    }

    Restic(String executable, String repository, ResticSecrets secrets, Optional<Path> cacheDirectory)
            throws IOException {
        Optional<String> problem = locationProblem(repository);
        if (problem.isPresent()) {
            throw new IOException(problem.get());
        }
        this.repository = repository;
        List<String> cache = cacheDirectory
                .map(directory -> List.of("--cache-dir", directory.toString()))
                .orElse(List.of("--no-cache"));
        Map<String, String> environment = new TreeMap<>(secrets.variables());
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
        this.program = new ResticProgram(
                repository, environment, new Redactor(secrets.secretValues()), join(List.of(executable), cache));
    }

    /** The repository that the secrets name, without a password. */
    public static String repositoryOf(ResticSecrets secrets) throws IOException {
        String named = secrets.variables().getOrDefault("RESTIC_REPOSITORY", "");
        if (named.isEmpty()) {
            throw new IOException(secrets.file() + " names no repository; add the line RESTIC_REPOSITORY=ADDRESS");
        }
        return USER_AND_PASSWORD.matcher(named).replaceFirst("");
    }

    /** Why this is no repository that a configuration may name. */
    public static Optional<String> locationProblem(String repository) {
        if (USER_AND_PASSWORD.matcher(repository).find()) {
            return Optional.of("the repository has a password; leave it out here, and set RESTIC_REPOSITORY with it in "
                    + ResticSecrets.DEFAULT_FILE);
        }
        return LOCATION.matcher(repository).matches() && repository.length() <= MAX_LOCATION
                ? Optional.empty()
                : Optional.of(
                        "expected a restic repository, such as s3:https://s3.example.org/BUCKET, sftp:USER@HOST:/PATH or an absolute path");
    }

    /** The value of {@link #INSTALLATION} for the holders of certificates from these authorities. */
    public static String installation(List<X509Certificate> authorities) {
        return RotaCertificates.fingerprint(authorities).replace("sha256:", "").substring(0, 16);
    }

    /** Lists the snapshots. One that cannot be loaded does not hide the others. */
    public Snapshots snapshots(Duration limit) throws IOException, InterruptedException {
        List<Snapshot> loaded = new ArrayList<>();
        List<String> unreadable = new ArrayList<>();
        // Up to 0.19, restic only warns of a snapshot that it cannot load, and of a listing that fails. Later it stops
        // there.
        if (!load(List.of(), limit, loaded)) {
            loaded.clear();
            List<String> ids = ids("snapshots", limit);
            loadReadable(ids, limit, loaded);
            unreadable.addAll(ids);
            unreadable.removeAll(loaded.stream().map(Snapshot::id).toList());
        }
        if (!unreadable.isEmpty()) {
            // Another node may just have forgotten them.
            unreadable.retainAll(ids("snapshots", limit));
        }
        return new Snapshots(
                loaded.stream()
                        .filter(snapshot -> snapshot.tags().containsKey(TAG))
                        .sorted(Comparator.comparing(Snapshot::time).reversed())
                        .toList(),
                unreadable);
    }

    private void loadReadable(List<String> ids, Duration limit, List<Snapshot> loaded)
            throws IOException, InterruptedException {
        int before = loaded.size();
        boolean stopped = !ids.isEmpty() && !load(ids, limit, loaded) && loaded.size() == before;
        if (stopped && ids.size() > 1) {
            loadReadable(ids.subList(0, ids.size() / 2), limit, loaded);
            loadReadable(ids.subList(ids.size() / 2, ids.size()), limit, loaded);
        }
    }

    /** Adds the snapshots with these ids, or else all. Returns whether restic had no complaint. */
    private boolean load(List<String> ids, Duration limit, List<Snapshot> loaded)
            throws IOException, InterruptedException {
        StringBuilder json = new StringBuilder();
        try {
            boolean warned =
                    program.run(new Call(join(List.of("snapshots", "--no-lock", "--json"), ids), limit, json::append));
            JsonElement list = JsonParser.parseString(json.toString());
            if (!list.isJsonNull()) {
                list.getAsJsonArray().forEach(snapshot -> loaded.add(Snapshot.of(snapshot.getAsJsonObject())));
            }
            return !warned;
        } catch (FailedException e) {
            return false;
        } catch (JsonParseException | IllegalStateException | DateTimeParseException e) {
            throw new IOException("restic's list of snapshots cannot be read; version 0.14 or newer is needed", e);
        }
    }

    /**
     * A new snapshot.
     *
     * @param id only its beginning with restic 0.14
     * @param addedBytes what it has added to the repository, before compression
     */
    public record Saved(String id, long addedBytes) {}

    /** Saves the content of a directory. {@code progress} receives the bytes that were read since its last call. */
    public Saved backup(Path directory, Map<String, String> tags, LongConsumer progress)
            throws IOException, InterruptedException {
        return backup(directory, List.of("."), tags, progress);
    }

    /** Saves paths of this host as they are, without the excluded ones. */
    public Saved backup(List<Path> paths, List<Path> excluded, Map<String, String> tags, LongConsumer progress)
            throws IOException, InterruptedException {
        Stream<String> patterns =
                excluded.stream().map(path -> "--exclude=" + path.toString().replaceAll("[*?\\[\\\\]", "\\\\$0"));
        return backup(
                Path.of("/"),
                Stream.concat(patterns, paths.stream().map(Path::toString)).toList(),
                tags,
                progress);
    }

    private Saved backup(Path directory, List<String> sources, Map<String, String> tags, LongConsumer progress)
            throws IOException, InterruptedException {
        List<String> arguments =
                new ArrayList<>(List.of("backup", "--json", "--force", "--host", LocalHost.name(), "--tag", TAG));
        tags.forEach((name, value) -> arguments.addAll(List.of("--tag", name + "=" + value.replace(',', ' '))));
        List<Saved> saved = new CopyOnWriteArrayList<>();
        AtomicLong read = new AtomicLong();
        Consumer<String> output = line -> {
            JsonObject message = ResticProgram.message(line);
            if (message.has("snapshot_id")) {
                saved.add(new Saved(
                        message.get("snapshot_id").getAsString(),
                        message.get("data_added").getAsLong()));
            } else if (message.has("bytes_done")) {
                long done = message.get("bytes_done").getAsLong();
                progress.accept(Math.max(0, done - read.getAndSet(done)));
            }
        };
        locking(
                new Call(join(arguments, sources), directory.toFile(), UNLIMITED, output, process -> {}),
                LOCK_PATIENCE);
        return saved.stream().findFirst().orElseThrow(() -> new IOException("restic has reported no snapshot"));
    }

    /**
     * Restores a snapshot, and compares the written files with it.
     *
     * @param entries only these paths below its root; all if there are none
     * @param progress receives the bytes that were written since its last call, every second
     */
    public void restore(Snapshot snapshot, List<String> entries, Path target, LongConsumer progress)
            throws IOException, InterruptedException {
        List<String> arguments =
                new ArrayList<>(List.of("restore", "--no-lock", "--verify", "--target", target.toString()));
        entries.forEach(name -> arguments.addAll(List.of("--include", "/" + name)));
        arguments.add(snapshot.id());
        AtomicLong written = new AtomicLong();
        program.run(new Call(arguments, new File("/"), UNLIMITED, line -> {}, process -> {
            long now = Math.max(written.get(), writtenBytes(process));
            progress.accept(now - written.getAndSet(now));
        }));
    }

    /** Before 0.16, restic reports no progress of a restore. */
    private static long writtenBytes(Process process) {
        try {
            return Long.parseLong(Files.readAllLines(Path.of("/proc/" + process.pid() + "/io"))
                    .get(1)
                    .replace("wchar: ", ""));
        } catch (IOException ended) {
            return 0;
        }
    }

    /**
     * Removes these snapshots and frees their space.
     *
     * @param patience how long to wait while another program uses the repository
     * @throws IOException also if the repository has kept them, as an append-only one does
     */
    public void forget(List<Snapshot> snapshots, Duration patience) throws IOException, InterruptedException {
        List<String> ids = snapshots.stream().map(Snapshot::id).toList();
        if (ids.isEmpty()) {
            return;
        }
        String advice = "; for an append-only repository, set 'keep' to 'all'";
        try {
            locking(new Call(join(List.of("forget"), ids), UNLIMITED, line -> {}), patience);
        } catch (FailedException e) {
            throw new IOException(e.getMessage() + advice, e);
        }
        // Before 0.19, restic succeeds although it could not delete them.
        if (!Collections.disjoint(ids, ids("snapshots", FOR_LOCKS))) {
            throw new IOException(repository + " has kept them" + advice);
        }
        locking(new Call(List.of("prune"), UNLIMITED, line -> {}), patience);
    }

    /**
     * Checks the repository's structure, which reveals missing files.
     *
     * @param part also reads this part of the data, such as {@code 3/30}
     * @return why the check has failed; empty if it has passed
     */
    public Optional<String> check(Optional<String> part) throws IOException, InterruptedException {
        List<String> arguments = join(
                List.of("check"),
                part.map("--read-data-subset="::concat).stream().toList());
        try {
            // Its lock would keep every other program out.
            program.run(new Call(join(arguments, List.of("--no-lock")), UNLIMITED, line -> {}));
            return Optional.empty();
        } catch (FailedException perhapsBesidePrune) {
            return checkLocked(arguments);
        }
    }

    private Optional<String> checkLocked(List<String> arguments) throws IOException, InterruptedException {
        try {
            locking(new Call(arguments, UNLIMITED, line -> {}), LOCK_PATIENCE);
            return Optional.empty();
        } catch (FailedException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private void locking(Call call, Duration patience) throws IOException, InterruptedException {
        long start = System.nanoTime();
        for (int attempt = 0; ; attempt++) {
            try {
                program.run(call);
                return;
            } catch (LockedException e) {
                if (attempt > 0 && System.nanoTime() - start >= patience.toNanos()) {
                    throw e;
                }
                TimeUnit.SECONDS.sleep(Math.min(2 * attempt, 30));
                if (allLocksAreAbandoned()) {
                    program.run(new Call(List.of("unlock"), UNLIMITED, line -> {}));
                }
            }
        }
    }

    /** {@code restic unlock} takes no single lock, and also removes that of a running process which it may not signal, such as another user's. */
    private boolean allLocksAreAbandoned() throws IOException, InterruptedException {
        int uid = (int) Files.getAttribute(Path.of("/proc/self"), "unix:uid");
        List<String> ids = ids("locks", FOR_LOCKS);
        for (String id : ids) {
            StringBuilder json = new StringBuilder();
            try {
                program.run(new Call(List.of("cat", "--no-lock", "lock", id), FOR_LOCKS, json::append));
            } catch (IOException releasedOrRenewed) {
                return false;
            }
            if (!RepositoryLock.of(ResticProgram.message(json.toString()))
                    .isAbandoned(LocalHost.name(), uid, Instant.now())) {
                return false;
            }
        }
        // Reading them takes seconds, in which a backup may have begun.
        return !ids.isEmpty() && ids.containsAll(ids("locks", FOR_LOCKS));
    }

    private List<String> ids(String kind, Duration limit) throws IOException, InterruptedException {
        List<String> ids = new CopyOnWriteArrayList<>();
        program.run(new Call(List.of("list", "--no-lock", kind), limit, ids::add));
        return ids;
    }

    private static List<String> join(List<String> first, List<String> then) {
        return Stream.concat(first.stream(), then.stream()).toList();
    }
}
