package dev.rota.coordinator.notes.text;

import java.util.Set;
import org.jsoup.nodes.Element;

/** Maps the elements of DocBook to those of HTML. */
final class DocBook {
    private static final Set<String> SECTIONS =
            Set.of("book", "article", "chapter", "appendix", "section", "sect1", "sect2", "sect3", "sect4", "sect5");
    private static final int DEEPEST = 6;

    private DocBook() {}

    static boolean isSection(Element element) {
        return SECTIONS.contains(element.normalName());
    }

    /** The HTML name of an element at the given section depth. */
    static String htmlName(Element element, int sections) {
        Element parent = element.parentElement();
        return switch (element.normalName()) {
            case "title" -> parent != null && isSection(parent) ? "h" + Math.min(DEEPEST, sections) : "p";
            case "para", "simpara", "term", "indexterm" -> "p";
            case "listitem", "step" -> "li";
            case "programlisting", "screen" -> "pre";
            case "note", "tip", "important", "caution", "warning" -> "aside";
            case "row" -> "tr";
            case "entry" -> "td";
            default -> element.normalName();
        };
    }
}
