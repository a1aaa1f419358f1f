package dev.rota.coordinator.runtime.dispatch;

import java.util.regex.Pattern;

/** Keeps text that an agent sent from forging lines of the coordinator's log. */
final class LogText {
    private static final Pattern CONTROLS = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]+");
    private static final Pattern CODE = Pattern.compile("[A-Z0-9_]{1,64}");

    private LogText() {}

    static String oneLine(Object value) {
        return CONTROLS.matcher(value.toString()).replaceAll(" ");
    }

    /** A newer agent may send a code that this version does not know, so only its form is checked. */
    static String code(String code) {
        return CODE.matcher(code).matches() ? code : "(malformed code)";
    }
}
