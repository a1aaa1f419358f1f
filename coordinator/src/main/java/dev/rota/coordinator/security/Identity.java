package dev.rota.coordinator.security;

import dev.rota.coordinator.domain.access.KnownCertificate;
import dev.rota.coordinator.domain.access.Principal;
import dev.rota.coordinator.domain.access.ProviderNames;
import dev.rota.enrollment.RotaCertificates;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A peer's identity, from a URI among its certificate's alternative names: {@code rota://agent/NODE},
 * {@code rota://operator/NAME?role=ROLE} or {@code rota://coordinator/NAME}.
 */
public sealed interface Identity {
    /** The agent of one node. It cannot act for another node. */
    record Agent(String node) implements Identity {
        public Agent {
            Names.require("node", node);
        }

        @Override
        public String uri() {
            return "rota://agent/" + node;
        }

        @Override
        public String toString() {
            return "agent " + node;
        }
    }

    /** A human or automated operator. */
    record Operator(String name, RoleGrant grant) implements Identity {
        public Operator {
            if (!ProviderNames.valid(name)) {
                Names.require("operator", name);
            }
        }

        /** An operator whose role applies in all clusters. */
        public Operator(String name, Role role) {
            this(name, RoleGrant.of(role, List.of()));
        }

        public Role role() {
            return grant.role();
        }

        @Override
        public String uri() {
            return "rota://operator/" + name + "?role=" + grant.label();
        }

        @Override
        public String toString() {
            return "operator " + name + " (" + grant.label() + ")";
        }
    }

    record Coordinator(String name) implements Identity {
        public Coordinator {
            Names.require("coordinator", name);
        }

        @Override
        public String uri() {
            return "rota://coordinator/" + name;
        }

        @Override
        public String toString() {
            return "coordinator " + name;
        }
    }

    /** The URI that stands for this identity in a certificate. */
    String uri();

    /** The holder, without a role. */
    default Principal principal() {
        if (this instanceof Agent agent) {
            return new Principal(Principal.Kind.AGENT, agent.node());
        }
        return this instanceof Operator operator
                ? new Principal(Principal.Kind.OPERATOR, operator.name())
                : new Principal(Principal.Kind.COORDINATOR, ((Coordinator) this).name());
    }

    /** The label of an operator's grant; empty for others. */
    default String roleLabel() {
        return this instanceof Operator operator ? operator.grant().label() : "";
    }

    /** What the journal keeps of a certificate with this identity. */
    default KnownCertificate describe(X509Certificate certificate) {
        return new KnownCertificate(
                principal(),
                roleLabel(),
                RotaCertificates.issuedAt(certificate),
                certificate.getNotAfter().toInstant(),
                RotaCertificates.isIssuedByRota(certificate) && !(this instanceof Coordinator));
    }

    /** Reads the identity from a URI, if it is one of the three forms exactly. */
    static Optional<Identity> parse(String uri) {
        Matcher m = Uris.FORM.matcher(uri);
        if (!m.matches()) {
            return Optional.empty();
        }
        String kind = m.group("kind");
        String name = m.group("name");
        Optional<RoleGrant> role = Optional.ofNullable(m.group("role")).flatMap(RoleGrant::parse);
        if (kind.equals("operator")) {
            return role.map(r -> new Operator(name, r));
        }
        if (m.group("role") != null) {
            return Optional.empty();
        }
        return Optional.of(kind.equals("agent") ? new Agent(name) : new Coordinator(name));
    }

    /** The identity in a certificate that was verified before; empty when it carries none or more than one. */
    static Optional<Identity> of(X509Certificate certificate) {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            List<String> uris = names == null
                    ? List.of()
                    : names.stream()
                            .filter(name -> Integer.valueOf(Uris.URI_TYPE).equals(name.get(0)))
                            .map(name -> String.valueOf(name.get(1)))
                            .filter(uri -> uri.startsWith("rota:"))
                            .toList();
            return uris.size() == 1 ? parse(uris.get(0)) : Optional.empty();
        } catch (CertificateParsingException unreadable) {
            return Optional.empty();
        }
    }

    /** The URI syntax of identities. */
    final class Uris {
        // GeneralName.uniformResourceIdentifier, RFC 5280 4.2.1.6
        private static final int URI_TYPE = 6;
        private static final Pattern FORM = Pattern.compile(
                "rota://(?<kind>agent|operator|coordinator)/(?<name>" + Names.PATTERN + ")(\\?role=(?<role>.+))?");

        private Uris() {}
    }
}
