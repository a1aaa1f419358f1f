package dev.rota.demo.ejabberd;

import java.util.List;

/**
 * The variant of a packaged ejabberd cluster.
 *
 * @param version the installed release, one of {@link #VERSIONS}
 * @param postgresql whether the data is in PostgreSQL instead of Mnesia
 * @param haproxy whether clients connect through haproxy instead of failing over among the nodes
 * @param compose whether the packages are in container images, which run under Docker Compose
 */
public record PackagedSetup(String version, boolean postgresql, boolean haproxy, boolean compose) {
    /** The releases in Debian 12 and in the backports of Debian 13. */
    public static final List<String> VERSIONS = List.of("23.01", "26.07");

    /** With the packages installed on the hosts. */
    public PackagedSetup(String version, boolean postgresql, boolean haproxy) {
        this(version, postgresql, haproxy, false);
    }

    /** Whether the hosts' mirror has newer releases. */
    public boolean upgradable() {
        return version.equals(VERSIONS.get(0));
    }

    /** The image in {@code deploy/hosts/images}. */
    public String image() {
        if (compose) {
            return "trixie-docker";
        }
        return upgradable() ? "bookworm-ejabberd" : "trixie-ejabberd";
    }
}
