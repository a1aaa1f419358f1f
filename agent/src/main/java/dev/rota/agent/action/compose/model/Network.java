package dev.rota.agent.action.compose.model;

import java.util.List;
import java.util.Optional;

/**
 * An entry of {@code docker network inspect}.
 *
 * @param bridge the name of its interface, if its driver is {@code bridge}
 */
public record Network(Optional<String> bridge, List<String> subnets) {
    private static final int ID_IN_NAME = 12;

    public static Network of(JsonFields json) {
        String id = json.at("Id").text();
        String named = json.at("Options", "com.docker.network.bridge.name").text();
        return new Network(
                Optional.of(named.isEmpty() ? "br-" + id.substring(0, Math.min(ID_IN_NAME, id.length())) : named)
                        .filter(any -> json.at("Driver").text().equals("bridge")),
                json.at("IPAM", "Config").items().stream()
                        .map(pool -> pool.at("Subnet").text())
                        .filter(subnet -> subnet.matches("[0-9a-fA-F.:]+/\\d+"))
                        .toList());
    }
}
