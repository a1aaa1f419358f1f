package dev.rota.agent.action.observe;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ContainerAddress;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.HttpRequests;
import dev.rota.agent.action.api.OutputExpectations;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.compose.ComposeCall;
import dev.rota.agent.exec.CommandLine;
import dev.rota.agent.exec.CommandRunner;
import dev.rota.contract.action.Query;
import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.ClusterLimits;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.text.Text;
import dev.rota.contract.version.Version;
import dev.rota.net.HttpCall;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs the recipe's queries against the local product, with limits on time and response size. */
public final class ProductQueries {
    static final Duration HTTP_LIMIT = Duration.ofSeconds(5);
    private static final Duration COMMAND_LIMIT = Duration.ofSeconds(10);
    private static final int MAX_PAIRS = 1_000;

    private final StepContext context;
    private final Duration commandLimit;

    /** The result of each command or request, if queries share them. */
    private final Optional<Map<Work, FutureTask<QueryResult>>> shared;

    public ProductQueries(StepContext context) {
        this(context, COMMAND_LIMIT);
    }

    /** Each command ends after {@code commandLimit}, even if the caller's deadline is later. */
    public ProductQueries(StepContext context, Duration commandLimit) {
        this(context, commandLimit, Optional.empty());
    }

    private ProductQueries(
            StepContext context, Duration commandLimit, Optional<Map<Work, FutureTask<QueryResult>>> shared) {
        this.context = context;
        this.commandLimit = commandLimit;
        this.shared = shared;
    }

    /** For the queries of one observation: those with the same command or request run it once. */
    static ProductQueries sharing(StepContext context) {
        return new ProductQueries(context, COMMAND_LIMIT, Optional.of(new ConcurrentHashMap<>()));
    }

    /** The running version. Fails if the product is stopped or reports none. */
    public String version(Deadline deadline) throws ActionFailure, InterruptedException {
        Matcher found = ask(context.recipe().versioning().detect(), deadline, "the version");
        if (!found.find()) {
            throw none("the version", found);
        }
        String version = group(found, "version");
        return version.equals(RunningImage.UNNAMED) && context.isComposeService()
                ? new RunningImage(context).name()
                : version;
    }

    /** The answer to {@code version.data}, or empty if the recipe has no such query. Fails unless the output has exactly one version. */
    public Optional<String> dataVersion() throws ActionFailure, InterruptedException {
        Optional<Query> query = context.recipe().versioning().dataVersion();
        if (query.isEmpty()) {
            return Optional.empty();
        }
        Matcher found = ask(query.get(), Deadline.in(commandLimit, context.clock()), "the data's version");
        SortedSet<String> answers = new TreeSet<>();
        while (found.find()) {
            answers.add(group(found, "version"));
        }
        if (answers.size() != 1 || Version.tryParse(answers.first()).isEmpty()) {
            throw none("one version", found);
        }
        return Optional.of(answers.first());
    }

    /** The members as this node's product reports them. */
    public SortedSet<String> members(Deadline deadline) throws ActionFailure, InterruptedException {
        return names(
                context.recipe().clustering().members().orElseThrow(() -> noQuery("members")), deadline, "the members");
    }

    /** The voting members that the product is configured with, dead ones included. */
    SortedSet<String> voters(Deadline deadline) throws ActionFailure, InterruptedException {
        return names(
                context.recipe().availability().voters().orElseThrow(() -> noQuery("voters")), deadline, "the voters");
    }

    private SortedSet<String> names(Query query, Deadline deadline, String what)
            throws ActionFailure, InterruptedException {
        Matcher found = ask(query, deadline, what);
        SortedSet<String> members = new TreeSet<>();
        while (found.find()) {
            members.add(name(found, "member"));
        }
        if (members.isEmpty()) {
            throw none(what, found);
        }
        requireAtMost(ClusterLimits.MAX_MEMBERS, members.size(), what);
        return members;
    }

    /** The result of the replica query, by name. */
    public SortedMap<String, String> replicas(Deadline deadline) throws ActionFailure, InterruptedException {
        Query query = context.recipe().clustering().replicas().orElseThrow(() -> noQuery("replicas"));
        SortedMap<String, String> replicas = new TreeMap<>();
        pairs(query, deadline, "the replicas").forEach(pair -> replicas.put(pair.getKey(), pair.getValue()));
        return replicas;
    }

    /**
     * The groups {@code name} and {@code value} of each match, in order. Fails if there are more than 1,000.
     *
     * @param what the subject of the query, for messages
     */
    public List<Map.Entry<String, String>> pairs(Query query, Deadline deadline, String what)
            throws ActionFailure, InterruptedException {
        Matcher found = ask(query, deadline, what);
        List<Map.Entry<String, String>> pairs = new ArrayList<>();
        while (found.find()) {
            pairs.add(Map.entry(group(found, "name"), group(found, "value")));
        }
        requireAtMost(MAX_PAIRS, pairs.size(), what);
        return pairs;
    }

    private static void requireAtMost(int limit, int count, String what) throws ActionFailure {
        if (count > limit) {
            throw new ActionFailure(
                    StepCode.UNEXPECTED_OUTPUT,
                    "the query for " + what + " found " + count + " entries, and the limit is " + limit
                            + "; make the recipe's query return fewer");
        }
    }

    /** The leading member, as this node's product reports it. */
    public String master(Deadline deadline) throws ActionFailure, InterruptedException {
        Query query = context.recipe().clustering().master().orElseThrow(() -> noQuery("master"));
        Matcher found = ask(query, deadline, "the master");
        if (!found.find()) {
            throw none("the master", found);
        }
        return name(found, "member");
    }

