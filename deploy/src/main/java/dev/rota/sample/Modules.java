package dev.rota.sample;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The modules that run on this node, and their files in its release. */
final class Modules {
    private final Path directory;
    private final Map<String, Running> running = new TreeMap<>();

    /** A loaded version of a module. */
    record Running(String digest, Extension extension) {}

    /** Loads all modules of a release, which may have none. */
    Modules(Path release) throws IOException, Refused {
        this.directory = release.resolve("modules");
        load(List.copyOf(files().values()));
    }

    Path directory() {
        return directory;
    }

    /** The files that would be loaded. */
    Map<String, ModuleFile> files() throws IOException {
        return ModuleFiles.in(directory);
    }

    synchronized Optional<Running> running(String name) {
        return Optional.ofNullable(running.get(name));
    }

    /** The loaded modules, as lines of a census. */
    synchronized String census() {
        return running.keySet().stream()
                .map(name -> "node, versioned: module " + name + "\n")
                .collect(Collectors.joining());
    }

    String answer(String name, String question) throws Refused {
        Running module = running(name).orElseThrow(() -> new Refused(404, "no such module: " + name));
        synchronized (module) {
            return module.extension().answer(question);
        }
    }

    /** Loads all of these files or none, and transfers the state of the running versions to them. */
    synchronized void load(List<ModuleFile> files) throws Refused {
        Map<String, Running> fresh = new TreeMap<>();
        for (ModuleFile file : files) {
            fresh.put(file.name(), new Running(file.digest(), start(file)));
        }
        running.putAll(fresh);
    }

    /** Unloads a module whose file was removed. */
    synchronized void unload(String name) {
        running.remove(name);
    }

    private Extension start(ModuleFile file) throws Refused {
        try {
            Extension fresh = file.load().getDeclaredConstructor().newInstance();
            if (fresh.answer("").isBlank() || fresh.answer("").startsWith(" ")) {
                throw new Refused(409, file.name() + " was not loaded: it answers nothing");
            }
            Optional<Running> before = running(file.name());
            if (before.isPresent()) {
                handOver(before.get().extension(), fresh);
            }
            return fresh;
        } catch (InvocationTargetException e) {
            throw new Refused(409, file.name() + " was not loaded: " + e.getCause());
        } catch (ReflectiveOperationException | LinkageError e) {
            throw new Refused(409, file.name() + " was not loaded: " + e);
        }
    }

    private static void handOver(Extension from, Extension to) throws ReflectiveOperationException {
        for (Field field : ModuleFile.state(from.getClass())) {
            Field same = to.getClass().getDeclaredField(field.getName());
            field.setAccessible(true);
            same.setAccessible(true);
            same.set(to, field.get(from));
        }
    }
}
