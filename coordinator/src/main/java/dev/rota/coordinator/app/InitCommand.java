package dev.rota.coordinator.app;

import dev.rota.coordinator.app.common.DataLayout;
import dev.rota.coordinator.app.common.ExitCode;
import dev.rota.coordinator.app.common.Ownership;
import dev.rota.coordinator.security.Authority;
import dev.rota.coordinator.security.Names;
import dev.rota.enrollment.LocalHost;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code rota-coordinator init}: creates the certificate authority, and can set up a whole coordinator. */
@Command(
        name = "init",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Set up the first coordinator: a certificate authority, a configuration and an admin identity. Then start"
                    + " rota-coordinator.service. Nothing is overwritten.",
            "With --local, also join this host's products and Compose applications. Run it again to add new ones.",
            "With --data and without --config, only the authority and this coordinator's certificate are created."
        })
final class InitCommand implements Callable<Integer> {
    private static final String LOOPBACK = "127.0.0.1";

    @Option(
            names = "--local",
            description = "Set up a single server: listen on loopback only, and join everything that runs here.")
    private boolean local;

    @Option(
            names = "--yes",
            description = "With --local: do not ask about large or shared mounts; back up all of them.")
    private boolean yes;

    @Option(
            names = "--test-account",
            negatable = true,
            description =
                    "With --local: create an unprivileged account in each product that allows it, with which Rota tests logins."
                            + " Default: ask on a terminal; otherwise create them.")
    private @Nullable Boolean testAccount;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "The coordinator's data directory. Default: /var/lib/rota.")
    private @Nullable Path data;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "This coordinator's name. Default: the short host name.")
    private @Nullable String name;

    @Option(
            names = "--address",
            arity = "1..*",
            split = ",",
            paramLabel = "HOST",
            description =
                    "Host names and addresses at which agents and operators reach this coordinator; join commands use the first."
                            + " Default: all of this host's.")
    private @Nullable List<String> addresses;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "The configuration to write. Default: /etc/rota/coordinator.yaml.")
    private @Nullable Path config;

    @Option(
            names = "--listen",
            paramLabel = "HOST:PORT",
            description = "Where to serve. Default: 0.0.0.0:7443, or with --local 127.0.0.1:7443.")
    private @Nullable String listen;

    @Option(names = "--admin", paramLabel = "NAME", description = "The first admin's name. Default: admin.")
    private @Nullable String admin;

    @Option(
            names = "--identity",
            paramLabel = "DIR",
            description = "Where to store the admin's identity. Default: ROTA_IDENTITY, else ~/.config/rota/identity.")
    private @Nullable Path identity;

    @Option(
            names = "--mirror",
            paramLabel = "DIR|URL",
            description = "Fetch releases and their notes from this mirror instead of the vendors' servers.")
    private @Nullable String mirror;

    @Option(names = "--no-start", description = "Do not enable and start the unit.")
    private boolean noStart;

    @Spec
    private CommandSpec spec;

    @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
    InitCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path directory = absolute(Objects.requireNonNullElse(data, FirstSetup.SYSTEM_DATA));
        String coordinator = name == null ? LocalHost.shortName() : name;
        if (local) {
            return setUpLocal(directory, coordinator);
        } else if (yes || testAccount != null) {
            throw new ParameterException(spec.commandLine(), (yes ? "--yes" : "--test-account") + " needs --local");
        }
        List<String> hosts = addresses == null ? FirstSetup.hostAddresses() : addresses;
        if (data != null && config == null) {
            if (name == null || addresses == null) {
                throw new ParameterException(spec.commandLine(), "with --data, give --config, or --name and --address");
            }
            if (listen != null || admin != null || identity != null || mirror != null) {
                throw new ParameterException(
                        spec.commandLine(),
                        "with --data, the options --listen, --admin, --identity and --mirror need --config");
            }
            var unused = createCertificates(directory, coordinator, hosts);
            describeManualSetup(directory, coordinator);
        } else {
            var unused =
                    setUp(setup(directory, coordinator, hosts, Objects.requireNonNullElse(listen, "0.0.0.0:7443")));
            spec.commandLine().getOut().println("Next, for each node: rota tokens create");
        }
        return ExitCode.OK.code();
    }

    private int setUpLocal(Path directory, String coordinator) throws IOException, InterruptedException {
        if (addresses != null || (listen != null && !listen.startsWith(LOOPBACK + ":"))) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--local listens on " + LOOPBACK + " only; omit --address, and give --listen that host");
        } else if (data != null && config == null) {
            throw new ParameterException(spec.commandLine(), "with --local, --data needs --config");
        }
        PrintWriter out = spec.commandLine().getOut();
        FirstSetup setup = setup(
                directory,
                coordinator,
                List.of(LOOPBACK, "localhost"),
                Objects.requireNonNullElse(listen, LOOPBACK + ":7443"));
        boolean runs;
        if (Files.exists(setup.config())) {
            setup = LocalSetup.existing(setup.config(), setup.identity(), out);
            runs = setup.accepts() || start(setup);
        } else {
            runs = setUp(setup);
        }
        if (!runs) {
            out.println("Then run this command again, to join this host's applications.");
            return ExitCode.OK.code();
        }
        out.flush();
        return LocalSetup.joinAll(setup, yes, noStart, Optional.ofNullable(testAccount));
    }

    private FirstSetup setup(Path directory, String coordinator, List<String> hosts, String socket) throws IOException {
        return new FirstSetup(
                absolute(Objects.requireNonNullElse(config, FirstSetup.SYSTEM_CONFIG)),
                directory,
                coordinator,
                hosts,
                socket,
                Objects.requireNonNullElse(admin, "admin"),
                absolute(identity == null ? FirstSetup.defaultIdentity() : identity),
                Optional.ofNullable(mirror).map(InitCommand::mirror),
                local);
    }

    /** Returns whether the coordinator was started. */
    private boolean setUp(FirstSetup setup) throws IOException, InterruptedException {
        for (String host : setup.addresses()) {
            if (!Names.isHost(host)) {
                throw new IllegalArgumentException(
                        "--address '" + host + "': expected a host name or IP address, without a port");
            }
        }
        setup.check();
        setup.prepareData();
        setup.write(createCertificates(setup.data(), setup.name(), setup.addresses()));
        PrintWriter out = spec.commandLine().getOut();
        out.println("Created coordinator " + setup.name() + " at " + setup.address() + ". The configuration is "
                + setup.config() + ".");
        out.println("The identity of operator " + setup.admin() + " (admin) is in " + setup.identity() + ".");
        return start(setup);
    }

    private boolean start(FirstSetup setup) throws IOException, InterruptedException {
        boolean started = !noStart && setup.start();
        spec.commandLine()
                .getOut()
                .println(
                        started
                                ? "Enabled and started " + FirstSetup.UNIT + "."
                                : "Start it with: rota-coordinator serve --config " + setup.config());
        return started;
    }

    private static Authority createCertificates(Path directory, String coordinator, List<String> hosts)
            throws IOException {
        Authority authority = Authority.init(DataLayout.authority(directory), coordinator, Instant::now);
        authority.issueCoordinator(coordinator, hosts).writeTo(DataLayout.tls(directory));
        Ownership.inherit(DataLayout.authority(directory));
        Ownership.inherit(DataLayout.tls(directory));
        return authority;
    }

    private void describeManualSetup(Path directory, String coordinator) {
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

                Three coordinators tolerate the loss of one. For each of the other two, once this one runs:
                  rota tokens create --coordinator NAME
                """, coordinator, DataLayout.authority(directory), DataLayout.tls(directory), directory);
        out.flush();
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }

    private static String mirror(String given) {
        if (given.matches("https?://[^@?#\\s]+") && URI.create(given).getHost() != null) {
            return given;
        }
        if (given.isEmpty() || !Files.isDirectory(Path.of(given))) {
            throw new IllegalArgumentException(
                    given.isEmpty() || given.contains("://")
                            ? "--mirror: expected a directory, or an http or https URL without a password"
                            : "--mirror: there is no directory " + given + "; create it first");
        }
        return absolute(Path.of(given)).toString();
    }
}
