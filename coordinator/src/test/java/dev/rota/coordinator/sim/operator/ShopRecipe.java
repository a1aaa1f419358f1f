package dev.rota.coordinator.sim.operator;

import dev.rota.contract.loader.Recipes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Writes and loads the recipe that describes a product with given traits. The agents are models, so its commands never run. */
final class ShopRecipe {

    /** The name of the cluster, and usually of its recipe. */
    static final String NAME = "shop";

    /** The revision that promises no compatibility between releases. */
    static final int CORRECTED = 2;

    /** The revision that knows a hazard of release 3.0. */
    static final int WITH_HAZARD = 3;

    private static final Map<String, Recipes> LOADED = new ConcurrentHashMap<>();
    private static final String FIXED = """
            format: 1
            version: {detect: {run: [/bin/version], capture: '(?<version>[0-9.]+)'}}
            members: {run: [/bin/members], each: '(?<member>\\S+)'}
            health: [{run: [/bin/ready]}]
            installed: /opt/shop/current
            gate: {wait: 0s, stable: 0s, retry: 6s, every: 2s}
            rehearsal:
              backup: {within: 20s, do: [{run: [/bin/dump]}]}
              restore: {within: 20s, do: [{run: [/bin/load]}]}
              start: {within: 20s, do: [{run: [/bin/start]}]}
              stop: {within: 20s, do: [{run: [/bin/stop]}]}
              previous: {within: 20s, do: [{run: [/bin/start-old]}]}
              mixed: {within: 20s, do: [{run: [/bin/start-both]}]}
            modules:
              list: {run: [/bin/modules], each: '^(?<name>\\S+) (?<loaded>\\S*) (?<installed>\\S*) (?<change>\\S+)$'}
              gate: {stable: 8s, retry: 6s, every: 2s}
              phases:
                reload: {within: 10s, do: [{run: [/bin/reload, "${module.names}"]}]}
                verify: {within: 10s, do: [{run: [/bin/verify, "${module.names}"]}]}
            """;

    private final Set<Trait> traits;
    private final StringBuilder text = new StringBuilder(FIXED);

    private ShopRecipe(Set<Trait> traits) {
        this.traits = traits;
    }

    /** Each {@code revision} has another digest. */
    static Recipes of(Set<Trait> traits, int revision) {
        return LOADED.computeIfAbsent(new ShopRecipe(traits).write(revision), text -> load(name(traits), text));
    }

    static String name(Set<Trait> traits) {
        return traits.contains(Trait.COMPOSE) ? Recipes.COMPOSE : NAME;
    }

