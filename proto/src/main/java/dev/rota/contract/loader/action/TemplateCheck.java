package dev.rota.contract.loader.action;

import dev.rota.contract.template.Template;
import dev.rota.contract.template.Values;
import dev.rota.contract.yaml.Nearest;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads a recipe's templates and checks that each value they use is in scope. */
public final class TemplateCheck {
    /** The part of a recipe that contains a template, which determines the available values. */
    public enum Scope {
        /** Defaults of parameters, and the member name. */
        SETUP,
        /** The user that runs commands. */
        USER,
        /** Queries and conditions that also run outside a rollout. */
        NODE,
        /** The validation of the configuration, which also runs outside a rollout. */
        VALIDATION,
        /** A phase without a peer. */
        PHASE,
        /** A phase with a peer. */
        PEER,
        /** The module query, which also runs outside a rollout. */
        LIST,
        /** A phase of a module reload. */
        MODULES,
        /** The section that runs SQL statements. */
        SQL,
        /** The section that tries an upgrade on a copy. */
        REHEARSAL;

        private Set<String> known() {
            return switch (this) {
                case SETUP -> Set.of(Values.NODE_NAME);
                case USER -> Set.of(Values.NODE_NAME, Values.NODE_MEMBER);
                case NODE -> Set.of(Values.NODE_NAME, Values.NODE_MEMBER, Values.STATE_DIR);
                case VALIDATION ->
                    Set.of(
                            Values.NODE_NAME,
                            Values.NODE_MEMBER,
                            Values.STATE_DIR,
                            Values.RELEASE_VERSION,
                            Values.RELEASE_PREVIOUS);
                case SQL ->
                    Stream.concat(PHASE.known().stream(), Stream.of(Values.SQL_DIR))
                            .collect(Collectors.toSet());
                case REHEARSAL ->
                    Stream.concat(SQL.known().stream(), Stream.of(Values.REHEARSAL_DIR))
                            .collect(Collectors.toSet());
                case PHASE -> all(v -> !isPeer(v) && !v.equals(Values.MODULE_NAMES));
                case PEER -> all(v -> !v.equals(Values.MODULE_NAMES));
                case LIST ->
                    Set.of(
                            Values.NODE_NAME,
                            Values.NODE_MEMBER,
                            Values.MODULE_NAMES,
                            Values.ARTIFACT_FILE,
                            Values.STATE_DIR);
                case MODULES -> all(v -> !isPeer(v) && !v.equals(Values.HOP_MIGRATIONS));
            };
        }

        private static Set<String> all(Predicate<String> which) {
            return Values.ALL.stream().filter(which).collect(Collectors.toSet());
        }

        /** Script paths are unavailable to templates that are resolved while the configuration is read. */
        private boolean hasScripts() {
            return this != SETUP && this != USER;
        }
    }

    private static final Pattern VARIABLE = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");
    private static final Pattern ADDRESS = Pattern.compile("(\\[[^\\]\\s]+\\]|[^:\\s]+):\\d{1,5}");

    private final Set<String> parameters;
    private final Set<String> scripts;
    private final Set<String> used;
    private final Scope scope;

    private TemplateCheck(Set<String> parameters, Set<String> scripts, Set<String> used, Scope scope) {
        this.parameters = parameters;
        this.scripts = scripts;
        this.used = used;
        this.scope = scope;
    }

    /** For a recipe with these parameters and scripts. */
    public static TemplateCheck of(Set<String> parameters, Set<String> scripts) {
        Set<String> files = scripts.stream().map(Values::script).collect(Collectors.toSet());
        return new TemplateCheck(parameters, files, new TreeSet<>(), Scope.NODE);
    }

    /** A checker for another scope of the same recipe. */
    public TemplateCheck in(Scope other) {
        return new TemplateCheck(parameters, scripts, used, other);
    }

    /** Names of all values any template of the recipe used so far. */
    public Set<String> used() {
        return used;
    }

    /** The template for a value that a YAML node uses implicitly. */
    String value(YamlNode node, String name) {
        return checked(node, "${" + name + "}");
    }

    boolean hasScript(String name) {
        return scripts.contains(Values.script(name));
    }

    /** Any text. */
    public String text(YamlNode node) {
        return checked(node, node.string());
    }

    private String checked(YamlNode node, String template) {
        try {
            Template.names(template).forEach(name -> check(node, name));
        } catch (IllegalArgumentException e) {
            node.problem(String.valueOf(e.getMessage()));
        }
        return template;
    }

    /** Text that is not blank. */
    public String word(YamlNode node) {
        return checked(node, node.word());
    }

    /** At least one text, none blank. */
    List<String> words(YamlNode node) {
        if (node.isList() && node.list().isEmpty()) {
            node.problem("expected at least one");
        }
        return node.list(this::word);
    }

