package dev.rota.agent.action.observe;

import static dev.rota.contract.text.Text.size;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.OutputExpectations;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.archive.ArchiveAction;
import dev.rota.agent.action.release.ReleaseDirectories;
import dev.rota.agent.exec.PidFile;
import dev.rota.agent.file.DiskSpace;
import dev.rota.agent.file.FileTrees;
import dev.rota.contract.action.Condition;
import dev.rota.contract.template.Values;
import dev.rota.contract.version.Version;
import dev.rota.internal.ProcessTable;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.regex.Pattern;

/**
 * Evaluates recipe conditions. A condition that cannot be evaluated is false, even in its negated form. Not
 * thread-safe.
 */
public final class ConditionEvaluator {
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(2);

    private final StepContext context;
    private final ProductQueries product;
    private long answeringNanos;

    public ConditionEvaluator(StepContext context) {
        this(context, new ProductQueries(context));
    }

    ConditionEvaluator(StepContext context, ProductQueries product) {
        this.context = context;
        this.product = product;
    }

    /**
     * The result of evaluating a condition.
     *
     * @param found what was observed; if the condition fails, also what was expected, or why it cannot be checked
     * @param output what the condition's command or request returned, if the condition fails
     * @param erring whether the product has answered with an error, rather than not at all
     */
    public record Answer(boolean holds, String found, String output, boolean erring) {
        Answer(boolean holds, String found) {
            this(holds, found, "", false);
        }
    }

    /** Evaluates conditions until one fails, and returns that one's answer; empty when all pass. */
    public Optional<Answer> missing(List<Condition> conditions, Deadline deadline) throws InterruptedException {
        for (Condition template : conditions) {
            Answer answer = evaluate(context.values().condition(template), deadline);
            if (!answer.holds()) {
                return Optional.of(answer);
            }
        }
        return Optional.empty();
    }

    /** Describes every failing condition with its observed value. */
    public List<String> allMissing(List<Condition> conditions, Deadline deadline) throws InterruptedException {
        List<String> all = new ArrayList<>();
        for (Condition condition : conditions) {
            missing(List.of(condition), deadline).map(Answer::found).ifPresent(all::add);
        }
        return all;
    }

    /** The total time spent waiting for the product so far. */
    public Duration answering() {
        return Duration.ofNanos(answeringNanos);
    }

    /** Evaluates one expanded condition. */
    public Answer evaluate(Condition condition, Deadline deadline) throws InterruptedException {
        long begun = System.nanoTime();
        try {
            return answer(condition, deadline);
        } finally {
            if (condition.asksProduct()) {
                answeringNanos += System.nanoTime() - begun;
            }
        }
    }

    private Answer answer(Condition condition, Deadline deadline) throws InterruptedException {
        try {
            if (condition instanceof Condition.CommandAnswers c) {
                return answer(product.command(c.run(), deadline));
            }
            if (condition instanceof Condition.HttpAnswers c) {
                return answer(product.http(c.http(), deadline));
            }
            if (condition instanceof Condition.TcpPort c) {
                return port(c, deadline);
            }
            if (condition instanceof Condition.FileThere c) {
                boolean there = exists(Path.of(c.path()));
                return new Answer(there == c.exists(), c.path() + (there ? " exists" : " does not exist"));
            }
            if (condition instanceof Condition.MemberListed c) {
                SortedSet<String> members = product.members(deadline);
                return compared(
                        members.contains(c.member()) == c.listed(),
                        (c.listed() ? "member " : "no member ") + c.member(),
                        "members " + String.join(", ", members));
            }
            if (condition instanceof Condition.ProcessRuns c) {
                return process(c);
            }
            if (condition instanceof Condition.LinkPoints c) {
                return link(c);
            }
            if (condition instanceof Condition.VersionRuns c) {
                return version(c, deadline);
            }
            if (condition instanceof Condition.BackupFits c) {
                return room(c);
            }
            if (condition instanceof Condition.DiskFree c) {
                long free = DiskSpace.free(Path.of(c.path()));
                return compared(free >= c.bytes(), size(c.bytes()) + " free at " + c.path(), size(free) + " free");
            }
            throw new IllegalStateException("no answer to " + condition.getClass());
        } catch (ActionFailure e) {
            return new Answer(false, e.message(), e.output(), false);
        } catch (IOException e) {
            return new Answer(false, "cannot check whether " + condition.describe() + ": " + e);
        }
    }

