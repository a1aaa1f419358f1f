package dev.rota.demo.seafile;

import dev.rota.demo.Site;
import dev.rota.demo.standin.Host;
import dev.rota.demo.standin.MariaDb;
import dev.rota.demo.standin.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** One node of the cluster: a host, its programs, and Seafile's directory with the configuration. */
final class Node {
    private static final Duration START_WITHIN = Duration.ofSeconds(30);
    private static final String LATEST = "seafile-server-latest";

    private final Site site;
    private final SeafileSetup setup;
    private final String name;
    private final boolean backend;
    private final int port;
    private final Host host;
    private final Path home;

    Node(Site site, SeafileSetup setup, String name, boolean backend) {
        this.site = site;
        this.setup = setup;
        this.name = name;
        this.backend = backend;
        this.port = site.ports().next();
        this.host = new Host(site, name);
        this.home = site.directory().resolve(name);
    }

    String name() {
        return name;
    }

    /** Whether the node runs background tasks instead of the web interface. */
    boolean backend() {
        return backend;
    }

    String address() {
        return "127.0.0.1:" + port;
    }

    Host host() {
        return host;
    }

    /** Seafile's directory. */
    Path top() {
        return home.resolve("seafile");
    }

    Path conf(String file) {
        return top().resolve("conf").resolve(file);
    }

    /** As in Seafile's manual, its Python is in a virtual environment. The agent's PATH does not have it. */
    private Path python() {
        return top().resolve("python-venv/bin");
    }

    Path releases() {
        return home.resolve("releases");
    }

    /** What the link for the installed release points at. */
    String installed() {
        try {
            return Files.readSymbolicLink(top().resolve(LATEST)).toString();
        } catch (IOException e) {
            return "nothing";
        }
    }

    Map<String, String> environment() {
        return Tools.path(home.resolve("bin"));
    }

    Map<String, String> parameters() {
        return Map.of(
                "top", top().toString(),
                "package", setup.packageName(),
                "user", System.getProperty("user.name"),
                "web", backend ? "seafile-background-tasks.sh" : "seahub.sh",
                "url", backend ? "" : "http://" + address(),
                "releases", releases().toString());
    }

    /** Creates the programs, configuration and an installed release, as Seafile's own setup would. */
    void make(Tools tools, MariaDb database, Path artifact, String version) throws IOException, InterruptedException {
        Path bin = home.resolve("bin");
        setup.installPrograms(tools, bin);
        Files.move(bin.resolve("python3"), Files.createDirectories(python()).resolve("python3"));
        for (String part : List.of("conf", "fault", "seafile-data", "seahub-data/avatars", "seahub-data/custom")) {
            Files.createDirectories(top().resolve(part));
        }
        Files.writeString(top().resolve("seafile-data/library"), "of " + name + "\n");
        Files.writeString(conf("gunicorn.conf.py"), "daemon = True\nworkers = 4\nbind = \"" + address() + "\"\n");
        String login = "host = 127.0.0.1\nport = %d\nuser = %s\n".formatted(database.port(), MariaDb.USER);
        Files.writeString(
                conf("ccnet.conf"),
                "[Database]\nENGINE = mysql\n%sPASSWD = %s\nDB = %s\n"
                        .formatted(login, MariaDb.PASSWORD, setup.databases().get(0)));
        Files.writeString(
                conf("seafile.conf"),
                "[fileserver]\nport = 8082\n[database]\ntype = mysql\n%spassword = %s\ndb_name = seafile_db\n"
                        .formatted(login, MariaDb.PASSWORD));
        Files.writeString(conf("seahub_settings.py"), """
                DATABASES = {
                    'default': {
                        'ENGINE': 'django.db.backends.mysql',
                        'NAME': 'seahub_db',
                        'USER': '%s',
                        'PASSWORD': '%s',
                        'HOST': '127.0.0.1',
                        'PORT': '%d',
                    }
                }
                CACHES = {'default': {'BACKEND': 'django.core.cache.backends.memcached.PyLibMCCache'}}
                """.formatted(MariaDb.USER, MariaDb.PASSWORD, database.port()));
        run(List.of("tar", "-xzf", artifact.toString(), "-C", top().toString()));
        Files.createSymbolicLink(top().resolve(LATEST), Path.of(setup.packageName() + "-" + version));
    }

    private void run(List<String> command) throws IOException, InterruptedException {
        site.processes().run(command, site.directory(), START_WITHIN).orThrow(command.get(0));
    }

    /** Starts Seafile with its own scripts. */
    void start() throws IOException, InterruptedException {
        String web = backend ? "seafile-background-tasks.sh" : "seahub.sh";
        // The daemons inherit the scripts' output, so it must not be a pipe.
        host.run(
                        List.of(
                                "sh",
                                "-c",
                                "PATH=$2:$PATH; cd \"$0\" && { ./seafile.sh start && ./" + web
                                        + " start; } >\"$1\" 2>&1",
                                top().resolve(LATEST).toString(),
                                home.resolve("start.log").toString(),
                                python().toString()),
                        environment(),
                        START_WITHIN)
                .orThrow("starting Seafile on " + name + ", see " + home.resolve("start.log") + ",");
    }
}
