package dev.rota.agent.app;

import dev.rota.agent.app.ProductDetector.Found;
import dev.rota.agent.app.setup.ApplicationNames;
import dev.rota.agent.config.HostChecks;
import dev.rota.agent.config.NodeFile;
import dev.rota.agent.config.Settings;
import dev.rota.agent.config.SettingsLoader;
import dev.rota.agent.file.DataLock;
import dev.rota.agent.file.FileTrees;
import dev.rota.agent.wiring.Wiring;
import dev.rota.contract.recipe.Compose;
import dev.rota.contract.recipe.ComposeProducts;
import dev.rota.contract.recipe.Recipe;
import dev.rota.enrollment.Enrollment;
import dev.rota.enrollment.EnrollmentException;
import dev.rota.enrollment.IdentityFiles;
import dev.rota.enrollment.LocalHost;
import dev.rota.file.DurableFiles;
import dev.rota.wire.enrollment.v1.IssuedCertificate;
import dev.rota.wire.enrollment.v1.JoiningNode;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Clock;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code rota-agent join}: obtains a certificate with a token, writes the configuration and starts the agent. */
@Command(
        name = "join",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Join this node to Rota with the line that 'rota tokens create' prints.",
            "Detects the product, makes a key, writes the configuration and starts rota-agent.service.",
            "For a further product on this host, give its --recipe: it gets an agent of its own, rota-agent@NAME.service.",
            "For a Compose application without a built-in recipe, give --recipe compose.NAME --parameter compose=PROJECT/SERVICE.",
            "Otherwise, if the configuration exists, only the key and the certificate are replaced."
        })
final class JoinCommand implements Callable<Integer> {
    private static final Path SYSTEM_CONFIG = Path.of("/etc/rota/agent.yaml");
    private static final String DATA = "/var/lib/rota-agent";

