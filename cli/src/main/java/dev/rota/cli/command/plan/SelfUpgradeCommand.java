package dev.rota.cli.command.plan;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.command.catalogue.SelfUpgradePackages;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.contract.protocol.OperationKind;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.input.UserPaths;
import dev.rota.option.InvalidOption;
import dev.rota.option.PlanFlags;
import dev.rota.option.PlanKind;
import dev.rota.option.PlanOption;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.Plan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code rota self-upgrade}: plans the upgrade of Rota itself. */
@Command(
        name = "self-upgrade",
        header = "Plan the upgrade of Rota itself from its packages.",
        customSynopsis = "rota self-upgrade [OPTIONS] (--package FILE... | --to VERSION)",
        description = "Plan the upgrade of all coordinators and agents: the followers, then the leader, then the"
                + " agents. The products keep running. The packages are added to the catalogue as a release of"
                + " rota, also in a dry run. Each coordinator's host needs an agent. There is no rollback. If"
                + " everything already runs that version, the command says so and exits with code 0. Needs the"
                + " admin role.",
        footer = {
            "  rota self-upgrade --package rota_1.0.1_amd64.deb",
            "  rota self-upgrade --package rota_1.0.1_amd64.deb \\",
            "      --package rota-1.0.1-1.x86_64.rpm --apply",
            "  rota self-upgrade --to 1.0.1 --exclude n7"
        })
public final class SelfUpgradeCommand extends RemoteCommand {
    @Option(
            names = "--package",
            paramLabel = "FILE",
            description = "A .deb or .rpm file of Rota. Repeat it for other formats and architectures.")
    List<String> files = new ArrayList<>();

    @Mixin
    PlanFlags options = new PlanFlags(PlanKind.SELF_UPGRADE);

    @Mixin
    ApplyOptions applyOptions = new ApplyOptions();

    private @Nullable SelfUpgradePackages packages;

    @Override
    public void validate() throws IOException {
        InvalidOption.require(
                files.isEmpty() == PlanOption.TO.isGiven(options.request()),
                "package",
                "give either --package FILE or --to VERSION");
        applyOptions.validate();
        packages = files.isEmpty()
                ? null
                : SelfUpgradePackages.read(files.stream().map(UserPaths::of).toList());
    }

    @Override
    protected ExitCode run(OperatorClient client) throws IOException, InterruptedException {
        try {
            if (packages != null) {
                checkHosts(client);
                packages.upload(context(), client);
            }
            return applyOptions.run(context(), client, request());
        } catch (CommandFailure failure) {
            if (!RefusalCode.UP_TO_DATE.matches(failure.rotaCode())) {
                throw failure;
            }
            Plan nothing = Plan.newBuilder()
                    .setOperation(OperationKind.SELF_UPGRADE.label())
                    .build();
            return context().show(nothing, (plan, page) -> failure.sentence() + "\n");
        }
    }

    /** Releases are immutable, so packages that do not fit the hosts must be refused before they are uploaded. */
    private void checkHosts(OperatorClient client) {
        try {
            client.createPlan(request().setDryRun(true).build());
        } catch (CommandFailure failure) {
            if (!RefusalCode.NO_RELEASE.matches(failure.rotaCode())) {
                throw failure;
            }
        }
    }

    private CreatePlanRequest.Builder request() {
        CreatePlanRequest.Builder request =
                options.request().setRequestId(context().requestId());
        if (packages != null) {
            request.setTo(packages.version()).getSelfUpgradeBuilder().addAllPlatforms(packages.platforms());
        }
        return request;
    }
}
