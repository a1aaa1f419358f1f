package dev.rota.coordinator.notes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.notes.language.Assumptions;
import dev.rota.coordinator.notes.language.VersionHop;
import dev.rota.coordinator.notes.text.DocumentReader;
import dev.rota.coordinator.notes.text.SourceText;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Forms of text that must neither pass unseen nor be taken for a release. */
final class NoteFormsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "You can´t do a rolling upgrade to this release.",
                "You can`t do a rolling upgrade to this release.",
                "You canâ€™t do a rolling upgrade to this release.",
                "You can\ufffdt do a rolling upgrade to this release.",
                "You can?t do a rolling upgrade to this release.",
                "- [ ] Rolling upgrade supported",
                "~~Rolling upgrades are supported.~~",
                "❌ Rolling upgrade supported",
                "| Rolling upgrade | Supported |\n|--|--|\n| 1.9 → 2.0 | No |",
                "```markdown\n## 2.0.0\n\nRolling upgrades are not supported for this release.\n```",
                "```sh\n# Rolling upgrades are not supported.\n```",
                "```\nVor der Aktualisierung müssen alle Knoten gestoppt werden.\n```",
                "Vor der Aktualisierung müssen alle Knoten gestoppt werden.",
                "Le rolling upgrade est possible seulement sans les quotas.",
                "Hentikan semua simpul sebelum memulai pembaruan versi baru.",
                "升级前必须停止所有节点。"
            })
    void aBanIsShownAndNeverCitedAsPermission(String text) {
        NotesReading reading = read("notes.md", "# Shop\n\n## 2.0.0\n\n" + text + "\n");

        assertThat(reading.verdict().outcome()).isNotEqualTo(NotesVerdict.Outcome.SOFT);
        assertThat(reading.findings()).noneMatch(f -> f.kind() == Finding.Kind.PERMISSION);
        if (reading.verdict().outcome() != NotesVerdict.Outcome.FULL_STOP) {
            assertThat(reading.review()).anyMatch(passage -> passage.lastLine() >= 5);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Thanks to Jörg van der Berg.", "- Faster startup", "```sh\nshop upgrade --all-nodes\n```"})
    void ordinaryTextIsNotListed(String text) {
        assertThat(read("notes.md", "# 2.0.0\n\n" + text + "\n").review()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"Make `shop --enable-v1=false` default", "The v1 API", "v2.1 deprecates `log`", "Deprecating v1"
            })
    void aVersionOfSomethingElseIsNoRelease(String heading) {
        assertThat(targets("upgrade_2_0.md", "Read this.\n\n## " + heading + "\n\nText.\n"))
                .containsExactly("2.0");
    }

    @Test
    void aStepOfAGuideIsNoRelease() {
        assertThat(
                        targets(
                                "upgrade_2_0.md",
                                "---\ntitle: Upgrade shop from 1.9 to 2.0\n---\n\nText.\n\n## 3. Drop-in shop v2.0 binary\n\nText.\n"))
                .containsExactly("2.0");
    }

    @Test
    void onlyTheOpenEndedSectionOfAnEarlierGuideCounts() {
        String guide = "A rolling upgrade is possible.\n\n## Upgrades to >= v1.8.4\n\n";

        assertThat(read("upgrade_1_8.md", guide + "Text.").verdict().outcome()).isEqualTo(NotesVerdict.Outcome.SILENT);
        assertThat(read("upgrade_1_8.md", guide + "All nodes must be stopped.")
                        .verdict()
                        .forbidsSoft())
                .isTrue();
    }

    @Test
    void anApiVersionIsNoOldNode() {
        assertThat(read(
                                "2.0.md",
                                "A rolling upgrade is possible.\n\nUnless `--v1` is specified, shop v2.0 server would not serve v1 API requests.")
                        .verdict()
                        .forbidsSoft())
                .isFalse();
    }

    @Test
    void theDirectoryOutranksATitleThatTheTextContradicts() {
        String copied = "# Upgrade to shop 2.0\n\nIf you upgrade shop from 3.0, nothing changes.\n";

        assertThat(targets("3.1/upgrade.md", copied)).containsExactly("3.1");
        assertThat(read("3.1/upgrade.md", copied).review()).allMatch(ReviewPassage::unread);
        assertThat(targets("3.1/upgrade.md", copied.replace("3.0", "1.9"))).containsExactly("2.0");
    }

    private static List<String> targets(String path, String text) {
        return HopFinder.find(List.of(DocumentReader.read(SourceText.of(path, text)))).stream()
                .map(hop -> hop.to().text())
                .toList();
    }

    private static NotesReading read(String path, String text) {
        VersionHop hop = new VersionHop(Version.parse("1.9.0"), Version.parse("2.0.0"));
        return new NotesReader(RecipePhrases.general("shop"))
                .read(ParsedNotes.of(List.of(SourceText.of(path, text))).concerning(hop), hop, Assumptions.none());
    }
}