    /** Fails if the path cannot be examined, which {@link Files#exists} reports as absent. */
    private static boolean exists(Path path) throws IOException {
        try {
            Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            return true;
        } catch (NoSuchFileException e) {
            return false;
        } catch (IOException e) {
            for (Path parent = path.getParent(); parent != null; parent = parent.getParent()) {
                if (Files.isRegularFile(parent)) {
                    return false;
                }
            }
            throw e;
        }
    }

    private static Answer answer(ProductQueries.QueryResult asked) {
        return asked.refusal()
                .map(cause -> new Answer(false, cause, asked.answer(), asked.erring()))
                .orElseGet(() -> new Answer(true, "found the expected result"));
    }

    private static Answer compared(boolean holds, String expected, String found) {
        return new Answer(holds, (holds ? "" : "expected " + expected + ", ") + "found " + found);
    }

    private Answer room(Condition.BackupFits c) throws ActionFailure, IOException, InterruptedException {
        if (context.values().isEmpty(Values.HOP_BACKUP)) {
            return new Answer(true, "no backup is planned");
        }
        Path backups = context.places().backups();
        List<String> paths = ArchiveAction.entries(c.paths());
        ArchiveAction.checkPaths(paths, backups);
        Optional<String> shortage = context.places().missingBackups();
        if (shortage.isEmpty()) {
            shortage = new HopRoom(context)
                    .including(
                            ArchiveAction.distinct(paths).stream().map(Path::of).toList())
                    .shortage();
        }
        return new Answer(shortage.isEmpty(), shortage.orElse("found " + size(DiskSpace.free(backups)) + " free"));
    }

    /** A port counts as closed only if the connection is refused, because a timeout may be a network failure. */
    private static Answer port(Condition.TcpPort c, Deadline deadline) throws IOException {
        int colon = c.address().lastIndexOf(':');
        String host = c.address().substring(0, Math.max(0, colon)).replaceAll("^\\[|]$", "");
        int port;
        try {
            port = Integer.parseInt(c.address().substring(colon + 1));
        } catch (NumberFormatException e) {
            return new Answer(false, "expected host:port, found '" + c.address() + "'");
        }
        long limit = Math.max(1, deadline.remaining(CONNECT_LIMIT).toMillis());
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), (int) limit);
            return compared(c.open(), c.address() + " to be closed", "it open");
        } catch (ConnectException e) {
            return compared(!c.open(), c.address() + " to be open", "it closed (" + e.getMessage() + ")");
        }
    }

    private static Answer process(Condition.ProcessRuns c) throws IOException {
        if (c.pidFile().isPresent()) {
            OptionalLong pid = new PidFile(Path.of(c.pidFile().get())).running();
            return process(c, "for PID file " + c.pidFile().get(), pid);
        }
        Pattern pattern = Pattern.compile(c.commandLine().orElse(""));
        OptionalLong pid = ProcessTable.all().stream()
                .filter(p -> pattern.matcher(p.text()).find())
                .mapToLong(ProcessTable.Running::pid)
                .findFirst();
        return process(c, "matching '" + OutputExpectations.readable(pattern.pattern()) + "'", pid);
    }

    private static Answer process(Condition.ProcessRuns c, String which, OptionalLong pid) {
        return compared(
                pid.isPresent() == c.runs(),
                (c.runs() ? "a running process " : "no process ") + which,
                pid.isPresent() ? "process " + pid.getAsLong() : "none");
    }

    private Answer link(Condition.LinkPoints c) throws IOException {
        Path link = Path.of(c.link());
        if (!Files.isSymbolicLink(link)) {
            return new Answer(false, link + (FileTrees.exists(link) ? " is not a symbolic link" : " does not exist"));
        }
        Path target = Files.readSymbolicLink(link);
        if (!Files.exists(link)) {
            return new Answer(false, link + " points to " + target + ", which does not exist");
        }
        return compared(
                target.equals(ReleaseDirectories.target(link, Path.of(c.target()), context)),
                link + " to point to " + c.target(),
                "a link to " + target);
    }

    private Answer version(Condition.VersionRuns c, Deadline deadline) throws ActionFailure, InterruptedException {
        String found = product.version(deadline);
        Optional<Version> wanted = Version.tryParse(c.version());
        boolean same = found.equals(c.version()) || (wanted.isPresent() && wanted.equals(Version.tryParse(found)));
        return compared(same, "version " + c.version(), found);
    }
}
