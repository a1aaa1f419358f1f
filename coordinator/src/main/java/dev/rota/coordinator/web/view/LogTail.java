package dev.rota.coordinator.web.view;

import com.google.common.base.Ascii;
import com.google.common.collect.Lists;
import dev.rota.wire.operator.v1.LogChunk;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;

/** Keeps the last lines of a rollout's output. */
public final class LogTail {
    private static final int MAX_LINES = 200;
    private static final int MAX_LINE_CHARS = 1_000;

    private final Deque<LogChunk> chunks = new ArrayDeque<>();

    /** A line with its time, node and phase. */
    public record Line(String source, String text) {
        public String plain() {
            return source + " " + text;
        }
    }

    public void add(LogChunk chunk) {
        chunks.add(chunk);
        if (chunks.size() > MAX_LINES) {
            chunks.remove();
        }
    }

    /** Oldest first. */
    public List<Line> lines() {
        Deque<Line> tail = new ArrayDeque<>();
        for (Iterator<LogChunk> newest = chunks.descendingIterator(); newest.hasNext() && tail.size() < MAX_LINES; ) {
            Lists.reverse(lines(newest.next())).stream()
                    .limit((long) MAX_LINES - tail.size())
                    .toList()
                    .forEach(line ->
                            tail.addFirst(new Line(line.source(), Ascii.truncate(line.text(), MAX_LINE_CHARS, " …"))));
        }
        return List.copyOf(tail);
    }

    public static List<Line> lines(LogChunk chunk) {
        String source = Formats.clock(chunk.getAt()) + " " + chunk.getNode() + " " + chunk.getPhase()
                + (chunk.getAttempt() > 1 ? " #" + chunk.getAttempt() : "");
        return chunk.getText()
                .lines()
                .map(text -> new Line(source, Formats.plain(text)))
                .toList();
    }
}
