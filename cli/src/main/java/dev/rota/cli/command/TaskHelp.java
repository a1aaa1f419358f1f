package dev.rota.cli.command;

import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_DESCRIPTION;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The command list of the top-level help, grouped by task, with a summary and an example for each command. */
final class TaskHelp {
    /** A heading and its commands. Each is given as an example whose first word is the command's name. */
    record Task(String heading, List<String> examples) {
        Task(String heading, String... examples) {
            this(heading, List.of(examples));
        }
    }

    static final List<Task> TASKS = List.of(
            new Task(
                    "Upgrade",
                    "upgrade chat --to 24.02 --file ejabberd-24.02.tar.gz",
                    "releases add ejabberd 24.12 --package ejabberd=24.12",
                    "plan chat --to 24.02",
                    "rehearse 3f9a2c41d07e",
                    "apply 3f9a2c41d07e --wait"),
            new Task(
                    "Maintain",
                    "patch chat --security-only --apply",
                    "restart chat --apply",
                    "reconfigure chat --apply",
                    "reload chat --modules mod_muc --apply",
                    "backup chat",
                    "run sunday.yaml --wait"),
            new Task(
                    "Follow and recover",
                    "recover chat",
                    "rollback chat",
                    "data accept chat /srv/uploads",
                    "rollouts watch chat",
                    "why chat",
                    "logs chat --node n2",
                    "hold --all 'storage failure'",
                    "doctor chat --fix"),
            new Task("Schedule", "windows show sunday", "freezes list"),
            new Task("Inspect", "status", "nodes chat", "console", "audit --since 24h"),
            new Task(
                    "Administer",
                    "tokens create --cluster chat",
                    "join --token TOKEN --ca-fingerprint SHA256",
                    "identities list",
                    "coordinators list",
                    "self-upgrade --package rota_1.0.1_amd64.deb",
                    "notifications test pager",
                    "recipes lint shop.yaml",
                    "completion bash",
                    "help releases add"));

    private TaskHelp() {}

    /** Replaces the command list of the root command, and moves it ahead of the options. */
    static void install(CommandLine root) {
        UsageMessageSpec usage = root.getCommandSpec().usageMessage();
        List<String> sections = new ArrayList<>(usage.sectionKeys());
        sections.removeAll(List.of(SECTION_KEY_COMMAND_LIST_HEADING, SECTION_KEY_COMMAND_LIST));
        sections.add(sections.indexOf(SECTION_KEY_DESCRIPTION) + 1, SECTION_KEY_COMMAND_LIST);
        usage.sectionKeys(sections).sectionMap().put(SECTION_KEY_COMMAND_LIST, help -> render(root));
    }

    private static String render(CommandLine root) {
        StringBuilder text = new StringBuilder();
        for (Task task : TASKS) {
            text.append("%n%s:%n".formatted(task.heading()));
            for (String example : task.examples()) {
                String name = example.split(" ", 2)[0];
                CommandLine command =
                        Objects.requireNonNull(root.getSubcommands().get(name), name);
                String summary = command.getCommandSpec().usageMessage().header()[0];
                text.append("  %-13s  %s%n%17s$ rota %s%n".formatted(name, summary, "", example));
            }
        }
        return text.toString();
    }
}
