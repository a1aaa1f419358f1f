package dev.rota.e2e;

import dev.rota.contract.Version;
import dev.rota.demo.Http;
import dev.rota.demo.LoadFigures;
import dev.rota.demo.Product;
import dev.rota.demo.ReleaseFile;
import dev.rota.demo.Site;
import dev.rota.demo.Unavailable;
import dev.rota.demo.standin.MariaDb;
import dev.rota.demo.standin.Tools;
import dev.rota.demo.standin.Units;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One real Nextcloud server in a sub-directory, on Debian's Apache, PHP and MariaDB. The oldest archive is installed. */
final class RealNextcloud implements Product {
    private static final Pattern ARCHIVE = Pattern.compile("nextcloud-([\\d.]+)\\.(zip|tar\\.bz2)");
    private static final List<String> PACKAGES = List.of(
            "php8.2",
            "php8.2-cli",
            "php8.2-mysql",
            "php8.2-sqlite3",
            "php8.2-curl",
            "php8.2-gd",
            "php8.2-mbstring",
            "php8.2-xml",
            "php8.2-zip",
            "apache2-bin");

    private static final String WEB_SERVER = """
            {
              echo "extension_dir=$(dirname "$TREE"/usr/lib/php/*/pdo.so)"
              printf 'extension=%s\\n' pdo mysqlnd pdo_mysql posix ctype curl dom fileinfo gd iconv mbstring simplexml xml xmlreader xmlwriter zip
              printf '%s\\n' memory_limit=512M display_errors=0 "session.save_path=$PWD/tmp" zend_extension=opcache opcache.enable_cli=1
              echo "opcache.file_cache=$PWD/tmp"
            } >php.ini
            for module in mpm_prefork authz_core dir env headers rewrite; do
              echo "LoadModule ${module}_module $TREE/usr/lib/apache2/modules/mod_$module.so"
            done >apache.conf
            cat >>apache.conf <<END
            LoadModule php_module $TREE/usr/lib/apache2/modules/libphp8.2.so
            PHPIniDir $PWD
            Listen 127.0.0.1:$PORT
            ServerName localhost
            User www-data
            Group www-data
            PidFile $PWD/apache.pid
            ErrorLog $PWD/apache.log
            DocumentRoot $PWD/www
            <Directory $PWD/www>
              AllowOverride All
            </Directory>
            <Files *.php>
              SetHandler application/x-httpd-php
            </Files>
            END
            """;

    /** The proxy is this server, which forwards nothing: some background jobs ignore has_internet_connection. */
    private static final String INSTALLATION = """
            mkdir www tmp reloads
            case $1 in *.zip) (cd www && "$JDK/bin/jar" xf "$1") ;; *) tar -C www -xf "$1" ;; esac
            cp "$2" "$ROOT/config/rota-dump.secret"
            cat >"$ROOT/config/config.php" <<END
            <?php \\$CONFIG = ['appstoreenabled' => false, 'has_internet_connection' => false, 'updatechecker' => false, 'setup_create_db_user' => false,
              'proxy' => '127.0.0.1:$PORT', 'skeletondirectory' => '', 'overwrite.cli.url' => '$URL', 'htaccess.RewriteBase' => '/nextcloud'];
            END
            chown -R www-data: www tmp reloads
            occ maintenance:install --database mysql --database-name nextcloud --database-host "127.0.0.1:$3" \\
              --database-user "$4" --database-pass "$5" --admin-user admin --admin-pass for-this-test-only
            occ maintenance:update:htaccess
            """;

    private final Site site;
    private final Path archives;
    private final Path home;
    private final Tools php;
    private final int port;
    private List<ReleaseFile> releases = List.of();

    RealNextcloud(Site site, Path archives) {
        this.site = site;
        this.archives = archives;
        this.home = site.directory().resolve("n1");
        this.php = new Tools(site, "nextcloud", PACKAGES);
        this.port = site.ports().next();
    }

    Path root() {
        return home.resolve("www/nextcloud");
    }

    private String url() {
        return "http://127.0.0.1:" + port + "/nextcloud";
    }

