package dev.rota.contract;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/** Records a release's recipes and public classes in the working directory, for {@code deploy/release.sh}. */
public final class ContractRecorder {
    private ContractRecorder() {}

    /** The argument is the directory of the release's classes. */
    public static void main(String[] args) throws IOException, ClassNotFoundException {
        Path directory = Files.createDirectory(Path.of("recipes"));
        Recipes recipes = Recipes.load(null);
        List<String> digests = new ArrayList<>();
        for (Recipe recipe : recipes.all()) {
            Files.writeString(directory.resolve(recipe.name() + ".yaml"), Recipes.text(recipe));
            digests.add(recipe.name() + " " + recipe.digest());
            String compose = recipe.scripts().get(Compose.SCRIPT);
            if (compose != null) {
                Files.writeString(directory.resolve(Compose.SCRIPT), compose);
            }
        }
        Files.write(Path.of("recipes.txt"), digests);

        Path classes = Path.of(args[0]);
        List<String> contract = new ArrayList<>();
        for (String name : publicClasses(classes)) {
            contract.add(name);
            signatures(classes, name).stream()
                    .filter(line -> line.startsWith(" "))
                    .forEach(contract::add);
        }
        Files.write(Path.of("contract.txt"), contract);
    }

    /** Omits the {@code internal} packages, and the generated classes, whose contract is their descriptors. */
    static List<String> publicClasses(Path classes) throws IOException, ClassNotFoundException {
        List<String> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(classes)) {
            for (Path file : files.filter(f -> f.toString().endsWith(".class")).toList()) {
                String path = classes.relativize(file).toString();
                String name = path.substring(0, path.lastIndexOf('.')).replace('/', '.');
                if (!name.startsWith("dev.rota.wire.")
                        && !name.contains(".internal.")
                        && isVisible(Class.forName(name, false, ContractRecorder.class.getClassLoader()))) {
                    found.add(name);
                }
            }
        }
        return found.stream().sorted().toList();
    }

    private static boolean isVisible(Class<?> type) {
        Class<?> outer = type.getEnclosingClass();
        return (type.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0
                && (outer == null || isVisible(outer));
    }

    static List<String> signatures(Path classes, String name) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        ToolProvider.findFirst("javap").orElseThrow().run(out, out, "-protected", "-cp", classes.toString(), name);
        return text.toString()
                .replaceAll("(final|abstract|default|synchronized) ", "")
                .lines()
                .toList();
    }
}
