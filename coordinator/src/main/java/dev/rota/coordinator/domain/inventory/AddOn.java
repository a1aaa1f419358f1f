package dev.rota.coordinator.domain.inventory;

import dev.rota.contract.version.Version;

/**
 * An enabled add-on that supports only some releases of its product.
 *
 * @param newest the leading numbers of the newest release that it supports
 * @param login users may log in through it
 */
public record AddOn(String name, Version newest, boolean login) {
    public boolean supports(Version release) {
        return release.compareTo(newest) <= 0 || (release.text() + ".").startsWith(newest.text() + ".");
    }
}
