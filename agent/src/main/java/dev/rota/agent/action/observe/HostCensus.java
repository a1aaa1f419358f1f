package dev.rota.agent.action.observe;

import dev.rota.internal.census.Census;
import dev.rota.internal.census.CensusItem;
import dev.rota.internal.census.CensusItem.Mark;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lists a systemd host's services, their listening ports, and its mounts. It leaves out those that come and go by themselves. */
final class HostCensus {
    private static final String PROPERTIES = "Id,UnitFileState,BusName,TriggeredBy,WantedBy,RequiredBy";
    private static final Set<String> ON_DEMAND = Set.of("", "static", "transient");

    /** Linux gives these to programs that ask for any port. */
    private static final int FIRST_EPHEMERAL_PORT = 32_768;

    private static final Pattern LISTENER = Pattern.compile(
            "^LISTEN +\\d+ +\\d+ +\\S+:(\\d{1,5}) (?:.* cgroup:\\S*?/([^/\\s]+\\.service)\\b)?", Pattern.MULTILINE);
    private static final Pattern MOUNT =
            Pattern.compile("^\\S+ \\S+ \\S+ \\S+ (\\S+) .* - (\\S+) (\\S+) ", Pattern.MULTILINE);
    private static final Pattern STORAGE =
            Pattern.compile("ext[234]|xfs|btrfs|zfs|f2fs|gfs2|ocfs2|nfs4?|cifs|smb3|ceph|lustre|virtiofs|9p|fuse\\..+");
    private static final Pattern TEMPORARY = Pattern.compile(
            "/(?:run|proc|sys|tmp|var/tmp|media|snap|home|var/lib/(?:docker|containers|containerd|kubelet|lxcfs|machines))(?:/.+)");

    private HostCensus() {}

    static Census take() throws IOException, InterruptedException {
        List<String> show = new ArrayList<>(List.of("systemctl", "show", "--property=" + PROPERTIES, "--"));
        show.addAll(SystemdUnits.list("systemctl", "running,reload"));
        String listeners = SystemdUnits.output(List.of("sh", "-c", "! command -v ss >/dev/null || exec ss -Hltne"));
        return of(SystemdUnits.output(show), listeners, mountTable());
    }

    /** The agent's unit may have a mount namespace of its own, and only root may see another process's on some hosts. */
    private static String mountTable() throws IOException {
        Path host = Path.of("/proc/1/mountinfo");
        return new String(
                Files.readAllBytes(Files.isReadable(host) ? host : Path.of("/proc/self/mountinfo")),
                StandardCharsets.UTF_8);
    }

    /** Reads the output of {@code systemctl show} and {@code ss}, and a {@code mountinfo} file. */
    static Census of(String units, String listeners, String mountTable) {
        Census services = Census.of(
                Stream.of(units.split("\n\n", -1)).flatMap(HostCensus::service).toList(), false);
        // Other listeners need not last, but one may have taken over a service's port, as Erlang's epmd does.
        Stream<CensusItem> ports = LISTENER.matcher(listeners)
                .results()
                .filter(m -> Integer.parseInt(m.group(1)) < FIRST_EPHEMERAL_PORT)
                .map(m -> services.items().containsKey("service " + m.group(2))
                        ? item("port " + m.group(1))
                        : item("port " + m.group(1)).with(Mark.VOLATILE))
                .sorted(Comparator.comparing(port -> port.is(Mark.VOLATILE)));
        List<String> automounts = MOUNT.matcher(mountTable)
                .results()
                .filter(m -> m.group(2).equals("autofs"))
                .map(m -> m.group(1) + "/")
                .toList();
        Stream<CensusItem> mounts = MOUNT.matcher(mountTable)
                .results()
                .filter(m -> STORAGE.matcher(m.group(2)).matches()
                        && !TEMPORARY.matcher(m.group(1)).matches()
                        && automounts.stream().noneMatch((m.group(1) + "/")::startsWith))
                .map(m -> item("mount " + m.group(1)));
        return services.with(Stream.of(services.stream(), ports, mounts).flatMap(items -> items));
    }

    private static Stream<CensusItem> service(String block) {
        Map<String, String> unit = new HashMap<>();
        block.lines()
                .map(line -> line.split("=", 2))
                .filter(p -> p.length == 2 && !p[1].isEmpty())
                .forEach(p -> unit.put(p[0], p[1]));
        String state = unit.getOrDefault("UnitFileState", "");
        String triggers = unit.getOrDefault("TriggeredBy", "");
        boolean boots = state.startsWith("enabled") || unit.containsKey("WantedBy") || unit.containsKey("RequiredBy");
        if (ON_DEMAND.contains(state)
                || triggers.contains(".timer")
                || triggers.contains(".path")
                || (!boots && (!triggers.isEmpty() || unit.containsKey("BusName")))) {
            return Stream.empty();
        }
        CensusItem item = item("service " + unit.get("Id"));
        return Stream.of(boots ? item : item.with(Mark.DISABLED));
    }

    private static CensusItem item(String name) {
        return new CensusItem(name, Set.of(Mark.NODE), "");
    }
}
