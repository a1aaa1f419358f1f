package dev.rota.agent.action.observe;

import dev.rota.agent.action.api.OutputExpectations;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.compose.ComposeCall;
import dev.rota.agent.exec.CommandLine;
import dev.rota.agent.exec.CommandRunner;
import dev.rota.contract.action.CensusQuery;
import dev.rota.contract.action.Query;
import dev.rota.contract.action.Work;
import dev.rota.contract.text.Digest;
import dev.rota.contract.text.Text;
import dev.rota.internal.census.Census;
import dev.rota.internal.census.CensusItem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** One run of a node's census queries, within the limits of {@code agent.proto}. */
public final class CensusRun {
    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final int MAX_ITEMS = 500;
    private static final int MAX_NAME = 200;
    private static final int MAX_CAUSE = 500;

    /** Few enough that the journal tells little about a password in a definition. */
    private static final int HASH_DIGITS = 4;

    /** What a failed or imprecise count leaves of a line. */
    private static final Pattern BAD_COUNT = Pattern.compile(".*= ?(?:-?\\d+(?:[.,]\\d+)?(?:e[-+]?\\d+)?)?");

    private static final Pattern PRODUCT_PORT = Pattern.compile(" on (\\d+)/tcp$");

    private final SortedMap<String, Future<Census>> queries = new TreeMap<>();

    /** The censuses, and the causes of the queries that failed. Both are by title. */
    public record Result(SortedMap<String, Census> found, SortedMap<String, String> failures) {}

    /** Starts the queries in parallel. */
    public CensusRun(StepContext context, ExecutorService pool) {
        for (CensusQuery query : context.recipe().monitoring().census()) {
            if (query.appliesTo(context.values().asMap())) {
                queries.put(query.title(), pool.submit(() -> bounded(read(output(query, context)))));
            }
        }
        if (SystemdUnits.booted()) {
            queries.put(Census.HOST, pool.submit(() -> bounded(HostCensus.take())));
        }
    }

    public Result await() throws InterruptedException {
        Result result = new Result(new TreeMap<>(), new TreeMap<>());
        for (Map.Entry<String, Future<Census>> query : queries.entrySet()) {
            try {
                result.found().put(query.getKey(), query.getValue().get());
            } catch (ExecutionException e) {
                String cause = Optional.ofNullable(e.getCause())
                        .map(Throwable::getMessage)
                        .orElse(e.toString());
                result.failures().put(query.getKey(), Text.shorten(cause, MAX_CAUSE));
            }
        }
        result.found().computeIfPresent(Census.HOST, (title, host) -> withoutProductPorts(host, result.found()));
        return result;
    }

    /** A query that names a port judges it alone, because only the product knows whether an edit has moved it on purpose. */
    static Census withoutProductPorts(Census host, Map<String, Census> all) {
        Set<String> named = all.values().stream()
                .flatMap(Census::stream)
                .flatMap(item -> PRODUCT_PORT.matcher(item.name()).results())
                .map(port -> "port " + port.group(1))
                .collect(Collectors.toSet());
        return host.with(
                host.stream().map(item -> named.contains(item.name()) ? item.with(CensusItem.Mark.VOLATILE) : item));
    }

    private static String output(CensusQuery query, StepContext context) throws IOException, InterruptedException {
        Work.Run run = (Work.Run) context.values().source(new Query(query.command(), "", true));
        String command = context.commandLine(run).text();
        CommandLine line = context.commandLine(run);
        Optional<ComposeCall> direct = ComposeCall.of(line, context);
        CommandRunner.Result result = direct.isPresent() ? direct.get().run(LIMIT) : CommandRunner.list(line, LIMIT);
        if (result.timedOut()) {
            throw new IOException("'" + command + "' timed out after " + Text.duration(LIMIT));
        } else if (result.truncated()) {
            throw new IOException("'" + command + "' printed more than 1 MB; count such items instead of naming them");
        }
        Optional<OutputExpectations.Mismatch> mismatch =
                OutputExpectations.mismatch(command, run, result.exit(), result.output());
        if (mismatch.isPresent()) {
            throw new IOException(mismatch.get().text());
        }
        return result.output();
    }

    /** Reads a query's output, and replaces each definition with its hash. */
    static Census read(String output) throws IOException {
        Census census = Census.parse(output.replace("\uFEFF", "").replaceAll("[\\p{Cntrl}&&[^\\r\\n]]", " "));
        for (CensusItem item : census.items().values()) {
            if (item.name().isEmpty()
                    || (item.value().isEmpty() && BAD_COUNT.matcher(item.name()).matches())) {
                throw new IOException("expected NAME, NAME=COUNT with a whole number, or NAME=#TEXT; found '"
                        + (item.defined() ? "=#" : item.line()) + "'");
            }
        }
        return census.with(census.stream()
                .map(item -> new CensusItem(
                        shortened(item.name()),
                        item.marks(),
                        item.defined() ? "#" + hash(item.value()) : item.value())));
    }

    private static String shortened(String name) {
        return name.length() <= MAX_NAME ? name : Text.shorten(name, MAX_NAME - HASH_DIGITS) + hash(name);
    }

    private static String hash(String text) {
        return Digest.sha256(text.getBytes(StandardCharsets.UTF_8)).substring(0, HASH_DIGITS);
    }

    /** Replaces the largest kinds by their number until the census fits. */
    static Census bounded(Census census) throws IOException {
        List<List<CensusItem>> kinds = new ArrayList<>(census.stream()
                .collect(Collectors.groupingBy(CensusItem::kind, TreeMap::new, Collectors.toList()))
                .values());
        if (kinds.size() > MAX_ITEMS) {
            throw new IOException("it has " + kinds.size() + " kinds of item, and the limit is " + MAX_ITEMS
                    + "; begin each name with its kind, as in 'table orders'");
        }
        while (kinds.stream().mapToInt(List::size).sum() > MAX_ITEMS) {
            List<CensusItem> largest = Collections.max(kinds, Comparator.comparingInt(List::size));
            Set<CensusItem.Mark> marks = new HashSet<>(largest.get(0).marks());
            largest.forEach(item -> marks.retainAll(item.marks()));
            kinds.set(
                    kinds.indexOf(largest),
                    List.of(new CensusItem(
                            largest.get(0).kind() + Census.FOLDED, marks, Integer.toString(largest.size()))));
        }
        return census.with(kinds.stream().flatMap(List::stream));
    }
}
