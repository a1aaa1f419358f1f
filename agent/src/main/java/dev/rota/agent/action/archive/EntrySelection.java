package dev.rota.agent.action.archive;

import dev.rota.archive.ArchiveEntry;
import dev.rota.archive.ArchiveEntry.Kind;
import dev.rota.archive.EntrySink;
import dev.rota.archive.RawPath;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Passes a backup's entries on, except those at or below some names. */
final class EntrySelection implements EntrySink {
    private final EntrySink sink;
    private final List<Path> omitted;

    /** The wanted hard links, by the omitted file that has their content. */
    private final Map<RawPath, List<RawPath>> orphans = new HashMap<>();

    EntrySelection(EntrySink sink, List<Path> omitted) {
        this.sink = sink;
        this.omitted = omitted;
    }

    @Override
    public void impliedDirectory(RawPath name) throws IOException {
        if (isWanted(name)) {
            sink.impliedDirectory(name);
        }
    }

    @Override
    public void accept(ArchiveEntry entry, InputStream content) throws IOException {
        if (!isWanted(entry.name())) {
            return;
        }
        if (entry.kind() == Kind.HARD_LINK && !isWanted(entry.target())) {
            orphans.computeIfAbsent(entry.target(), target -> new ArrayList<>()).add(entry.name());
        } else {
            sink.accept(entry, content);
        }
    }

    /** What must read the archive again, if the content of a wanted hard link had already gone by. */
    Optional<EntrySink> secondPass() {
        return orphans.isEmpty() ? Optional.empty() : Optional.of(this::adopt);
    }

    private void adopt(ArchiveEntry file, InputStream content) throws IOException {
        List<RawPath> names = orphans.getOrDefault(file.name(), List.of());
        for (RawPath name : names) {
            Kind kind = name.equals(names.get(0)) ? file.kind() : Kind.HARD_LINK;
            RawPath target = name.equals(names.get(0)) ? file.target() : names.get(0);
            sink.accept(
                    new ArchiveEntry(
                            kind, name, target, file.mode(), file.modified(), file.owner(), false, file.attributes()),
                    content);
        }
    }

    boolean isWanted(RawPath name) {
        return omitted.isEmpty() || omitted.stream().noneMatch(name.toPath()::startsWith);
    }
}
