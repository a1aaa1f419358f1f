package dev.rota.agent.action.observe;

import static dev.rota.contract.Text.size;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.OutputExpectations;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.archive.ArchiveAction;
import dev.rota.agent.action.release.ReleaseDirectories;
import dev.rota.agent.exec.PidFile;
import dev.rota.agent.exec.ProcessTable;
import dev.rota.agent.file.DiskSpace;
import dev.rota.agent.file.FileTrees;
import dev.rota.contract.Condition;
import dev.rota.contract.Values;
import dev.rota.contract.Version;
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

    /** Asks with the values and as the user of a context. */
    public ConditionEvaluator(StepContext context) {
        this.context = context;
        this.product = new ProductQueries(context);
    }

    /**
     * An answer.
     *
     * @param found what was seen, for messages
     */
    public record Answer(boolean holds, String found) {}

    /**
     * Asks all conditions until one does not hold.
     *
     * @return what is missing ("members lack n2: members are n1, n2"); empty when all hold
     */
    public Optional<String> missing(List<Condition> conditions, Deadline deadline) throws InterruptedException {
        for (Condition template : conditions) {
            Condition condition = context.values().condition(template);
            Answer answer = evaluate(condition, deadline);
            if (!answer.holds()) {
                return Optional.of(
                        namesItself(condition) ? answer.found() : describe(condition) + ": " + answer.found());
            }
        }
        return Optional.empty();
    }

    /** All conditions that do not hold, each with what was seen. */
    public List<String> allMissing(List<Condition> conditions, Deadline deadline) throws InterruptedException {
        List<String> all = new ArrayList<>();
        for (Condition condition : conditions) {
            missing(List.of(condition), deadline).ifPresent(all::add);
        }
        return all;
    }

    /** Whether what was seen begins with the request or the command, so that saying the condition too would say it twice. */
    private static boolean namesItself(Condition condition) {
        return condition instanceof Condition.HttpAnswers || condition instanceof Condition.CommandAnswers;
    }

    private static String describe(Condition condition) {
        return OutputExpectations.readable(condition.describe());
    }

    /** How long the product has taken to answer so far. */
    public Duration answering() {
        return Duration.ofNanos(answeringNanos);
    }

    /** Asks one condition whose values are put in. */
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
                return new Answer(there == c.exists(), there ? "it is there" : "it is not there");
            }
            if (condition instanceof Condition.MemberListed c) {
                SortedSet<String> members = product.members(deadline);
                return new Answer(
                        members.contains(c.member()) == c.listed(), "members are " + String.join(", ", members));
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
                return new Answer(free >= c.bytes(), free + " bytes are free");
            }
            throw new IllegalStateException("no answer to " + condition.getClass());
        } catch (ActionFailure e) {
            return new Answer(false, e.message());
        } catch (IOException e) {
            return new Answer(false, "cannot be found out: " + e);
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
        return new Answer(asked.refusal().isEmpty(), asked.refusal().orElse("so it is"));
    }

    private Answer room(Condition.BackupFits c) throws ActionFailure, IOException, InterruptedException {
        if (context.values().isEmpty(Values.HOP_BACKUP)) {
            return new Answer(true, "there will be no backup");
        }
        Path backups = context.places().backups();
        ArchiveAction.checkPaths(c.paths(), backups);
        long needed = 0;
        for (String text : ArchiveAction.distinct(c.paths())) {
            needed += FileTrees.size(Path.of(text).toRealPath());
        }
        long free = DiskSpace.free(backups);
        return new Answer(
                free - needed >= context.diskFloorBytes(),
                "it may take " + size(needed) + "; at " + backups + " " + size(free) + " are free, of which "
                        + size(context.diskFloorBytes()) + " must stay so (limits.disk_floor)");
    }

    /** A port counts as closed only when the connection is refused: silence may be a broken network. */
    private static Answer port(Condition.TcpPort c, Deadline deadline) throws IOException {
        int colon = c.address().lastIndexOf(':');
        String host = c.address().substring(0, Math.max(0, colon)).replaceAll("^\\[|]$", "");
        int port;
        try {
            port = Integer.parseInt(c.address().substring(colon + 1));
        } catch (NumberFormatException e) {
            return new Answer(false, "'" + c.address() + "' is no host:port (" + e.getMessage() + ")");
        }
        long limit = Math.max(1, deadline.remaining(CONNECT_LIMIT).toMillis());
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), (int) limit);
            return new Answer(c.open(), "it accepts connections");
        } catch (ConnectException e) {
            return new Answer(!c.open(), "it refuses connections: " + e.getMessage());
        }
    }

    private static Answer process(Condition.ProcessRuns c) throws IOException {
        if (c.pidFile().isPresent()) {
            OptionalLong pid = new PidFile(Path.of(c.pidFile().get())).running();
            return new Answer(
                    pid.isPresent() == c.runs(),
                    pid.isPresent() ? "process " + pid.getAsLong() + " runs" : "none runs");
        }
        Pattern pattern = Pattern.compile(c.commandLine().orElse(""));
        Optional<ProcessTable.Running> found = ProcessTable.all().stream()
                .filter(p -> pattern.matcher(p.text()).find())
                .findFirst();
        return new Answer(
                found.isPresent() == c.runs(),
                found.map(p -> "process " + p.pid() + " runs").orElse("none runs"));
    }

    private Answer link(Condition.LinkPoints c) throws IOException {
        Path link = Path.of(c.link());
        if (!Files.isSymbolicLink(link)) {
            return new Answer(false, FileTrees.exists(link) ? "it is no symbolic link" : "it is not there");
        }
        Path target = Files.readSymbolicLink(link);
        if (!Files.exists(link)) {
            return new Answer(false, "it points at " + target + ", which does not exist");
        }
        return new Answer(
                target.equals(ReleaseDirectories.target(link, Path.of(c.target()), context)), "it points at " + target);
    }

    private Answer version(Condition.VersionRuns c, Deadline deadline) throws ActionFailure, InterruptedException {
        String found = product.version(deadline);
        Optional<Version> wanted = Version.tryParse(c.version());
        boolean same = found.equals(c.version()) || (wanted.isPresent() && wanted.equals(Version.tryParse(found)));
        return new Answer(same, "version " + found + " runs");
    }
}
