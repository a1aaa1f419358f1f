package dev.rota.coordinator.service.audit;

import com.google.common.base.CaseFormat;
import com.google.common.base.Utf8;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Describes any request in one bounded line, without secrets or file contents. */
final class RequestSummary {
    private static final int MAX_SUMMARY = 1_500;
    private static final int MAX_VALUE = 500;

    /** URLs and headers may carry credentials. */
    private static final Pattern CONFIDENTIAL =
            Pattern.compile("token|secret|password|passphrase|credential|key|certificate|csr|pem|content|url|headers");

    /** A join token that was given where an id or a name belongs. */
    private static final Pattern JOIN_TOKEN = Pattern.compile("rota_[0-9a-f]{16,}");

    private final StringBuilder text = new StringBuilder();

    private RequestSummary() {}

    /** The fields that are set, as {@code name=value}. */
    static String of(Message request) {
        RequestSummary summary = new RequestSummary();
        summary.fields("", request);
        return clean(summary.text.toString().strip(), MAX_SUMMARY);
    }

    /** The method in lower case, such as apply-plan. A control is named for what it does, such as abort-rollout. */
    static String action(String method, @Nullable Message request) {
        String action = CaseFormat.UPPER_CAMEL.to(CaseFormat.LOWER_HYPHEN, method);
        FieldDescriptor control =
                request == null ? null : request.getDescriptorForType().findFieldByName("control");
        return request != null && control != null && request.getField(control) instanceof EnumValueDescriptor value
                ? action.replace("control", label(value))
                : action;
    }

    /** A text cut to {@code limit} bytes, without join tokens, that cannot forge a line or control a terminal. */
    static String clean(String raw, int limit) {
        String text = JOIN_TOKEN.matcher(raw).replaceAll("[hidden]");
        StringBuilder clean = new StringBuilder();
        int bytes = 0;
        for (int c : text.codePoints().limit(limit + 1L).toArray()) {
            String shown = printable(c) ? Character.toString(c) : " ";
            bytes += Utf8.encodedLength(shown);
            if (bytes > limit) {
                return clean + "...";
            }
            clean.append(shown);
        }
        return clean.toString();
    }

    private static boolean printable(int c) {
        int type = Character.getType(c);
        return type != Character.CONTROL
                && type != Character.FORMAT
                && type != Character.SURROGATE
                && type != Character.LINE_SEPARATOR
                && type != Character.PARAGRAPH_SEPARATOR;
    }

    private void fields(String prefix, Message message) {
        message.getAllFields().forEach((field, value) -> {
            String name = field.getName();
            if (name.equals("request_id")) {
                return;
            }
            if (CONFIDENTIAL.matcher(name).find()) {
                append(prefix + name, "[hidden]");
            } else if (value instanceof List<?> values) {
                values.stream().takeWhile(v -> text.length() <= MAX_SUMMARY).forEach(v -> {
                    if (field.isMapField() && v instanceof Message entry) {
                        mapEntry(prefix + name, entry);
                    } else {
                        value(prefix + name, v);
                    }
                });
            } else {
                value(prefix + name, value);
            }
        });
    }

    private void mapEntry(String name, Message entry) {
        List<FieldDescriptor> parts = entry.getDescriptorForType().getFields();
        String key = clean(entry.getField(parts.get(0)).toString(), MAX_VALUE);
        boolean hidden = CONFIDENTIAL.matcher(key.toLowerCase(Locale.ROOT)).find();
        value(name + "." + key, hidden ? "[hidden]" : entry.getField(parts.get(1)));
    }

    private void value(String name, Object value) {
        if (value instanceof Timestamp time && Math.abs((double) time.getSeconds()) < Integer.MAX_VALUE * 100.0) {
            append(name, Instant.ofEpochSecond(time.getSeconds()).toString());
        } else if (value instanceof Message nested) {
            if (nested.getAllFields().isEmpty()) {
                append(name, "{}");
            }
            fields(name.equals("header") ? "" : name + ".", nested);
        } else if (value instanceof ByteString bytes) {
            append(name, "[" + bytes.size() + " bytes]");
        } else if (value instanceof EnumValueDescriptor constant) {
            append(name, label(constant));
        } else {
            String plain = clean(value.toString(), MAX_VALUE);
            boolean quoted = plain.contains(" ") || plain.contains("\"");
            append(name, quoted ? '"' + plain.replace("\\", "\\\\").replace("\"", "\\\"") + '"' : plain);
        }
    }

    private void append(String name, String value) {
        text.append(' ').append(name).append('=').append(value);
    }

    private static String label(EnumValueDescriptor constant) {
        String prefix = CaseFormat.UPPER_CAMEL.to(
                CaseFormat.UPPER_UNDERSCORE, constant.getType().getName());
        return CaseFormat.UPPER_UNDERSCORE.to(
                CaseFormat.LOWER_HYPHEN, constant.getName().replace(prefix + "_", ""));
    }
}
