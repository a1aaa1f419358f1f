package dev.rota.coordinator.rollout.state;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.RandomAccess;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/** The immutable history of a rollout, oldest first, with an index by node that successive states share. */
public final class StepRecords extends AbstractList<StepRecord> implements RandomAccess {
    private static final StepRecords EMPTY = new StepRecords(new StepRecord[0], TreePMap.empty());

    private final StepRecord[] all;
    private final TreePMap<String, List<StepRecord>> byNode;

    private StepRecords(StepRecord[] all, TreePMap<String, List<StepRecord>> byNode) {
        this.all = all;
        this.byNode = byNode;
    }

    /** The list itself if it is indexed, else an indexed copy. */
    public static StepRecords copyOf(List<StepRecord> records) {
        return records instanceof StepRecords indexed ? indexed : EMPTY.plus(records);
    }

    /** This history followed by more records. */
    public StepRecords plus(List<StepRecord> more) {
        if (more.isEmpty()) {
            return this;
        }
        StepRecord[] longer = Arrays.copyOf(all, all.length + more.size());
        TreePMap<String, List<StepRecord>> index = byNode;
        int next = all.length;
        for (StepRecord r : more) {
            longer[next++] = r;
            List<StepRecord> earlier = index.getOrDefault(r.node(), List.of());
            index = index.plus(
                    r.node(), Stream.concat(earlier.stream(), Stream.of(r)).toList());
        }
        return new StepRecords(longer, index);
    }

    List<StepRecord> of(String node) {
        return byNode.getOrDefault(node, List.of());
    }

    @Override
    public StepRecord get(int index) {
        return all[index];
    }

    @Override
    public int size() {
        return all.length;
    }
}
