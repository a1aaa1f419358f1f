package dev.rota.cli.view.plan;

import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.wire.operator.v1.Plan;

/** Renders planned operating system updates. */
final class PackagesView {
    private PackagesView() {}

    /** Adds nothing unless the plan is a patch. */
    static void add(Plan plan, Text text, boolean complete) {
        if (plan.getReboot().isEmpty()) {
            return;
        }
        text.field("updates", plan.getSecurityOnly() ? "security only" : "all")
                .field("reboot", plan.getReboot().replace('-', ' '));
        if (plan.getPackagesCount() > 0) {
            ChangeTable.add(
                    "package",
                    plan.getPackagesList(),
                    p -> new ChangeTable.Change(p.getName(), TextWidth.orDash(p.getBefore()), p.getAfter()),
                    text,
                    complete);
        }
    }
}
