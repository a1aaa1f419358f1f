package dev.rota.agent.job;

import dev.rota.agent.action.account.StoredAccount;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.observe.ProductQueries;
import dev.rota.agent.file.RememberedValue;
import dev.rota.agent.secret.KnownSecrets;
import dev.rota.contract.action.Query;
import dev.rota.contract.recipe.NodeRole;
import dev.rota.contract.recipe.Parameters;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.text.Text;
import dev.rota.contract.yaml.Problems;
import dev.rota.file.DurableFiles;
import dev.rota.internal.DaemonThreads;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The values of a recipe's parameters on this node: configured, else those of the test account, else discovered, else the default. A role from the inventory overrides a discovered one. The last successful discovery is
 * stored, because steps need it while the product is stopped, also after a reboot. Thread-safe.
 */
public final class NodeParameters {
    private static final Duration MAX_AGE = Duration.ofSeconds(30);

    /** For one query. Under Compose it runs many Docker commands, which are slow on a busy host. */
    static final Duration LIMIT = Duration.ofMinutes(1);

    private final Recipe recipe;
    private final String node;
    private final Map<String, String> configured;
    private volatile Map<String, String> discovered = Map.of();
    private volatile Optional<Path> roleFile = Optional.empty();
    private volatile Optional<DataLayout> places = Optional.empty();
    private Instant attempted = Instant.EPOCH;
    private volatile Optional<String> failure = Optional.empty();
    private volatile Future<Optional<String>> attempt = CompletableFuture.completedFuture(Optional.empty());

    /** Starts with nothing discovered. The values of secret parameters are redacted from now on. */
    public NodeParameters(Recipe recipe, String node, Map<String, String> configured) {
        this.recipe = recipe;
        this.node = node;
        this.configured = Map.copyOf(configured);
        KnownSecrets.add(secretsOf(values()));
    }

    /** Reads the discovery stored in an agent's data directory, if there is one. */
    public void load(Path data) throws IOException {
        places = Optional.of(new DataLayout(data));
        roleFile = Optional.of(new DataLayout(data).role())
                .filter(file -> !recipe.clustering().roles().isEmpty());
        if (recipe.installation().discover().isPresent()) {
            Properties stored = new Properties();
            stored.load(new StringReader(DurableFiles.readText(file(data)).orElse("")));
            Map<String, String> values = new TreeMap<>();
            stored.forEach((name, value) -> values.put(name.toString(), value.toString()));
            use(values);
        }
    }

    private void use(Map<String, String> found) {
        KnownSecrets.add(secretsOf(found));
        discovered = found;
        KnownSecrets.add(secretsOf(values()));
    }

    /** The values of the secret parameters among these. */
    List<String> secretsOf(Map<String, String> values) {
        return recipe.secretParameters().stream()
                .map(values::get)
                .filter(value -> value != null && !value.isBlank())
                .toList();
    }

    /** A value for every parameter. */
    public Map<String, String> values() {
        Map<String, String> known = new TreeMap<>(discovered);
        roleFile.map(RememberedValue::read)
                .filter(role -> !role.isEmpty())
                .ifPresent(role -> known.put(NodeRole.PARAMETER, role));
        known.putAll(ofTestAccount());
        known.putAll(configured);
        return Parameters.resolve(recipe, node, known, name -> name, new Problems());
    }

    /** Read each time, because another process may create the account. */
    private Map<String, String> ofTestAccount() {
        Map<String, String> stored = new TreeMap<>();
        try {
            if (places.isPresent()) {
                StoredAccount.read(places.get()).ifPresent(account -> stored.putAll(account.parameters()));
            }
        } catch (IOException | IllegalArgumentException unreadable) {
            // The login test is then off, which plans and the doctor report.
            return Map.of();
        }
        stored.keySet().retainAll(recipe.parameters().keySet());
        return stored;
    }

    /** The values that the agent's configuration sets. */
    public Map<String, String> configured() {
        return configured;
    }

