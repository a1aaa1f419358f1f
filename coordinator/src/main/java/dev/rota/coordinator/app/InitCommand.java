package dev.rota.coordinator.app;

import dev.rota.coordinator.app.common.DataLayout;
import dev.rota.coordinator.app.common.ExitCode;
import dev.rota.coordinator.security.Authority;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code rota-coordinator init}: creates the certificate authority and the coordinator's certificate. */
@Command(
        name = "init",
        mixinStandardHelpOptions = true,
        description = "Create a certificate authority and this coordinator's certificate. Nothing is overwritten.")
final class InitCommand implements Callable<Integer> {
    @Option(names = "--data", required = true, paramLabel = "DIR", description = "The coordinator's data directory.")
    private Path data;

    @Option(names = "--name", required = true, paramLabel = "NAME", description = "This coordinator's name.")
    private String name;

    @Option(
            names = "--address",
            required = true,
            arity = "1..*",
            split = ",",
            paramLabel = "HOST",
            description = "Host names and addresses at which agents and operators reach this coordinator.")
    private List<String> addresses;

    @Spec
    private CommandSpec spec;

    @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
    InitCommand() {}

    @Override
    public Integer call() throws IOException {
        Path directory = data.toAbsolutePath().normalize();
        Authority authority = Authority.init(DataLayout.authority(directory), name, Instant::now);
        authority.issueCoordinator(name, addresses).writeTo(DataLayout.tls(directory));
        PrintWriter out = spec.commandLine().getOut();
        out.printf("""
                Created the certificate of coordinator %1$s in %3$s and the certificate authority in %2$s.
                Protect the authority's key: it can issue a certificate for any identity.

                Next:
                  1. Issue a certificate for yourself and for each node:
                       rota-coordinator issue operator NAME --role admin --out DIR --data %4$s
                       rota-coordinator issue agent NODE --out DIR --data %4$s
                  2. Write a configuration file:
                       name: %1$s
                       data: %4$s
                       listen: 0.0.0.0:7443
                       clusters:
                         CLUSTER: {recipe: RECIPE, nodes: [{name: NODE}, {name: NODE}]}
                  3. rota-coordinator check --config FILE
                     rota-coordinator serve --config FILE

                Three coordinators tolerate the loss of one. For each of the other two:
                  rota-coordinator issue coordinator NAME --address HOST --out DIR --data %4$s
                and move DIR to tls in its data directory. Each has its own configuration (name, data, listen);
                all have the same clusters and the same list:
                       coordinators:
                         - {name: %1$s, address: HOST:7443, peer: HOST:7444}
                         - {name: NAME, address: HOST:7443, peer: HOST:7444}
                         - {name: NAME, address: HOST:7443, peer: HOST:7444}
                """, name, DataLayout.authority(directory), DataLayout.tls(directory), directory);
        out.flush();
        return ExitCode.OK.code();
    }
}
