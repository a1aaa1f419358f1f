package dev.rota.coordinator.runtime.loop;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The configured addresses at which agents and operators reach the coordinators.
 *
 * @param own this coordinator's name
 * @param configured {@code host:port} by name; empty when this coordinator is alone
 */
public record CoordinatorAddresses(String own, SortedMap<String, String> configured) {
    public CoordinatorAddresses {
        configured = Collections.unmodifiableSortedMap(new TreeMap<>(configured));
    }
}
