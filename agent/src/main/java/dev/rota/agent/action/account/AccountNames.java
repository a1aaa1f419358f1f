package dev.rota.agent.action.account;

import dev.rota.contract.text.Digest;
import dev.rota.enrollment.RotaCertificates;
import dev.rota.net.PemFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;

/**
 * Derives the names of test accounts. Every agent gets the same, and so can remove the account of a node that is gone. No user of the product
 * can guess them, so an account with such a name is Rota's.
 *
 * @param authority the file of Rota's CA
 */
public record AccountNames(Path authority) {
    private static final int MAX_NODE_NAME = 24;
    private static final int HASH_DIGITS = 8;

    public String of(String node) throws IOException {
        String fingerprint =
                RotaCertificates.fingerprint(PemFiles.certificates(authority).subList(0, 1));
        String plain = node.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        return "rota-test-" + plain.substring(0, Math.min(plain.length(), MAX_NODE_NAME)) + "-"
                + Digest.sha256((fingerprint + node).getBytes(StandardCharsets.UTF_8))
                        .substring(0, HASH_DIGITS);
    }
}
