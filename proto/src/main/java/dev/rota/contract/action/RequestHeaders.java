package dev.rota.contract.action;

import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The rules for the headers of a recipe's HTTP request. */
public final class RequestHeaders {
    private RequestHeaders() {}

    /** Why a header cannot be sent with this body. The message never contains the value, which may be a secret. */
    public static Optional<String> problem(String name, String value, Optional<String> body) {
        String prefix = "header '" + name + "' cannot be sent: ";
        if (value.strip().chars().anyMatch(c -> c != '\t' && Character.isISOControl(c))) {
            return Optional.of(prefix + "its value contains a line break or a control character");
        }
        int length = body.orElse("").getBytes(StandardCharsets.UTF_8).length;
        if (name.equalsIgnoreCase("Content-Length") && !value.strip().equals(String.valueOf(length))) {
            return Optional.of(prefix + "the body has " + length + " bytes; remove the header");
        }
        if (name.equalsIgnoreCase("Transfer-Encoding")
                && (body.isEmpty() || !value.strip().equalsIgnoreCase("chunked"))) {
            return Optional.of(prefix + "only 'chunked' with a body is supported; remove the header");
        }
        return Optional.empty();
    }
}
