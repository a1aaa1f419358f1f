package dev.rota.coordinator.notes.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A paragraph, list item, table cell, code block or heading of a note. Its text is its pieces, joined by one character.
 * In prose, markup such as HTML tags is replaced by as many spaces, so positions map to the source; quote from there.
 */
public final class Block {
    /** Stands for a character of markup: a space in prose, and nothing in code. No note contains it. */
    static final char HIDDEN = '\0';

    private final BlockKind kind;
    private final List<String> headings;
    private final String info;
    private final int unit;
    private final List<LineSpan> pieces;
    private final int[] offsets;
    private final String text;

    private Block(
            BlockKind kind, List<String> headings, String info, int unit, List<LineSpan> pieces, CharSequence visible) {
        this.kind = kind;
        this.headings = List.copyOf(headings);
        this.info = info;
        this.unit = unit;
        this.pieces = List.copyOf(pieces);
        this.offsets = new int[pieces.size()];
        StringBuilder joined = new StringBuilder();
        for (int i = 0; i < pieces.size(); i++) {
            if (i > 0) {
                joined.append(kind == BlockKind.CODE ? '\n' : ' ');
            }
            offsets[i] = joined.length();
            for (int at = pieces.get(i).start(); at < pieces.get(i).end(); at++) {
                char c = visible.charAt(at);
                if (c != HIDDEN || kind != BlockKind.CODE) {
                    joined.append(c == HIDDEN ? ' ' : c);
                }
            }
        }
        this.text = joined.toString();
    }

    /**
     * Makes a block.
     *
     * @param headings the enclosing headings, outermost first
     * @param info the language of a code block or the title of a heading, otherwise empty
     * @param unit blocks with the same number belong together: a section, or one cell of a table
     * @param pieces in the order of the text, at least one; prose is stripped of white space at both ends of each piece
     */
    public static Block of(
            BlockKind kind, List<String> headings, String info, int unit, List<LineSpan> pieces, String source) {
        return of(kind, headings, info, unit, pieces, source, source);
    }

    /** Makes a block whose text comes from a copy of the source in which markup is hidden. */
    static Block of(
            BlockKind kind,
            List<String> headings,
            String info,
            int unit,
            List<LineSpan> pieces,
            String source,
            CharSequence visible) {
        List<LineSpan> kept = new ArrayList<>();
        for (LineSpan piece : pieces) {
            LineSpan stripped = kind == BlockKind.CODE ? piece.stripEnd(source) : piece.strip(source);
            if (kind == BlockKind.CODE || stripped.length() > 0) {
                kept.add(stripped);
            }
        }
        return new Block(kind, headings, info, unit, kept.isEmpty() ? pieces.subList(0, 1) : kept, visible);
    }

    public BlockKind kind() {
        return kind;
    }

    /** The enclosing headings, outermost first. A heading does not include itself. */
    public List<String> headings() {
        return headings;
    }

    /** The language of a code block as the author named it, or empty. */
    public String info() {
        return kind == BlockKind.HEADING ? "" : info;
    }

    /** The title of a heading as it appears in {@link #headings} of the blocks below it; otherwise empty. */
    public String title() {
        return kind == BlockKind.HEADING ? info : "";
    }

    /** Blocks with the same number belong together: a section, or one cell of a table. */
    public int unit() {
        return unit;
    }

    /** Its parts, line by line. */
    public List<LineSpan> pieces() {
        return pieces;
    }

    /** Its text; lines of prose are joined with a space, lines of code with a line feed. */
    public String text() {
        return text;
    }

    /** The first line, counted from 1. */
    public int firstLine() {
        return pieces.get(0).line();
    }

    /** The last line, counted from 1. */
    public int lastLine() {
        return pieces.get(pieces.size() - 1).line();
    }

    /** Which of its pieces a position of its text is in. */
    public int pieceAt(int index) {
        int found = Arrays.binarySearch(offsets, index);
        return found >= 0 ? found : -found - 2;
    }

    /** Where a piece starts in the text of the block. */
    public int textStart(int piece) {
        return offsets[piece];
    }

    /** Where a position of its text is in the source; a position between two pieces is the end of the first. */
    public int sourceOffset(int index) {
        int piece = pieceAt(index);
        LineSpan at = pieces.get(piece);
        return Math.min(at.end(), at.start() + index - offsets[piece]);
    }

    @Override
    public String toString() {
        return kind + " " + firstLine() + "-" + lastLine() + " " + headings + ": " + text;
    }
}
