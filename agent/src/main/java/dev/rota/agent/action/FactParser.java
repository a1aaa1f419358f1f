package dev.rota.agent.action;

import dev.rota.agent.action.api.ActionResult;
import dev.rota.internal.NoticeFacts;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses {@code fact: NAME=VALUE} lines from command output and HTTP responses. */
public final class FactParser {
    private static final Pattern LINE = Pattern.compile("^fact: ([^=\\s]{1,200})=(.*)$", Pattern.MULTILINE);

    private FactParser() {}

    /** Merges the result's own facts with those in its output. The last value of a name wins. */
    public static Map<String, String> of(ActionResult done) {
        SortedMap<String, String> facts = new TreeMap<>(done.facts());
        Matcher line = LINE.matcher(done.output());
        while (line.find()) {
            facts.put(line.group(1), line.group(2).strip());
        }
        return facts;
    }

    /** The result's own facts, and the notices in its output, which any phase may print. */
    public static Map<String, String> notices(ActionResult done) {
        Map<String, String> facts = of(done);
        facts.keySet().removeIf(name -> !name.startsWith(NoticeFacts.PREFIX));
        facts.putAll(done.facts());
        return facts;
    }
}
