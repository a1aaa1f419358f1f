package dev.rota.cli.view.plan;

import dev.rota.cli.view.layout.Cell;
import dev.rota.cli.view.layout.Column;
import dev.rota.cli.view.layout.Table;
import dev.rota.cli.view.layout.Text;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.RotaHost;

/** Renders the hosts of a self-upgrade in the order of their turns. */
final class HostsView {
    private static final int SUMMARY_HOSTS = 12;

    private HostsView() {}

    /** Adds nothing unless the plan is a self-upgrade. */
    static void add(Plan plan, Text text, boolean complete) {
        if (plan.getHostsCount() == 0) {
            return;
        }
        int shown = Abbreviations.shown(plan.getHostsCount(), SUMMARY_HOSTS, complete);
        Table table = Table.of(
                Column.right("TURN"),
                Column.left("NODE"),
                Column.left("RESTARTS"),
                Column.left("FROM"),
                Column.left("TO"));
        for (RotaHost host : plan.getHostsList().subList(0, shown)) {
            table.row(
                    Cell.of(host.getBatch()),
                    Cell.of(host.getNode()),
                    Cell.of(
                            host.getCoordinator().isEmpty()
                                    ? "agent"
                                    : "coordinator " + host.getCoordinator() + ", agent"),
                    Cell.of(host.getVersion()),
                    Cell.of(plan.getTo()));
        }
        text.heading("Hosts (if the leader changes, the new one goes last of the coordinators)")
                .table(2, table);
        Abbreviations.addOmitted(2, plan.getHostsCount() - shown, "hosts", text);
    }
}
