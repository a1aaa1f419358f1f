package dev.rota.agent.action.compose.model;

import java.util.Map;
import java.util.Optional;

/** An entry of {@code docker volume inspect}. */
public record Volume(String name, String driver, Map<String, String> options) {
    private static final String LOCAL = "local";

    public static Volume of(JsonFields json) {
        return new Volume(
                json.at("Name").text(),
                json.at("Driver").text(),
                json.at("Options").textsByKey());
    }

    /** Whether it is a directory of the engine. */
    boolean isPlain() {
        return driver.equals(LOCAL) && options.isEmpty();
    }

    /** The directory of the host for which it is only a name. */
    Optional<String> boundDirectory() {
        return Optional.ofNullable(options.get("device"))
                .filter(device -> driver.equals(LOCAL) && "none".equals(options.get("type")) && device.startsWith("/"));
    }
}
