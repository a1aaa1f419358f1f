package dev.rota.agent.action.configuration;

import dev.rota.net.PemFiles;
import dev.rota.net.PrivateKeys;
import dev.rota.net.TlsFileException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Certificates and the keys that belong to them, in any arrangement of PEM files. */
final class CertificateGroup {
    private static final Duration WARNING = Duration.ofDays(14);
    private static final String SUBJECT_ALT_NAME = "2.5.29.17";

    private final Set<String> paths;
    private final SortedMap<String, List<X509Certificate>> certificates = new TreeMap<>();
    private final SortedMap<String, PrivateKey> keys = new TreeMap<>();
    private final SortedMap<String, String> defects = new TreeMap<>();

    /** Some key is encrypted or of a rare type, so that only the product can match it. */
    private boolean opaqueKey;

    CertificateGroup(Set<String> paths, Map<String, FileCopy> files) {
        this.paths = paths;
        for (String path : paths) {
            FileCopy file = files.get(path);
            if (file == null || !file.exists()) {
                defects.put(path, path + " does not exist");
            } else if (file.content().isEmpty()) {
                opaqueKey = true;
            } else {
                read(path, file.content().get());
            }
        }
    }

    private void read(String path, String text) {
        long keyCount = Pattern.compile("-----END [A-Z ]*PRIVATE KEY-----")
                .matcher(text)
                .results()
                .count();
        opaqueKey |= keyCount > 1;
        try {
            if (keyCount > 0) {
                keys.put(path, PemFiles.key(Path.of(path)));
            }
        } catch (TlsFileException unsupported) {
            opaqueKey = true;
        }
        try {
            if (text.contains("CERTIFICATE-----") || !text.contains("-----END ")) {
                certificates.put(path, PemFiles.certificates(Path.of(path)));
            }
        } catch (TlsFileException e) {
            defects.put(path, path + " has no complete certificate or key");
        }
    }

    Set<String> paths() {
        return paths;
    }

    Set<X509Certificate> all() {
        return certificates.values().stream().flatMap(List::stream).collect(Collectors.toSet());
    }

    /** What is wrong with the changed files. The product already lives with the faults of the others. */
    List<String> problems(Set<String> changed, Instant now) {
        List<String> problems = new ArrayList<>();
        for (String path : paths.stream().filter(changed::contains).toList()) {
            Optional.ofNullable(defects.get(path)).ifPresent(problems::add);
            for (X509Certificate own : leaves(path)) {
                if (now.isAfter(own.getNotAfter().toInstant())) {
                    problems.add(expiry(path, own, now));
                } else if (now.isBefore(own.getNotBefore().toInstant())) {
                    problems.add("the certificate " + path + " is not valid before "
                            + own.getNotBefore().toInstant());
                } else if (!opaqueKey && !hasKey(own)) {
                    problems.add("the certificate " + path + " has no matching key");
                }
            }
            PrivateKey key = keys.get(path);
            if (key != null
                    && leaves(path).isEmpty()
                    && all().stream().noneMatch(c -> PrivateKeys.arePair(key, c.getPublicKey()))) {
                problems.add("the key " + path + " matches no certificate");
            }
        }
        return problems;
    }

    /** The certificates in their last 14 days, or in the last quarter of a short life. */
    List<String> expiries(Instant now) {
        List<String> found = new ArrayList<>();
        for (String path : paths) {
            for (X509Certificate own : leaves(path)) {
                Instant end = own.getNotAfter().toInstant();
                Duration quarter =
                        Duration.between(own.getNotBefore().toInstant(), end).dividedBy(4);
                if (now.plus(Collections.min(List.of(WARNING, quarter))).isAfter(end)) {
                    found.add(expiry(path, own, now));
                }
            }
        }
        return found;
    }

    private static String expiry(String path, X509Certificate certificate, Instant now) {
        Instant end = certificate.getNotAfter().toInstant();
        return "the certificate " + path + (now.isAfter(end) ? " expired at " : " expires at ") + end;
    }

    /** A self-signed server certificate is often marked as an authority, so that mark alone does not decide. */
    private List<X509Certificate> leaves(String path) {
        boolean alone = all().size() == 1;
        return certificates.getOrDefault(path, List.of()).stream()
                .filter(c -> c.getBasicConstraints() < 0
                        || alone
                        || hasKey(c)
                        || (c.getExtensionValue(SUBJECT_ALT_NAME) != null && !issuesAnother(c)))
                .toList();
    }

    private boolean issuesAnother(X509Certificate authority) {
        return all().stream()
                .anyMatch(c ->
                        !c.equals(authority) && c.getIssuerX500Principal().equals(authority.getSubjectX500Principal()));
    }

    private boolean hasKey(X509Certificate certificate) {
        return keys.values().stream().anyMatch(key -> PrivateKeys.arePair(key, certificate.getPublicKey()));
    }
}
