package dev.rota.coordinator.calendar;

import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.calendar.Window;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.WindowBinding;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The windows that constrain a plan.
 *
 * @param free whether the plan is bound to no window
 * @param windows the windows that apply to the plan and open at some time
 * @param missing why no window applies; empty if one does
 */
record ApplicableWindows(boolean free, List<Window> windows, String missing) {
    private static final ApplicableWindows FREE = new ApplicableWindows(true, List.of(), "");

    static ApplicableWindows of(Calendar calendar, Plan plan) {
        Optional<WindowBinding> binding = plan.options().binding();
        if (binding.isEmpty()) {
            return FREE;
        }
        String name = binding.get().window();
        return name.isEmpty() ? any(calendar, plan) : named(calendar, plan, name);
    }

    private static ApplicableWindows any(Calendar calendar, Plan plan) {
        List<Window> about = calendar.windows().values().stream()
                .filter(w -> w.scope().covers(plan))
                .toList();
        return new ApplicableWindows(
                false,
                about,
                about.isEmpty()
                        ? "no window applies to a " + plan.operation().label() + " of cluster " + plan.cluster()
                                + "; add one with 'rota windows add'"
                        : "");
    }

    private static ApplicableWindows named(Calendar calendar, Plan plan, String name) {
        Window window = calendar.windows().get(name);
        if (window == null) {
            return none(
                    "window " + name + " no longer exists; add it again with 'rota windows add', or make another plan");
        } else if (!window.scope().covers(plan)) {
            return none("window " + name + " no longer applies to a "
                    + plan.operation().label() + " of cluster " + plan.cluster()
                    + "; change it with 'rota windows add --replace', or make another plan");
        }
        return new ApplicableWindows(false, List.of(window), "");
    }

    private static ApplicableWindows none(String why) {
        return new ApplicableWindows(false, List.of(), why);
    }

    /** The merged openings of the windows; one endless opening if the plan is bound to no window. */
    LookaheadIterator<Opening> openings(Instant from) {
        return free
                ? LookaheadIterator.of(List.of(new Opening(from, Instant.MAX)))
                : new MergedOpenings(new OpeningUnion(
                        windows.stream().map(w -> Openings.ahead(w, from)).toList()));
    }

    /** The message for windows that are closed now. */
    String closed() {
        return windows.size() == 1 ? "window " + names() + " is closed" : "none of the windows " + names() + " is open";
    }

    /** The message for windows that will never open. */
    String never() {
        if (!missing.isEmpty()) {
            return missing;
        }
        String problems = windows.stream()
                .flatMap(w -> Openings.problem(w).map(p -> "window " + w.name() + " is invalid: " + p).stream())
                .collect(Collectors.joining("; "));
        return problems.isEmpty()
                ? (windows.size() == 1 ? "window " : "windows ") + names()
                        + " will not open again; add openings with 'rota windows add'"
                : problems;
    }

    private String names() {
        return windows.stream().map(Window::name).collect(Collectors.joining(", "));
    }
}
