package dev.rota.e2e;

import com.google.gson.JsonObject;
import dev.rota.demo.Json;
import dev.rota.demo.RecipeSource;
import dev.rota.demo.SampleProduct;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The sample cluster under three coordinators with consoles. Plans need approval, and a note and a step's output contain markup. */
final class ConsoleScene extends Scene<SampleProduct> {
    /** Rendered as HTML, it creates an element that {@link #INJECTED} selects. */
    static final String MARKUP = "<img class=injected src=/x onerror=alert(1)><script class=injected>alert(2)</script>";

    static final String INJECTED = ".injected";
    static final String CITED = "Rolling upgrades from 1.0 to 1.1 are supported.";
    /** The fault that makes the verify phase of a node fail. */
    static final String FAULT = "verify";

    static final String ADMIN = "demo";
    static final String OPERATOR = "olga";
    static final String VIEWER = "vera";

    private static final String VERIFY = "      - title: the new release answers\n";
    private static final String FAILING_STEP = """
                  - title: print markup
                    run: [sh, -c, 'printf "\\033[31m%%s\\n" "$1"; test ! -e "$2"', sh, "%s", "${root}/fault/%s"]
            """.formatted(MARKUP, FAULT);
    private static final String NOTE = """
            # Sample 1.1

            ## Upgrading

            %s

            The cluster protocol has a new field, `%s`, which older nodes ignore.
            """.formatted(CITED, MARKUP);

    /** Nothing is started yet. */
    ConsoleScene(Path directory) throws IOException {
        super(directory, SampleProduct::new, 3, Optional.of(recipes(directory)), 3);
    }

    private static Path recipes(Path directory) throws IOException {
        Path recipes = Files.createDirectories(directory.resolve("recipes"));
        Files.writeString(
                recipes.resolve("sample.yaml"),
                RecipeSource.read(repository(), "sample").replace(VERIFY, FAILING_STEP + VERIFY));
        return recipes;
    }

    void start() throws IOException, InterruptedException, Unavailable {
        product().watch();
        product().prepare();
        rota().coordinators().serveConsoles();
        rota().prepare();
        for (String name : rota().coordinators().names()) {
            Path file = directory().resolve("rota/" + name + ".yaml");
            JsonObject settings = Json.parse(Files.readString(file));
            Json.object(Json.object(settings, "clusters"), product().cluster()).addProperty("approval", "required");
            settings.add("notifications", Json.parse("""
                    {"file": {"run": ["sh", "-c", "printenv ROTA_TEXT >> $0", "%s"]}}""".formatted(notifications())));
            Files.writeString(file, settings.toString());
        }
        rota().issue("operator", OPERATOR, "--role", "operator");
        rota().issue("operator", VIEWER, "--role", "viewer");
        product().startCluster();
        rota().start();
        rota().addRelease(product().releases().get(1)).orThrow("rota releases add");
        Path notes = Files.createDirectories(directory().resolve("console-notes"));
        Files.writeString(notes.resolve("1.1.md"), NOTE);
        run("releases", "import", "sample", notes.toString());
    }

    /** The file that receives the text of every notification. */
    Path notifications() {
        return directory().resolve("notifications.txt");
    }

    /** Runs {@code rota}, which must succeed, and returns its output. */
    String run(String... words) throws IOException, InterruptedException {
        return rota().rota(words).orThrow("rota " + words[0]);
    }

    /** The link that {@code rota console} prints for an identity. */
    String link(String identity) throws IOException, InterruptedException {
        return run(
                        "console",
                        "--identity",
                        directory().resolve("rota/" + identity).toString())
                .lines()
                .filter(line -> line.startsWith("https://"))
                .findFirst()
                .orElseThrow();
    }
}
