package dev.rota.agent.action.compose.rule;

import com.google.common.collect.Iterables;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds out from the output of {@code nginx -T} whether nginx sends requests to some hosts, and for which addresses. */
public final class NginxSites {
    private static final Pattern COMMENT = Pattern.compile("(?m)(^|\\s)#.*");
    private static final Pattern STATEMENT = Pattern.compile("((?:\\$\\{\\w+}|[^;{}])*+)([;{}])");
    private static final Pattern PORT = Pattern.compile("(?:.*:)?(\\d{1,5})");
    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9][A-Za-z0-9.-]*[A-Za-z0-9]");
    private static final Pattern PATH = Pattern.compile("/[\\w./~-]*");

    private final Directive root = new Directive(List.of("http"), new ArrayList<>());
    private final Set<String> targets;

    /** A statement, with those in its block. */
    private record Directive(List<String> words, List<Directive> block) {
        Stream<Directive> all() {
            return Stream.concat(Stream.of(this), block.stream().flatMap(Directive::all));
        }

        Stream<Directive> all(String name) {
            return all().filter(directive -> directive.words.get(0).equals(name));
        }

        List<String> arguments() {
            return words.subList(1, words.size());
        }

        boolean names(Set<String> hosts) {
            return !Collections.disjoint(HostMentions.in(Map.of(), arguments()), hosts);
        }
    }

    public NginxSites(String configuration, Set<String> hosts) {
        Deque<Directive> open = new ArrayDeque<>(List.of(root));
        Matcher statement = STATEMENT.matcher(COMMENT.matcher(configuration).replaceAll(" "));
        while (statement.find()) {
            Directive directive =
                    new Directive(List.of(statement.group(1).strip().split("\\s+", -1)), new ArrayList<>());
            open.element().block().add(directive);
            if (statement.group(2).equals("{")) {
                open.push(directive);
            } else if (statement.group(2).equals("}") && open.size() > 1) {
                open.pop();
            }
        }
        targets = new TreeSet<>(hosts);
        root.all("upstream")
                .filter(group -> group.all("server").anyMatch(server -> server.names(hosts)))
                .forEach(group -> targets.addAll(group.arguments()));
    }

    /** Whether it has an address of one of the hosts, which it has resolved when it read its configuration. */
    public boolean usesHosts() {
        return root.all().anyMatch(this::passes);
    }

    /** One URL for each port of each server that passes a plain path to the hosts. A location in an included file has none. */
    public List<URI> addresses() {
        return root.all("server").flatMap(this::addresses).distinct().toList();
    }

    private Stream<URI> addresses(Directive server) {
        String name = server.all("server_name")
                .flatMap(names -> names.arguments().stream())
                .filter(HOST.asMatchPredicate())
                .findFirst()
                .orElse("localhost");
        Optional<String> path = server.all("location")
                .filter(location -> location.block().stream().anyMatch(this::passes))
                .map(location -> Iterables.getLast(location.words()))
                .filter(PATH.asMatchPredicate())
                .min(Comparator.comparingInt(String::length));
        List<List<String>> listeners = server.all("listen")
                .map(Directive::arguments)
                .filter(words -> !words.isEmpty())
                .toList();
        List<URI> found = new ArrayList<>();
        for (List<String> listen : listeners.isEmpty() ? List.of(List.of("80")) : listeners) {
            Matcher port = PORT.matcher(listen.get(0));
            if (path.isPresent() && port.matches()) {
                found.add(URI.create(
                        (listen.contains("ssl") ? "https://" : "http://") + name + ":" + port.group(1) + path.get()));
            }
        }
        return found.stream();
    }

    private boolean passes(Directive directive) {
        return directive.words().get(0).endsWith("_pass") && directive.names(targets);
    }
}
