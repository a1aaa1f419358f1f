package dev.rota.contract.loader;

import dev.rota.contract.loader.action.ConditionReader;
import dev.rota.contract.loader.action.QueryReader;
import dev.rota.contract.loader.action.TemplateCheck;
import dev.rota.contract.protocol.ClusterLimits;
import dev.rota.contract.recipe.NodeRole;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Reads the key {@code roles} of a recipe. */
final class RoleReader {
    private static final int MAX_ROLES = 16;

    private final TemplateCheck templates;
    private final boolean membersKnown;
    private final Set<String> names = new HashSet<>();

    private RoleReader(TemplateCheck templates, boolean membersKnown) {
        this.templates = templates;
        this.membersKnown = membersKnown;
    }

    static List<NodeRole> read(YamlNode list, TemplateCheck templates, boolean membersKnown) {
        List<NodeRole> roles = list.list(new RoleReader(templates, membersKnown)::role);
        if (list.isList() && (roles.isEmpty() || roles.size() > MAX_ROLES)) {
            list.problem("expected 1 to " + MAX_ROLES + " roles");
        }
        return roles;
    }

    private NodeRole role(YamlNode node) {
        YamlMap map = node.map();
        map.allowOnly(
                "name",
                "detect",
                "health",
                "members",
                "replicas",
                "master",
                "quorum",
                "voters",
                "ok_to_stop",
                "shard",
                "max_unavailable",
                "min_serving");
        YamlNode name = map.require("name", "name: master");
        if (!name.word().isEmpty() && !Recipe.isName(name.word())) {
            name.problem(
                    "'" + name.word() + "' is not a valid role name: lower-case letters, digits and -, at most 32");
        } else if (!names.add(name.word())) {
            name.problem("role '" + name.word() + "' is listed twice");
        }
        boolean listed = membersKnown || map.has("members");
        map.get("master")
                .filter(n -> !listed)
                .ifPresent(n -> n.problem("'master' needs the list of members; add 'members'"));
        QueryReader queries = new QueryReader(templates);
        ConditionReader conditions = new ConditionReader(templates, listed);
        return new NodeRole(
                name.word(),
                map.get("detect").map(n -> queries.capture(n, "version")),
                map.get("health").map(conditions::list),
                map.get("members").map(n -> queries.each(n, "member")),
                map.get("replicas").map(n -> queries.each(n, "name", "value")),
                map.get("master").map(n -> queries.capture(n, "member")),
                map.get("quorum").map(ClusterReader::majority),
                map.get("voters").map(n -> queries.each(n, "member")),
                map.get("ok_to_stop").map(conditions::list),
                map.get("shard").map(n -> queries.capture(n, "shard")),
                map.get("max_unavailable").map(n -> n.integer(1, ClusterLimits.MAX_NODES)),
                map.get("min_serving")
                        .map(n -> n.integer(1, ClusterLimits.MAX_NODES))
                        .orElse(0));
    }
}
