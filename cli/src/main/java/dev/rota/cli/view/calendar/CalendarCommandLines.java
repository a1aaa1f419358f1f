package dev.rota.cli.view.calendar;

import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.layout.Units;
import dev.rota.internal.ShellWords;
import dev.rota.wire.operator.v1.Freeze;
import dev.rota.wire.operator.v1.Scope;
import dev.rota.wire.operator.v1.Window;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Builds the shell command that recreates a window or freeze. */
final class CalendarCommandLines {

    private CalendarCommandLines() {}

    static String add(Window window) {
        List<String> words = new ArrayList<>(List.of("rota windows add", ShellWords.quote(window.getName())));
        option("--zone", window.getZone(), words);
        option("--start", window.getStart(), words);
        option("--duration", Units.length(Duration.ofMillis(window.getDurationMs())), words);
        option("--rule", window.getRule(), words);
        option("--date", String.join(",", window.getDatesList()), words);
        option("--except", String.join(",", window.getExceptList()), words);
        scope(window.getScope(), words);
        return String.join(" ", words);
    }

    static String add(Freeze freeze) {
        List<String> words = new ArrayList<>(List.of("rota freezes add"));
        option("--name", freeze.getName(), words);
        option("--from", TimeFormat.instant(freeze.getFrom()).toString(), words);
        option("--to", TimeFormat.instant(freeze.getTo()).toString(), words);
        scope(freeze.getScope(), words);
        option("--reason", freeze.getReason(), words);
        return String.join(" ", words);
    }

    private static void scope(Scope scope, List<String> words) {
        option("--cluster", String.join(",", scope.getClustersList()), words);
        option("--operation", String.join(",", scope.getOperationsList()), words);
        option("--mode", String.join(",", scope.getModesList()), words);
    }

    private static void option(String name, String value, List<String> words) {
        if (!value.isEmpty()) {
            words.add(name);
            words.add(ShellWords.quote(value));
        }
    }
}
