package dev.rota.option;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.MessageOrBuilder;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** A field of {@link CreatePlanRequest}, or of the message in its field {@code parent}. */
record RequestField(Optional<FieldDescriptor> parent, FieldDescriptor field) {
    /** The path is {@code name} or {@code parent.name}. */
    static RequestField of(String path) {
        Descriptor request = CreatePlanRequest.getDescriptor();
        int dot = path.indexOf('.');
        Optional<FieldDescriptor> parent =
                dot < 0 ? Optional.empty() : Optional.of(request.findFieldByName(path.substring(0, dot)));
        Descriptor owner = parent.map(FieldDescriptor::getMessageType).orElse(request);
        return new RequestField(parent, Objects.requireNonNull(owner.findFieldByName(path.substring(dot + 1)), path));
    }

    boolean isSet(MessageOrBuilder request) {
        MessageOrBuilder owner = owner(request);
        return field.isRepeated() ? owner.getRepeatedFieldCount(field) > 0 : owner.hasField(field);
    }

    Object get(MessageOrBuilder request) {
        return owner(request).getField(field);
    }

    /** The value as text, or that of each item. Numbers are unsigned. */
    List<String> texts(MessageOrBuilder request) {
        Object value = get(request);
        if (value instanceof List<?> items) {
            return items.stream().map(String::valueOf).toList();
        }
        return List.of(value instanceof Integer number ? Integer.toUnsignedString(number) : value.toString());
    }

    void set(Message.Builder request, Object value) {
        parent.map(request::getFieldBuilder).orElse(request).setField(field, value);
    }

    private MessageOrBuilder owner(MessageOrBuilder request) {
        return parent.map(p -> (MessageOrBuilder) request.getField(p)).orElse(request);
    }
}
