package dev.rota.agent.schema;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * An SQL type as the range of values that it holds.
 *
 * @param family types of different families are unrelated
 * @param capacities one type holds all values of another if none of these is smaller
 * @param members the values of an enumeration or a set
 */
record ColumnType(String family, List<Long> capacities, Set<String> members) {
    private static final long UNLIMITED = Long.MAX_VALUE;
    private static final Pattern SIZE = Pattern.compile("\\((\\d{1,10})(?:, ?(\\d{1,10}))?\\)");
    private static final Pattern ENUMERATION = Pattern.compile("(?is)(enum|set) ?\\('(.*)'\\)");

    /** Whether a column of the new type holds every value of the old one. An unknown type holds only itself. */
    static boolean widens(String store, String before, String after) {
        ColumnType old = of(store, before);
        ColumnType fresh = of(store, after);
        return old.family.equals(fresh.family)
                && fresh.members.containsAll(old.members)
                && IntStream.range(0, old.capacities.size())
                        .allMatch(i -> fresh.capacities.get(i) >= old.capacities.get(i));
    }

    private static ColumnType of(String store, String written) {
        Matcher enumeration = ENUMERATION.matcher(written);
        if (enumeration.matches()) {
            Set<String> members = Set.copyOf(List.of(enumeration.group(2).split("', ?'", -1)));
            return new ColumnType(enumeration.group(1).toLowerCase(Locale.ROOT), List.of(), members);
        }
        String text = written.toLowerCase(Locale.ROOT);
        Matcher size = SIZE.matcher(text);
        boolean sized = size.find();
        long length = sized ? Long.parseLong(size.group(1)) : UNLIMITED;
        long scale = sized && size.group(2) != null ? Long.parseLong(size.group(2)) : 0;
        boolean unsigned = text.contains(" unsigned");
        String name =
                size.replaceFirst("").replaceAll(" (unsigned|zerofill)", "").strip();
        if (store.startsWith("sqlite")) {
            return of(affinity(name));
        }
        return switch (name) {
            case "tinyint" -> integer(8, unsigned);
            case "smallint", "int2", "smallserial" -> integer(16, unsigned);
            case "mediumint" -> integer(24, unsigned);
            case "int", "integer", "int4", "serial" -> integer(32, unsigned);
            case "bigint", "int8", "bigserial" -> integer(64, unsigned);
            case "numeric", "decimal" -> of("decimal", length - scale, sized ? scale : UNLIMITED, unsigned ? 0 : 1);
            case "real", "float", "float4" -> of("float", 32, unsigned ? 0 : 1);
            case "double", "double precision", "float8" -> of("float", 64, unsigned ? 0 : 1);
            case "char", "character" -> of("text", sized ? length : 1);
            case "varchar", "character varying" -> of("text", length);
            case "text" -> of("text", store.startsWith("postgres") ? UNLIMITED : (1L << 16) - 1);
            case "tinytext" -> of("text", (1L << 8) - 1);
            case "mediumtext" -> of("text", (1L << 24) - 1);
            case "longtext" -> of("text", (1L << 32) - 1);
            case "varbinary", "bytea" -> of("binary", length);
            case "tinyblob" -> of("binary", (1L << 8) - 1);
            case "blob" -> of("binary", (1L << 16) - 1);
            case "mediumblob" -> of("binary", (1L << 24) - 1);
            case "longblob" -> of("binary", (1L << 32) - 1);
            case "datetime",
                    "timestamp",
                    "time",
                    "timestamp without time zone",
                    "timestamp with time zone",
                    "time without time zone" -> of(name, sized ? length : store.startsWith("postgres") ? 6 : 0);
            default -> of(text);
        };
    }

    /** SQLite ignores lengths, and derives one of five affinities from the name. */
    private static String affinity(String name) {
        if (name.contains("int")) {
            return "integer";
        } else if (name.matches(".*(char|clob|text).*")) {
            return "text";
        } else if (name.isEmpty() || name.contains("blob")) {
            return "blob";
        }
        return name.matches(".*(real|floa|doub).*") ? "real" : "numeric";
    }

    /** The bits for positive and for negative values. MySQL's display width does not limit them. */
    private static ColumnType integer(int bits, boolean unsigned) {
        return unsigned ? of("integer", bits, 0) : of("integer", bits - 1L, bits - 1L);
    }

    private static ColumnType of(String family, long... capacities) {
        return new ColumnType(family, Arrays.stream(capacities).boxed().toList(), Set.of());
    }
}
