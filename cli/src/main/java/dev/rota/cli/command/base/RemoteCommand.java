package dev.rota.cli.command.base;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.exit.ExitCode;
import java.io.IOException;

/** Base class for commands that call a coordinator. */
public abstract class RemoteCommand extends Subcommand {
    /** Validates the arguments before connecting. */
    public void validate() throws IOException {}

    protected abstract ExitCode run(OperatorClient client) throws IOException, InterruptedException;

    @Override
    public final Integer call() throws IOException, InterruptedException {
        validate();
        try (OperatorClient client = context().connect()) {
            ExitCode result;
            try {
                result = run(client);
            } finally {
                client.announcedCoordinators()
                        .ifPresent(announced ->
                                RememberedCoordinators.learn(context().identity(), announced));
            }
            if (result != ExitCode.INTERRUPTED) {
                IdentityRenewal.renewIfDue(context(), client);
            }
            return result.code();
        }
    }
}
