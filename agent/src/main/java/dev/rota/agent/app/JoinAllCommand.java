package dev.rota.agent.app;

import dev.rota.agent.action.observe.Survey;
import dev.rota.agent.app.ProductDetector.Found;
import dev.rota.agent.app.setup.ApplicationNames;
import dev.rota.agent.app.setup.MountQuestion;
import dev.rota.agent.config.NodeFile;
import dev.rota.agent.file.DataLock;
import dev.rota.agent.file.FileTrees;
import dev.rota.agent.link.AdminClient;
import dev.rota.agent.wiring.Wiring;
import dev.rota.contract.recipe.ComposeProducts;
import dev.rota.enrollment.EnrollmentException;
import dev.rota.enrollment.IdentityFiles;
import dev.rota.enrollment.LocalHost;
import dev.rota.file.DurableFiles;
import dev.rota.wire.agent.v1.Mount;
import dev.rota.wire.enrollment.v1.JoiningNode;
import dev.rota.wire.operator.v1.Node;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code rota-agent join-all}: joins all applications of this host, as nodes of one agent process. */
@Command(
        name = "join-all",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Join the products and Compose applications of this host that are not joined yet, each as a cluster of one node.",
            "One process serves them: rota-agents.service. 'rota-coordinator init --local' runs this command."
        })
final class JoinAllCommand implements Callable<Integer> {
    private static final Duration REPORT_LIMIT = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofMillis(500);

    @Option(
            names = "--identity",
            required = true,
            paramLabel = "DIR",
            description = "An admin's identity, which creates the tokens.")
    private Path identity;

    @Option(
            names = "--coordinator",
            required = true,
            split = ",",
            paramLabel = "HOST:PORT",
            description = "A coordinator. May be repeated.")
    private List<String> coordinators;

    @Option(
            names = "--directory",
            paramLabel = "DIR",
            description = "Where this host's agents are configured. New files go to DIR/agents. Default: /etc/rota.")
    private Path directory = NodeFile.SYSTEM;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Where to create each node's data directory. Default: /var/lib/rota-agents.")
    private Path data = Path.of("/var/lib/rota-agents");

    @Option(names = "--yes", description = "Do not ask about large or shared mounts; back up all of them.")
    private boolean yes;

    @Option(names = "--no-start", description = "Do not enable, start or reload the unit.")
    private boolean noStart;

    @Mixin
    private TestAccountOption testAccount;

    @Spec
    private CommandSpec spec;

    private boolean failed;

