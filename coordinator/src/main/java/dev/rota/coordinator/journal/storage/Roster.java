package dev.rota.coordinator.journal.storage;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The voting members of the journal.
 *
 * <p>Format: version (1), then length (4) and UTF-8 bytes of each text: the cluster, then name and incarnation of each member; the number
 * of members (4) precedes the first member.
 *
 * @param cluster the id created at bootstrap; empty if not known yet. A restore or recovery starts a new generation, written as
 *     {@code ORIGIN@GENERATION}
 * @param voters incarnations by name. A member that lost its data directory returns as a new incarnation and cannot
 *     vote, because it lost the entries it acknowledged
 */
public record Roster(String cluster, SortedMap<String, String> voters) {
    /** The roster before the cluster is bootstrapped. */
    public static final Roster NONE = new Roster("", new TreeMap<>());

    private static final byte VERSION = 1;
    private static final int MAX_VOTERS = 100;
    private static final Pattern GENERATION = Pattern.compile("@(\\d{1,18})$");

    public Roster {
        voters = Collections.unmodifiableSortedMap(new TreeMap<>(voters));
    }

    public boolean known() {
        return !voters.isEmpty();
    }

    /** The cluster before any restore or recovery. */
    public static String origin(String cluster) {
        return cluster.split("@", -1)[0];
    }

    /** The term at which the cluster was last restored or recovered; 0 if it never was. */
    public long generation() {
        Matcher suffix = GENERATION.matcher(cluster);
        return suffix.find() ? Long.parseLong(suffix.group(1)) : 0;
    }

    /** Whether this is a later generation of the other's cluster. */
    public boolean supersedes(Roster other) {
        return origin(cluster).equals(origin(other.cluster)) && generation() > other.generation();
    }

    /** Whether this incarnation of the member votes. */
    public boolean has(String name, String incarnation) {
        return incarnation.equals(voters.get(name));
    }

    public Roster with(String name, String incarnation) {
        SortedMap<String, String> more = new TreeMap<>(voters);
        more.put(name, incarnation);
        return new Roster(cluster, more);
    }

    public Roster without(String name) {
        SortedMap<String, String> fewer = new TreeMap<>(voters);
        fewer.remove(name);
        return new Roster(cluster, fewer);
    }

    public byte[] toBytes() {
        int size = 1 + 4 + cluster.getBytes(StandardCharsets.UTF_8).length + 4;
        for (Map.Entry<String, String> e : voters.entrySet()) {
            size += 8
                    + e.getKey().getBytes(StandardCharsets.UTF_8).length
                    + e.getValue().getBytes(StandardCharsets.UTF_8).length;
        }
        ByteBuffer out = ByteBuffer.allocate(size).put(VERSION);
        put(out, cluster);
        out.putInt(voters.size());
        voters.forEach((name, incarnation) -> {
            put(out, name);
            put(out, incarnation);
        });
        return out.array();
    }

    private static void put(ByteBuffer out, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.putInt(bytes.length).put(bytes);
    }

    public static Roster parse(ByteBuffer in) throws IOException {
        try {
            byte version = in.get();
            if (version != VERSION) {
                throw new IOException("a list of members has the format " + version + ", this version of Rota reads "
                        + VERSION + "; start the version that wrote it");
            }
            String cluster = text(in);
            SortedMap<String, String> voters = new TreeMap<>();
            int count = in.getInt();
            for (int i = 0; i < Math.min(count, MAX_VOTERS); i++) {
                voters.put(text(in), text(in));
            }
            return new Roster(cluster, voters);
        } catch (BufferUnderflowException e) {
            throw new IOException("a list of members ends too early", e);
        }
    }

    private static String text(ByteBuffer in) {
        int length = in.getInt();
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
