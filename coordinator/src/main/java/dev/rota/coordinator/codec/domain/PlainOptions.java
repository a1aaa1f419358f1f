package dev.rota.coordinator.codec.domain;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.MessageOrBuilder;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import java.time.Duration;
import java.util.Objects;

/** Reads and writes {@link RolloutOptions#PLAIN} in a plan request or a journal record, which name these fields alike. */
public final class PlainOptions {
    private PlainOptions() {}

    /** The default options, with the values that the message has. */
    public static RolloutOptions read(MessageOrBuilder from) {
        RolloutOptions options = RolloutOptions.DEFAULT;
        for (RolloutOptions.Plain<?> plain : RolloutOptions.PLAIN) {
            FieldDescriptor field = field(from, plain);
            if (from.hasField(field)) {
                options = plain.set(options, decode(from.getField(field), plain.type()));
            }
        }
        return options;
    }

    public static void writeAll(RolloutOptions options, Message.Builder to) {
        RolloutOptions.PLAIN.forEach(plain -> write(plain, options, to));
    }

    /** Omits the defaults, so that a new option changes no plan id or script digest. */
    static void writeChanged(RolloutOptions options, Message.Builder to) {
        RolloutOptions.PLAIN.stream()
                .filter(plain -> !plain.get(options).equals(plain.get(RolloutOptions.DEFAULT)))
                .forEach(plain -> write(plain, options, to));
    }

    private static void write(RolloutOptions.Plain<?> plain, RolloutOptions options, Message.Builder to) {
        FieldDescriptor field = field(to, plain);
        to.setField(field, encode(plain.get(options), field));
    }

    private static Object encode(Object value, FieldDescriptor field) {
        if (!(value instanceof Duration time)) {
            return value;
        }
        if (field.getJavaType() == FieldDescriptor.JavaType.INT) {
            return (int) time.toMillis();
        }
        return time.toMillis();
    }

    private static Object decode(Object value, Class<?> type) {
        return type == Duration.class ? Duration.ofMillis(((Number) value).longValue()) : value;
    }

    private static FieldDescriptor field(MessageOrBuilder message, RolloutOptions.Plain<?> plain) {
        return Objects.requireNonNull(message.getDescriptorForType().findFieldByName(plain.field()), plain.field());
    }
}
