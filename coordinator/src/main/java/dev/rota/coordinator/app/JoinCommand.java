package dev.rota.coordinator.app;

import static dev.rota.enrollment.YamlText.quoted;

import dev.rota.contract.yaml.ConfigException;
import dev.rota.contract.yaml.YamlDocument;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.coordinator.app.common.ConfigOption;
import dev.rota.coordinator.app.common.DataLayout;
import dev.rota.coordinator.app.common.ExitCode;
import dev.rota.coordinator.app.common.Ownership;
import dev.rota.coordinator.app.recovery.ConfigurationCopy;
import dev.rota.coordinator.codec.FeatureLevel;
import dev.rota.coordinator.config.CoordinatorConfig;
import dev.rota.coordinator.config.CoordinatorConfig.Listen;
import dev.rota.coordinator.config.CoordinatorConfig.Member;
import dev.rota.coordinator.config.MemberDirectory;
import dev.rota.coordinator.config.SharedSettings;
import dev.rota.coordinator.grpc.peer.PeerChannels;
import dev.rota.coordinator.security.AuthorityStore;
import dev.rota.enrollment.Enrollment;
import dev.rota.enrollment.IdentityFiles;
import dev.rota.wire.enrollment.v1.CoordinatorSetup;
import dev.rota.wire.enrollment.v1.IssuedCertificate;
import dev.rota.wire.enrollment.v1.JoiningCoordinator;
import dev.rota.wire.peer.v1.DescribeRequest;
import dev.rota.wire.peer.v1.PeerGrpc;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code rota-coordinator join}: sets this host up as a further coordinator, with a token. */
@Command(
        name = "join",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Make this host a further coordinator. Run the line that 'rota tokens create --coordinator NAME' printed.",
            "It obtains a certificate, the shared configuration and the recipes, starts rota-coordinator.service, and waits until it votes. Nothing is overwritten."
        })
final class JoinCommand implements Callable<Integer> {
    private static final Duration VOTE_LIMIT = Duration.ofMinutes(2);

    @Option(
            names = "--coordinator",
            required = true,
            paramLabel = "HOST:PORT",
            description = "An existing coordinator. Repeat it to try several in order.")
    private List<String> coordinators;

    @Option(names = "--token", required = true, paramLabel = "TOKEN", description = "The single-use join token.")
    private String token;

    @Option(
            names = "--ca-fingerprint",
            required = true,
            paramLabel = "SHA256",
            description = "The fingerprint of the coordinator's CA.")
    private String fingerprint;

    @Option(
            names = "--address",
            arity = "1..*",
            split = ",",
            paramLabel = "HOST",
            description =
                    "Host names and addresses of this host. Agents, operators and the other coordinators are given the first."
                            + " Default: all of this host's, beginning with the one that faces the existing coordinator.")
    private @Nullable List<String> addresses;

