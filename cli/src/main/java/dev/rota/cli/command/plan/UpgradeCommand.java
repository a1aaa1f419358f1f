package dev.rota.cli.command.plan;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.CommandContext;
import dev.rota.cli.command.base.IfNeeded;
import dev.rota.cli.command.base.ManualStepPrompt;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.command.catalogue.ArtifactOptions;
import dev.rota.cli.command.catalogue.ReviewPrompt;
import dev.rota.cli.command.catalogue.RunningVersion;
import dev.rota.cli.command.catalogue.SourceCommands;
import dev.rota.cli.command.catalogue.UpgradeSeries;
import dev.rota.cli.command.catalogue.UploadOptions;
import dev.rota.cli.command.console.Console;
import dev.rota.cli.command.rehearsal.RehearseOption;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.IdFormat;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.option.PlanFlags;
import dev.rota.option.PlanKind;
import dev.rota.option.PlanOption;
import dev.rota.summary.PlanSummary;
import dev.rota.wire.operator.v1.Cluster;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.Hop;
import dev.rota.wire.operator.v1.ListReleasesRequest;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.ReleaseList;
import dev.rota.wire.operator.v1.Requirement;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.Status;
import dev.rota.wire.operator.v1.UpgradeResult;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rota upgrade}: adds a release, plans the upgrade, asks for confirmation, applies and follows. */
@Command(
        name = "upgrade",
        header = "Add a release, show the plan, confirm and upgrade.",
        customSynopsis = {
            "rota upgrade [OPTIONS] CLUSTER [--to VERSION] [--yes]",
            "           [--file [ARCH=]FILE... | --package NAME=VERSION... |",
            "            --image NAME:TAG | --url URL --sha256 HEX]",
            "   or: rota upgrade [OPTIONS] --all [--yes]",
        },
        description = {
            "Add the release to the catalogue, show the plan, ask for confirmation, apply the plan and follow the"
                    + " rollout. Without --file, --package, --image or --url, a release that is not in the catalogue is"
                    + " fetched from the cluster's source, with its notes.",
            "",
            "Only yes or y applies the plan. Any other answer exits with code 3 and keeps the release and the plan."
                    + " Once the plan is applied, the exit codes are those of 'rota apply --wait', and Ctrl-C does"
                    + " not stop the rollout."
        },
        footer = {
            "  rota upgrade chat",
            "  rota upgrade --all",
            "  rota upgrade chat --to 24.02 --file ejabberd-24.02.tar.gz",
            "  rota upgrade chat --to 24.12 --package ejabberd=24.12 --notes upgrade.md",
            "  rota upgrade chat --to 24.02 --canary 1 --pause-after canary",
            "  rota upgrade chat --to 24.02 --in-window sunday --yes --output json"
        })
public final class UpgradeCommand extends RemoteCommand {
    @Parameters(arity = "0..1", defaultValue = "", paramLabel = "CLUSTER", description = "The cluster to upgrade.")
    String cluster = "";

    @Option(names = "--to", paramLabel = "VERSION", description = "The target version. Default: latest.")
    String to = SourceCommands.LATEST;

    @Option(
            names = "--all",
            description =
                    "Show one table of the clusters that have a newer release, ask once, and upgrade them in turn. A failure,"
                            + " a refusal or a wait for a window does not stop the others.")
    boolean all;

    @Option(
            names = "--yes",
            description = "Apply the plan without asking. Required if standard input is not a terminal, and with"
                    + " --output json.")
    boolean yes;

    @ArgGroup
    @Nullable ArtifactOptions source;

    @Mixin
    UploadOptions upload = new UploadOptions();

    /** This command has its own {@code --to} and {@code --image}, which also add a release. */
    @Mixin
    PlanFlags options = new PlanFlags(
            PlanKind.UPGRADE,
            option -> option.appliesTo(PlanKind.UPGRADE) && option != PlanOption.TO && option != PlanOption.IMAGE);

    @Mixin
    RehearseOption rehearse = new RehearseOption();

    @Mixin
    ExplainOption explain = new ExplainOption();

    @Mixin
    IfNeeded ifNeeded = new IfNeeded();

