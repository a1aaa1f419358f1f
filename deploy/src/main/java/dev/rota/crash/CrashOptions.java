package dev.rota.crash;

import dev.rota.demo.FaultOptions;
import dev.rota.demo.UsageException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options of {@code deploy/crash.sh}. */
final class CrashOptions extends FaultOptions {
    @Option(names = "--only")
    private List<String> only = new ArrayList<>();

    /** The cells to run, in order. */
    List<Cell> cells() throws UsageException {
        List<Cell> named = new ArrayList<>();
        for (String text : only) {
            named.add(Matrix.cell(text)
                    .orElseThrow(() ->
                            new UsageException("--only must be PHASE/FAULT, such as leave/leader, with a phase from "
                                    + Matrix.PHASES + " and a fault that applies to it, not '" + text + "'")));
        }
        return select("--only", named, Matrix.quick(), Matrix.all());
    }
}
