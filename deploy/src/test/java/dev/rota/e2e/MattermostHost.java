package dev.rota.e2e;

import dev.rota.demo.LoadFigures;
import dev.rota.demo.Product;
import dev.rota.demo.ReleaseFile;
import dev.rota.demo.Site;
import dev.rota.demo.SystemdHosts;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One Mattermost server, real or stand-in, with its PostgreSQL on a systemd host. It has no load; tests cause faults with {@link #sh}. */
final class MattermostHost implements Product {
    private static final String HOST = "n1";

    /** The old and the new release, as archives in the vendor's layout and under its file names. */
    interface Archives {
        List<ReleaseFile> get(Site site) throws IOException;
    }

    private final Site site;
    private final Archives archives;
    private final boolean packaged;
    private final SystemdHosts hosts;
    private final List<ReleaseFile> releases = new ArrayList<>();
    private boolean enterprise;
    private String testToken = "";

    MattermostHost(Site site, Archives archives, boolean packaged) {
        this.site = site;
        this.archives = archives;
        this.packaged = packaged;
        this.hosts = new SystemdHosts(site, List.of(HOST));
    }

    /** Runs a script that must succeed, with the functions of {@code mattermost/fixture.sh}. */
    String sh(String script, String... arguments) throws IOException, InterruptedException {
        return hosts.sh(HOST, ". /opt/rota/deploy/src/test/resources/mattermost/fixture.sh; " + script, arguments);
    }

    @Override
    public void prepare() throws IOException, InterruptedException, Unavailable {
        hosts.up("bookworm-mattermost", false);
        testToken = sh("echo $test_token");
        for (ReleaseFile release : archives.get(site)) {
            enterprise = !String.valueOf(release.artifact().getFileName()).contains("-team-");
            Path file = Files.copy(release.artifact(), hosts.shared().resolve(release.version() + ".tar.gz"));
            if (packaged) {
                sh("build_package $1", release.version());
                file = file.resolveSibling(release.version() + ".deb");
            }
            releases.add(ReleaseFile.of(release.version(), file));
        }
    }

    @Override
    public void startCluster() throws IOException, InterruptedException {
        sh("set_up /shared/" + releases.get(0).artifact().getFileName());
    }

    /** An operator who installed with apt has no file of the old release. */
    @Override
    public List<ReleaseFile> releases() {
        return List.copyOf(releases.subList(packaged ? 1 : 0, 2));
    }

    @Override
    public Map<String, String> agentParameters(String node) {
        return Map.of(
                "database_name",
                "host=localhost user=mmuser dbname=mattermost",
                "enterprise",
                String.valueOf(enterprise),
                "test_token",
                testToken);
    }

    @Override
    public List<String> verify(Map<String, String> versions) throws InterruptedException {
        String answer = query("api 'config/client?format=old'");
        return answer.contains('"' + versions.getOrDefault(HOST, "none") + '"') ? List.of() : List.of(answer);
    }

    @Override
    public List<String> describeNodes() throws InterruptedException {
        return List.of(query("journalctl --unit mattermost --lines 10"));
    }

    private String query(String script) throws InterruptedException {
        try {
            return sh(script);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String name() {
        return "mattermost";
    }

    @Override
    public String cluster() {
        return "talk";
    }

    @Override
    public List<String> nodes() {
        return List.of(HOST);
    }

    @Override
    public String installedVersion() {
        return releases.get(0).version();
    }

    @Override
    public String defaultTarget() {
        return releases.get(1).version();
    }

    @Override
    public Optional<SystemdHosts> systemdHosts() {
        return Optional.of(hosts);
    }

    @Override
    public Map<String, Object> reportExtras() {
        return Map.of();
    }

    @Override
    public void startLoad() {
        throw new UnsupportedOperationException("this fixture has no load");
    }

    @Override
    public LoadFigures stopLoad() {
        throw new UnsupportedOperationException("this fixture has no load");
    }

    @Override
    public void injectFault(String phase, String node, String target) {
        throw new UnsupportedOperationException("this fixture has no named faults");
    }

    @Override
    public void heal() {
        throw new UnsupportedOperationException("this fixture has no named faults");
    }

    @Override
    public String healCommand() {
        throw new UnsupportedOperationException("this fixture has no named faults");
    }

    @Override
    public void shutDown() {
        hosts.close();
    }
}
