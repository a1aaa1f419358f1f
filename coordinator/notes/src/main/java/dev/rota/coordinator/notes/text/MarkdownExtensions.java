package dev.rota.coordinator.notes.text;

import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * Rewrites the Markdown extensions of site generators as CommonMark: shortcodes, Liquid tags, JSX components and
 * imports. Every character keeps its position.
 */
final class MarkdownExtensions {
    private static final int MAX_TAG = 2_000;
    private static final Set<String> LISTINGS = Set.of("highlight", "codeblock");
    private static final Set<String> INCLUDES =
            Set.of("include", "include_relative", "include_cached", "include-markdown", "readfile", "partial", "embed");
    private static final Set<String> CONTAINERS = Set.of("details", "div", "section", "aside", "br");
    private static final List<String> INCLUDE_LINES = List.of("@include ", "--8<-- ", "{!", "[!INCLUDE", "!INCLUDE ");

    private final Outline out;
    private final SourceText source;
    private final boolean mdx;
    private final StringBuilder text;
    private final NavigableSet<Integer> containers = new TreeSet<>();
    /** The line that closes the open code block starts with this; empty outside of one. */
    private String fence = "";

    private boolean shortcodeListing;

    MarkdownExtensions(Outline out, SourceText source, int first, boolean mdx) {
        this.out = out;
        this.source = source;
        this.mdx = mdx;
        this.text = new StringBuilder(source.text());
        for (int line = first; line <= source.lines(); line++) {
            rewrite(source.span(line).strip(source.text()));
        }
    }

    /** The rewritten text from a line on. */
    String from(int line) {
        return text.substring(source.start(line));
    }

    /** The first line after this one that holds only a tag. What is indented below such a line is its content. */
    int containerAfter(int line) {
        Integer found = containers.higher(line);
        return found == null ? Integer.MAX_VALUE : found;
    }

    /** A span, or an empty one if its line was removed. */
    LineSpan kept(LineSpan span) {
        return text.substring(span.start(), span.end()).isBlank() ? span.from(span.length()) : span;
    }

    private void rewrite(LineSpan line) {
        String content = line.in(source.text());
        if (!fence.isEmpty()) {
            fence = content.startsWith(fence) ? "" : fence;
        } else if (shortcodeListing) {
            shortcodeListing = !(isShortcode(content) && closesListing(name(content)));
            if (!shortcodeListing) {
                replace(line, "```");
            }
        } else if ((content.startsWith("```") && content.lastIndexOf('`') < run(content))
                || content.startsWith("~~~")) {
            fence = content.substring(0, run(content));
        } else if (content.length() <= MAX_TAG) {
            markup(line, content);
        }
    }

    private void markup(LineSpan line, String content) {
        String marker =
                INCLUDE_LINES.stream().filter(content::startsWith).findFirst().orElse("");
        if (!marker.isEmpty()) {
            out.include(line, target(content.substring(marker.length())));
        } else if (isImport(content)) {
            String target = target(content.substring(content.lastIndexOf(" from ")));
            if (target.endsWith(".md") || target.endsWith(".mdx")) {
                out.include(line, target);
            }
            replace(line, "");
        } else if (isShortcode(content) && LISTINGS.contains(name(content))) {
            shortcodeListing = true;
            replace(line, "```" + target(arguments(content)));
        } else {
            tags(line, content);
        }
    }

