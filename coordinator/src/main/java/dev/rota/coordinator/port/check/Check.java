package dev.rota.coordinator.port.check;

import dev.rota.coordinator.domain.monitoring.MetricQuery;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The definition of an external HTTP, TCP, command or PromQL check. */
public sealed interface Check {
    /** A one-line description. Equivalent checks have the same description. */
    String what();

    /**
     * An HTTP request. Redirects are not followed.
     *
     * @param expect a pattern that the response must contain
     * @param reject a pattern that the response must not contain
     * @param status the accepted status codes
     */
    record Http(
            URI url,
            Optional<Pattern> expect,
            Optional<Pattern> reject,
            List<Status> status,
            Map<String, String> headers)
            implements Check {
        private static final int MAX_ADDRESS = 2000;

        public Http {
            status = List.copyOf(status);
            headers = Collections.unmodifiableMap(new TreeMap<>(headers));
        }

        public Http(URI url, Optional<Pattern> expect, Optional<Pattern> reject, List<Status> status) {
            this(url, expect, reject, status, Map.of());
        }

        /** Why an address is invalid, in one sentence; empty if it is valid. */
        public static Optional<String> problem(String address) {
            try {
                URI url = new URI(address);
                boolean web = "http".equals(url.getScheme()) || "https".equals(url.getScheme());
                if (!web || url.getHost() == null || address.length() > MAX_ADDRESS) {
                    return Optional.of("'" + address
                            + "' is not a valid URL: expected http://host/path or https://host/path, at most "
                            + MAX_ADDRESS + " characters");
                }
                return url.getUserInfo() == null
                        ? Optional.empty()
                        : Optional.of("the URL must not contain a user or password, because plans and reports show it");
            } catch (URISyntaxException e) {
                return Optional.of("'" + address + "' is not a valid URL: " + e.getReason());
            }
        }

        public boolean accepts(int answered) {
            return status.stream().anyMatch(s -> s.from() <= answered && answered <= s.to());
        }

        @Override
        public String what() {
            String accepted = status.stream().map(Status::toString).collect(Collectors.joining(", "));
            return "GET " + url
                    // The values of other headers may be secrets.
                    + headers.entrySet().stream()
                            .map(h -> h.getKey().equalsIgnoreCase("Host")
                                    ? ", Host " + h.getValue()
                                    : ", header " + h.getKey())
                            .collect(Collectors.joining())
                    + (status.equals(Status.SUCCESS) ? "" : ", status " + accepted)
                    + expect.map(p -> ", expect '" + p + "'").orElse("")
                    + reject.map(p -> ", reject '" + p + "'").orElse("");
        }
    }

    /** An inclusive range of status codes. */
    record Status(int from, int to) {
        public static final List<Status> SUCCESS = List.of(new Status(200, 299));

        private static final Pattern FORM = Pattern.compile("(?<from>[1-5]\\d\\d)(?:\\.\\.(?<to>[1-5]\\d\\d))?");

        /** Parses {@code 200} or {@code 200..299}; empty for any other form. */
        public static Optional<Status> of(String text) {
            Matcher m = FORM.matcher(text);
            if (!m.matches()) {
                return Optional.empty();
            }
            int from = Integer.parseInt(m.group("from"));
            int to = m.group("to") == null ? from : Integer.parseInt(m.group("to"));
            return from > to ? Optional.empty() : Optional.of(new Status(from, to));
        }

        /** The error message for an invalid status. */
        public static String none(String text) {
            return "'" + text
                    + "' is not a valid HTTP status: expected a code such as 200, or a range such as 200..299";
        }

        @Override
        public String toString() {
            return from == to ? Integer.toString(from) : from + ".." + to;
        }
    }

    /** A PromQL query. It passes if Prometheus returns a result, even an empty one. */
    record Query(String prometheus, Map<String, String> headers, MetricQuery query) implements Check {
        @Override
        public String what() {
            return "query " + prometheus + ": " + query.text();
        }
    }

    /** A TCP connection to a port. */
    record Tcp(String host, int port) implements Check {
        @Override
        public String what() {
            return "connect to " + (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
        }
    }

    /**
     * A command on the coordinator's host. It passes if its exit status is 0.
     *
     * @param input at most 64 KB, the capacity of a pipe, because the program need not read it
     * @param job the name under which its process can be found later; empty for none
     */
    record Run(List<String> command, Map<String, String> environment, String input, String job) implements Check {
        public Run {
            command = List.copyOf(command);
            environment = Map.copyOf(environment);
        }

        public Run(List<String> command) {
            this(command, Map.of(), "", "");
        }

        @Override
        public String what() {
            return "run " + String.join(" ", command);
        }
    }
}