    /** The group of replicas that this node belongs to. */
    String shard(Deadline deadline) throws ActionFailure, InterruptedException {
        Matcher found =
                ask(context.recipe().clustering().shard().orElseThrow(() -> noQuery("shard")), deadline, "the shard");
        if (!found.find()) {
            throw none("the shard", found);
        }
        return name(found, "shard");
    }

    private static String name(Matcher found, String kind) throws ActionFailure {
        String name = group(found, kind);
        if (name.length() > ClusterLimits.MAX_MEMBER_NAME) {
            throw new ActionFailure(
                    StepCode.UNEXPECTED_OUTPUT,
                    "the query found a " + kind + " name of " + name.length() + " characters, and the limit is "
                            + ClusterLimits.MAX_MEMBER_NAME + "; correct the recipe's pattern");
        }
        return name;
    }

    private static String group(Matcher found, String name) {
        return Optional.ofNullable(found.group(name)).orElse("");
    }

    private static ActionFailure noQuery(String name) {
        return new ActionFailure(StepCode.BAD_REQUEST, "the recipe has no query '" + name + "'");
    }

    private static ActionFailure none(String what, Matcher in) {
        String answer = in.replaceAll("$0");
        return new ActionFailure(
                StepCode.UNEXPECTED_OUTPUT,
                "expected " + what + " in the query's output, found " + OutputExpectations.quoted(answer),
                answer);
    }

    Matcher ask(Query query, Deadline deadline, String what) throws ActionFailure, InterruptedException {
        Pattern pattern = Pattern.compile(context.values().pattern(query.pattern()), Pattern.MULTILINE);
        Duration limit = query.source() instanceof Work.Http ? HTTP_LIMIT : commandLimit;
        return pattern.matcher(answer(query, deadline, limit, what));
    }

    /** Runs a query's command or request and returns its output. Fails if there is no valid response. */
    String answer(Query query, Deadline deadline, Duration limit, String what)
            throws ActionFailure, InterruptedException {
        Work source = context.values().source(query);
        Duration time = deadline.remaining(limit);
        QueryResult asked = shared.isPresent() ? once(shared.get(), source, time) : result(source, time);
        if (asked.refusal().isPresent()) {
            throw new ActionFailure(
                    StepCode.NOT_PROVEN,
                    "cannot query " + what + ": " + asked.refusal().get(),
                    asked.answer());
        }
        if (asked.truncated() && query.each()) {
            throw new ActionFailure(
                    StepCode.UNEXPECTED_OUTPUT,
                    "the output of the query for " + what
                            + " is too long to be read completely; make the recipe's query print less");
        }
        return asked.answer();
    }

    private QueryResult result(Work source, Duration limit) throws InterruptedException {
        return source instanceof Work.Run run ? command(run, limit) : http((Work.Http) source, limit);
    }

    private QueryResult once(Map<Work, FutureTask<QueryResult>> results, Work source, Duration limit)
            throws InterruptedException {
        FutureTask<QueryResult> task =
                results.computeIfAbsent(source, first -> new FutureTask<>(() -> result(first, limit)));
        // Only the first caller runs it.
        task.run();
        try {
            return task.get();
        } catch (ExecutionException e) {
            return QueryResult.failed(
                    "",
                    String.valueOf(Objects.requireNonNullElse(e.getCause(), e).getMessage()));
        }
    }

    /** The output of a query, with the reason if it failed, and whether the product has answered with an error. */
    record QueryResult(String answer, Optional<String> refusal, boolean truncated, boolean erring) {
        static QueryResult failed(String answer, String cause) {
            return new QueryResult(answer, Optional.of(cause), false, false);
        }
    }

    /** Runs an expanded command and checks its result. */
    QueryResult command(Work.Run run, Deadline deadline) throws InterruptedException {
        return command(run, deadline.remaining(commandLimit));
    }

    private QueryResult command(Work.Run run, Duration limit) throws InterruptedException {
        String command = ComposeCall.describe(context.commandLine(run), context);
        String name = "'" + command + "' ";
        try {
            CommandLine line = context.commandLine(run);
            Optional<ComposeCall> direct = ComposeCall.of(line, context);
            CommandRunner.Result result = direct.isPresent() ? direct.get().run(limit) : CommandRunner.run(line, limit);
            if (result.timedOut()) {
                return QueryResult.failed(result.output(), name + "timed out after " + Text.duration(limit));
            }
            if (result.truncated() && !run.reject().isEmpty()) {
                return QueryResult.failed(result.output(), name + "printed too much to be checked against 'reject'");
            }
            return new QueryResult(
                    result.output(),
                    OutputExpectations.mismatch(command, run, result.exit(), result.output())
                            .map(OutputExpectations.Mismatch::text),
                    result.truncated(),
                    direct.isPresent() && result.exit() == ComposeCall.ERRING_EXIT);
        } catch (IOException e) {
            return QueryResult.failed("", name + "cannot be started: " + e.getMessage());
        }
    }

    /** Sends an expanded request and checks the response. */
    QueryResult http(Work.Http request, Deadline deadline) {
        return http(request, deadline.remaining(HTTP_LIMIT));
    }

    private QueryResult http(Work.Http request, Duration limit) {
        String name = request.method() + " " + request.url() + " ";
        try {
            HttpCall.Response answer = HttpRequests.send(ContainerAddress.resolve(request, context), limit);
            return new QueryResult(
                    answer.body(),
                    HttpRequests.refusal(request, answer),
                    answer.truncated(),
                    answer.status() >= HttpURLConnection.HTTP_BAD_REQUEST);
        } catch (IOException e) {
            return QueryResult.failed("", name + "failed: " + e.getMessage());
        }
    }
}