    /** A program and its arguments, of which any may be empty. */
    public List<String> command(YamlNode node) {
        if (node.isList() && node.list().isEmpty()) {
            node.problem("expected at least one");
        }
        List<String> all = node.list(this::text);
        if (!all.isEmpty() && all.get(0).isBlank()) {
            node.problem("expected a program first, found empty text");
        }
        return all;
    }

    /** An absolute path, or one that starts with a value. */
    public String path(YamlNode node) {
        String path = word(node);
        if (!path.isEmpty() && !path.startsWith("/") && !path.startsWith("${")) {
            node.problem("expected an absolute path, or one that starts with a value, found '" + path + "'");
        }
        return path;
    }

    /** At least one {@link #path}. */
    public List<String> paths(YamlNode list) {
        if (list.isList() && list.list().isEmpty()) {
            list.problem("expected at least one");
        }
        return list.list(this::path);
    }

    /** A web address, or one that starts with a value. */
    String url(YamlNode node) {
        String url = word(node);
        if (!url.isEmpty() && !url.matches("(?s)(https?://|\\$\\{).*")) {
            node.problem("expected an address that starts with http:// or https://, found '" + url + "'");
        }
        return url;
    }

    /** A {@code host:port} address. One that contains values is not validated. */
    public String address(YamlNode node) {
        String address = word(node);
        if (!address.isEmpty()
                && !address.contains("${")
                && !ADDRESS.matcher(address).matches()) {
            node.problem("expected host:port, found '" + address + "'");
        }
        return address;
    }

    /** A regular expression that has the named groups. */
    public String pattern(YamlNode node, String... groups) {
        String template = word(node);
        if (template.isEmpty()) {
            return template;
        }
        try {
            Map<String, String> any = new TreeMap<>();
            Template.names(template).forEach(name -> any.put(name, "x"));
            String regex = Template.expandPattern(template, any);
            Pattern.compile(regex, Pattern.MULTILINE);
            for (String group : groups) {
                checkGroup(node, regex, group);
            }
        } catch (PatternSyntaxException e) {
            node.problem("bad regular expression: " + e.getDescription());
        } catch (IllegalArgumentException e) {
            node.problem(String.valueOf(e.getMessage()));
        }
        return template;
    }

    /** Regular expressions by the name of the value that each must match. */
    public Map<String, String> matches(YamlNode node) {
        YamlMap map = node.map();
        Map<String, String> patterns = new LinkedHashMap<>();
        for (String name : map.keys()) {
            YamlNode pattern = map.require(name);
            check(pattern, name);
            try {
                patterns.put(name, Pattern.compile(pattern.string()).pattern());
            } catch (PatternSyntaxException e) {
                pattern.problem("bad regular expression: " + e.getDescription());
            }
        }
        return Collections.unmodifiableMap(patterns);
    }

    /** Environment variables; their values may be empty. */
    public Map<String, String> variables(YamlNode node) {
        YamlMap map = node.map();
        Map<String, String> variables = new LinkedHashMap<>();
        for (String name : map.keys()) {
            if (!VARIABLE.matcher(name).matches()) {
                map.problems()
                        .add(map.at(name), "'" + name + "' is not a valid variable name: letters, digits and _ only");
            }
            variables.put(name, text(map.require(name)));
        }
        return Collections.unmodifiableMap(variables);
    }

    /** Java 17 cannot list named groups, but a reference to a group that is not there does not compile. */
    public static void checkGroup(YamlNode node, String regex, String group) {
        try {
            Pattern.compile(regex + "\n\\k<" + group + ">", Pattern.MULTILINE);
        } catch (PatternSyntaxException e) {
            node.problem("the regular expression needs a group (?<" + group + ">...)");
        }
    }

    private void check(YamlNode node, String name) {
        used.add(name);
        Set<String> available = new TreeSet<>(parameters);
        available.addAll(scope.known());
        available.addAll(scope.hasScripts() ? scripts : Set.of());
        if (available.contains(name)) {
            return;
        }
        if (isPeer(name) && Values.ALL.contains(name)) {
            node.problem("value '${" + name + "}' is known only in phases with 'on: peer' and in join");
        } else if (Values.ALL.contains(name) || scripts.contains(name)) {
            node.problem("value '${" + name + "}' is not known here; known here: " + String.join(", ", available));
        } else {
            String hint = Nearest.to(name, available)
                    .map(near -> "; did you mean '${" + near + "}'?")
                    .orElse(";");
            node.problem("unknown value '${" + name + "}'" + hint + " known here: " + String.join(", ", available));
        }
    }

    private static boolean isPeer(String name) {
        return name.startsWith("peer.");
    }
}
