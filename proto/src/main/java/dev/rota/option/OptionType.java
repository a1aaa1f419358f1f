package dev.rota.option;

import dev.rota.contract.yaml.Units;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.CreatePlanRequestOrBuilder;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Converts between the text of an option and the fields of a request.
 *
 * @param label stands for the value in the help
 * @param choices the values that a shell completes
 * @param reader is called only if one of the fields is set
 */
record OptionType(
        Syntax syntax,
        String label,
        List<String> choices,
        List<RequestField> fields,
        Function<CreatePlanRequestOrBuilder, List<String>> reader,
        BiConsumer<CreatePlanRequest.Builder, Given> writer) {
    /** Keeps milliseconds within the 32 bits of a field. */
    static final Duration LONGEST = Duration.ofHours(24);

    private static final int MAX_BOUND = 10_000;

    /** A flag without a value. It can be negated if its field is {@code optional}. */
    static OptionType flag(String path) {
        boolean negatable = RequestField.of(path).field().hasPresence();
        return simple(negatable ? Syntax.NEGATABLE_FLAG : Syntax.FLAG, path, "", Given::bool);
    }

    static OptionType text(String path, String label) {
        return simple(Syntax.VALUE, path, label, Given::text);
    }

    static OptionType window(String path) {
        return simple(Syntax.VALUE_OR_ANY, path, "NAME", Given::text);
    }

    static OptionType number(String path, int min, int max) {
        return simple(Syntax.VALUE, path, "N", given -> given.number(min, max));
    }

    static OptionType names(String path, String label, int max) {
        return simple(Syntax.LIST, path, label, given -> given.distinctNames(max));
    }

    static OptionType choice(String path, String label, String... words) {
        OptionType type = simple(Syntax.VALUE, path, label, given -> given.oneOf(List.of(words)));
        return new OptionType(Syntax.VALUE, label, List.of(words), type.fields, type.reader, type.writer);
    }

    /** A boolean field that one word sets. */
    static OptionType keyword(String path, String word) {
        List<String> words = List.of(word);
        OptionType type =
                simple(Syntax.VALUE, path, word, given -> given.oneOf(words).equals(word));
        return new OptionType(Syntax.VALUE, word, words, type.fields, request -> words, type.writer);
    }

    static OptionType time(String path) {
        return time(path, Duration.ZERO, LONGEST);
    }

    static OptionType time(String path, Duration min, Duration max) {
        RequestField field = RequestField.of(path);
        return new OptionType(
                Syntax.VALUE,
                "TIME",
                List.of(),
                List.of(field),
                request -> List.of(Units.format(Duration.ofMillis(Integer.toUnsignedLong((int) field.get(request))))),
                (request, given) -> field.set(request, given.millis(min, max)));
    }

    /** A number of nodes, or a percentage, which has a field of its own and takes precedence. */
    static OptionType bound(String path) {
        RequestField count = RequestField.of(path);
        RequestField percent = RequestField.of(path + "_percent");
        return new OptionType(
                Syntax.VALUE,
                "N|N%",
                List.of(),
                List.of(count, percent),
                request ->
                        percent.isSet(request) ? List.of(percent.texts(request).get(0) + "%") : count.texts(request),
                (request, given) -> {
                    if (!given.text().matches("\\d{1,6}%?")) {
                        throw given.malformed("is neither a number of nodes nor a percentage such as 30%");
                    }
                    int number = Integer.parseInt(given.text().replace("%", ""));
                    if (!given.text().endsWith("%")) {
                        given.require(number >= 1, "must be at least 1");
                        count.set(request, given.number(1, MAX_BOUND));
                    } else if (number >= 1 && number <= 100) {
                        count.set(request, 1);
                        percent.set(request, number);
                    } else {
                        throw given.malformed("is not between 1% and 100%");
                    }
                });
    }

    /** A number of nodes, or their names. */
    static OptionType countOrNames(String countPath, String namesPath, int max) {
        RequestField count = RequestField.of(countPath);
        RequestField names = RequestField.of(namesPath);
        return new OptionType(
                Syntax.LIST,
                "N|NODE",
                List.of(),
                List.of(count, names),
                request -> (count.isSet(request) ? count : names).texts(request),
                (request, given) -> {
                    if (given.items().size() == 1 && given.text().matches("\\d{1,6}")) {
                        count.set(request, given.number(1, max));
                    } else {
                        names.set(request, given.distinctNames(max));
                    }
                });
    }

    /** A number whose field cannot tell 0 from no value, so that a second field does. */
    static OptionType numberOrNone(String path, String nonePath, int max) {
        RequestField number = RequestField.of(path);
        RequestField none = RequestField.of(nonePath);
        return new OptionType(Syntax.VALUE, "N", List.of(), List.of(number, none), number::texts, (request, given) -> {
            int value = given.number(0, max);
            number.set(request, value);
            none.set(request, value == 0);
        });
    }

    static OptionType assumptions() {
        return new OptionType(
                Syntax.MAP,
                "NAME=VALUE",
                List.of(),
                List.of(RequestField.of("assume")),
                request -> Syntax.pairs(new TreeMap<>(request.getAssumeMap())),
                (request, given) -> {
                    for (String item : given.items()) {
                        String[] pair = item.split("=", 2);
                        given.require(
                                pair.length == 2 && Stream.of(pair).noneMatch(String::isBlank),
                                "has an empty name or value in '" + item + "'");
                        request.putAssume(pair[0], pair[1]);
                    }
                });
    }

    private static OptionType simple(Syntax syntax, String path, String label, Function<Given, Object> parser) {
        RequestField field = RequestField.of(path);
        return new OptionType(
                syntax,
                label,
                List.of(),
                List.of(field),
                field::texts,
                (request, given) -> field.set(request, parser.apply(given)));
    }
}