    /** Takes the clusters of {@code --all} through this command, one at a time. */
    private final class OneOfAll implements UpgradeSeries.Upgrade {
        private final OperatorClient client;

        OneOfAll(OperatorClient client) {
            this.client = client;
        }

        @Override
        public Optional<Plan> plan(UpgradeResult.Builder result) throws IOException, InterruptedException {
            cluster = result.getCluster();
            to = SourceCommands.LATEST;
            addRelease(context().briefly(), client, product(client));
            result.setTo(to);
            return reviewedPlan(client);
        }

        @Override
        public ExitCode apply(Plan plan, UpgradeResult.Builder result) {
            Rollout started = ApplyCommand.start(context().briefly(), client, plan.getId(), false);
            result.setRollout(started.getId());
            return follow(context().briefly(), client, plan, started);
        }
    }

    @Override
    public void validate() throws IOException {
        if (all != cluster.isEmpty()) {
            throw CommandFailure.of(ExitCode.USAGE, "name one cluster, or give --all");
        }
        CreatePlanRequest.Builder given = options.request();
        boolean aboutOneRelease = Stream.of(
                        PlanOption.NODES,
                        PlanOption.EXCLUDE,
                        PlanOption.AGAIN,
                        PlanOption.OVERRIDE_NOTES,
                        PlanOption.ALLOW_DOWNGRADE)
                .anyMatch(option -> option.isGiven(given));
        if (all && (aboutOneRelease || !to.equals(SourceCommands.LATEST) || source != null || upload.hasNotes())) {
            throw CommandFailure.of(
                    ExitCode.USAGE,
                    "--all cannot be combined with an option about one release or its nodes",
                    "upgrade that cluster by its name");
        }

        if (!yes && context().json()) {
            throw CommandFailure.of(ExitCode.USAGE, "--output json needs --yes");
        }
        if (!yes && !context().session().input().interactive()) {
            throw CommandFailure.of(
                    ExitCode.USAGE,
                    "cannot ask for confirmation: standard input is not a terminal",
                    "--yes applies a plan without asking, but accepts no release notes that need a review; to see what is needed first, run: "
                            + (all || to.equals(SourceCommands.LATEST)
                                    ? "rota releases check"
                                    : "rota plan " + cluster + " --to " + to));
        }
        if (source != null && to.equals(SourceCommands.LATEST)) {
            throw CommandFailure.of(ExitCode.USAGE, "with --file, --package, --image or --url, --to needs the version");
        }
        upload.check(source, to);
    }

    @Override
    protected ExitCode run(OperatorClient client) throws IOException, InterruptedException {
        ifNeeded.begin(context());
        if (all) {
            return new UpgradeSeries(context(), client, new OneOfAll(client), yes).run();
        }
        try {
            return upgrade(client);
        } catch (CommandFailure refusal) {
            ifNeeded.require(RefusalCode.ALREADY_THERE, refusal);
            return nothingToDo(client, refusal.sentence());
        }
    }

    private CreatePlanRequest.Builder request() {
        return options.request().setCluster(cluster).setTo(to).setImage(source == null ? "" : source.image());
    }

    private ExitCode nothingToDo(OperatorClient client, String why) {
        String version = RunningVersion.require(context(), client, request());
        if (source != null) {
            RunningVersion.requireArtifact(client, product(client), request());
        }
        return IfNeeded.holds(
                context(),
                Rollout.newBuilder()
                        .setCluster(cluster)
                        .setTo(version)
                        .addAllRemaining(RunningVersion.remaining(client, cluster, version))
                        .build(),
                why);
    }

    private ExitCode upgrade(OperatorClient client) throws IOException, InterruptedException {
        String product = product(client);
        if (source == null && ifNeeded.begin(context()) && RunningVersion.uncatalogued(client, product, request())) {
            return nothingToDo(client, "every selected node already runs " + to);
        }
        addRelease(context(), client, product);
        return reviewedPlan(client).map(plan -> apply(client, plan)).orElse(ExitCode.INTERRUPTED);
    }

