package dev.rota.e2e;

import dev.rota.demo.SystemdHosts;
import java.io.IOException;
import java.util.List;

/** Replaces the certificate of Debian's ejabberd, and reads the one that a client gets. */
public record EjabberdCertificates(SystemdHosts hosts, List<String> nodes) {
    static final String FILE = "/etc/ejabberd/ejabberd.pem";

    /** Writes one new certificate with its key on all nodes, and returns its fingerprint. With negative days, it has expired. */
    public String renew(int days) throws IOException, InterruptedException {
        String fingerprint = hosts.sh(nodes.get(0), """
                cd /shared
                openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out key.pem
                openssl x509 -new -key key.pem -subj /CN=localhost -days "$1" -out certificate.pem
                openssl x509 -in certificate.pem -noout -fingerprint
                """, String.valueOf(days));
        for (String node : nodes) {
            hosts.sh(node, "cat /shared/key.pem /shared/certificate.pem > \"$1\"", FILE);
        }
        return fingerprint;
    }

    /** The fingerprint at the port for direct TLS. */
    public String served(String node) throws IOException, InterruptedException {
        return served(node, "-connect 127.0.0.1:5223");
    }

    String served(String node, String options) throws IOException, InterruptedException {
        return hosts.sh(
                node, "openssl x509 -noout -fingerprint <<< \"$(openssl s_client $1 < /dev/null 2>&1)\"", options);
    }
}
