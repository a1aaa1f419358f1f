package dev.rota.agent.app;

import dev.rota.agent.action.account.StoredAccount;
import dev.rota.agent.action.account.TestAccount;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.config.HostChecks;
import dev.rota.agent.config.SettingsLoader;
import dev.rota.agent.job.ContextFactory;
import dev.rota.agent.wiring.Wiring;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code rota-agent remove-test-account}: what the removal of the package runs for each node, once its agent has stopped. */
@Command(
        name = "remove-test-account",
        mixinStandardHelpOptions = true,
        description =
                "Delete this node's test account from the product, before Rota is uninstalled. An agent that runs again creates it again.")
final class RemoveAccountCommand implements Callable<Integer> {
    @Mixin
    private ConfigOption config;

    @Spec
    private CommandSpec spec;

    @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
    RemoveAccountCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        // An expired certificate must not keep the account.
        ContextFactory contexts = Wiring.offline(SettingsLoader.load(config.file(), HostChecks.withoutTls()));
        Optional<String> name = StoredAccount.read(contexts.places()).map(StoredAccount::name);
        if (name.isEmpty()) {
            return ExitCode.OK.code();
        }
        var unused = Wiring.prepareQueries(contexts);
        try {
            new TestAccount(contexts::observation).removeUntilNeeded(name.get());
        } catch (ActionFailure e) {
            new RedactedOutput(spec.commandLine().getErr())
                    .println("the test account " + name.get() + " stays, so delete it in the product: " + e.message());
            return ExitCode.INTERNAL.code();
        }
        spec.commandLine().getOut().println("Removed the test account " + name.get() + ".");
        return ExitCode.OK.code();
    }
}
