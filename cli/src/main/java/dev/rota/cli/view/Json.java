package dev.rota.cli.view;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageOrBuilder;
import com.google.protobuf.StringValue;
import com.google.protobuf.util.JsonFormat;
import java.util.List;
import java.util.stream.Collectors;

/** Renders wire messages as canonical protobuf JSON, including fields with default values. */
public final class Json {
    private static final JsonFormat.Printer DOCUMENT = JsonFormat.printer().alwaysPrintFieldsWithNoPresence();
    private static final JsonFormat.Printer LINE = DOCUMENT.omittingInsignificantWhitespace();

    private Json() {}

    /** One indented document, ended by a line feed. */
    public static String document(MessageOrBuilder message) {
        return print(DOCUMENT, message);
    }

    /** One document on one line, ended by a line feed. */
    public static String line(MessageOrBuilder message) {
        return print(LINE, message);
    }

    /** Adds the field {@code changed} to a document or line. */
    public static String withChanged(String json, boolean changed) {
        return (json.startsWith("{\n") ? "{\n  \"changed\": " : "{\"changed\":")
                + changed
                + (json.startsWith("{}") ? "" : ",")
                + json.substring(1);
    }

    /** A failure on one line, so that it is valid both alone and after other lines. */
    public static String error(String code, int exitCode, String message, List<String> hints) {
        return "{\"error\":{\"code\":" + quoted(code) + ",\"exitCode\":" + exitCode + ",\"message\":" + quoted(message)
                + ",\"hints\":[" + hints.stream().map(Json::quoted).collect(Collectors.joining(",")) + "]}}\n";
    }

    private static String quoted(String text) {
        return line(StringValue.of(text)).strip();
    }

    private static String print(JsonFormat.Printer printer, MessageOrBuilder message) {
        try {
            return printer.print(message) + "\n";
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("message of the coordinator has no JSON form", e);
        }
    }
}
