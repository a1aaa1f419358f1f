package dev.rota.coordinator.app.common;

import java.util.Optional;
import picocli.CommandLine.IVersionProvider;

/** Reads the program's version from its jar manifest. */
public final class ProgramVersion implements IVersionProvider {
    ProgramVersion() {}

    public static String text() {
        return Optional.ofNullable(ProgramVersion.class.getPackage().getImplementationVersion())
                .orElse("development");
    }

    @Override
    public String[] getVersion() {
        return new String[] {"rota-coordinator " + text()};
    }
}