    /** The discovered values that are in use. */
    public Map<String, String> discovered() {
        Map<String, String> used = new TreeMap<>(discovered);
        used.keySet().removeAll(configured.keySet());
        return used;
    }

    /** What the discovery query sees: a parameter that is not configured is empty. */
    Map<String, String> hints() {
        Map<String, String> hints = new TreeMap<>(configured);
        recipe.parameters().keySet().forEach(name -> hints.putIfAbsent(name, ""));
        return hints;
    }

    /**
     * Runs the discovery query when it is due. After a failure the previous values stay in use.
     *
     * @param context with the {@link #hints}
     * @param force also if the last attempt is recent
     * @param patience how long to wait; a slower query continues, and later callers get its result
     * @return why the last attempt failed, or that it has not ended
     */
    Optional<String> refresh(StepContext context, boolean force, Duration patience) throws InterruptedException {
        Optional<Query> query = recipe.installation().discover();
        if (query.isEmpty()) {
            return Optional.empty();
        }
        Deadline deadline = Deadline.in(patience, context.clock());
        try {
            if (force) {
                // A query that has already begun may have missed a change.
                var unused = await(attempt, deadline);
            }
            return await(startIfDue(query.get(), context, force), deadline);
        } catch (TimeoutException e) {
            return failure.or(() -> Optional.of("cannot query the installation: the wait timed out after "
                    + Text.duration(patience) + ", and the query continues"));
        }
    }

    private static Optional<String> await(Future<Optional<String>> attempt, Deadline deadline)
            throws InterruptedException, TimeoutException {
        try {
            return attempt.get(deadline.remaining().toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            return Optional.of("cannot query the installation: " + e.getCause());
        }
    }

    private synchronized Future<Optional<String>> startIfDue(Query query, StepContext context, boolean force) {
        Instant now = context.clock().instant();
        boolean due = force
                || discovered.isEmpty()
                || Duration.between(attempted, now).abs().compareTo(MAX_AGE) > 0;
        if (due && attempt.isDone()) {
            attempted = now;
            FutureTask<Optional<String>> task = new FutureTask<>(() -> {
                failure = discover(query, context);
                return failure;
            });
            DaemonThreads.start("discovery", task);
            attempt = task;
        }
        return attempt;
    }

    private Optional<String> discover(Query query, StepContext context) throws InterruptedException {
        try {
            Map<String, String> found = ask(query, context);
            if (!discovered.isEmpty() && !found.equals(discovered)) {
                // A process that exits during the query seems to have no settings. A second query then fails.
                found = ask(query, context);
            }
            if (!found.equals(discovered)) {
                store(found, context.places().data());
                use(found);
            }
            return Optional.empty();
        } catch (ActionFailure e) {
            // The message quotes the output, which may have got as far as a secret.
            Matcher pair = Pattern.compile(context.values().pattern(query.pattern()), Pattern.MULTILINE)
                    .matcher(e.output());
            while (pair.find()) {
                KnownSecrets.add(secretsOf(Collections.singletonMap(pair.group("name"), pair.group("value"))));
            }
            return Optional.of(e.message());
        } catch (IOException e) {
            return Optional.of("cannot store the discovered parameters: " + e);
        }
    }

    private Map<String, String> ask(Query query, StepContext context) throws ActionFailure, InterruptedException {
        Map<String, String> found = new TreeMap<>();
        new ProductQueries(context, LIMIT)
                .pairs(query, Deadline.in(LIMIT, context.clock()), "the installation")
                .forEach(pair -> found.put(pair.getKey(), pair.getValue()));
        found.keySet().retainAll(recipe.parameters().keySet());
        return found;
    }

    private void store(Map<String, String> values, Path data) throws IOException {
        Properties properties = new Properties();
        properties.putAll(values);
        StringWriter text = new StringWriter();
        properties.store(text, "Discovered parameters of the recipe " + recipe.name());
        DurableFiles.write(file(data), text.toString());
    }

    private Path file(Path data) {
        return data.resolve("discovered-" + recipe.name() + ".properties");
    }
}