    private void addRelease(CommandContext output, OperatorClient client, String product)
            throws IOException, InterruptedException {
        if (source == null) {
            Optional<ReleaseList> before = catalogue(client, product);
            to = SourceCommands.ensure(output, client, cluster, product, to);
            if (!before.equals(catalogue(client, product))) {
                context().console().changed(true);
            }
            // The notes are stored under the version.
            upload.check(null, to);
        }
        upload.ensure(context(), client, source, product, to);
    }

    /** Empty after Ctrl-C. */
    private Optional<Plan> reviewedPlan(OperatorClient client) throws IOException, InterruptedException {
        return rehearse.plan(context(), client, request())
                .flatMap(plan -> yes ? Optional.of(plan) : new ReviewPrompt(context(), client).review(plan, request()))
                .flatMap(plan -> offerRehearsal(client, plan));
    }

    /** The product's releases and notes; empty unless a change must be reported. */
    private Optional<ReleaseList> catalogue(OperatorClient client, String product) {
        return Optional.of(ListReleasesRequest.newBuilder().setProduct(product).build())
                .filter(request -> ifNeeded.begin(context()))
                .map(q -> client.call(OperatorGrpc.getListReleasesMethod(), q));
    }

    /** Empty after Ctrl-C. */
    private Optional<Plan> offerRehearsal(OperatorClient client, Plan plan) {
        boolean required =
                plan.getRequirementsList().stream().anyMatch(r -> RefusalCode.REHEARSAL_REQUIRED.matches(r.getCode()));
        Optional<Hop> open = plan.getHopsList().stream()
                .filter(hop -> hop.getRehearsable()
                        && (required || hop.getSoftEvidence().equals("unproven")))
                .findFirst();
        if (yes || open.isEmpty()) {
            return Optional.of(plan);
        }
        ExitCode answer = context()
                .session()
                .interrupts()
                .guard(() -> context()
                        .confirm("The soft upgrade from " + open.get().getFrom() + " to "
                                + open.get().getTo() + (required ? " must be rehearsed" : " is unproven")
                                + ". Rehearse it on a copy now?"));
        return answer == ExitCode.DONE
                ? RehearseOption.rehearsed(context(), client, request(), plan)
                : Optional.of(plan).filter(p -> answer != ExitCode.INTERRUPTED);
    }

    private ExitCode apply(OperatorClient client, Plan plan) {

        if (!context().json()) {
            context().show(client, plan, yes ? explain::preview : explain::beforeQuestions);
        }
        // There is nothing to confirm about a plan that will be refused.
        ExitCode answer = yes || plan.getRequirementsList().stream().anyMatch(Requirement::getRefusesApply)
                ? ExitCode.DONE
                : context().session().interrupts().guard(() -> confirm(plan));
        return answer == ExitCode.DONE
                ? follow(context(), client, plan, ApplyCommand.startNew(context(), client, plan.getId(), false))
                : answer;
    }

    /** {@code --yes} confirms no manual step. */
    private ExitCode follow(CommandContext output, OperatorClient client, Plan plan, Rollout started) {
        return yes
                ? output.follow(client, started, !all)
                : new ManualStepPrompt(output, client, plan).follow(started, !all);
    }

    private String product(OperatorClient client) {
        Status status = client.status();
        for (Cluster known : status.getClustersList()) {
            if (known.getName().equals(cluster)) {
                return known.getRecipe();
            }
        }
        throw status.getMayBeOld()
                ? CommandFailure.of(
                        ExitCode.NO_COORDINATOR,
                        "cannot look up cluster '" + cluster + "': the coordinators have no confirmed leader",
                        "check them with: rota coordinators list")
                : CommandFailure.of(
                        ExitCode.NOT_FOUND, "unknown cluster '" + cluster + "'", "list the clusters with: rota status");
    }

    /** Returns {@code DONE} if the operator confirms, otherwise the command's exit code. */
    private ExitCode confirm(Plan plan) {
        Console console = context().console();
        ExitCode exitCode = context().confirm("Apply this plan" + PlanSummary.droppedFixes(List.of(plan)) + "?");
        if (exitCode == ExitCode.DONE) {
            return exitCode;
        }
        console.note("rota: the plan was not applied");
        console.note("hint: to apply it later: rota apply " + IdFormat.shown(plan.getId()) + " --wait");
        return exitCode;
    }
}
