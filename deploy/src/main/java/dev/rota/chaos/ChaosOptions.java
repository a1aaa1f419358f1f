package dev.rota.chaos;

import dev.rota.demo.FaultOptions;
import dev.rota.demo.UsageException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import picocli.CommandLine.Option;

/** The options of {@code deploy/chaos.sh}. */
final class ChaosOptions extends FaultOptions {
    @Option(names = "--product")
    private String product = "ejabberd";

    @Option(names = "--cases", split = ",")
    private List<String> cases = new ArrayList<>();

    /** The cases to run, shuffled unless the seed is 1. */
    List<Hazard> hazards() throws UsageException {
        if (!product.equals("ejabberd")) {
            throw new UsageException(
                    "--product must be ejabberd, not '" + product + "'; crash.sh breaks the sample product");
        }
        List<Hazard> named = new ArrayList<>();
        for (String name : cases) {
            named.add(Hazards.named(name)
                    .orElseThrow(() -> new UsageException("--cases takes a comma-separated list of "
                            + String.join(", ", Hazards.names())
                            + ", not '" + name + "'")));
        }
        List<Hazard> hazards = new ArrayList<>(select("--cases", named, Hazards.quick(), Hazards.all()));
        if (seed() != 1) {
            Collections.shuffle(hazards, new Random(seed()));
        }
        return hazards;
    }
}
