package dev.rota.demo.etcd;

import dev.rota.demo.Http;
import dev.rota.demo.LoadFigures;
import dev.rota.demo.Processes;
import dev.rota.demo.Product;
import dev.rota.demo.ReleaseFile;
import dev.rota.demo.ServingMonitor;
import dev.rota.demo.Site;
import dev.rota.demo.Unavailable;
import dev.rota.demo.Until;
import dev.rota.demo.standin.CondaEnvironment;
import dev.rota.demo.standin.ReleaseTree;
import dev.rota.demo.standin.Tools;
import dev.rota.load.Tally;
import dev.rota.load.etcd.EtcdLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A real etcd cluster: conda-forge's 3.3, to be upgraded to Debian's 3.4. */
public final class EtcdProduct implements Product {
    private static final String INSTALLED = "3.3.15";
    private static final String TARGET = "3.4.23";
    private static final List<String> PROGRAMS = List.of("etcd", "etcdctl");
    private static final Duration START_WITHIN = Duration.ofMinutes(1);
    public static final List<String> TARGETS = List.of(TARGET);
    public static final List<String> PHASES = List.of("start");

    private final Site site;
    private final List<Member> members;
    private List<ReleaseFile> releases = List.of();
    private Optional<EtcdLoad> load = Optional.empty();
    private Optional<ServingMonitor> watch = Optional.empty();
    private Map<String, Object> extras = Map.of();

    public EtcdProduct(Site site) {
        this.site = site;
        this.members = IntStream.rangeClosed(1, site.nodeCount())
                .mapToObj(number -> new Member(site, number))
                .toList();
    }

    public Member member(String name) {
        return members.get(nodes().indexOf(name));
    }

    @Override
    public String name() {
        return "etcd";
    }

    @Override
    public String cluster() {
        return "store";
    }

    @Override
    public List<String> nodes() {
        return members.stream().map(Member::name).toList();
    }

    @Override
    public String installedVersion() {
        return INSTALLED;
    }

    @Override
    public String defaultTarget() {
        return TARGET;
    }

    @Override
    public void prepare() throws IOException, InterruptedException, Unavailable {
        CondaEnvironment conda = new CondaEnvironment(site, "etcd", INSTALLED);
        conda.prepare();
        Tools debian = new Tools(site, "etcd", List.of("etcd-server", "etcd-client"));
        debian.prepare();
        ReleaseTree installed = new ReleaseTree(INSTALLED, conda.prefix().resolve("bin"), PROGRAMS);
        for (Member member : members) {
            installed.install(site, member.root());
            member.configure(members);
        }
        releases = List.of(
                new ReleaseTree(TARGET, debian.tree().resolve("usr/bin"), PROGRAMS).pack(site, "etcd-v" + TARGET));
    }

    @Override
    public List<ReleaseFile> releases() {
        return releases;
    }

    @Override
    public void startCluster() throws IOException, InterruptedException {
        for (Member member : members) {
            member.start();
        }
        for (Member member : members) {
            Until.holds(member.name() + " is healthy", START_WITHIN, () -> healthy(member));
        }
    }

    @Override
    public Map<String, String> agentParameters(String node) {
        return member(node).agentParameters();
    }

    @Override
    public void kill(String node) {
        member(node).process().ifPresent(Processes::killNow);
    }

    @Override
    public void startLoad() throws IOException, InterruptedException {
        watch = Optional.of(new ServingMonitor(() -> Optional.of(
                members.stream().filter(Member::listens).map(Member::name).collect(Collectors.toSet()))));
        load = Optional.of(new EtcdLoad(members.stream().map(Member::gateway).toList()));
        load.get().start();
    }

    @Override
    public LoadFigures stopLoad() throws InterruptedException {
        try (ServingMonitor majority = watch.orElseThrow();
                EtcdLoad writes = load.orElseThrow()) {
            Tally tally = writes.stop();
            extras = Map.of("fewestMembersUp", (long) majority.fewest().size());
            return LoadFigures.of(tally, writes.lost());
        }
    }

    @Override
    public void injectFault(String phase, String node, String target) throws IOException {
        if (!PHASES.contains(phase)) {
            throw new IllegalArgumentException("etcd cannot be made to fail in " + phase);
        }
        Files.writeString(member(node).fault(), target);
    }

    @Override
    public void heal() throws IOException {
        for (Member member : members) {
            Files.deleteIfExists(member.fault());
        }
    }

    @Override
    public String healCommand() {
        return members.stream().map(m -> m.fault().toString()).collect(Collectors.joining(" ", "rm -f ", ""));
    }

    @Override
    public List<String> describeNodes() throws InterruptedException {
        List<String> lines = new ArrayList<>();
        for (Member member : members) {
            lines.add(member.name() + ": "
                    + Http.get(member.gateway().url() + "/version").orElse("does not answer"));
        }
        return lines;
    }

    @Override
    public List<String> verify(Map<String, String> versions) throws InterruptedException {
        List<String> wrong = new ArrayList<>();
        for (Member member : members) {
            String version = member.status("version");
            if (!version.equals(versions.get(member.name()))) {
                wrong.add(member.name() + ": expected version " + versions.get(member.name()) + ", found: " + version);
            } else if (!healthy(member)) {
                wrong.add(member.name() + " is not healthy");
            }
        }
        return wrong;
    }

    @Override
    public Map<String, Object> reportExtras() {
        return extras;
    }

    @Override
    public void shutDown() {
        load.ifPresent(EtcdLoad::close);
        watch.ifPresent(ServingMonitor::close);
        nodes().forEach(this::kill);
    }

    private static boolean healthy(Member member) throws InterruptedException {
        return Http.get(member.gateway().url() + "/health")
                .filter(answer -> answer.contains("\"true\""))
                .isPresent();
    }
}
