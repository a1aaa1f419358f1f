package dev.rota.agent.action.configuration;

import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.FailureLine;
import dev.rota.agent.action.api.OutputExpectations;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.observe.StopChecks;
import dev.rota.agent.exec.CommandLine;
import dev.rota.agent.exec.CommandRunner;
import dev.rota.agent.exec.PidFile;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.file.RememberedValue;
import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.Activation;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Configuration;
import dev.rota.contract.template.Template;
import dev.rota.contract.text.Digest;
import dev.rota.file.DurableFiles;
import dev.rota.internal.ProcessTable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The configuration as it is on the disk now, and the questions that the recipe can answer about it. */
final class CurrentFiles {
    private final StepContext context;
    private final Configuration recipe;
    private final Deadline deadline;
    private final SnapshotStore.State saved;
    private final Path groupsFile;
    private final Listing listing;
    private final SortedMap<String, FileCopy> files;

    /** Lists and reads the files. A broken file can make the listing fail, and then those of the last good copy are read. */
    CurrentFiles(StepContext context, SnapshotStore store, Deadline deadline) throws IOException, InterruptedException {
        this.context = context;
        this.recipe = context.recipe().configuration().orElseThrow();
        this.deadline = deadline;
        this.saved = store.state();
        this.groupsFile = store.groups();
        List<String> lines = new ArrayList<>(
                recipe.listed().stream().map(context.values()::text).toList());
        String error = "";
        try {
            lines.addAll(output(recipe.list(), Set.of()));
        } catch (IOException e) {
            error = "the files cannot be listed: " + e.getMessage();
            saved.good().ifPresent(good -> good.files().keySet().forEach(path -> lines.add("file=" + path)));
        }
        this.listing = new Listing(lines, error);
        this.files = listing.read();
    }

    /** Whether the recipe names the configuration of this installation. */
    static boolean named(StepContext context) {
        return context.recipe()
                .configuration()
                .filter(c -> c.appliesTo(context.values().asMap()))
                .isPresent();
    }

    /** Matches the lines that the product writes itself. */
    static Predicate<String> maintained(StepContext context) {
        return context.recipe()
                .configuration()
                .flatMap(Configuration::rewrites)
                .map(pattern ->
                        Pattern.compile(context.values().pattern(pattern)).asPredicate())
                .orElse(line -> false);
    }

    static SortedMap<String, String> digests(StepContext context, Map<String, FileCopy> files) {
        Predicate<String> maintained = maintained(context);
        SortedMap<String, String> digests = new TreeMap<>();
        files.forEach((path, file) -> digests.put(path, file.digest(maintained)));
        return digests;
    }

    static String digest(StepContext context, Map<String, FileCopy> files) {
        return Digest.sha256(digests(context, files).toString()).substring(0, 16);
    }

    Listing listing() {
        return listing;
    }

    SortedMap<String, FileCopy> files() {
        return files;
    }

    /** The copies as they were before the files were read. */
    SnapshotStore.State saved() {
        return saved;
    }

    SortedMap<String, String> changesSince(Optional<Snapshot> earlier) {
        return earlier.map(s -> s.changes(files, maintained(context))).orElseGet(TreeMap::new);
    }

    List<CertificateGroup> certificates() throws IOException {
        return listing.certificates().stream()
                .map(paths -> new CertificateGroup(paths, files))
                .toList();
    }