    /** Hides shortcodes, and removes a line that has nothing else. A tag whose attributes hold prose stays. */
    private void tags(LineSpan line, String content) {
        boolean hidden = false;
        int at = content.indexOf('{');
        while (at >= 0) {
            int end = shortcodeEnd(content, at);
            if (end == 0) {
                break;
            }
            if (end > 0) {
                String tag = content.substring(at, end);
                if (INCLUDES.contains(name(tag))) {
                    out.include(line, target(arguments(tag)));
                }
                if (!hasProse(tag)) {
                    out.hide(line.start() + at, line.start() + end);
                    hidden = true;
                }
            }
            at = content.indexOf('{', Math.max(end, at + 1));
        }
        if (!mdx && containers.isEmpty() && source.span(line.line()).indent(source.text()) >= 4) {
            return; // Indented code.
        }
        if ((hidden && out.trim(line).length() == 0) || (isComponent(content) && !hasProse(content))) {
            containers.add(line.line());
            replace(line, "");
        } else if (isComponent(content)) {
            containers.add(line.line());
            out.show(line.start(), " ");
            text.setCharAt(line.start(), '(');
        }
    }

    /** The position after the shortcode or comment that starts here; -1 if none starts, 0 if it does not end. */
    private int shortcodeEnd(String content, int at) {
        String close = content.startsWith("{{<", at) || content.startsWith("{{%", at) || content.startsWith("{{#", at)
                ? "}}"
                : content.startsWith("{%", at) ? "%}" : mdx && content.startsWith("{/*", at) ? "*/}" : "";
        if (close.isEmpty()) {
            return -1;
        }
        int found = content.indexOf(close, at + 2);
        return found < 0 ? 0 : found + close.length();
    }

    private boolean isShortcode(String content) {
        return shortcodeEnd(content, 0) == content.length() && !content.isEmpty();
    }

    private static boolean closesListing(String name) {
        return LISTINGS.stream().anyMatch(listing -> name.equals("/" + listing) || name.equals("end" + listing));
    }

    private static boolean isImport(String content) {
        return content.startsWith("import ") && (content.contains(" from '") || content.contains(" from \""));
    }

    /** A line with one JSX tag, or one HTML tag that only groups its content. */
    private static boolean isComponent(String content) {
        if (!content.startsWith("<") || content.indexOf('>') != content.length() - 1 || content.length() < 3) {
            return false;
        }
        int start = content.startsWith("</") ? 2 : 1;
        int end = start;
        while (Character.isLetterOrDigit(content.charAt(end))) {
            end++;
        }
        return Character.isUpperCase(content.charAt(start)) || CONTAINERS.contains(content.substring(start, end));
    }

    /** Whether a quoted attribute has four or more words. */
    private static boolean hasProse(String tag) {
        String[] parts = tag.split("\"", -1);
        for (int i = 1; i < parts.length; i += 2) {
            if (parts[i].split(" ", -1).length >= 4 && !parts[i - 1].endsWith("class=")) {
                return true;
            }
        }
        return false;
    }

    private static String body(String tag) {
        int start = 0;
        while (start < tag.length() && "{<%#- ".indexOf(tag.charAt(start)) >= 0) {
            start++;
        }
        return tag.substring(start);
    }

    private static String name(String tag) {
        String body = body(tag);
        int end = 0;
        while (end < body.length() && " >%}".indexOf(body.charAt(end)) < 0) {
            end++;
        }
        return body.substring(0, end).toLowerCase(Locale.ROOT);
    }

    private static String arguments(String tag) {
        String body = body(tag);
        return body.substring(body.indexOf(' ') + 1);
    }

    /** The file that the arguments of a directive name: the first word, or the first quoted text. */
    static String target(String arguments) {
        String rest = arguments.strip().replace('\'', '"');
        int quote = rest.indexOf('"');
        int start = quote >= 0 ? quote + 1 : rest.indexOf('(') + 1;
        int end = start;
        while (end < rest.length() && (quote >= 0 ? "\"" : " !%>})").indexOf(rest.charAt(end)) < 0) {
            end++;
        }
        return rest.substring(start, end);
    }

    private static int run(String content) {
        int length = 0;
        while (length < content.length() && content.charAt(length) == content.charAt(0)) {
            length++;
        }
        return length;
    }

    private void replace(LineSpan line, String with) {
        for (int i = 0; i < line.length(); i++) {
            text.setCharAt(line.start() + i, i < with.length() ? with.charAt(i) : ' ');
        }
    }
}