    @Option(
            names = "--coordinator",
            required = true,
            split = ",",
            paramLabel = "HOST:PORT",
            description = "A coordinator. May be repeated.")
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
            names = "--node",
            paramLabel = "NAME",
            description = "The node's name. Default: the one in the token, else the short host name.")
    private String node = "";

    @Option(
            names = "--recipe",
            paramLabel = "NAME",
            description = "The product's recipe. Default: that of the product that is running.")
    private String recipe = "";

    @Option(
            names = "--parameter",
            paramLabel = "NAME=VALUE",
            description = "A parameter of the recipe. May be repeated.")
    private Map<String, String> parameters;

    @Option(
            names = "--instance",
            paramLabel = "NAME",
            description =
                    "The name of a further agent on this host. Default: the recipe's name, if the first agent has another recipe.")
    private String instance = "";

    @Option(names = "--recipes", paramLabel = "DIR", description = "A directory with recipes of your own.")
    private @Nullable Path recipes;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "The configuration to write. Default: /etc/rota/agent.yaml.")
    private Path config = SYSTEM_CONFIG;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "The agent's data directory. Default: /var/lib/rota-agent.")
    private @Nullable Path data;

    @Option(names = "--no-start", description = "Do not enable and start the unit.")
    private boolean noStart;

    @Mixin
    private TestAccountOption testAccount;

    @Spec
    private CommandSpec spec;

    @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
    JoinCommand() {
        parameters = new LinkedHashMap<>();
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path first = config.toAbsolutePath().normalize();
        Path file = first;
        Enrollment enrollment = Enrollment.with(coordinators, fingerprint);
        try {
            Optional<Settings> host = Files.exists(first)
                    ? Optional.of(SettingsLoader.load(first, HostChecks.withoutTls()))
                    : Optional.empty();
            if (instance.isEmpty()
                    && host.filter(h -> !h.recipe().name().equals(recipe)).isPresent()) {
                instance = recipe;
            }
            if (!instance.isEmpty()) {
                file = instanceFile(first, host.isPresent());
            }
            config = file;
            if (Files.exists(file)) {
                rejoin(enrollment, file, host.filter(h -> !instance.isEmpty()));
            } else {
                join(enrollment, file, host);
            }
        } catch (AccessDeniedException e) {
            throw new IOException(e.getFile() + ": permission denied; run this command as root", e);
        }
        // Checks the certificate and the configuration as the agent will.
        var unused = SettingsLoader.load(file, new HostChecks(Clock.systemUTC()));
        String unit = instance.isEmpty() ? "rota-agent.service" : "rota-agent@" + instance + ".service";
        if (NodeFile.SYSTEM.resolve(NodeFile.GROUP).equals(file.getParent())) {
            say("Put it into use with: systemctl reload " + NodeFile.GROUP_UNIT);
        } else if (!noStart && first.equals(SYSTEM_CONFIG) && LocalHost.hasUnit(unit)) {
            LocalHost.enableAndRestart(unit);
            say("Enabled and started " + unit + ". 'rota nodes' shows when it is connected.");
        } else {
            say("Start the agent with: rota-agent run --config " + file);
        }
        return ExitCode.OK.code();
    }

    private Path instanceFile(Path first, boolean joined) throws EnrollmentException {
        if (!joined) {
            throw refused("--instance is for a further product, and " + first + " does not exist; join without it");
        }
        if (instance.equals(recipe) && ComposeProducts.isApplication(recipe)) {
            instance = ComposeProducts.application(recipe);
        } else if (!Recipe.isName(instance)) {
            throw refused("'" + instance + "' is not a valid name: lower-case letters, digits and -, at most 32");
        }
        return first.resolveSibling(stem(first) + "-" + instance + ".yaml");
    }

    private static String stem(Path file) {
        return String.valueOf(file.getFileName()).replaceFirst("\\.ya?ml$", "");
    }

    /** {@code host} is the configuration of the agent that already runs here. */
    private void join(Enrollment enrollment, Path file, Optional<Settings> host)
            throws IOException, InterruptedException {
        Path directory = Objects.requireNonNull(file.getParent());
        Path dataDirectory = Objects.requireNonNullElse(
                        data, Path.of(host.map(h -> h.data() + "-" + instance).orElse(DATA)))
                .toAbsolutePath()
                .normalize();
        if (host.filter(h -> h.data().equals(dataDirectory)).isPresent()) {
            throw refused("the first agent uses " + dataDirectory + "; give another --data");
        }
        String name = host.map(h -> h.node() + "-" + instance).orElse(LocalHost.shortName());
        Files.createDirectories(directory);
        DurableFiles.directories(dataDirectory, DataLock.MODE);
        // A recipe's user must reach its scripts, also in a directory that the operator has created.
        Set<PosixFilePermission> mode = EnumSet.copyOf(DataLock.MODE);
        mode.addAll(Files.getPosixFilePermissions(dataDirectory));
        Files.setPosixFilePermissions(dataDirectory, mode);
        ConfigDraft draft = new ConfigDraft(
                node.isEmpty() ? name : node,
                coordinators,
                dataDirectory,
                directory.resolve(stem(file) + "-tls"),
                recipe,
                Optional.ofNullable(recipes).map(path -> path.toAbsolutePath().normalize()),
                parameters);
        Path scratch = Files.createTempDirectory(dataDirectory, "join");
        try {
            Files.setPosixFilePermissions(scratch, DataLock.MODE);
            draft = product(new ProductDetector(scratch), draft);
        } finally {
            FileTrees.delete(scratch);
        }
        requireUnmanaged(directory, draft.parameters().getOrDefault(Compose.PARAMETER, ""));
        String beside = host.isPresent() ? host.get().node() : NodeFile.firstOfGroup(directory);
        IssuedCertificate issued =
                enrollment.enroll(token, joining(node, name, draft.recipe(), beside), IdentityFiles.in(draft.tls()));
        DurableFiles.replace(
                file,
                draft.joined(issued.getName(), issued.getCoordinatorsList()).yaml(),
                "rw-------");
        say("Joined cluster " + issued.getCluster() + " as node " + issued.getName() + ". The configuration is " + file
                + ".");
        testAccount.offer(file, issued.getCluster(), spec.commandLine().getOut());
    }

    /** Two nodes of one service would each stop and restore it without knowing of the other. */
    private static void requireUnmanaged(Path directory, String service) throws IOException {
        for (NodeFile other : service.isEmpty() ? List.<NodeFile>of() : NodeFile.onHost(directory)) {
            if (other.service().equals(service)) {
                throw refused("the service " + service + " is already node " + other.node() + "; see " + other.file());
            }
        }
    }

    private void rejoin(Enrollment enrollment, Path file, Optional<Settings> host)
            throws IOException, InterruptedException {
        Settings settings = SettingsLoader.load(file, HostChecks.withoutTls());
        String service = parameters.getOrDefault(Compose.PARAMETER, "");
        String own = settings.parameters().getOrDefault(Compose.PARAMETER, "");
        if (ComposeProducts.isGeneric(recipe) && !service.isEmpty() && !service.equals(own)) {
            throw refused(file + " is for " + (own.isEmpty() ? settings.recipe().name() : own)
                    + "; give each application a recipe name of its own, as in " + genericOptions(service));
        }
        if (!(node.isEmpty() || node.equals(settings.node()))
                || !(recipe.isEmpty() || recipe.equals(settings.recipe().name()))
                || !parameters.isEmpty()
                || recipes != null
                || data != null) {
            throw invalid(
                    file + " exists and is never overwritten; move it away, or join with only --coordinator, --token"
                            + " and --ca-fingerprint to get a new certificate for node " + settings.node()
                            + ". For a further node on this host, give --instance NAME");
        }
        IssuedCertificate issued = enrollment.enroll(
                token,
                joining(
                        settings.node(),
                        settings.node(),
                        settings.recipe().name(),
                        host.map(Settings::node).orElse("")),
                Wiring.identity(settings));
        say("Node " + issued.getName() + " of cluster " + issued.getCluster() + " has a new certificate. " + file
                + " is unchanged.");
    }

    private ConfigDraft product(ProductDetector detector, ConfigDraft draft) throws IOException, InterruptedException {
        List<Found> found = new ArrayList<>();
        List<String> refusals = new ArrayList<>();
        for (String name : detector.candidates(draft)) {
            ProductDetector.Containers containers = detector.containers(draft.withRecipe(name));
            refusals.addAll(containers.refusals());
            if (recipe.isEmpty() || !containers.services().isEmpty()) {
                found.addAll(detector.detect(draft.withRecipe(name), containers.services()));
            }
        }
        if (found.isEmpty() && !recipe.isEmpty()) {
            found.add(detector.ask(draft));
        }
        if (found.size() > 1) {
            throw refused("found several products: "
                    + found.stream().map(JoinCommand::choice).collect(Collectors.joining(", "))
                    + "; choose one with --recipe"
                    + (found.stream().allMatch(one -> one.service().isEmpty()) ? "" : " and --parameter")
                    + ", then join each of the others with a token of its own");
        }
        if (found.isEmpty() || (found.get(0).version().isEmpty() && !refusals.isEmpty())) {
            throw refused(refusals.isEmpty() ? nothingFound(detector, draft) : refusals.get(0));
        }
        return announce(found.get(0));
    }

    private static String nothingFound(ProductDetector detector, ConfigDraft draft)
            throws IOException, InterruptedException {
        List<String> services = detector.applications(draft).services();
        return "found no running product; start it, or give --recipe NAME and any --parameter NAME=VALUE"
                + " that it needs ('rota recipes list'; 'rota' is for a host with only a coordinator)"
                + (services.isEmpty()
                        ? ""
                        : ". For a Compose application, give "
                                + services.stream()
                                        .map(JoinCommand::genericOptions)
                                        .collect(Collectors.joining(", or ")));
    }

    /** Names the product after the project, and after the service too unless that has a generic name. */
    private static String genericOptions(String service) {
        String name = ApplicationNames.valid(
                service.replaceFirst("/(web|app|server|webserver)$", "").replaceFirst("^(.+)/\\1$", "$1"));
        return "--recipe " + ComposeProducts.of(name) + " --parameter compose=" + service;
    }

    private static String choice(Found found) {
        return found.draft().recipe() + (found.service().isEmpty() ? "" : " (compose=" + found.service() + ")");
    }

    private ConfigDraft announce(Found found) throws EnrollmentException {
        String name = found.draft().recipe();
        String place = found.service().isEmpty() ? "" : " in the Compose service " + found.service();
        if (found.refusal().isPresent()) {
            throw refused("found " + name + place + ", but " + found.refusal().get());
        }
        say(found.version()
                .map(version -> "Found " + name + " " + version + place + ".")
                .orElse("warning: " + name + place
                        + " does not report a version; see why with 'rota-agent observe --config " + config + "'"));
        found.survey().ifPresent(survey -> survey.warnings().forEach(warning -> say("warning: " + warning)));
        return found.draft();
    }

    private static EnrollmentException refused(String reason) {
        return invalid(reason + ". The token is still valid");
    }

    private static Optional<JoiningNode> joining(String name, String proposed, String recipe, String beside) {
        return Optional.of(JoiningNode.newBuilder()
                .setName(name)
                .setHostName(proposed)
                .setRecipe(recipe)
                .setBeside(beside)
                .build());
    }

    private static EnrollmentException invalid(String message) {
        return new EnrollmentException(EnrollmentException.Reason.INVALID, message, null);
    }

    private void say(String line) {
        spec.commandLine().getOut().println(line);
    }
}
