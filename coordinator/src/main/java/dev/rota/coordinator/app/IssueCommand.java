package dev.rota.coordinator.app;

import dev.rota.coordinator.app.common.DataLayout;
import dev.rota.coordinator.app.common.ExitCode;
import dev.rota.coordinator.app.common.OwnAddress;
import dev.rota.coordinator.config.CoordinatorConfig;
import dev.rota.coordinator.config.MemberDirectory;
import dev.rota.coordinator.security.Authority;
import dev.rota.coordinator.security.Credentials;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.security.RoleGrant;
import dev.rota.enrollment.IdentityFiles;
import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * {@code rota-coordinator issue}: issues certificates. Agent and operator certificates last one year; coordinator
 * certificates last as long as the authority's.
 */
@Command(
        name = "issue",
        mixinStandardHelpOptions = true,
        subcommands = {IssueCommand.ForAgent.class, IssueCommand.ForOperator.class, IssueCommand.ForCoordinator.class},
        description = "Issue a certificate for an agent, an operator or another coordinator.")
final class IssueCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
    IssueCommand() {}

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "missing subcommand: agent, operator or coordinator");
    }

    /** Where the authority is, and where the new files go. */
    static final class Places {
        @Option(
                names = "--out",
                required = true,
                paramLabel = "DIR",
                description = "The directory for ca.pem, cert.pem and key.pem. Nothing is overwritten.")
        private Path out;

        @Option(
                names = "--data",
                required = true,
                paramLabel = "DIR",
                description = "The coordinator's data directory.")
        private Path data;

        @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
        Places() {}

        Authority authority() throws IOException {
            return Authority.open(DataLayout.authority(data.toAbsolutePath().normalize()), Instant::now);
        }

        /** Stores the coordinators' addresses with an operator's identity, if they are known here. */
        void listCoordinators() throws IOException {
            String addresses = MemberDirectory.stored(data).stream()
                    .map(member -> member.address() + "\n")
                    .collect(Collectors.joining());
            if (addresses.isEmpty()
                    && data.equals(FirstSetup.SYSTEM_DATA)
                    && Files.isReadable(FirstSetup.SYSTEM_CONFIG)) {
                addresses = OwnAddress.of(CoordinatorConfig.load(FirstSetup.SYSTEM_CONFIG))
                        .map(own -> own + "\n")
                        .orElse("");
            }
            Path file = out.resolve(IdentityFiles.COORDINATORS);
            if (!addresses.isEmpty() && Files.notExists(file)) {
                DurableFiles.replace(file, addresses, "rw-r--r--");
            }
        }

        int write(Credentials credentials, String subject, CommandSpec spec) throws IOException {
            Path directory = out.toAbsolutePath().normalize();
            credentials.writeTo(directory);
            spec.commandLine()
                    .getOut()
                    .println("The certificate of " + subject + " is in " + directory
                            + " (ca.pem, cert.pem, key.pem); copy it to its host over a secure channel.");
            return ExitCode.OK.code();
        }
    }

    /** {@code issue agent NODE}. */
    @Command(
            name = "agent",
            mixinStandardHelpOptions = true,
            description = "Issue a certificate for a node's agent, valid for that node only.")
    static final class ForAgent implements Callable<Integer> {
        @Parameters(paramLabel = "NODE", description = "The node's name, as in the configuration.")
        private String node;

        @Mixin
        private Places places;

        @Spec
        private CommandSpec spec;

        @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
        ForAgent() {}

        @Override
        public Integer call() throws IOException {
            return places.write(places.authority().issueAgent(node), "agent " + node, spec);
        }
    }

    /** {@code issue operator NAME}. */
    @Command(name = "operator", mixinStandardHelpOptions = true, description = "Issue a certificate for an operator.")
    static final class ForOperator implements Callable<Integer> {
        @Parameters(paramLabel = "NAME", description = "The operator's name, recorded with each of their actions.")
        private String name;

        @Option(names = "--role", required = true, paramLabel = "ROLE", description = "viewer, operator or admin.")
        private String role;

        @Option(
                names = "--cluster",
                paramLabel = "NAME",
                description = "Limit the role to this cluster. Repeatable. Default: all clusters.")
        private List<String> clusters = List.of();

        @Mixin
        private Places places;

        @Spec
        private CommandSpec spec;

        @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
        ForOperator() {}

        @Override
        public Integer call() throws IOException {
            Role granted = Role.of(role)
                    .orElseThrow(() -> new ParameterException(
                            spec.commandLine(),
                            "unknown role '" + role + "'; expected one of "
                                    + Arrays.stream(Role.values())
                                            .map(Role::label)
                                            .collect(Collectors.joining(", "))));
            RoleGrant grant = RoleGrant.of(granted, clusters);
            int code = places.write(
                    places.authority().issueOperator(name, grant),
                    "operator " + name + " (" + grant.label() + ")",
                    spec);
            places.listCoordinators();
            return code;
        }
    }

    /** {@code issue coordinator NAME}. */
    @Command(
            name = "coordinator",
            mixinStandardHelpOptions = true,
            description = {
                "Issue a certificate for another coordinator.",
                "Move the output directory to DATA/tls on that host. Do not copy the authority."
            })
    static final class ForCoordinator implements Callable<Integer> {
        @Parameters(paramLabel = "NAME", description = "The coordinator's name, as in the configuration.")
        private String name;

        @Option(
                names = "--address",
                required = true,
                arity = "1..*",
                split = ",",
                paramLabel = "HOST",
                description = "Host names and addresses at which agents, operators and other coordinators reach it.")
        private List<String> addresses;

        @Mixin
        private Places places;

        @Spec
        private CommandSpec spec;

        @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
        ForCoordinator() {}

        @Override
        public Integer call() throws IOException {
            return places.write(places.authority().issueCoordinator(name, addresses), "coordinator " + name, spec);
        }
    }
}
