package dev.rota.agent.action.packages;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ActionResult;
import dev.rota.agent.action.api.ActionTask;
import dev.rota.agent.action.api.JobCommandRunner;
import dev.rota.agent.exec.JobCommand;
import dev.rota.contract.protocol.StepCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Installs a staged or secured set in a command that outlives the agent, and checks the result in the package database. */
final class PackageInstallation {
    private final PackageSet set;
    private final PackageManager manager;
    private final PackageStore store;

    PackageInstallation(PackageSet set, PackageManager manager, PackageStore store) {
        this.set = set;
        this.manager = manager;
        this.store = store;
    }

    static boolean hasStarted(ActionTask task) throws IOException {
        return new JobCommand(task.directory()).status() != JobCommand.Status.ABSENT;
    }

    ActionResult run(ActionTask task) throws ActionFailure, IOException, InterruptedException {
        if (!hasStarted(task)) {
            PackageLocks.await(PackageLocks.FILES, task.deadline(), task.output());
        }
        // A command that has started is only waited for, so its arguments do not matter.
        JobCommandRunner.Ended ended =
                JobCommandRunner.run(manager.command(hasStarted(task) ? List.of("install") : arguments()), task);
        if (ended.exit() != 0) {
            throw PackageManager.failure("install release " + set.release(), ended.output());
        }
        Map<String, PackageManager.Installed> installed = manager.installed(set.names());
        for (PackageSet.Entry entry : set.present()) {
            if (!entry.matches(installed)) {
                throw new ActionFailure(
                        StepCode.NOT_PROVEN,
                        "the package database does not list " + entry.name() + " " + entry.version()
                                + " as fully installed",
                        ended.output());
            }
        }
        return new ActionResult(ended.at(), ended.spentMs(), Map.of(), ended.output());
    }

    /** The arguments of {@code op_install} in {@code packages.sh}. */
    private List<String> arguments() throws ActionFailure, IOException, InterruptedException {
        Map<String, PackageManager.Installed> installed = manager.installed(set.names());
        boolean repair =
                store.interrupted() || !installed.values().stream().allMatch(PackageManager.Installed::complete);
        List<PackageSet.Entry> pending = set.present().stream()
                .filter(e -> repair || !e.matches(installed))
                .toList();
        List<String> files =
                pending.stream().map(e -> store.path(e.file()).toString()).toList();
        List<String> unwanted =
                set.absent().stream().filter(installed::containsKey).toList();
        // A half-changed database cannot be simulated.
        List<String> removals = repair ? unwanted : simulate(files, installed).removals();
        List<String> optional =
                unwanted.stream().filter(name -> !removals.contains(name)).toList();
        List<String> automatic = pending.stream()
                .filter(e -> e.automatic() && (repair || !installed.containsKey(e.name())))
                .map(PackageSet.Entry::name)
                .toList();
        List<String> arguments =
                new ArrayList<>(List.of("install", store.installation().toString()));
        Stream.of(set.names(), removals, optional, automatic).forEach(names -> arguments.add(String.join(" ", names)));
        arguments.addAll(files);
        return arguments;
    }

    /** Packages and holds may have changed since the set was staged. */
    private PackageManager.Transaction simulate(List<String> files, Map<String, PackageManager.Installed> installed)
            throws ActionFailure, IOException, InterruptedException {
        PackageManager.Transaction transaction = manager.resolveOffline(files);
        set.requirePermitted(transaction, installed);
        return transaction;
    }
}
