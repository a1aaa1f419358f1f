package dev.rota.demo;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs a demonstration or benchmark in a JVM with its own network namespace. The bridge of the systemd hosts is created there, so the load reaches
 * them directly and this machine's network is not changed.
 */
public final class IsolatedJvm {
    private static final String PROPERTY = "rota.demo.isolated";

    private IsolatedJvm() {}

    static boolean isCurrent() {
        return Boolean.getBoolean(PROPERTY);
    }

    /** Builds the image while the network is still reachable, then runs the class with the repository and the arguments. Returns its exit code. */
    public static int run(Class<?> main, Path repository, String image, List<String> arguments)
            throws IOException, InterruptedException {
        int built = await(new ProcessBuilder(SystemdHosts.script(repository, "hosts.sh"), "image", image)
                .inheritIO()
                .redirectOutput(ProcessBuilder.Redirect.DISCARD));
        if (built != 0) {
            return built;
        }
        List<String> command =
                new ArrayList<>(List.of("unshare", "--net", "sh", "-c", "ip link set lo up && exec \"$@\"", "sh"));
        command.add(System.getProperty("java.home") + "/bin/java");
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-D" + PROPERTY + "=true", "-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(main.getName(), repository.toString()));
        command.addAll(arguments);
        return await(new ProcessBuilder(command).inheritIO());
    }

    private static int await(ProcessBuilder builder) throws IOException, InterruptedException {
        Process child = builder.start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            child.destroy();
            child.onExit().join();
        }));
        return child.waitFor();
    }
}
