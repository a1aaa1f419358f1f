package dev.rota.coordinator.runtime.advice.model;

/**
 * What the operator must do before a remedy.
 *
 * @param code the code of the hold, finding or requirement behind it
 * @param blocks Rota sees that it has not been done; otherwise only the operator can tell
 */
public record Precondition(String code, String task, boolean blocks) {
    public boolean is(Enum<?> other) {
        return code.equals(other.name());
    }
}
