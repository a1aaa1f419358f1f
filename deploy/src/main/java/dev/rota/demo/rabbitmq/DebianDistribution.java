package dev.rota.demo.rabbitmq;

import dev.rota.demo.ReleaseFile;
import dev.rota.demo.Site;
import dev.rota.demo.Unavailable;
import dev.rota.demo.standin.Tools;
import dev.rota.demo.standin.Units;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Debian's only release of RabbitMQ, operated by the recipe that the guide writes, which replaces the built-in one. */
final class DebianDistribution implements Distribution {
    private final Site site;
    private final Tools tools;

    DebianDistribution(Site site) {
        this.site = site;
        this.tools = new Tools(site, "rabbitmq", List.of("rabbitmq-server"));
    }

    @Override
    public String version() {
        return "3.10.8";
    }

    @Override
    public Optional<Path> recipes() {
        return Optional.of(site.repository().resolve("deploy/doc/examples").toAbsolutePath());
    }

    @Override
    public List<ReleaseFile> fetch() throws IOException, InterruptedException, Unavailable {
        tools.prepare();
        return List.of();
    }

    /** Debian's Erlang expects to be in {@code /usr}, so its actual location is set explicitly. */
    @Override
    public Path install(Node node) throws IOException {
        Path erlang = tools.tree().resolve("usr/lib/erlang");
        Path runtime;
        try (Stream<Path> found = Files.list(erlang)) {
            runtime = found.filter(p -> p.getFileName().toString().startsWith("erts-"))
                    .findFirst()
                    .orElseThrow(() -> new IOException("there is no Erlang in " + erlang))
                    .resolve("bin");
        }
        String run = tools.tree().resolve("run").toString();
        Tools.program(
                node.bin(),
                "erl",
                List.of(
                        "env",
                        "ROOTDIR=" + erlang,
                        "BINDIR=" + runtime,
                        "EMU=beam",
                        "PROGNAME=erl",
                        run,
                        runtime.resolve("erlexec").toString()));
        Tools.program(node.bin(), "epmd", List.of(run, runtime.resolve("epmd").toString()));
        new Units(site, node.home()).define(Node.SERVER, node.server().toString(), Map.of());
        return tools.tree().resolve("usr/lib/rabbitmq/bin");
    }

    @Override
    public void start(Node node) throws IOException, InterruptedException {
        new Units(site, node.home()).systemctl("start", Node.SERVER);
    }

    @Override
    public Map<String, String> agentParameters(Node node) {
        return Map.of(
                "api", node.api(),
                "authorization", Nodes.AUTHORIZATION,
                "amqp", "127.0.0.1:" + node.amqp(),
                "erlang_node", node.member(),
                "data", node.data().toString(),
                "pid", node.pidFile().toString(),
                "root", node.root().toString());
    }
}
