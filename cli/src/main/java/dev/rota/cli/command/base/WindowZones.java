package dev.rota.cli.command.base;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.wire.operator.v1.Binding;
import dev.rota.wire.operator.v1.GetCalendarRequest;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.Run;
import dev.rota.wire.operator.v1.Window;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;

/** Finds the time zone of a plan's or rollout's window, in which its schedule is displayed. */
public final class WindowZones {
    /** A binding to any window. */
    public static final Binding ANY = Binding.newBuilder().setAtClose("finish").build();

    private WindowZones() {}

    /** The binding of a run's plans; the default instance if they have none. */
    static Binding binding(Run run) {
        return switch (run.getInWindow()) {
            case "" -> Binding.getDefaultInstance();
            case "any" -> ANY;
            default -> ANY.toBuilder().setWindow(run.getInWindow()).build();
        };
    }

    /**
     * The time zone of the bound window. For a binding to any window, the zone that all windows share.
     *
     * @param binding if unset, the coordinator is not called
     * @param otherwise returned if there is no single zone, or it cannot be determined
     */
    static ZoneId of(Binding binding, OperatorClient client, ZoneId otherwise) {
        if (binding.equals(Binding.getDefaultInstance())) {
            return otherwise;
        }
        GetCalendarRequest request =
                GetCalendarRequest.newBuilder().setOpenings(1).build();
        try {
            List<String> zones = client.call(OperatorGrpc.getGetCalendarMethod(), request).getWindowsList().stream()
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
