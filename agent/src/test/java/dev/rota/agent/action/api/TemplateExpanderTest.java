package dev.rota.agent.action.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.agent.TestRecipes;
import dev.rota.contract.template.Values;
import org.junit.jupiter.api.Test;

class TemplateExpanderTest {
    @Test
    void findsAValueInWorkAndInConditions() {
        assertThat(usesBackupDirectory("{run: [ls, '${backup.dir}']}")).isTrue();
        assertThat(usesBackupDirectory("{run: [ls], until: [{file: '${backup.dir}/dump'}]}"))
                .isTrue();
    }

    @Test
    void ignoresOtherValuesAndEscapedText() {
        assertThat(usesBackupDirectory("{run: [ls, '${root}', '$${backup.dir}']}"))
                .isFalse();
    }

    private static boolean usesBackupDirectory(String action) {
        return TestRecipes.withPhases("  announce:\n    do:\n      - " + action + "\n").phases().values().stream()
                .anyMatch(phase -> TemplateExpander.uses(phase, Values.BACKUP_DIR));
    }
}
