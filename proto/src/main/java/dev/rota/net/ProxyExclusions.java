package dev.rota.net;

import com.google.common.net.InetAddresses;
import java.math.BigInteger;
import java.net.URL;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Matches URLs against {@code no_proxy}. Resolves no names, and ignores entries it does not understand, as curl does. */
final class ProxyExclusions {
    private static final Pattern SEPARATOR = Pattern.compile("[,\\s]+");
    private static final Pattern WITH_PORT = Pattern.compile("(\\[.*]|[^:]*):(\\d{1,5})");
    private static final Pattern NETWORK = Pattern.compile("(.*)/(\\d{1,3})");

    private ProxyExclusions() {}

    static boolean contains(String list, URL url) {
        String host = normalized(url.getHost());
        int port = url.getPort() < 0 ? url.getDefaultPort() : url.getPort();
        return SEPARATOR.splitAsStream(list).anyMatch(entry -> {
            Matcher parts = WITH_PORT.matcher(entry);
            return parts.matches()
                    ? Integer.parseInt(parts.group(2)) == port && matches(normalized(parts.group(1)), host)
                    : matches(normalized(entry), host);
        });
    }

    private static boolean matches(String entry, String host) {
        if (entry.equals("*")) {
            return true;
        }
        if (!InetAddresses.isInetAddress(host)) {
            return ("." + host).endsWith("." + entry.replaceFirst("^\\*?\\.", ""));
        }
        Matcher network = NETWORK.matcher(entry);
        String base = network.matches() ? network.group(1) : entry;
        if (!InetAddresses.isInetAddress(base)) {
            return false;
        }
        byte[] expected = InetAddresses.forString(base).getAddress();
        byte[] actual = InetAddresses.forString(host).getAddress();
        int freeBits = network.matches() ? 8 * expected.length - Integer.parseInt(network.group(2)) : 0;
        return expected.length == actual.length
                && new BigInteger(1, expected).xor(new BigInteger(1, actual)).bitLength() <= freeBits;
    }

    /** Without brackets, IPv6 zone and final dot. */
    private static String normalized(String host) {
        return host.toLowerCase(Locale.ROOT).replaceAll("[\\[\\]]|%.*|\\.$", "");
    }
}