    /** Runs a script that has {@code occ}, {@code dav FILE CURL-OPTION...}, {@code $ROOT} and {@code $URL}. */
    String shell(String script, String... arguments) throws IOException, InterruptedException {
        String functions = """
                occ() { setpriv --reuid=www-data --regid=www-data --clear-groups php "$ROOT/occ" "$@"; }
                dav() { curl -fsS --noproxy '*' -u admin:for-this-test-only "$URL/remote.php/dav/files/admin/$@"; }
                """;
        Map<String, String> environment = new HashMap<>(agentEnvironment("n1"));
        environment.putAll(Map.of("ROOT", root().toString(), "URL", url(), "PORT", String.valueOf(port)));
        environment.putAll(Map.of("TREE", php.tree().toString(), "JDK", System.getProperty("java.home")));
        List<String> command = Stream.concat(Stream.of("sh", "-ec", functions + script, "sh"), Stream.of(arguments))
                .toList();
        return site.processes()
                .run(command, environment, home, Duration.ofMinutes(10), line -> {})
                .orThrow(script);
    }

    @Override
    public void prepare() throws IOException, InterruptedException, Unavailable {
        try (Stream<Path> files = Files.list(archives)) {
            releases = files.map(file -> ARCHIVE.matcher(String.valueOf(file.getFileName())))
                    .filter(Matcher::matches)
                    .map(name -> ReleaseFile.of(String.valueOf(name.group(1)), archives.resolve(name.group())))
                    .sorted(Comparator.comparing(release -> Version.parse(release.version())))
                    .toList();
        }
        if (releases.size() != 2) {
            throw new IOException(
                    archives + " must hold one nextcloud-VERSION.zip or .tar.bz2 for each of two consecutive majors");
        }
        Tools tools = new Tools(site);
        tools.prepare();
        php.prepare();
        Path bin = home.resolve("bin");
        Tools.program(
                bin,
                "php",
                Stream.concat(php.command("php8.2").stream(), Stream.of("-c", home + "/php.ini"))
                        .toList());
        Tools.program(bin, "curl", tools.command("curl"));
        MariaDb.installPrograms(tools, bin);
        MariaDb database = new MariaDb(site, tools, site.directory().resolve("mariadb"));
        database.start();
        shell(WEB_SERVER);
        shell(
                INSTALLATION,
                releases.get(0).artifact().toString(),
                database.options().toString(),
                String.valueOf(database.port()),
                MariaDb.USER,
                MariaDb.PASSWORD);
    }

    @Override
    public void startCluster() throws IOException, InterruptedException {
        Units units = new Units(site, home);
        units.define(
                "apache2",
                String.join(" ", php.command("apache2")) + " -DFOREGROUND -d " + home + " -f apache.conf",
                Map.of());
        units.systemctl("start", "apache2");
    }

    @Override
    public Map<String, String> agentParameters(String node) {
        return Map.of(
                "root", root().toString(), "url", url(), "releases", home + "/releases", "reloads", home + "/reloads");
    }

    /** Without a UTF-8 locale, as under systemd on a minimal server. */
    @Override
    public Map<String, String> agentEnvironment(String node) {
        Map<String, String> environment = new HashMap<>(Tools.path(home.resolve("bin")));
        environment.put("LC_ALL", "C");
        return environment;
    }

    @Override
    public List<String> describeNodes() throws InterruptedException {
        return List.of(Http.get(url() + "/status.php").orElse("status.php fails"));
    }

    @Override
    public List<String> verify(Map<String, String> versions) throws InterruptedException {
        if (!Http.get(url() + "/login").orElse("").contains("id=\"login\"")) {
            return List.of("the login page fails");
        }
        return describeNodes().stream()
                .filter(status -> !status.contains("\"versionstring\":\"" + versions.get("n1") + "\""))
                .toList();
    }

    @Override
    public String name() {
        return "nextcloud";
    }

    @Override
    public String cluster() {
        return "cloud";
    }

    @Override
    public List<String> nodes() {
        return List.of("n1");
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
    public List<ReleaseFile> releases() {
        return releases;
    }

    @Override
    public Optional<Path> notes() {
        return Optional.empty();
    }

    @Override
    public Map<String, String> assumptions() {
        return Map.of("web_server", "apache", "app_servers", "one");
    }

    @Override
    public Map<String, Object> reportExtras() {
        return Map.of();
    }

    @Override
    public void startLoad() {
        throw new UnsupportedOperationException("only the stand-in has a load");
    }

    @Override
    public LoadFigures stopLoad() {
        throw new UnsupportedOperationException("only the stand-in has a load");
    }

    @Override
    public void injectFault(String phase, String node, String target) {
        throw new UnsupportedOperationException("only the stand-in has faults");
    }

    @Override
    public void heal() {
        throw new UnsupportedOperationException("only the stand-in has faults");
    }

    @Override
    public String healCommand() {
        throw new UnsupportedOperationException("only the stand-in has faults");
    }

    @Override
    public void close() {
        // The stage ends Apache and MariaDB, which carry its mark.
    }
}
