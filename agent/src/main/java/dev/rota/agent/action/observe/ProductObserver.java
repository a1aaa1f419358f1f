package dev.rota.agent.action.observe;

import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.file.DiskSpace;
import dev.rota.agent.file.RememberedValue;
import dev.rota.contract.protocol.ClusterLimits;
import dev.rota.contract.recipe.NodeRole;
import dev.rota.contract.text.Text;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

/** Observes the product on this node. Queries run in parallel, so an observation takes as long as the slowest one. */
public final class ProductObserver {
    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final int MAX_PROBLEMS = 20;
    private static final int MAX_PROBLEM = 500;
    private static final int MAX_REASON = 2_000;

    private final StepContext context;
    private final ExecutorService pool;

    /** Creates an observer that runs up to six queries at once on the pool. */
    public ProductObserver(StepContext context, ExecutorService pool) {
        this.context = context;
        this.pool = pool;
    }

    /**
     * One observation of the product.
     *
     * @param member this node's name in the product's cluster
     * @param version the running version; empty if the product is stopped or does not respond
     * @param artifact SHA-256 of the artifact the current release was installed from; empty if unknown
     * @param unhealthy the failing health conditions; empty if all pass
     * @param members as the product reports them; empty if the query was skipped or failed
     * @param replicas the result of the replica query; empty if it was skipped or failed
     * @param master the product's leading member; empty if the query was skipped or failed
     * @param notStopped see {@link StopChecks#notStopped}; evaluated only if the product has no version and is not healthy
     * @param role empty unless the recipe has roles
     * @param shard empty if the recipe has none, or the product runs and does not name it
     * @param problems what could not be determined
     * @param productMs total milliseconds spent in the product's commands and endpoints
     */
    public record Result(
            String member,
            String version,
            String artifact,
            String unhealthy,
            Optional<SortedSet<String>> members,
            Optional<SortedMap<String, String>> replicas,
            Optional<String> master,
            Optional<String> notStopped,
            long diskFreeBytes,
            List<String> problems,
            long productMs,
            String role,
            String shard) {}

    /** Observes the product without querying its master. */
    public Result observe(boolean withReplicas) throws InterruptedException {
        return observe(withReplicas, false);
    }

    /** Observes the product. Takes at most a little over ten seconds. */
    public Result observe(boolean withReplicas, boolean withMaster) throws InterruptedException {
        List<String> problems = new ArrayList<>();
        ProductQueries product = ProductQueries.sharing(context);
        Deadline deadline = Deadline.in(LIMIT, context.clock());
        boolean clustered = context.recipe().clustering().members().isPresent();
        boolean replicated =
                withReplicas && context.recipe().clustering().replicas().isPresent();
        long begun = System.nanoTime();
        Future<String> version = pool.submit(() -> product.version(deadline));
        Future<List<String>> health = pool.submit(() -> new ConditionEvaluator(context)
                .allMissing(context.recipe().monitoring().health(), deadline));
        Optional<Future<SortedSet<String>>> members =
                clustered ? Optional.of(pool.submit(() -> product.members(deadline))) : Optional.empty();
        Optional<Future<SortedMap<String, String>>> replicas =
                replicated ? Optional.of(pool.submit(() -> product.replicas(deadline))) : Optional.empty();
        Optional<Future<String>> master =
                withMaster && context.recipe().clustering().master().isPresent()
                        ? Optional.of(pool.submit(() -> product.master(deadline)))
                        : Optional.empty();
        Optional<Future<String>> shard =
                context.recipe().clustering().shard().map(query -> pool.submit(() -> product.shard(deadline)));
        Future<String> artifact = pool.submit(new InstalledReleases(context)::artifact);
        Optional<String> versionSeen = get(version, "version", problems);
        Optional<List<String>> healthSeen = get(health, "health", problems);
        Optional<SortedSet<String>> membersSeen =
                members.isPresent() ? get(members.get(), "members", problems) : Optional.empty();
        Optional<SortedMap<String, String>> replicasSeen =
                replicas.isPresent() ? get(replicas.get(), "replicas", problems) : Optional.empty();
        Optional<String> masterSeen = master.isPresent() ? get(master.get(), "master", problems) : Optional.empty();
        Optional<String> shardSeen = shard.isPresent() ? get(shard.get(), "shard", problems) : Optional.empty();
        shardSeen.ifPresent(name -> RememberedValue.write(context.places().shard(), name));
        long productMs = Duration.ofNanos(System.nanoTime() - begun).toMillis();
        String unhealthy = unhealthy(healthSeen, versionSeen, problems);
        return new Result(
                text(
                        "member",
                        problems,
                        () -> context.values()
                                .text(context.recipe().clustering().member())),
                versionSeen.orElse(""),
                get(artifact, "artifact", problems).orElse(""),
                Text.shorten(unhealthy, MAX_REASON),
                membersSeen,
                replicasSeen,
                masterSeen,
                versionSeen.isEmpty() && !unhealthy.isEmpty()
                        ? StopChecks.notStopped(context, deadline)
                        : Optional.empty(),
                free(problems),
                problems.stream()
                        .limit(MAX_PROBLEMS)
                        .map(p -> Text.shorten(p, MAX_PROBLEM))
                        .toList(),
                productMs,
                role(),
                shardSeen.orElseGet(() -> shard.isPresent() && versionSeen.isEmpty()
                        ? RememberedValue.read(context.places().shard())
                        : ""));
    }

