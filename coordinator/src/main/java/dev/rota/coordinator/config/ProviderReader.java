package dev.rota.coordinator.config;

import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import dev.rota.coordinator.domain.access.CertificateOwners;
import dev.rota.coordinator.domain.access.ProviderNames;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.security.RoleGrant;
import dev.rota.net.PemFiles;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Reads the key {@code oidc}. */
record ProviderReader(Function<YamlNode, Path> path) {
    /** What a certificate whose holder has no account is listed with. */
    private static final String NO_ACCOUNT = "none";

    ProviderSettings read(YamlMap map) {
        map.allowOnly(
                "issuer",
                "client_id",
                "client_secret",
                "scopes",
                "name_claim",
                "groups_claim",
                "ca",
                "groups",
                "certificates");
        return new ProviderSettings(
                issuer(map.require("issuer")),
                map.require("client_id").word(),
                map.get("client_secret").map(new SecretReader(path)::line).orElse(""),
                map.get("scopes").map(list -> list.list(YamlNode::word)).orElse(List.of("profile", "offline_access")),
                map.get("name_claim").map(YamlNode::word).orElse("preferred_username"),
                map.get("groups_claim").map(YamlNode::word).orElse("groups"),
                map.get("ca").map(node -> authorities(node.map())).orElse(List.of()),
                groups(map.require("groups").map()),
                map.get("certificates").map(node -> owners(node.map())).orElse(CertificateOwners.NONE));
    }

    private static URI issuer(YamlNode node) {
        Optional<URI> url = UrlReader.read(node, node.word());
        if (url.isPresent() && !ProviderSettings.isProtected(url.get())) {
            node.problem("the issuer needs https, unless it is on this host");
        } else if (url.isPresent()
                && (url.get().getQuery() != null || url.get().getPath().contains("/.well-known/"))) {
            node.problem("give the issuer itself, without '/.well-known/...' or a query");
        }
        return url.orElse(URI.create(""));
    }

    private List<X509Certificate> authorities(YamlMap map) {
        map.allowOnly("file");
        YamlNode file = map.require("file");
        try {
            return file.word().isEmpty() ? List.of() : PemFiles.certificates(path.apply(file));
        } catch (IOException e) {
            file.problem(String.valueOf(e.getMessage()));
            return List.of();
        }
    }

    private static Map<String, RoleGrant> groups(YamlMap map) {
        Map<String, RoleGrant> groups = new TreeMap<>();
        for (String group : map.keys()) {
            grant(map.require(group).map()).ifPresent(grant -> groups.put(group, grant));
        }
        return groups;
    }

    private static Optional<RoleGrant> grant(YamlMap map) {
        map.allowOnly("role", "clusters");
        Optional<Role> role = Role.of(map.require("role").oneOf("viewer", "operator", "admin"));
        List<String> clusters =
                map.get("clusters").map(list -> list.list(ConfigReader::name)).orElse(List.of());
        // An emptied list must not widen the role to all clusters.
        if (map.keys().contains("clusters") && clusters.isEmpty()) {
            map.problem("clusters needs at least one name; omit it to grant the role in all clusters");
        }
        try {
            return role.map(granted -> RoleGrant.of(granted, clusters));
        } catch (IllegalArgumentException e) {
            map.problem(String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    private static CertificateOwners owners(YamlMap map) {
        Map<String, String> accounts = new TreeMap<>();
        for (String name : map.keys()) {
            String account = map.require(name).word();
            if (!account.isEmpty() && !ProviderNames.valid(ProviderNames.PREFIX + account)) {
                map.require(name).problem("expected the account's name at the provider, or '" + NO_ACCOUNT + "'");
            }
            accounts.put(name, account.equals(NO_ACCOUNT) ? "" : account);
        }
        return new CertificateOwners(accounts);
    }
}