    /** Why the product must not be given these changes. */
    List<String> problems(Set<String> changed) throws IOException, InterruptedException {
        List<String> problems = fileProblems(changed);
        if (problems.isEmpty()) {
            try {
                output(recipe.validate(), changed);
                Optional.of(listing.error()).filter(error -> !error.isEmpty()).ifPresent(problems::add);
            } catch (InterruptedIOException e) {
                throw e;
            } catch (IOException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        return problems;
    }

    /** The problems that are the same for every release. A service manager may read a startup file as root. */
    List<String> fileProblems(Set<String> changed) throws IOException, InterruptedException {
        List<String> problems = new ArrayList<>();
        String name = context.values().text(recipe.user());
        RunAs user = name.isEmpty() ? context.user() : RunAs.user(name);
        for (String path : changed) {
            FileCopy file = files.get(path);
            if (file != null && file.exists() && !listing.needsRestart(path) && !readable(path, user)) {
                problems.add(user + " cannot read " + path + " (" + file.permissions() + ")");
            }
        }
        for (CertificateGroup group : certificates()) {
            problems.addAll(group.problems(changed, context.clock().instant()));
        }
        return problems;
    }

    /** A unit can give the product groups that its user does not have. */
    private boolean readable(String path, RunAs user) throws IOException, InterruptedException {
        String groups = RememberedValue.read(groupsFile);
        return run(user, "test", "-r", path).exit() == 0
                || (user.ids().isPresent()
                        && !groups.isEmpty()
                        && run(
                                                RunAs.self(),
                                                "setpriv",
                                                "--reuid=" + user.ids().get().uid(),
                                                "--regid=" + user.ids().get().gid(),
                                                "--groups=" + groups,
                                                "test",
                                                "-r",
                                                path)
                                        .exit()
                                == 0);
    }

    /** Keeps a process's groups for the time when the product is stopped. Root's are not those of the product's user. */
    private void rememberGroups(String pid) throws IOException {
        String status = DurableFiles.readText(Path.of("/proc", pid, "status")).orElse("");
        Matcher found = Pattern.compile("(?s)\nUid:\t[1-9].*\nGid:\t(\\d+).*\nGroups:\t([\\d ]*)")
                .matcher(status);
        if (found.find()) {
            DurableFiles.directories(groupsFile.resolveSibling(""));
            RememberedValue.write(
                    groupsFile, (found.group(1) + " " + found.group(2)).strip().replace(' ', ','));
        }
    }

    /**
     * What the running product says about the files.
     *
     * @param pending what is not in effect, with what would activate it
     * @param active the files that are in effect as they are
     */
    record Status(SortedMap<String, Activation> pending, Set<String> active) {}

    Status status(Set<String> changed) throws IOException, InterruptedException {
        Listing answer = new Listing(output(recipe.status(), changed), "");
        Status status = new Status(new TreeMap<>(), new TreeSet<>());
        answer.values("active")
                .forEach(path -> status.active().add(Path.of(path).normalize().toString()));
        for (Activation activation : Activation.values()) {
            answer.values(activation.label())
                    .forEach(setting -> status.pending().put(setting, activation));
        }
        List<CertificateGroup> groups = certificates();
        Set<X509Certificate> served = new HashSet<>();
        int others = status.pending().size();
        for (String endpoint : listing.values("endpoint")) {
            try {
                List<X509Certificate> chain = ServedChain.at(endpoint);
                served.addAll(chain);
                if (groups.stream().noneMatch(group -> group.all().contains(chain.get(0)))) {
                    status.pending().put("the certificate at " + endpoint, Activation.RELOAD);
                }
            } catch (IOException e) {
                if (changed.isEmpty()) {
                    throw e;
                }
                status.pending().put("TLS at " + endpoint, Activation.RELOAD);
            }
        }
        if (status.pending().size() == others) {
            groups.stream()
                    .filter(group -> !group.all().isEmpty() && served.containsAll(group.all()))
                    .forEach(group -> status.active().addAll(group.paths()));
        }
        return status;
    }

    /** When the oldest of the product's processes started. Unless the recipe lists them, they are the services of its phase {@code start}. */
    Optional<Instant> processStart() throws IOException, InterruptedException {
        List<String> pids = new ArrayList<>(listing.values("process"));
        List<Work.Service> services = context.recipe().phase(Phase.START, false).stream()
                .flatMap(phase -> phase.actions().stream())
                .filter(action -> pids.isEmpty() && context.values().applies(action))
                .flatMap(action -> action.work() instanceof Work.Service s ? Stream.of(s) : Stream.empty())
                .filter(s -> context.values()
                        .asMap()
                        .keySet()
                        .containsAll(Template.names(s.unit() + s.pidFile().orElse(""))))
                .toList();
        for (Work.Service service : services) {
            if (service.pidFile().isPresent()) {
                new PidFile(Path.of(context.values().text(service.pidFile().get())))
                        .running()
                        .ifPresent(pid -> pids.add(Long.toString(pid)));
            } else {
                String unit = context.values().text(service.unit());
                pids.add(run(RunAs.self(), "systemctl", "show", "--value", "--property=MainPID", "--", unit)
                        .output()
                        .strip());
            }
        }
        pids.removeIf(pid -> !pid.matches("\\d{1,10}"));
        if (!pids.isEmpty()) {
            rememberGroups(pids.get(0));
        }
        // The JDK rounds the time of the boot down to a second, which is longer than an edit and a restart take.
        Instant boot = context.clock().instant().minus(StopChecks.hostUptime());
        return pids.stream()
                .flatMap(pid ->
                        ProcessTable.started(Long.parseLong(pid)).stream().boxed())
                .map(ticks -> boot.plusMillis(10 * (ticks + 1)))
                .min(Comparator.naturalOrder());
    }

    private List<String> output(Optional<Work.Run> query, Set<String> changed)
            throws IOException, InterruptedException {
        if (query.isEmpty()) {
            return List.of();
        }
        Work.Run work = (Work.Run) context.values().work(query.get());
        CommandLine plain = context.commandLine(work);
        CommandRunner.Result result = run(plain.with("ROTA_CHANGED", String.join("\n", changed)));
        Optional<OutputExpectations.Mismatch> mismatch =
                OutputExpectations.mismatch(plain.text(), work, result.exit(), result.output());
        if (mismatch.isPresent()) {
            throw new IOException(
                    result.exit() == 0 || result.output().isBlank()
                            ? mismatch.get().text()
                            : cause(result.output()));
        } else if (result.truncated() && !query.equals(recipe.validate())) {
            throw new IOException("'" + plain.text() + "' printed too much");
        }
        return result.output().lines().toList();
    }

    /** A script marks its cause. A product's own test often ends with a summary, after the line that names the fault. */
    private static String cause(String output) {
        List<String> lines = output.lines()
                .filter(line -> !line.isBlank())
                .map(String::strip)
                .toList();
        return FailureLine.of(output)
                .filter(any -> lines.stream().anyMatch(line -> line.startsWith("error: ")))
                .orElseGet(() -> String.join("; ", lines.subList(Math.max(0, lines.size() - 3), lines.size())));
    }

    private CommandRunner.Result run(RunAs user, String... argv) throws IOException, InterruptedException {
        return run(CommandLine.of(List.of(argv), user));
    }

    private CommandRunner.Result run(CommandLine command) throws IOException, InterruptedException {
        CommandRunner.Result result = CommandRunner.run(command, deadline.remaining());
        if (result.timedOut()) {
            throw new InterruptedIOException("'" + command.text() + "' timed out");
        }
        return result;
    }
}
