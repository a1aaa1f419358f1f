package dev.rota.coordinator.legacy.contract;

import java.util.Arrays;
import java.util.Optional;

public enum Phase {
    STAGE("stage"),
    CHECK("check"),
    ANNOUNCE("announce"),
    BACKUP("backup"),
    DRAIN("drain"),
    LEAVE("leave"),
    STOP("stop"),
    INSTALL("install"),
    MIGRATE("migrate"),
    RESTORE("restore"),
    RELOAD("reload"),
    START("start"),
    JOIN("join"),
    VERIFY("verify"),
    UNDRAIN("undrain"),
    CLEANUP("cleanup"),
    EXPAND("expand"),
    CONTRACT("contract");

    private final String label;

    Phase(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }

    public boolean runsSql() {
        return this == EXPAND || this == CONTRACT;
    }

    public static Optional<Phase> of(String label) {
        return Arrays.stream(values()).filter(p -> p.label.equals(label)).findFirst();
    }
}
