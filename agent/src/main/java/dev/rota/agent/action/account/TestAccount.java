package dev.rota.agent.action.account;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.action.api.FailureLine;
import dev.rota.agent.action.api.OutputExpectations;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.observe.SmokeRun;
import dev.rota.agent.exec.CommandLine;
import dev.rota.agent.exec.CommandRunner;
import dev.rota.agent.file.FileTrees;
import dev.rota.agent.secret.KnownSecrets;
import dev.rota.contract.action.SmokeTest;
import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.recipe.Monitoring.TestAccountCommands;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.text.Text;
import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates and removes test accounts with the recipe's commands. */
public final class TestAccount {
    private static final Logger LOG = LoggerFactory.getLogger(TestAccount.class);
    /** The coordinator waits 40 s. */
    private static final Duration LIMIT = Duration.ofSeconds(25);

    private static final Pattern PARAMETER = Pattern.compile("^(\\w+)=(.*)$", Pattern.MULTILINE);

    private static final int PASSWORD_BYTES = 16;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final Supplier<StepContext> contexts;

    /** {@code contexts} gives the context of an observation, with the parameters as they are at that moment. */
    public TestAccount(Supplier<StepContext> contexts) {
        this.contexts = contexts;
    }

    /** Whether the recipe can create an account, and the configuration names none. */
    public static boolean isWanted(Recipe recipe, Map<String, String> configured) {
        return test(recipe).filter(test -> !test.appliesTo(configured)).isPresent();
    }

    /** Whether the recipe says that no user logs in on this node. */
    public static boolean isExempt(StepContext context) {
        return context.recipe()
                .monitoring()
                .testAccount()
                .filter(commands -> !commands.appliesTo(context.values().asMap()))
                .isPresent();
    }

    private static Optional<SmokeTest> test(Recipe recipe) {
        return recipe.monitoring()
                .testAccount()
                .flatMap(commands -> recipe.monitoring().smoke().stream()
                        .filter(test -> test.name().equals(commands.test()))
                        .findFirst());
    }

    /** Makes sure that the account exists and can log in. A new one that cannot is removed again. */
    public void create(String name) throws ActionFailure, IOException, InterruptedException {
        DataLayout places = contexts.get().places();
        Optional<StoredAccount> known = StoredAccount.read(places);
        if (known.isPresent() && logIn().failures().isEmpty()) {
            return;
        }
        try {
            provide(
                    known.map(StoredAccount::name).orElse(name),
                    known.map(StoredAccount::password).orElseGet(TestAccount::password));
            // A failure of one mechanism becomes part of the baseline, and the others are still tested.
            Optional<String> failure = logIn().failureOfWhole();
            if (failure.isPresent()) {
                throw new ActionFailure(StepCode.NOT_PROVEN, "the test account cannot log in: " + failure.get());
            }
        } catch (ActionFailure e) {
            if (known.isEmpty()) {
                discard(name);
            }
            throw e;
        }
    }

    /** The cause of the failed creation matters more than that of a failed removal. */
    private void discard(String name) throws IOException, InterruptedException {
        try {
            var unused = remove(name, true);
        } catch (ActionFailure e) {
            LOG.warn("cannot remove the unusable test account {}: {}", name, e.message());
            Files.deleteIfExists(contexts.get().places().testAccount());
        }
    }

    /**
     * Removes an account.
     *
     * @param own it is this node's
     * @return its name; empty if the product did not have it
     */
    public Optional<String> remove(String name, boolean own) throws ActionFailure, IOException, InterruptedException {
        DataLayout places = contexts.get().places();
        String account = StoredAccount.read(places)
                .filter(stored -> own)
                .map(StoredAccount::name)
                .orElse(name);
        boolean existed = run(commands().remove(), account, "").lines().anyMatch("removed"::equals);
        if (own) {
            Files.deleteIfExists(places.testAccount());
            Files.deleteIfExists(places.lostTestAccount());
        }
        return Optional.of(account).filter(any -> existed);
    }

    /** Removes this node's account from the product, and has the next smoke test create it again. */
    public void removeUntilNeeded(String name) throws ActionFailure, IOException, InterruptedException {
        mayBeLost(contexts.get().places());
        var unused = remove(name, false);
    }

    /** Why no login can be tested on a backup of that time; empty if one can. */
    public static Optional<String> whyNotIn(StepContext context, Instant backup) throws IOException {
        if (test(context.recipe())
                .filter(test -> test.appliesTo(context.values().asMap()))
                .isEmpty()) {
            return Optional.of("the node has no test account");
        }
        Path stored = context.places().testAccount();
        boolean newer = Files.exists(stored)
                && Files.getLastModifiedTime(stored).toInstant().isAfter(backup);
        return newer ? Optional.of("the test account is newer than the backup") : Optional.empty();
    }

