package dev.rota.agent.copy;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.FailureLine;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.packages.PackageManager;
import dev.rota.agent.copy.SetupList.Item;
import dev.rota.agent.exec.CommandRunner;
import dev.rota.agent.file.FileTrees;
import dev.rota.contract.action.Work;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds out what a node's setup needs from its host: the recipe's list, and the units, packages and users behind it. */
final class SetupSurvey {
    private SetupSurvey() {}

    /** What the recipe lists; nothing if it has no such command. */
    static SetupList ofRecipe(StepContext context, Deadline deadline) throws IOException, InterruptedException {
        Optional<Work.Run> command = context.recipe().installation().setup().list();
        if (command.isEmpty()) {
            return SetupList.parse("");
        }
        CommandRunner.Result result = CommandRunner.list(
                context.commandLine((Work.Run) context.values().work(command.get())), deadline.remaining());
        if (result.exit() != 0 || result.timedOut()) {
            throw new IOException("the recipe cannot list the node's setup: "
                    + FailureLine.of(result.output()).orElse("no answer"));
        }
        return SetupList.parse(result.output());
    }

    /** Adds the files of the units, and the packages that the list needs. */
    static SetupList completed(SetupList list, Deadline deadline) throws IOException, InterruptedException {
        PackageManager packages = PackageManager.ofHost(deadline);
        try {
            SetupList all = list;
            for (String unit : list.get(Item.UNIT)) {
                all = withUnit(all, unit, packages);
            }
            return all.with(Item.PACKAGE, packages.owners(all.paths(Item.NEEDS)));
        } catch (ActionFailure e) {
            throw new IOException(e.message(), e);
        }
    }

    private static SetupList withUnit(SetupList list, String unit, PackageManager packages)
            throws ActionFailure, IOException, InterruptedException {
        SetupList all = list;
        for (String file :
                property(unit, "FragmentPath,DropInPaths,EnvironmentFiles").split("\\s+", -1)) {
            if (file.startsWith("/") && !file.startsWith("/run/")) {
                boolean isOperators = file.startsWith("/etc/")
                        || packages.owners(List.of(Path.of(file))).isEmpty();
                all = all.with(isOperators ? Item.FILE : Item.NEEDS, List.of(file));
            }
        }
        return property(unit, "UnitFileState").equals("enabled") ? all.with(Item.ENABLED, List.of(unit)) : all;
    }

    private static String property(String unit, String names) throws IOException, InterruptedException {
        return HostCommands.output("systemctl", "show", "--value", "-p", names, "--", unit)
                .strip();
    }

    /** Adds the users and groups that own files of a tree, and the other groups of those users. */
    static SetupList withOwners(SetupList list, Path tree) throws IOException, InterruptedException {
        Set<String> uids = new HashSet<>();
        Set<String> gids = new HashSet<>();
        FileTrees.visit(tree, (file, found) -> {
            uids.add(Files.getAttribute(file, "unix:uid", LinkOption.NOFOLLOW_LINKS)
                    .toString());
            gids.add(Files.getAttribute(file, "unix:gid", LinkOption.NOFOLLOW_LINKS)
                    .toString());
            return true;
        });
        List<String> users = entries("/etc/passwd", uids);
        for (String user : users) {
            String name = user.substring(0, user.indexOf(':'));
            gids.addAll(
                    List.of(HostCommands.output("id", "-G", "--", name).strip().split(" ", -1)));
        }
        return list.with(Item.USER, users).with(Item.GROUP, entries("/etc/group", gids));
    }

    private static List<String> entries(String file, Set<String> ids) throws IOException {
        return Files.readAllLines(Path.of(file), StandardCharsets.ISO_8859_1).stream()
                .map(line -> line.split(":", -1))
                .filter(fields -> fields.length > 3 && ids.contains(fields[2]) && !fields[2].equals("0"))
                .map(fields -> String.join(
                        ":", fields[0], "x", String.join(":", List.of(fields).subList(2, fields.length))))
                .toList();
    }
}
