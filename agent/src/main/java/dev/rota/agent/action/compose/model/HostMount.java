package dev.rota.agent.action.compose.model;

import dev.rota.contract.text.Labelled;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A path of a container, and where its content is on the host. Only the engine's fields choose {@code source}.
 *
 * @param owner the service, or the container's name if it is outside the application
 */
public record HostMount(String owner, String path, Path source, boolean writable, Kind kind) {
    public enum Kind implements Labelled {
        BIND,
        VOLUME,
        /** It comes from the image, and {@code docker compose down} loses it. */
        ANONYMOUS,
        /** It is mounted only while a container uses it. */
        REMOTE
    }

    /** {@code volumes} has the named volumes, by name. */
    public static HostMount of(String owner, Container.Attachment mount, Map<String, Volume> volumes) {
        Volume volume = volumes.get(mount.volume());
        String source = mount.source();
        Kind kind;
        if (mount.volume().isEmpty()) {
            kind = Kind.BIND;
        } else if (volume == null || volume.isPlain()) {
            kind = mount.isAnonymous() ? Kind.ANONYMOUS : Kind.VOLUME;
        } else {
            kind = volume.boundDirectory().isPresent() ? Kind.VOLUME : Kind.REMOTE;
            source = volume.boundDirectory().orElse(source);
        }
        return new HostMount(owner, mount.path(), Path.of(source, mount.subpath()), mount.writable(), kind);
    }

    /** As plans and messages name it. */
    public String name() {
        return owner + ":" + path;
    }

    /** Its name in a backup. */
    public String entry() {
        return (owner + path).replace("+", "++").replace('/', '+');
    }

    public HostMount withSource(Path other) {
        return new HostMount(owner, path, other, writable, kind);
    }

    /** Its line in a backup's list of mounts. {@code ImageSafety} refuses the paths that would break it. */
    public String line() {
        return String.join("|", owner, path, source.toString(), kind.label());
    }

    /** Reads a backup's list of mounts. */
    public static List<HostMount> parse(String list) {
        return list.lines()
                .map(line -> line.split("\\|", -1))
                .filter(fields -> fields.length == 4)
                .map(fields -> new HostMount(
                        fields[0],
                        fields[1],
                        Path.of(fields[2]),
                        true,
                        Stream.of(Kind.values())
                                .filter(kind -> kind.label().equals(fields[3]))
                                .findFirst()
                                .orElse(Kind.BIND)))
                .toList();
    }
}