    @Option(
            names = "--listen",
            paramLabel = "HOST:PORT",
            description =
                    "Where to serve agents and operators. The coordinators use the next free port. Default: 0.0.0.0:7443.")
    private String listen = "0.0.0.0:7443";

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "The configuration to write. Default: /etc/rota/coordinator.yaml.")
    private Path config = FirstSetup.SYSTEM_CONFIG;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "The coordinator's data directory. Default: /var/lib/rota.")
    private Path data = FirstSetup.SYSTEM_DATA;

    @Option(names = "--no-start", description = "Do not enable and start the unit.")
    private boolean noStart;

    @Spec
    private CommandSpec spec;

    @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
    JoinCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        config = config.toAbsolutePath().normalize();
        data = data.toAbsolutePath().normalize();
        for (Path path : List.of(config, DataLayout.journal(data))) {
            if (Files.exists(path)) {
                throw new IOException(path
                        + " already exists and is never overwritten; to join as a new coordinator, stop this one, and move "
                        + config + " and " + data + " away");
            }
            FirstSetup.requireWritable(path);
        }
        Listen socket = parse("--listen", listen);
        PeerAddresses.requireFree(socket);
        Enrollment enrollment = Enrollment.with(coordinators, fingerprint);
        List<String> hosts = addresses == null ? ownHosts() : addresses;
        Listen address = new Listen(hosts.get(0), socket.port());
        Listen peer = PeerAddresses.freePeer(address.host(), address.port());

        FirstSetup setup = new FirstSetup(config, data, "", hosts, listen, "", data, Optional.empty(), false);
        setup.prepareData();
        Files.createDirectories(
                data, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        IssuedCertificate issued = enrollment.enrollCoordinator(
                token,
                JoiningCoordinator.newBuilder()
                        .addAllHosts(hosts)
                        .setAddress(address.toString())
                        .setPeer(peer.toString())
                        .setFeatureLevel(FeatureLevel.SUPPORTED)
                        .build(),
                IdentityFiles.in(DataLayout.tls(data)));
        install(setup, issued.getName(), issued.getSetup());

        PrintWriter out = spec.commandLine().getOut();
        out.println("Created coordinator " + issued.getName() + " at " + address + ", with port " + peer.port()
                + " for the other coordinators. The configuration is " + config + ".");
        CoordinatorConfig loaded = load();
        if (noStart || !setup.start()) {
            out.println("Start it with: rota-coordinator serve --config " + config);
            out.println("It becomes a voter once it has received the journal; see 'rota coordinators list'.");
        } else {
            out.println("Enabled and started " + FirstSetup.UNIT + ".");
            report(issued.getName(), awaitVote(loaded, address, issued.getSetup()));
        }
        return ExitCode.OK.code();
    }

    private static Listen parse(String option, String text) {
        return Listen.parse(text)
                .filter(parsed -> parsed.port() > 0)
                .orElseThrow(() -> new IllegalArgumentException(
                        option + " '" + text + "': expected HOST:PORT, with a port from 1 to 65535"));
    }

    /** A host may also have addresses, such as Docker's, that the others cannot reach. */
    private List<String> ownHosts() throws IOException {
        List<String> hosts = new ArrayList<>(FirstSetup.hostAddresses());
        for (String coordinator : coordinators) {
            Listen other = parse("--coordinator", coordinator);
            InetSocketAddress target = new InetSocketAddress(other.host(), other.port());
            if (!target.isUnresolved()) {
                // Connecting a datagram socket selects a route, and sends nothing.
                try (DatagramSocket route = new DatagramSocket()) {
                    route.connect(target);
                    InetAddress facing = route.getLocalAddress();
                    hosts.stream()
                            .filter(host -> facing.equals(new InetSocketAddress(host, 0).getAddress()))
                            .findFirst()
                            .ifPresent(host -> {
                                hosts.remove(host);
                                hosts.add(0, host);
                            });
                }
                break;
            }
        }
        return hosts;
    }

    /** The configuration comes last: while it is missing, the command can be repeated with a new token. */
    private void install(FirstSetup setup, String name, CoordinatorSetup received) throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        MemberDirectory.store(
                data,
                received.getMembersList().stream()
                        .map(member -> new Member(
                                member.getName(),
                                parse("address", member.getAddress()),
                                parse("peer", member.getPeer())))
                        .toList());
        Ownership.inherit(DataLayout.tls(data));
        Ownership.inherit(data.resolve(MemberDirectory.FILE));
        ConfigurationCopy.write(received, config, data)
                .forEach(file -> out.println("Kept " + file + ", which differs from the leader's."));

        String text = "name: %s\ndata: %s\nlisten: %s\n".formatted(quoted(name), quoted(data), quoted(listen))
                + received.getConfiguration();
        YamlMap settings = YamlDocument.parse(text, config.toString()).map();
        Set<String> unsuitable = new TreeSet<>(SharedSettings.LISTENERS);
        unsuitable.removeIf(
                key -> settings.get(key).map(node -> suitsThisHost(node.map())).orElse(true));
        unsuitable.forEach(key -> out.println("Left out '" + key
                + "', which concerns the leader's host. Add it if this coordinator is to serve that too."));
        setup.writeConfiguration(SharedSettings.without(text, unsuitable));
    }

    private static boolean suitsThisHost(YamlMap listener) {
        try {
            PeerAddresses.requireFree(parse("listen", listener.require("listen").word()));
            return listener.keys().size() == 1;
        } catch (IOException | IllegalArgumentException unusable) {
            return false;
        }
    }

    private CoordinatorConfig load() throws IOException {
        try {
            return CoordinatorConfig.load(config);
        } catch (ConfigException e) {
            throw new IOException(
                    "the configuration needs something that this host lacks:\n" + e.getMessage()
                            + "\nProvide it, then run: systemctl enable --now " + FirstSetup.UNIT
                            + ". The coordinator then completes its join",
                    e);
        }
    }

    /** Returns the voters, and whether each is connected. */
    private static Map<String, Boolean> awaitVote(CoordinatorConfig config, Listen address, CoordinatorSetup setup)
            throws IOException, InterruptedException {
        ManagedChannel channel = new PeerChannels(ConfigOption.tls(config)).connect(address.toString());
        long end = System.nanoTime() + VOTE_LIMIT.toNanos();
        try {
            // The key of the authority arrives last. Without it, this coordinator could not admit the next one.
            while (System.nanoTime() - end < 0) {
                Map<String, Boolean> voters = voters(channel);
                AuthorityStore authority = new AuthorityStore(
                        DataLayout.authority(config.data()), config.tls().ca(), Instant::now);
                if (voters.containsKey(config.name()) && !authority.lacksCopy()) {
                    return new TreeMap<>(voters);
                }
                TimeUnit.MILLISECONDS.sleep(250);
            }
        } finally {
            channel.shutdownNow();
        }
        throw new IOException(config.name() + " runs, but has not become a voter within " + VOTE_LIMIT.toMinutes()
                + " minutes. The coordinators must reach each other at "
                + setup.getMembersList().stream()
                        .map(member -> member.getAddress() + " and " + member.getPeer())
                        .collect(Collectors.joining(", "))
                + ". It completes its join as soon as they do; see 'rota coordinators list' and: journalctl -u "
                + FirstSetup.UNIT);
    }

    private static Map<String, Boolean> voters(ManagedChannel channel) {
        try {
            return PeerGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(Duration.ofSeconds(5))
                    .describe(DescribeRequest.getDefaultInstance())
                    .getVotersMap();
        } catch (StatusRuntimeException starting) {
            channel.resetConnectBackoff();
            return Map.of();
        }
    }

    private void report(String name, Map<String, Boolean> voters) {
        PrintWriter out = spec.commandLine().getOut();
        out.println(name + " has joined. The voters are " + String.join(", ", voters.keySet()) + ".");
        voters.forEach((voter, connected) -> {
            if (!connected) {
                out.println(voter + " is not connected. If it is lost for good: rota coordinators remove " + voter);
            }
        });
        if (voters.size() == 2) {
            out.println("Two coordinators tolerate no failure. Add a third: rota tokens create --coordinator NAME");
        }
    }
}
