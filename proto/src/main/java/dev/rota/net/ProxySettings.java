package dev.rota.net;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The HTTP proxies that {@code http_proxy}, {@code https_proxy} and {@code no_proxy} set for downloads, webhooks and sign-in. */
public final class ProxySettings {
    private static final List<String> VARIABLES = List.of("http_proxy", "https_proxy", "all_proxy", "no_proxy");
    /** More lenient than a URI: passwords are often not escaped, and host names may have underscores. */
    private static final Pattern PROXY =
            Pattern.compile("(?:(?<scheme>\\w+)://)?(?:(?<user>[^:]*)(?::(?<password>.*))?@)?"
                    + "(?<host>[\\w.-]+|\\[[\\p{XDigit}:.]+])(?::(?<port>\\d{1,5}))?/?");

    private final Map<String, String> variables = new TreeMap<>();

    /** Reads the variables in either case. Lower case wins, even when it is empty. */
    public ProxySettings(Map<String, String> environment) {
        for (String name : VARIABLES) {
            String upper = name.toUpperCase(Locale.ROOT);
            String value = environment
                    .getOrDefault(name, environment.getOrDefault(upper, ""))
                    .strip();
            if (!value.isEmpty()) {
                variables.put(name, value);
                variables.put(upper, value);
            }
        }
    }

    /** How to reach a server, and the credentials of the proxy if it has any. */
    public record Route(Proxy proxy, Optional<PasswordAuthentication> credentials) {
        public static final Route DIRECT = new Route(Proxy.NO_PROXY, Optional.empty());

        /** The value of the header {@code Proxy-Authorization}. */
        public Optional<String> authorization() {
            return credentials
                    .map(c -> (c.getUserName() + ":" + new String(c.getPassword())).getBytes(StandardCharsets.UTF_8))
                    .map(bytes -> "Basic " + Base64.getEncoder().encodeToString(bytes));
        }

        /** Names the proxy at the end of a message, without its credentials; empty for a direct route. */
        public String suffix() {
            return proxy.address() instanceof InetSocketAddress address
                    ? " (through the proxy " + address.getHostString() + ":" + address.getPort() + ")"
                    : "";
        }
    }

    /** Whether an environment variable configures proxies for programs such as curl. */
    public static boolean isVariable(String name) {
        return VARIABLES.contains(name.toLowerCase(Locale.ROOT));
    }

    /** The variables for a child process, in both cases, since programs differ in which they read. */
    public Map<String, String> variables() {
        return Map.copyOf(variables);
    }

    /**
     * The route to an http or https URL. Without a variable for its scheme, the JVM's proxy properties apply.
     *
     * @throws IOException if the variable is invalid; the message does not quote it
     */
    public Route route(URI url) throws IOException {
        if (ProxyExclusions.contains(variables.getOrDefault("no_proxy", ""), url.toURL())) {
            return Route.DIRECT;
        }
        String name = url.getScheme().toLowerCase(Locale.ROOT) + "_proxy";
        String value = variables.get(name);
        return value == null
                ? new Route(ProxySelector.getDefault().select(url).get(0), Optional.empty())
                : parse(name, value);
    }

    private static Route parse(String name, String value) throws IOException {
        String advice = "; set it to http://[USER:PASSWORD@]HOST:PORT";
        Matcher parts = PROXY.matcher(value);
        if (!parts.matches()) {
            throw new IOException(name + " is not the address of a proxy" + advice);
        }
        String scheme = parts.group("scheme");
        if (scheme != null && !scheme.equalsIgnoreCase("http")) {
            throw new IOException(name + " has the unsupported scheme " + scheme + advice);
        }
        int port = parts.group("port") == null ? 80 : Integer.parseInt(parts.group("port"));
        if (port < 1 || port > 65_535) {
            throw new IOException(name + " has an invalid port" + advice);
        }
        String password = parts.group("password") == null ? "" : decode(parts.group("password"));
        return new Route(
                new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(parts.group("host"), port)),
                Optional.ofNullable(parts.group("user"))
                        .map(user -> new PasswordAuthentication(decode(user), password.toCharArray())));
    }

    private static String decode(String text) {
        return URLDecoder.decode(
                text.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), StandardCharsets.UTF_8);
    }
}