    @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
    JoinAllCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        directory = directory.toAbsolutePath().normalize();
        data = data.toAbsolutePath().normalize();
        try (AdminClient admin = new AdminClient(Wiring.channels(IdentityFiles.in(identity)), coordinators)) {
            List<NodeFile> joined = NodeFile.onHost(directory);
            List<Node> nodes = admin.nodes();
            ApplicationNames names = new ApplicationNames(takenNames(joined, nodes));
            String host = showJoined(joined, nodes).orElse(LocalHost.shortName());
            out().println("Looking for applications...");
            MountQuestion question = new MountQuestion();
            List<ConfigDraft> drafts = discover(joined, names, question);
            if (!yes && TestAccountOption.hasTerminal()) {
                question.ask(new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)), out());
            } else {
                question.explain(
                        out(),
                        group() + "/NAME.yaml",
                        hasUnit() ? "run 'systemctl reload rota-agents'" : "send the agent SIGHUP");
            }
            List<String> added = new ArrayList<>();
            for (ConfigDraft draft : drafts) {
                join(admin, draft, question.parameters(draft.node()), host).ifPresent(added::add);
            }
            out().println();
            out().println(
                            added.isEmpty()
                                    ? "Nothing was joined. Run this command again after you have added an application."
                                    : "Joined " + String.join(", ", added) + ". The configuration is in " + group()
                                            + ".");
            if (yes) {
                testAccount.neverAsk();
            }
            for (String name : added) {
                testAccount.offer(group().resolve(name + ".yaml"), name, out());
            }
            start(admin, added);
        } catch (AccessDeniedException e) {
            throw new IOException(e.getFile() + ": permission denied; run this command as root", e);
        }
        return (failed ? ExitCode.INTERNAL : ExitCode.OK).code();
    }

    /** Returns a node whose host the new ones share. */
    private Optional<String> showJoined(List<NodeFile> joined, List<Node> nodes) {
        List<String> known = new ArrayList<>();
        for (NodeFile file : joined) {
            if (nodes.stream().anyMatch(node -> node.getName().equals(file.node()))) {
                known.add(file.node());
            } else {
                refuse(file.file() + " is for node " + file.node()
                        + ", which this coordinator does not have; to join its application again, remove that file");
            }
        }
        if (!known.isEmpty()) {
            out().println("Already joined: " + String.join(", ", known) + ".");
        }
        return known.stream().findFirst();
    }

    /** A node with an identity here and no file is the remainder of an interrupted run, and is joined again. */
    private List<String> takenNames(List<NodeFile> joined, List<Node> nodes) {
        List<String> taken = new ArrayList<>();
        for (NodeFile node : joined) {
            taken.add(node.node());
            if (ComposeProducts.isApplication(node.recipe())) {
                taken.add(ComposeProducts.application(node.recipe()));
            }
            taken.add(String.valueOf(node.file().getFileName()).replaceFirst("\\.yaml$", ""));
        }
        nodes.stream()
                .filter(node -> node.hasLastSeen() || !Files.isDirectory(tls(node.getName())))
                .forEach(node -> taken.addAll(List.of(node.getName(), node.getCluster())));
        return taken;
    }

    /** Shows what is new, and returns what can be joined. */
    private List<ConfigDraft> discover(List<NodeFile> joined, ApplicationNames names, MountQuestion question)
            throws IOException, InterruptedException {
        DurableFiles.directories(data, DataLock.MODE);
        Path scratch = Files.createTempDirectory(data, ".join");
        try {
            Files.setPosixFilePermissions(scratch, DataLock.MODE);
            ProductDetector detector = new ProductDetector(scratch);
            HostApplications host = new HostApplications(detector, draft("any", "", Map.of()), joined, names);
            List<ConfigDraft> drafts = new ArrayList<>();
            List<String> refusals = new ArrayList<>();
            for (Found found : host.find()) {
                String error = found.survey().map(Survey::error).orElse("");
                if (found.refusal().isPresent() || !error.isEmpty()) {
                    failed |= !error.isEmpty();
                    refusals.add(found.service() + ": " + found.refusal().orElse(error));
                } else {
                    List<Mount> mounts = found.survey().map(Survey::mounts).orElse(List.of());
                    show(found, mounts);
                    if (mounts.stream().anyMatch(MountQuestion::isLargeOrShared)) {
                        question.add(found.draft().node(), mounts, host.databasePaths(found));
                    }
                    drafts.add(found.draft());
                }
            }
            refusals.addAll(host.refusals());
            refusals.forEach(this::refuse);
            host.kept().forEach((project, services) -> out().println("Not upgraded in " + project + ": " + services));
            return drafts;
        } finally {
            FileTrees.delete(scratch);
        }
    }

    private void show(Found found, List<Mount> mounts) {
        out().println("Found " + found.draft().node() + " " + found.version().orElse("(version unknown)") + ": "
                + (found.service().isEmpty() ? "on the host" : "service " + found.service()) + ", recipe "
                + found.draft().recipe());
        if (found.version().isEmpty()) {
            new RedactedOutput(out()).println("  warning: " + found.problem());
        }
        mounts.forEach(mount -> out().println("  " + MountQuestion.describe(mount)));
    }

    private void refuse(String reason) {
        new RedactedOutput(out()).println("Not joined: " + reason);
    }

    private Optional<String> join(AdminClient admin, ConfigDraft found, Map<String, String> chosen, String host)
            throws IOException, InterruptedException {
        String name = found.node();
        ConfigDraft draft = draft(name, found.recipe(), found.parameters());
        for (Map.Entry<String, String> choice : chosen.entrySet()) {
            draft = draft.withParameter(choice.getKey(), choice.getValue());
        }
        try {
            List<String> all = admin.join(
                    JoiningNode.newBuilder()
                            .setName(name)
                            .setRecipe(draft.recipe())
                            .setBeside(host)
                            .build(),
                    IdentityFiles.in(draft.tls()));
            DurableFiles.replace(
                    group().resolve(name + ".yaml"), draft.joined(name, all).yaml(), "rw-------");
            return Optional.of(name);
        } catch (EnrollmentException e) {
            failed = true;
            refuse(name + ": " + e.getMessage());
            return Optional.empty();
        }
    }

    /** Also starts the nodes of a run that was interrupted before this point. */
    private void start(AdminClient admin, List<String> added) throws IOException, InterruptedException {
        if (NodeFile.in(group()).isEmpty()) {
            return;
        }
        if (noStart || !hasUnit()) {
            out().println("Start the agent, or send it SIGHUP if it runs: rota-agent run --config " + group());
            return;
        }
        try {
            LocalHost.enableAndReload(NodeFile.GROUP_UNIT);
        } catch (IOException e) {
            // An invalid file fails the reload, although the other nodes have started.
            failed = true;
            out().println("warning: " + e.getMessage());
        }
        List<String> silent = awaitReports(admin, added);
        if (!silent.isEmpty()) {
            throw new IOException("there is no report from " + String.join(", ", silent) + "; see: journalctl -u "
                    + NodeFile.GROUP_UNIT);
        }
        out().println("Next: 'rota releases check' lists the updates, and 'rota upgrade NAME' installs one.");
    }

    /** Returns the nodes that have not reported in time. */
    private static List<String> awaitReports(AdminClient admin, List<String> nodes)
            throws IOException, InterruptedException {
        List<String> silent = new ArrayList<>(nodes);
        long end = System.nanoTime() + REPORT_LIMIT.toNanos();
        while (!silent.isEmpty() && System.nanoTime() - end < 0) {
            Thread.sleep(POLL.toMillis());
            admin.nodes().stream()
                    .filter(node -> node.getConnected() && !node.getMember().isEmpty())
                    .forEach(node -> silent.remove(node.getName()));
        }
        return silent;
    }

    private ConfigDraft draft(String name, String recipe, Map<String, String> parameters) {
        return new ConfigDraft(name, coordinators, data.resolve(name), tls(name), recipe, Optional.empty(), parameters);
    }

    private Path group() {
        return directory.resolve(NodeFile.GROUP);
    }

    private Path tls(String name) {
        return group().resolve(name + "-tls");
    }

    private boolean hasUnit() throws IOException, InterruptedException {
        return directory.equals(NodeFile.SYSTEM) && LocalHost.hasUnit(NodeFile.GROUP_UNIT);
    }

    private PrintWriter out() {
        return spec.commandLine().getOut();
    }
}
