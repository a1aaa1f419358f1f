package dev.rota.agent.app;

import dev.rota.agent.action.account.AccountNames;
import dev.rota.agent.action.account.TestAccount;
import dev.rota.agent.config.HostChecks;
import dev.rota.agent.config.Settings;
import dev.rota.agent.config.SettingsLoader;
import dev.rota.agent.job.ContextFactory;
import dev.rota.agent.link.TestAccountRequests;
import dev.rota.agent.wiring.Wiring;
import dev.rota.wire.agent.v1.ChangeTestAccount;
import dev.rota.wire.agent.v1.TestAccountResult;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Decides whether the nodes that a command joins get a test account, and creates it. It asks at most once. */
final class TestAccountOption {
    @Option(
            names = "--test-account",
            negatable = true,
            description =
                    "Create an unprivileged account in the product, with which Rota tests logins. Default: ask on a terminal; otherwise create it.")
    private @Nullable Boolean wanted;

    static boolean hasTerminal() throws IOException {
        return Files.readSymbolicLink(Path.of("/proc/self/fd/0")).toString().matches("/dev/(pts/|tty|console).*");
    }

    /** Decides as without a terminal. */
    void neverAsk() {
        wanted = !Boolean.FALSE.equals(wanted);
    }

    /** A failure is only reported, because the node has joined. */
    void offer(Path file, String cluster, PrintWriter out) throws IOException, InterruptedException {
        Settings settings = SettingsLoader.load(file, HostChecks.withoutTls());
        if (!TestAccount.isWanted(settings.recipe(), settings.configured())) {
            return;
        }
        ContextFactory contexts = Wiring.offline(settings);
        var unused = Wiring.prepareQueries(contexts);
        if (TestAccount.isExempt(contexts.observation())) {
            return;
        }
        if (wanted == null) {
            wanted = !hasTerminal()
                    || ask(new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)), out);
        }
        String later = "'rota nodes test-account " + cluster + "'";
        if (!wanted) {
            out.println("Logins on " + settings.node() + " are not tested; " + later + " turns that on.");
            return;
        }

        TestAccountResult result = new TestAccountRequests(
                        contexts, new AccountNames(settings.tls().ca()))
                .answer(ChangeTestAccount.getDefaultInstance());
        out.println(
                result.getError().isEmpty()
                        ? "Created the test account " + result.getAccount() + ", and logged in with it."
                        : "warning: logins on " + settings.node() + " are not tested: " + result.getError()
                                + ". To try again, run " + later);
    }

    /** The end of the input is no consent. */
    static boolean ask(BufferedReader in, PrintWriter out) throws IOException {
        while (true) {
            out.print(
                    "May Rota create an unprivileged test account, to check after each change that users can log in? [Y/n] ");
            out.flush();
            String answer =
                    Objects.requireNonNullElse(in.readLine(), "no").strip().toLowerCase(Locale.ROOT);
            if (answer.matches("|y|yes|n|no")) {
                return !answer.startsWith("n");
            }
        }
    }
}
