package dev.rota.agent.app.setup;

import dev.rota.wire.agent.v1.Mount;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The one question about the large and the shared mounts of all new applications. Without an answer, nothing is skipped. */
public final class MountQuestion {
    private static final String SKIP = "skip";
    private static final String RESTORE_SHARED = "restore_shared";

    private static final double LARGE_GB = 5;
    private static final Pattern SIZE = Pattern.compile("(\\d+(?:[.,]\\d+)?) ([A-Z]?)B");

    private record Item(String application, Mount mount, boolean skippable) {}

    private final List<Item> items = new ArrayList<>();
    private final Map<Integer, String> answers = new TreeMap<>();

    /**
     * Includes the mounts that need a choice.
     *
     * @param databasePaths where the application's databases have mounts; {@code skip} applies to a path in all containers
     */
    public void add(String application, List<Mount> mounts, Collection<String> databasePaths) {
        for (Mount mount : mounts) {
            String path = path(mount);
            boolean skippable = databasePaths.stream().noneMatch(other -> (path + "/").startsWith(other + "/"));
            // The parameters separate paths by spaces.
            if (!path.contains(" ") && (mount.getShared() || (skippable && isLarge(mount)))) {
                items.add(new Item(application, mount, skippable));
            }
        }
    }

    public static boolean isLargeOrShared(Mount mount) {
        return mount.getShared() || isLarge(mount);
    }

    /** A mount's name and size, and whether it is shared. */
    public static String describe(Mount mount) {
        // An image chooses the paths of its volumes.
        String name = mount.getName().replaceAll("\\p{Cc}", "?");
        return name + "  " + (mount.getSize().isEmpty() ? "too large to measure quickly" : mount.getSize())
                + (mount.getShared() ? ", shared with another container" : "");
    }

    /** Asks until the answer is valid. The end of the input keeps the defaults. */
    public void ask(BufferedReader in, PrintWriter out) throws IOException {
        if (items.isEmpty()) {
            return;
        }
        list(out);
        out.println(
                "  skip N...     never back up or restore; for downloads and media, not for the application's own data");
        if (items.stream().anyMatch(item -> item.mount().getShared())) {
            out.println("  restore N...  restore a shared mount too; for the application's own data");
        }
        Optional<String> problem;
        do {
            out.print("Your choice, such as 'skip 1', or Enter to change nothing: ");
            out.flush();
            String line = in.readLine();
            problem = parse(line == null ? "" : line);
            problem.ifPresent(out::println);
        } while (problem.isPresent());
    }

    /** Instead of asking, says how to choose later. */
    public void explain(PrintWriter out, String files, String reload) {
        if (!items.isEmpty()) {
            list(out);
            out.println("To change that, add 'skip: PATH...' or 'restore_shared: PATH...' to the parameters in " + files
                    + ", then " + reload + ".");
        }
    }

    /** The chosen values of an application's parameters. */
    public Map<String, String> parameters(String application) {
        Map<String, String> chosen = new TreeMap<>();
        answers.forEach((index, parameter) -> {
            if (items.get(index).application().equals(application)) {
                chosen.merge(parameter, path(items.get(index).mount()), (a, b) -> a + " " + b);
            }
        });
        return chosen;
    }

    private void list(PrintWriter out) {
        out.println();
        out.println(
                "These mounts are large or shared. Every upgrade backs them up, and a rollback restores those that are not shared.");
        for (int i = 0; i < items.size(); i++) {
            Item item = items.get(i);
            out.println("  " + (i + 1) + "  " + item.application() + "  " + describe(item.mount()));
        }
    }

    private Optional<String> parse(String line) {
        answers.clear();
        String parameter = "";
        for (String word : line.strip().toLowerCase(Locale.ROOT).split("[\\s,;]+", -1)) {
            int index = word.matches("\\d{1,4}") ? Integer.parseInt(word) - 1 : -1;
            if (word.equals(SKIP) || word.equals("restore")) {
                parameter = word.equals(SKIP) ? SKIP : RESTORE_SHARED;
            } else if (!word.isEmpty()) {
                if (parameter.isEmpty() || index < 0 || index >= items.size()) {
                    return Optional.of(
                            "Expected 'skip' or 'restore', each followed by numbers up to " + items.size() + ".");
                }
                Optional<String> problem = choose(index, parameter);
                if (problem.isPresent()) {
                    return problem.map(text -> "Mount " + word + " " + text + ".");
                }
            }
        }
        return answers.isEmpty() && !parameter.isEmpty() ? Optional.of("Give the mounts' numbers.") : Optional.empty();
    }

    private Optional<String> choose(int index, String parameter) {
        Item item = items.get(index);
        if (parameter.equals(SKIP) && !item.skippable()) {
            return Optional.of("cannot be skipped, because a database has its data at that path");
        }
        if (parameter.equals(RESTORE_SHARED) && !item.mount().getShared()) {
            return Optional.of("is not shared, and is restored anyway");
        }
        String before = answers.put(index, parameter);
        return before == null || before.equals(parameter)
                ? Optional.empty()
                : Optional.of("cannot be both skipped and restored");
    }

    private static String path(Mount mount) {
        return mount.getName().substring(mount.getName().indexOf(':') + 1);
    }

    private static boolean isLarge(Mount mount) {
        Matcher size = SIZE.matcher(mount.getSize());
        if (!size.matches()) {
            return true;
        }
        return switch (size.group(2)) {
            case "", "K", "M" -> false;
            case "G" -> Double.parseDouble(size.group(1).replace(',', '.')) >= LARGE_GB;
            default -> true;
        };
    }
}
