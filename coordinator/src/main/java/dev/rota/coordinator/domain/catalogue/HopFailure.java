package dev.rota.coordinator.domain.catalogue;

import dev.rota.contract.version.Version;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.immutables.value.Value;

/**
 * Evidence from production against a hop. It applies to every cluster of the product.
 *
 * @param rollout the rollout that saw it
 * @param nodes the nodes that failed, each with its smoke test, or "" if it did not start or was unhealthy
 * @param waivedFor the upgrades whose rollback may still keep the data
 */
@Value.Builder
public record HopFailure(
        Key hop,
        Kind kind,
        String cluster,
        String rollout,
        SortedMap<String, String> nodes,
        String cause,
        List<String> waivedFor)
        implements WithHopFailure {
    /** A hop upwards. Another build of the new release is another hop. */
    public record Key(String product, Version from, Version to, String artifactSha256) {}

    /** What failed. The names are stored in the journal. */
    public enum Kind {
        /** Old nodes, beside a new one. The data may be the cause. */
        MIXED,
        /** The old release, on data that the new one had used. */
        DATA
    }

    public String sentence() {
        return "in rollout " + rollout + ", " + hop.from()
                + (kind == Kind.MIXED ? " failed beside " : " failed on the data of ") + hop.to() + " (" + cause + ")";
    }

    /** The sentence, and the command that removes the evidence. */
    public String withRemedy() {
        return sentence() + "; if that had another cause, an admin can run 'rota rollouts dismiss-evidence " + rollout
                + " --reason TEXT'";
    }

    public HopFailure waived(String upgrade) {
        return withWaivedFor(
                Stream.concat(waivedFor.stream(), Stream.of(upgrade)).distinct().toList());
    }

    /** The command that lets the rollback of an upgrade keep the data. */
    public static String waiver(String upgrade) {
        return "rota rollouts dismiss-evidence " + upgrade + " --rollback-only --reason TEXT";
    }
}
