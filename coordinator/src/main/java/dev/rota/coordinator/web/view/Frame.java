package dev.rota.coordinator.web.view;

import java.time.Instant;
import java.util.Map;

/**
 * What surrounds every page of a signed-in operator.
 *
 * @param mayOperate whether buttons are enabled; the services decide what is permitted
 * @param limited whether the role applies only in some clusters
 * @param otherConsoles the origins of the other coordinators' consoles, by name
 * @param target the page's own path and query
 */
public record Frame(
        String user,
        String role,
        boolean mayOperate,
        boolean limited,
        String csrf,

        String coordinator,
        Map<String, String> otherConsoles,
        String target,
        Instant now) {
    /** The value of {@code aria-current} for a link of the navigation. */
    public String current(String path) {
        return target.equals(path) || target.startsWith(path + "?") ? "page" : "false";
    }
}
