package dev.rota.coordinator.sim.operator;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Message;
import dev.rota.coordinator.codec.JournalState;
import dev.rota.coordinator.codec.RecordedHistory;
import dev.rota.coordinator.sim.CommittedLog;
import dev.rota.wire.journal.v1.SnapshotRecord;
import dev.rota.wire.journal.v1.StateRecord;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.zip.InflaterInputStream;

/**
 * Writes journals of the operator simulation into the working directory, for {@code deploy/release.sh}. It keeps only as many as cover
 * every kind of entry, and every field and enum value of the final states.
 */
public final class HistoryRecorder {
    private static final int SEEDS = 15;

    /** The parts are the final snapshot, then the records. */
    private record History(String name, List<byte[]> parts, Set<String> features) {}

    private HistoryRecorder() {}

    public static void main(String[] args) throws IOException {
        List<History> left = new ArrayList<>();
        for (long seed = 1; seed <= SEEDS; seed++) {
            left.add(history("plain", Session.generate(seed).sequence()));
            left.add(history("compose", Session.generateCompose(seed).sequence()));
            left.add(history("policy", Session.generatePolicy(seed).sequence()));
            for (Trait trait : List.of(Trait.ROLES, Trait.SHARDS, Trait.SHARED_HOSTS)) {
                left.add(history(trait.label(), Session.generate(seed, trait).sequence()));
            }
        }
        while (!left.isEmpty()) {
            History best = Collections.max(
                    left, Comparator.comparingInt(h -> h.features().size()));
            try (DataOutputStream out = new DataOutputStream(Files.newOutputStream(Path.of(best.name())))) {
                for (byte[] part : best.parts()) {
                    out.writeInt(part.length);
                    out.write(part);
                }
            }
            Set<String> covered = Set.copyOf(best.features());
            System.out.println(best.name() + " adds " + covered);
            left.forEach(h -> h.features().removeAll(covered));
            left.removeIf(h -> h.features().isEmpty());
        }
    }

    private static History history(String kind, Sequence sequence) throws IOException {
        List<OperatorWorld> worlds = new ArrayList<>();
        Session.Result result = Session.run(
                sequence.seed(),
                sequence.traits(),
                session -> {
                    worlds.add(session.world());
                    sequence.lines().forEach(session::run);
                },
                false);
        assertThat(result.detail()).isEmpty();
        List<byte[]> parts = new ArrayList<>(CommittedLog.of(worlds.get(0)));
        JournalState end = RecordedHistory.replay(parts);
        assertThat(end.state()).isEqualTo(worlds.get(0).committed());

        Set<String> features = new HashSet<>(Set.of(kind));
        parts.stream()
                .flatMap(part -> JournalState.cause(part).stream())
                .forEach(entry -> features.add(entry.getClass().getName()));
        parts.add(0, end.snapshot());
        try (InputStream content = new InflaterInputStream(
                SnapshotRecord.parseFrom(parts.get(0)).getContent().newInput())) {
            addFields(StateRecord.parseFrom(content), features);
        }
        return new History(kind + "-" + sequence.seed(), parts, features);
    }

    private static void addFields(Object value, Set<String> features) {
        if (value instanceof Message message) {
            message.getAllFields().forEach((field, inner) -> {
                features.add(field.getFullName());
                addFields(inner, features);
            });
        } else if (value instanceof List<?> list) {
            list.forEach(item -> addFields(item, features));
        } else if (value instanceof EnumValueDescriptor constant) {
            features.add(constant.getFullName());
        }
    }
}
