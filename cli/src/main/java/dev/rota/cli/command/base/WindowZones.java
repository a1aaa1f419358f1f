package dev.rota.cli.command.base;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.wire.operator.v1.Binding;
import dev.rota.wire.operator.v1.GetCalendarRequest;
import dev.rota.wire.operator.v1.Run;
import dev.rota.wire.operator.v1.Window;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;

/** Finds the time zone of a plan's or rollout's window, in which its schedule is displayed. */
public final class WindowZones {
    /** Stands for whatever keeps to any window. */
    public static final Binding ANY = Binding.newBuilder().setAtClose("finish").build();

    private WindowZones() {}

    /** What the plans of a script's run are bound to; unset where that is nothing. */
    static Binding binding(Run run) {
        return switch (run.getInWindow()) {
            case "" -> Binding.getDefaultInstance();
            case "any" -> ANY;
            default -> ANY.toBuilder().setWindow(run.getInWindow()).build();
        };
    }

    /**
     * The zone of the window, or of all there are where any will do.
     *
     * @param binding unset where there is none: nothing is asked then
     * @param otherwise where there is no such zone, or nobody knows it
     */
    static ZoneId of(Binding binding, OperatorClient client, ZoneId otherwise) {
        if (binding.equals(Binding.getDefaultInstance())) {
            return otherwise;
        }
        GetCalendarRequest request =
                GetCalendarRequest.newBuilder().setOpenings(1).build();
        try {
            List<String> zones = client.calendar(request).getWindowsList().stream()
                    .filter(window ->
                            binding.getWindow().isEmpty() || window.getName().equals(binding.getWindow()))
                    .map(Window::getZone)
                    .distinct()
                    .toList();
            return zones.size() == 1 ? ZoneId.of(zones.get(0)) : otherwise;
        } catch (CommandFailure | DateTimeException unknown) {
            return otherwise;
        }
    }
}
