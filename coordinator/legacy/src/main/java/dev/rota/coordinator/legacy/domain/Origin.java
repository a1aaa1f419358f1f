package dev.rota.coordinator.legacy.domain;

/** Frozen copy of {@code domain.Origin} as of journal format 6. */
public record Origin(String calendar, String uid, String instance) {
    public boolean known() {
        return !uid.isEmpty();
    }
}