    private String write(int revision) {
        line(Trait.HOT_FIXES, """
          rollback:
            reload: {within: 10s, do: [{run: [/bin/reload-old, "${module.names}"]}]}
        hot_fixes: {run: [/bin/fixes], each: '^(?<name>\\S+) (?<digest>\\S+) (?<place>\\S+)$'}""");
        text.append("recipe: ").append(name(traits)).append('\n');
        text.append("about: Revision ").append(revision).append(".\n");
        text.append("smoke: [{title: login, run: [shopctl, login]}]\n");
        text.append("merge: {run: [shopctl, merge]}\n");
        text.append("test_account: {test: login, create: {run: [shopctl, add]}, remove: {run: [shopctl, remove]}}\n");
        text.append("path: {rule: ")
                .append(has(Trait.HOPS) ? "every-release" : "direct")
                .append("}\n");
        if (!has(Trait.SHARED)) {
            text.append("test_drained: true\n");
        }
        line(Trait.SHARED, "shared_data: true");
        line(Trait.SHRINK, "full_stop: {strategy: shrink}");
        if (revision == WITH_HAZARD) {
            text.append("hazards: [{release: '3.0', why: changes the record of carts}]\n");
        }
        if (revision != CORRECTED) {
            line(Trait.DOWNGRADE, "downgrade: true");
        }
        if (has(Trait.FULL_STOP) || (revision == CORRECTED && has(Trait.SHARED))) {
            text.append("procedure: full-stop\n");
        }
        String indent = has(Trait.ROLES) ? "    " : "";
        line(Trait.ROLES, "roles:\n  - name: meta");
        line(
                Trait.QUORUM,
                indent + "quorum: majority\n" + indent + "voters: {run: [/bin/voters], each: '(?<member>\\S+)'}");
        line(Trait.MASTER, indent + "master: {run: [/bin/master], capture: '(?<member>\\S+)'}");
        line(Trait.ROLES, "  - name: web\n  - name: edge");
        line(Trait.SHARDS, "shard: {run: [/bin/shard], capture: '(?<shard>\\S+)'}\nok_to_stop: [{run: [/bin/spare]}]");
        line(
                Trait.MANUAL,
                "manual: [{release: '2.0', due: " + (has(Trait.FULL_STOP) ? "stopped" : "start")
                        + ", what: Edit a file.}]");
        line(Trait.CONFIGURATION, """
                configuration:
                  files: [/etc/shop.conf]
                  validate: {run: [/bin/validate]}
                  reload: {within: 10s, estimate: 1s, do: [{run: [/bin/reload]}]}
                  restart_master: {within: 10s, estimate: 1s, do: [{run: [/bin/restart]}]}""");
        phases();
        if (has(Trait.REVERT) || has(Trait.RESTORE)) {
            text.append("rollback:\n");
        }
        line(Trait.REVERT, phase("migrate", ""));
        line(
                Trait.RESTORE,
                has(Trait.OVERWRITES)
                        ? phase("restore", "")
                        : "  restore: {within: 10s, do: [{restore: {from: '${backup.dir}/d.tar.gz', to: /srv}}]}");
        return has(Trait.LONG_WAITS)
                ? text.toString()
                        .replace("stable: 0s, retry: 6s", "stable: 20s, retry: 2m")
                        .replace("start: {within: 10s", "start: {within: 10m")
                : text.toString();
    }

    private void phases() {
        text.append("phases:\n  stage: {within: 10s, estimate: 1s, do: [{fetch: artifact}]}\n");
        if (has(Trait.NEVER_STOPS)) {
            text.append(phase("install", "")).append('\n');
            return;
        }
        text.append("  backup: {within: 10s, estimate: 1s, stopped: ")
                .append(has(Trait.STOPPED_BACKUP))
                .append(", do: [")
                .append(has(Trait.SHARED) ? "{run: [/bin/dump, '${backup.shared}']}, " : "")
                .append("{archive: {paths: [/srv], to: '${backup.dir}/d.tar.gz'}}]}\n")
                .append(
                        "  stop: {within: 10s, estimate: 1s, do: [{run: [/bin/stop], until: [{process: {pid: /run/shop.pid, runs: false}}]}]}\n");
        Stream.of(has(Trait.COMPOSE) ? "verify" : "drain", "install", "start", "cleanup")
                .forEach(name -> text.append(phase(name, "")).append('\n'));
        if (!has(Trait.NO_UNDRAIN)) {
            text.append(phase("undrain", "")).append('\n');
        }
        line(Trait.JOIN, phase("leave", "on: peer, ") + "\n" + phase("join", ""));
        String migrate = phase("migrate", "once: " + has(Trait.ONCE) + ", ");
        line(Trait.MIGRATE, has(Trait.SLOW) ? migrate.replace("10s", "12h") : migrate);
        line(Trait.FINALIZE, phase("finalize", ""));
    }

    private static String phase(String name, String keys) {
        String argument = name.equals("join") ? ", '${peer.member}'" : "";
        return "  " + name + ": {" + keys + "within: 10s, estimate: 1s, do: [{run: [/bin/" + name + argument + "]}]}";
    }

    private void line(Trait trait, String line) {
        if (has(trait)) {
            text.append(line).append('\n');
        }
    }

    private boolean has(Trait trait) {
        return traits.contains(trait);
    }

    private static Recipes load(String name, String text) {
        try {
            Path directory = Files.createTempDirectory("recipes");
            Path file = Files.writeString(directory.resolve(name + ".yaml"), text);
            Path depot = Files.writeString(directory.resolve(Depot.NAME + ".yaml"), Depot.RECIPE);
            try {
                return Recipes.load(directory);
            } finally {
                Files.delete(depot);
                Files.delete(file);
                Files.delete(directory);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
