package dev.rota.contract.loader;

import dev.rota.contract.loader.action.PhaseReader;
import dev.rota.contract.loader.action.QueryReader;
import dev.rota.contract.loader.action.TemplateCheck;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.ModuleSpec;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import java.util.Map;

/** Reads a recipe's {@code modules} section: the parts of a product that can be reloaded at run time. */
final class ModulesReader {
    private static final String NOUN = "module";

    private final TemplateCheck templates;
    private final PhaseReader phases;

    ModulesReader(TemplateCheck templates, boolean membersKnown) {
        this.templates = templates;
        this.phases = PhaseReader.ofModules(templates, membersKnown);
    }

    ModuleSpec read(YamlNode node) {
        YamlMap map = node.map();
        map.allowOnly("noun", "list", "gate", "phases", "rollback");
        ModuleSpec modules = new ModuleSpec(
                map.get("noun").map(ModulesReader::noun).orElse(NOUN),
                new QueryReader(templates.in(TemplateCheck.Scope.LIST)).each(map.require("list"), "name"),
                GateReader.read(map.get("gate"), ModuleSpec.GATE),
                map.get("phases").map(phases::read).orElse(Map.of()),
                map.get("rollback").map(phases::readRollback).orElse(Map.of()));
        check(modules, map);
        return modules;
    }

    private static String noun(YamlNode node) {
        String noun = node.word();
        if (!noun.isEmpty() && !noun.matches("[a-z]{1,32}")) {
            node.problem("expected one word of lower-case letters, at most 32, found '" + noun + "'");
        }
        return noun;
    }

    /**
     * Requires {@code verify}, because a product's own success report is not trusted, and a rollback for {@code install}, because a node
     * must not keep a bad file. Without phases, modules are only listed.
     */
    private static void check(ModuleSpec modules, YamlMap map) {
        map.get("phases").filter(YamlNode::isMap).ifPresent(node -> {
            node.map().require(Phase.RELOAD.label());
            node.map().require(Phase.VERIFY.label());
        });
        if (modules.phases().containsKey(Phase.INSTALL) && !modules.rollback().containsKey(Phase.INSTALL)) {
            map.problem("phase 'install' changes files: 'rollback' needs an 'install' that restores the old ones");
        }
    }
}
