package dev.rota.cli.view.rollout;

import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Tone;
import dev.rota.wire.operator.v1.Obstacle;
import dev.rota.wire.operator.v1.Recovery;
import dev.rota.wire.operator.v1.Remedy;
import java.util.List;

/** Renders a cluster's trouble and its checked remedies. */
public final class RecoveryView {
    private RecoveryView() {}

    /** The remedies that {@link #choices} numbers. */
    public static List<Remedy> listed(Recovery advice, boolean all) {
        return advice.getRemediesList().stream()
                .filter(remedy -> all || !remedy.getSecondary())
                .toList();
    }

    /** The trouble and the remedies, numbered. */
    public static String choices(Recovery advice, Page page, boolean all) {
        Text text = trouble(advice, page);
        if (advice.getProblemsCount() == 0) {
            return text.line(
                            advice.getWarningsCount() == 0
                                    ? "Nothing to recover from."
                                    : "The nodes need no repair; 'rota rollback " + advice.getCluster()
                                            + " --dry-run' shows whether a backup can be restored.")
                    .toString();
        }
        List<Remedy> listed = listed(advice, all);
        for (int i = 0; i < listed.size(); i++) {
            Remedy remedy = listed.get(i);
            add((i + 1) + ". ", remedy, text)
                    .field("leaves", remedy.getPartial() && remedy.getStepsCount() > 0 ? "more to do" : "");
            command(remedy, text);
        }
        if (listed.isEmpty()) {
            text.line("").paragraph(0, "Rota has found no way out; see: rota doctor " + advice.getCluster());
        }
        boolean hasNoRollback = advice.getRollbacksCount() == 0
                && advice.getObstaclesCount() > 0
                && !advice.getUpgrade().isEmpty();
        if (hasNoRollback) {
            text.line("").field("no rollback", advice.getObstacles(0).getSentence());
        }
        int hidden = advice.getRemediesCount() - listed.size();
        if (hidden > 0) {
            text.line("").line(hidden + " more: rota recover " + advice.getCluster() + " --all");
        }
        return text.line("").toString();
    }

    /** The reload or reconfiguration that came last, and the way to undo it. */
    public static String laterChange(Recovery advice, Page page) {
        return addLaterChange(advice, trouble(advice, page)).toString();
    }

    /** The same before the question whether to undo it. */
    public static String undo(Recovery advice, Page page) {
        Text text = addLastChange(advice, trouble(advice, page));
        return (advice.hasUndo() ? add("", advice.getUndo(), text).line("") : text).toString();
    }

    /** The end of an undo. */
    public static String undone(Recovery advice, String change, Page page) {
        Text text = trouble(advice, page).line(TextWidth.printable(change + " is undone."));
        if (advice.getRollbacksCount() > 0) {
            text.line(TextWidth.printable("To undo the upgrade before it as well, run: " + upgradeCommand(advice)));
        }
        return text.toString();
    }

    /** The hint for an operator who may have meant the upgrade. */
    public static String downgrade(Recovery advice) {
        return "to return to " + advice.getPreviousRelease() + " instead, run: " + upgradeCommand(advice);
    }

    private static String upgradeCommand(Recovery advice) {
        return "rota rollback " + advice.getCluster() + " --of " + advice.getUpgrade();
    }

    private static Text addLastChange(Recovery advice, Text text) {
        return text.field("last change", TimeFormat.readable(advice.getLastChange()));
    }

    private static Text addLaterChange(Recovery advice, Text text) {
        addLastChange(advice, text);
        if (advice.hasUndo()) {
            command(advice.getUndo(), add("", advice.getUndo(), text));
        } else if (advice.getUndone()) {
            text.field("undo", "done");
        } else {
            text.field("no undo", advice.getUndoObstacle().getSentence());
        }
        return text.line("");
    }

    /** The trouble and one remedy. */
    public static String choice(Recovery advice, Remedy remedy, Page page) {
        return add("", remedy, trouble(advice, page)).line("").toString();
    }

    /** The best rollback, with the reasons for a loss. If there is none, the error has the first reason, and this has the others. */
    public static String rollback(Recovery advice, Page page) {
        Text text = trouble(advice, page);
        if (advice.getRolledBack()) {
            if (!advice.getLaterChange().isEmpty()) {
                addLaterChange(advice, text);
            }
            return text.line(TextWidth.printable(advice.getCluster() + " runs " + advice.getPreviousRelease()
                            + ", the release before " + advice.getUpgrade() + "."))
                    .toString();
        }
        List<Obstacle> obstacles = advice.getObstaclesList();
        if (advice.getRollbacksCount() == 0) {
            obstacles.stream().skip(1).forEach(o -> text.field("obstacle", o.getSentence()));
            return text.toString();
        }
        Remedy best = advice.getRollbacks(0);
        add("", best, addLastChange(advice, text));
        obstacles.stream().limit(1).forEach(o -> text.field("because", o.getSentence()));
        return text.line("").toString();
    }

    /** The best remedy of a cluster in an overview. */
    public static void next(String cluster, Remedy remedy, Text text) {
        command(remedy, add(cluster + ", next: ", remedy, text));
    }

    private static Text trouble(Recovery advice, Page page) {
        Tone tone = switch (advice.getService()) {
            case "serving" -> Tone.GOOD;
            case "down" -> Tone.BAD;
            default -> Tone.WARN;
        };
        Text text = new Text(page);
        new Text(page)
                .paragraph(0, advice.getCluster() + ": " + advice.getImpact())
                .lines()
                .forEach(line -> text.line(page.paint(tone, line)));
        advice.getProblemsList().forEach(problem -> text.field("problem", TimeFormat.readable(problem)));
        advice.getWarningsList().forEach(warning -> text.field("warning", warning, Tone.WARN));
        return text;
    }

    private static Text add(String label, Remedy remedy, Text text) {
        String first = remedy.getPrecondition().getSentence();
        if (remedy.getStepsCount() == 0) {
            return text.line("")
                    .paragraph(
                            0,
                            label + "Manually: " + first
                                    + (remedy.getEffect().isEmpty() ? "" : ". Rota can then " + remedy.getEffect()));
        }
        String effect = remedy.getEffect();
        text.line("")
                .paragraph(0, label + Character.toUpperCase(effect.charAt(0)) + effect.substring(1))
                .field(remedy.getPrecondition().getBlocks() ? "only after" : "first", first)
                .field("keeps", remedy.getKeeps());
        if (!remedy.getLoses().isEmpty()) {
            text.field("loses", TimeFormat.readable(remedy.getLoses()), Tone.BAD);
        }
        text.field(
                        "downtime",
                        switch (remedy.getDowntime()) {
                            case "none" -> "none expected";
                            case "planned" -> "the full stop of the rollout";
                            case "full-stop" -> "a full stop";
                            default -> remedy.getDowntime();
                        })
                .field("doubt", remedy.getDoubt());
        remedy.getWarningsList().forEach(warning -> text.field("warning", TimeFormat.readable(warning)));
        return text;
    }

    /** A command is never wrapped, so that it can be copied. */
    private static void command(Remedy remedy, Text text) {
        if (!remedy.getCommand().isEmpty()) {
            Page page = text.page();
            text.line("  " + page.paint(Tone.FAINT, TextWidth.pad("command", 12)) + " "
                    + page.paint(Tone.STRONG, TextWidth.printable(remedy.getCommand())));
        }
    }
}
