package dev.rota.agent.host;

import dev.rota.agent.copy.HostCommands;
import dev.rota.agent.copy.NodeSetup;
import dev.rota.agent.copy.SetupList;
import dev.rota.agent.copy.SetupList.Item;
import dev.rota.agent.file.FileTrees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Gives the files of a lost host their owners on this one, where the same names may have other ids. */
final class HostUsers {
    private static final Path USERS = Path.of("/etc/passwd");
    private static final Path GROUPS = Path.of("/etc/group");
    private static final int FIRST_ORDINARY_ID = 1000;

    private HostUsers() {}

    /** Creates those that are missing, with their former ids if these are free. No password opens them. */
    static void create(SetupList list) throws IOException, InterruptedException {
        for (List<String> group : entries(list.get(Item.GROUP))) {
            if (!ids(GROUPS).containsKey(group.get(0))) {
                add(GROUPS, group, "groupadd", "--gid");
            }
        }
        Map<Integer, Integer> gids = mapping(list.get(Item.GROUP), GROUPS);
        for (List<String> user : entries(list.get(Item.USER))) {
            if (!ids(USERS).containsKey(user.get(0))) {
                int gid = Integer.parseInt(user.get(3));
                add(
                        USERS,
                        user,
                        "useradd",
                        "--uid",
                        "--no-create-home",
                        "--gid=" + gids.getOrDefault(gid, gid),
                        "--home-dir=" + user.get(5),
                        "--shell=" + user.get(6));
            }
        }
    }

    /** A package gives its user a home only if it has created that user itself. */
    static void ownHomes(SetupList list, Path tree) throws IOException {
        for (List<String> user : entries(list.get(Item.USER))) {
            Path home = Path.of(user.get(5));
            Path copy = NodeSetup.below(tree, home);
            boolean isRoots = Files.isDirectory(home, LinkOption.NOFOLLOW_LINKS)
                    && Files.getAttribute(home, "unix:uid").equals(0);
            if (isRoots && Files.isDirectory(copy, LinkOption.NOFOLLOW_LINKS)) {
                FileTrees.chown(
                        home, (int) Files.getAttribute(copy, "unix:uid"), (int) Files.getAttribute(copy, "unix:gid"));
            }
        }
    }

    /** Restores the users' other groups, such as that of a cache's socket. */
    static void addToGroups(SetupList list) throws IOException, InterruptedException {
        for (List<String> user : entries(list.get(Item.USER))) {
            for (List<String> group : entries(list.get(Item.GROUP))) {
                if (List.of(group.get(3).split(",", -1)).contains(user.get(0))) {
                    var unused =
                            HostCommands.output("usermod", "--append", "--groups=" + group.get(0), "--", user.get(0));
                }
            }
        }
    }

    private static void add(Path file, List<String> entry, String program, String idOption, String... options)
            throws IOException, InterruptedException {
        int id = Integer.parseInt(entry.get(2));
        List<String> command = new ArrayList<>(List.of(program));
        command.addAll(List.of(options));
        if (id < FIRST_ORDINARY_ID) {
            command.add("--system");
        }
        if (!ids(file).containsValue(id)) {
            command.add(idOption + "=" + id);
        }
        command.addAll(List.of("--", entry.get(0)));
        var unused = HostCommands.output(command.toArray(String[]::new));
    }

    /** Changes the owners in a fetched tree to this host's ids. */
    static void adapt(SetupList list, Path tree) throws IOException {
        Map<Integer, Integer> uids = mapping(list.get(Item.USER), USERS);
        Map<Integer, Integer> gids = mapping(list.get(Item.GROUP), GROUPS);
        FileTrees.visit(tree, (file, found) -> {
            int uid = (int) Files.getAttribute(file, "unix:uid", LinkOption.NOFOLLOW_LINKS);
            int gid = (int) Files.getAttribute(file, "unix:gid", LinkOption.NOFOLLOW_LINKS);
            if (uids.containsKey(uid) || gids.containsKey(gid)) {
                FileTrees.chown(file, uids.getOrDefault(uid, uid), gids.getOrDefault(gid, gid));
            }
            return true;
        });
    }

    /** The ids that differ here. */
    private static Map<Integer, Integer> mapping(List<String> former, Path file) throws IOException {
        Map<String, Integer> here = ids(file);
        Map<Integer, Integer> changed = new HashMap<>();
        for (List<String> entry : entries(former)) {
            int id = Integer.parseInt(entry.get(2));
            if (here.getOrDefault(entry.get(0), id) != id) {
                changed.put(id, here.getOrDefault(entry.get(0), id));
            }
        }
        return changed;
    }

    private static Map<String, Integer> ids(Path file) throws IOException {
        return entries(Files.readAllLines(file, StandardCharsets.ISO_8859_1)).stream()
                .collect(Collectors.toMap(
                        entry -> entry.get(0), entry -> Integer.parseInt(entry.get(2)), (first, later) -> first));
    }

    private static List<List<String>> entries(List<String> lines) {
        return lines.stream()
                .map(line -> List.of(line.split(":", -1)))
                .filter(fields -> fields.size() > 3 && fields.get(2).matches("\\d{1,9}"))
                .toList();
    }
}