    private String role() {
        return context.recipe().clustering().roles().isEmpty()
                ? ""
                : Text.shorten(
                        context.values().asMap().getOrDefault(NodeRole.PARAMETER, ""), ClusterLimits.MAX_MEMBER_NAME);
    }

    /** Without health conditions, the product counts as healthy if its version query succeeds. */
    private String unhealthy(Optional<List<String>> health, Optional<String> version, List<String> problems) {
        if (!context.recipe().clustering().roles().isEmpty()
                && context.recipe().role(role()).isEmpty()) {
            return role().isEmpty() ? "the node has no role" : "the recipe has no role '" + role() + "'";
        }
        if (health.isEmpty()) {
            return "cannot check health";
        }
        if (context.recipe().monitoring().health().isEmpty() && version.isEmpty()) {
            return problems.isEmpty() ? "no version" : problems.get(0);
        }
        return String.join("\n", health.get());
    }

    private long free(List<String> problems) {
        try {
            return DiskSpace.free(context.places().data());
        } catch (IOException e) {
            problems.add("disk space: " + e);
            return 0;
        }
    }

    private static String text(String what, List<String> problems, Callable<String> read) {
        try {
            return read.call();
        } catch (Exception e) {
            problems.add(what + ": " + e.getMessage());
            return "";
        }
    }

    private static <T> Optional<T> get(Future<T> future, String what, List<String> problems)
            throws InterruptedException {
        try {
            return Optional.of(future.get());
        } catch (ExecutionException e) {
            Throwable cause = Optional.ofNullable(e.getCause()).orElse(e);
            problems.add(what + ": " + cause.getMessage());
            return Optional.empty();
        }
    }

    /** The observation as labelled values, in display order. */
    public static Map<String, String> describe(Result seen) {
        Map<String, String> lines = new LinkedHashMap<>();
        lines.put("member", seen.member());
        lines.put("version", seen.version().isEmpty() ? "unknown" : seen.version());
        lines.put("artifact", seen.artifact().isEmpty() ? "unknown" : seen.artifact());
        lines.put("healthy", seen.unhealthy().isEmpty() ? "yes" : "no: " + seen.unhealthy());
        seen.notStopped().ifPresent(why -> lines.put("stopped", why.isEmpty() ? "yes" : "no: " + why));
        lines.put("members", seen.members().map(m -> String.join(", ", m)).orElse("unknown"));
        seen.replicas().ifPresent(r -> lines.put("replicas", r.toString()));
        seen.master().ifPresent(m -> lines.put("master", m));
        if (!seen.role().isEmpty()) {
            lines.put("role", seen.role());
        }
        if (!seen.shard().isEmpty()) {
            lines.put("shard", seen.shard());
        }
        lines.put("disk free", seen.diskFreeBytes() / (1024 * 1024) + " MB");
        lines.put("took", seen.productMs() + " ms");
        seen.problems().forEach(p -> lines.merge("problems", p, (a, b) -> a + "; " + b));
        return lines;
    }
}
