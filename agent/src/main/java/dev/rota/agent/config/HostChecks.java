package dev.rota.agent.config;

import dev.rota.agent.config.Settings.Tls;
import dev.rota.agent.exec.RunAs;
import dev.rota.contract.yaml.Problems;
import dev.rota.contract.yaml.YamlNode;
import dev.rota.net.TlsCredentials;
import dev.rota.net.TlsFileException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Validates the files, permissions, certificates, directories and users named in the configuration. */
public final class HostChecks {
    private static final Set<PosixFilePermission> KEY_MODE =
            EnumSet.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);
    private static final String AGENT = "rota://agent/";
    /** The GeneralName tag of a URI in a subject alternative name (RFC 5280). */
    private static final int URI = 6;

    private final Clock clock;
    private final boolean checksTls;

    public HostChecks(Clock clock) {
        this(clock, true);
    }

    private HostChecks(Clock clock, boolean checksTls) {
        this.clock = clock;
        this.checksTls = checksTls;
    }

    /** The checks for a node that is about to get its certificate. */
    public static HostChecks withoutTls() {
        return new HostChecks(Clock.systemUTC(), false);
    }

    /** Checks that the data directory, or its nearest existing ancestor, is writable. */
    void data(String at, Path data, Problems problems) {
        if (Files.exists(data) && !Files.isDirectory(data)) {
            problems.add(at, "data: " + data + " is not a directory");
            return;
        }
        Path existing = data;
        while (!Files.exists(existing)) {
            existing = Optional.ofNullable(existing.getParent()).orElse(Path.of("/"));
        }
        if (!Files.isWritable(existing)) {
            problems.add(at, "data: " + existing + " is not writable by this user");
        }
    }

    /** Checks that commands can run as the recipe's user. */
    void user(String at, String user, Problems problems) {
        try {
            RunAs.user(user);
        } catch (IOException e) {
            problems.add(at, String.valueOf(e.getMessage()));
        }
    }

    /** Warns about the secrets in a configuration file that everyone can read. An error would stop existing agents. */
    static List<String> exposedSecrets(Path file, List<String> parameters) {
        try {
            if (parameters.isEmpty()
                    || !Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ)) {
                return List.of();
            }
        } catch (IOException e) {
            return List.of("cannot check who may read " + file + ": " + e.getMessage());
        }
        return parameters.stream()
                .map(name -> file + " holds the secret '" + name + "' and can be read by every user; run 'chmod 600 "
                        + file + "', or write " + name + ": {file: PATH}")
                .toList();
    }

    /** Checks that the CA, certificate and key match and are currently valid. */
    void tls(YamlNode ca, YamlNode cert, YamlNode key, Tls tls, String node) {
        if (!checksTls) {
            return;
        }
        try {
            TlsCredentials credentials = new TlsCredentials(tls.ca(), tls.cert(), tls.key(), clock.instant());
            if (!KEY_MODE.containsAll(Files.getPosixFilePermissions(tls.key()))) {
                key.problem(tls.key() + " can be read by others: its mode must be 0600 (chmod 600 " + tls.key() + ")");
            }
            String name = nodeName(credentials.chain().get(0));
            if (name.isEmpty()) {
                cert.problem("the certificate names no node; it needs the alternative name URI:" + AGENT + node);
            } else if (!name.equals(node)) {
                cert.problem("the certificate is for node '" + name + "', not for node '" + node + "'");
            }
            credentials.verify(TlsCredentials.Usage.CLIENT);
        } catch (TlsFileException e) {
            YamlNode at = e.file().equals(tls.cert()) ? cert : e.file().equals(tls.ca()) ? ca : key;
            at.problem(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            key.problem("the mode of " + tls.key() + " cannot be read: " + e.getMessage());
        }
    }

    /** The node an agent's certificate is for: a URI {@code rota://agent/NODE} among its alternative names; empty if there is none. */
    private static String nodeName(X509Certificate certificate) {
        try {
            Collection<List<?>> names = Optional.ofNullable(certificate.getSubjectAlternativeNames())
                    .orElse(List.of());
            return names.stream()
                    .filter(name -> Integer.valueOf(URI).equals(name.get(0)))
                    .map(name -> String.valueOf(name.get(1)))
                    .filter(uri -> uri.startsWith(AGENT))
                    .map(uri -> uri.substring(AGENT.length()))
                    .findFirst()
                    .orElse("");
        } catch (CertificateParsingException e) {
            return "";
        }
    }
}
