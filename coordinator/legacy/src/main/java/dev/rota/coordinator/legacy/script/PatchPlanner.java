package dev.rota.coordinator.legacy.script;

import dev.rota.coordinator.legacy.plan.Patch.Reboot;

/** Frozen copy of {@code plan.PatchPlanner} as of journal format 6. */
public final class PatchPlanner {
    private PatchPlanner() {}

    public record Choice(Reboot reboot, boolean securityOnly) {
        public static final Choice PLAIN = new Choice(Reboot.WHEN_NEEDED, false);
    }
}
