package dev.rota.agent.job.store;

import dev.rota.file.DurableFiles;
import dev.rota.wire.agent.v1.Revocations;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Remembers the revocations of nodes for a coordinator that is restored from an older backup. */
public final class RevokedNodes {
    private static final Logger LOG = LoggerFactory.getLogger(RevokedNodes.class);

    private RevokedNodes() {}

    /** None if the file cannot be read. The other agents remember them too. */
    public static Revocations read(Path file) {
        try {
            return Revocations.parseFrom(DurableFiles.read(file).orElse(new byte[0]));
        } catch (IOException e) {
            LOG.warn("cannot read {}: {}", file, e.toString());
            return Revocations.getDefaultInstance();
        }
    }

    /** Adds to what is remembered, because the sender may have been restored. */
    public static void add(Path file, Revocations announced) {
        Map<String, Long> before = read(file).getNodesMap();
        Map<String, Long> all = new HashMap<>(before);
        announced.getNodesMap().forEach((node, at) -> all.merge(node, at, Math::max));
        try {
            if (!all.equals(before)) {
                DurableFiles.write(
                        file, Revocations.newBuilder().putAllNodes(all).build().toByteArray());
            }
        } catch (IOException e) {
            LOG.warn("cannot write {}: {}", file, e.toString());
        }
    }
}
