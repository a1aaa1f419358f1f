package dev.rota.coordinator.app;

import dev.rota.coordinator.config.CoordinatorConfig;
import dev.rota.coordinator.config.CoordinatorConfig.Listen;
import dev.rota.coordinator.config.CoordinatorConfig.Member;
import dev.rota.coordinator.journal.JournalPeers;
import dev.rota.coordinator.security.Credentials;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.PeerTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Derives peer addresses and journal settings from the configuration. */
final class PeerSettings {
    private PeerSettings() {}

    /**
     * The members of the journal; empty when this coordinator is alone.
     *
     * @throws IOException when the certificate's files cannot be used, or it is not this coordinator's
     */
    static Optional<JournalPeers> peers(CoordinatorConfig config, List<Member> members) throws IOException {
        if (members.isEmpty()) {
            return Optional.empty();
        }
        SortedMap<String, InetSocketAddress> addresses = new TreeMap<>();
        members.forEach(m -> addresses.put(m.name(), socket(m.peer())));
        CoordinatorConfig.Tls tls = config.tls();
        Optional<Identity> owner = Credentials.owner(tls.certificate());
        if (!owner.equals(Optional.of(new Identity.Coordinator(config.name())))) {
            throw new IOException(tls.certificate() + " is the certificate of "
                    + owner.map(Identity::toString).orElse("an unknown identity") + ", not of coordinator "
                    + config.name()
                    + "; correct 'name', or issue a certificate with rota-coordinator issue"
                    + " coordinator " + config.name());
        }
        return Optional.of(new JournalPeers(
                addresses,
                PeerTls.context(tls.ca(), tls.certificate(), tls.key()),
                switch (config.failureDetection()) {
                    case NORMAL -> JournalPeers.Detection.NORMAL;
                    case FAST -> JournalPeers.Detection.FAST;
                }));
    }

    /** Where agents and operators reach each coordinator, by name; empty when this coordinator is alone. */
    static SortedMap<String, String> addresses(List<Member> members) {
        SortedMap<String, String> addresses = new TreeMap<>();
        members.forEach(m -> addresses.put(m.name(), m.address().toString()));
        return addresses;
    }

    /** The summary of the coordinators that {@code check} prints for a valid configuration. */
    static String summary(List<Member> members) {
        return members.isEmpty()
                ? "coordinators: only this one"
                : "coordinators: " + members.stream().map(Member::name).collect(Collectors.joining(", "));
    }

    /** Problems of the configuration that do not prevent serving. */
    static List<String> warnings(List<Member> members) {
        List<String> warnings = new ArrayList<>();
        int count = members.size();
        if (count > 0 && count % 2 == 0) {
            warnings.add(count + " coordinators need a majority of " + (count / 2 + 1) + ", so only "
                    + (count - count / 2 - 1) + " may be lost, as with " + (count - 1)
                    + "; use an even number only while adding or replacing one");
        }
        for (Member member : members) {
            for (Listen address : List.of(member.address(), member.peer())) {
                if (socket(address).isUnresolved()) {
                    warnings.add("the address " + address + " of coordinator " + member.name()
                            + " cannot be resolved on this host");
                }
            }
        }
        return warnings;
    }

    private static InetSocketAddress socket(Listen address) {
        return new InetSocketAddress(address.host(), address.port());
    }
}