    /** Call it before a restore. A backup that is older than the account does not contain it. */
    public static void beforeRestore(DataLayout places, Path backup) throws IOException {
        if (!Files.exists(places.testAccount())) {
            return;
        }
        FileTime created = Files.getLastModifiedTime(places.testAccount());
        boolean contained = false;
        if (Files.isDirectory(backup)) {
            // A rollback unpacks files there, so the oldest entry tells when the backup was made.
            contained = true;
            for (Path entry : FileTrees.entriesIfAny(backup)) {
                contained &= Files.getLastModifiedTime(entry).compareTo(created) > 0;
            }
        }
        if (!contained) {
            mayBeLost(places);
        }
    }

    /** Has the next smoke test create the account again. */
    public static void mayBeLost(DataLayout places) throws IOException {
        if (Files.exists(places.testAccount())) {
            DurableFiles.write(places.lostTestAccount(), "");
        }
    }

    /** Has the next smoke test create the account again if it has reached the recipe's age. Call it only between rollouts. */
    public void expire() {
        StepContext context = contexts.get();
        Path stored = context.places().testAccount();
        Optional<Instant> oldest = context.recipe()
                .monitoring()
                .testAccount()
                .flatMap(TestAccountCommands::renew)
                .map(context.clock().instant()::minus);
        try {
            if (oldest.isPresent()
                    && Files.exists(stored)
                    && Files.getLastModifiedTime(stored).toInstant().isBefore(oldest.get())) {
                mayBeLost(context.places());
            }
        } catch (IOException e) {
            LOG.warn("cannot renew the test account: {}", e.getMessage());
        }
    }

    /** Creates the account again if it has expired, or a restore has removed it. After a failure, the next call tries again. */
    public void renew() throws InterruptedException {
        DataLayout places = contexts.get().places();
        try {
            Optional<StoredAccount> lost =
                    Files.exists(places.lostTestAccount()) ? StoredAccount.read(places) : Optional.empty();
            if (lost.isPresent()) {
                provide(lost.get().name(), lost.get().password());
            }
        } catch (ActionFailure | IOException e) {
            LOG.warn("cannot create the test account again: {}", e.getMessage());
        }
    }

    private void provide(String name, String password) throws ActionFailure, IOException, InterruptedException {
        StepContext context = contexts.get();
        KnownSecrets.add(List.of(password));
        Map<String, String> parameters = new TreeMap<>();
        PARAMETER
                .matcher(run(commands().create(), name, password))
                .results()
                .forEach(line -> parameters.put(line.group(1), line.group(2)));
        parameters.keySet().retainAll(context.recipe().parameters().keySet());
        KnownSecrets.add(context.recipe().secretParameters().stream()
                .map(parameters::get)
                .filter(Objects::nonNull)
                .toList());
        new StoredAccount(name, password, parameters).write(context.places());
        Files.deleteIfExists(context.places().lostTestAccount());
    }

    private SmokeRun logIn() throws ActionFailure, InterruptedException {
        StepContext context = contexts.get();
        SmokeTest test = test(context.recipe())
                .filter(one -> one.appliesTo(context.values().asMap()))
                .orElseThrow(() ->
                        new ActionFailure(StepCode.UNEXPECTED_OUTPUT, "the recipe has not turned its login test on"));
        return SmokeRun.of(test, context);
    }

    private String run(Work.Run command, String name, String password)
            throws ActionFailure, IOException, InterruptedException {
        StepContext context = contexts.get();
        Work.Run expanded = (Work.Run) context.values().work(command);
        CommandLine line = context.commandLine(expanded);
        CommandRunner.Result result =
                CommandRunner.run(line.with("ROTA_ACCOUNT", name).with("ROTA_ACCOUNT_PASSWORD", password), LIMIT);
        if (result.timedOut()) {
            throw new ActionFailure(StepCode.TIMED_OUT, "the product did not answer within " + Text.duration(LIMIT));
        }
        if (OutputExpectations.mismatch(line.text(), expanded, result.exit(), result.output())
                .isPresent()) {
            // The lines of parameters may hold a secret that is not known yet.
            String said = PARAMETER.matcher(result.output()).replaceAll("");
            throw new ActionFailure(StepCode.NOT_PROVEN, FailureLine.of(said).orElse("'" + line.text() + "' failed"));
        }
        return result.output();
    }

    private TestAccountCommands commands() throws ActionFailure {
        Recipe recipe = contexts.get().recipe();
        return recipe.monitoring()
                .testAccount()
                .orElseThrow(() -> new ActionFailure(
                        StepCode.BAD_REQUEST, "the recipe " + recipe.name() + " has no test account"));
    }

    /** The prefix satisfies password policies. */
    private static String password() {
        byte[] random = new byte[PASSWORD_BYTES];
        RANDOM.nextBytes(random);
        return "Zq7-" + HexFormat.of().formatHex(random);
    }
}
