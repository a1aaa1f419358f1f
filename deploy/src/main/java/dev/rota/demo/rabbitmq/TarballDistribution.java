package dev.rota.demo.rabbitmq;

import dev.rota.demo.ReleaseFile;
import dev.rota.demo.Site;
import dev.rota.demo.Unavailable;
import dev.rota.demo.standin.CondaEnvironment;
import dev.rota.demo.standin.ReleaseTree;
import dev.rota.demo.standin.Tools;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Two releases from conda-forge in the layout of RabbitMQ's generic Unix tarball, on one Erlang, operated by the built-in recipe. */
final class TarballDistribution implements Distribution {
    static final String TARGET = "3.13.7";
    static final String INSTALLED = "3.12.13";

    private final Site site;
    private final String from;
    private final String to;
    private final CondaEnvironment installed;
    private final CondaEnvironment target;

    TarballDistribution(Site site, String from, String to) {
        this.site = site;
        this.from = from;
        this.to = to;
        this.installed = new CondaEnvironment(site, "rabbitmq-server", from);
        this.target = new CondaEnvironment(site, "rabbitmq-server", to);
    }

    @Override
    public String version() {
        return from;
    }

    @Override
    public Optional<Path> recipes() {
        return Optional.empty();
    }

    @Override
    public List<ReleaseFile> fetch() throws IOException, InterruptedException, Unavailable {
        installed.prepare();
        target.prepare();
        return List.of(tree(to, target).pack(site, "rabbitmq_server-" + to));
    }

    @Override
    public Path install(Node node) throws IOException, InterruptedException {
        for (String program : List.of("erl", "escript", "epmd")) {
            Tools.program(
                    node.bin(),
                    program,
                    List.of(installed.prefix().resolve("bin").resolve(program).toString()));
        }
        tree(from, installed).install(site, node.root());
        return node.root().resolve("current/sbin");
    }

    @Override
    public void start(Node node) throws IOException {
        site.processes().start(node.name(), List.of(node.server().toString()), Map.of(), node.home());
    }

    @Override
    public Map<String, String> agentParameters(Node node) {
        return Map.of(
                "root", node.root().toString(),
                "command", node.server().toString(),
                "pid", node.pidFile().toString(),
                "log", site.directory().resolve("log/" + node.name() + ".log").toString());
    }

    private static ReleaseTree tree(String version, CondaEnvironment environment) {
        return new ReleaseTree(
                version, environment.prefix().resolve("lib/rabbitmq"), List.of("escript", "plugins", "sbin"));
    }
}
