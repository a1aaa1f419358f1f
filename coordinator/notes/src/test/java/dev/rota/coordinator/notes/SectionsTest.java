package dev.rota.coordinator.notes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.notes.Sections.Relation;
import dev.rota.coordinator.notes.language.VersionHop;
import dev.rota.coordinator.notes.text.Document;
import dev.rota.coordinator.notes.text.DocumentReader;
import dev.rota.coordinator.notes.text.SourceText;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** In these notes, the word KEEP must be read for the upgrade from 2.3.0 to 2.4.0, and DROP must not. */
class SectionsTest {
    private static final VersionHop HOP = hop("2.3.0", "2.4.0");

    static Stream<Arguments> histories() {
        return Stream.of(
                arguments("a.adoc", "= Changes\n\n== Version 2.4.0\n\nKEEP\n\n== Version 1.0.0\n\nDROP\n"),
                arguments("a.adoc", ":v: 2.4.0\n\n== Version {v}\n\nKEEP\n\n[[old]]\n== Version 1.0.0\nDROP\n"),
                arguments("a.adoc", ".Version 2.4.0\n* KEEP\n\n.Version 1.0.0\n* DROP\n"),
                arguments("a.html", "<h2>Quillbus 2.4.0</h2><p>KEEP<h2>Quillbus <b>1.0.0</b></h2><p>DROP"),
                arguments("a.html", "<dl><dt>2.4.0<dd>KEEP<dt>1.0.0<dd>DROP</dl>"),
                arguments("a.html", "<table><tr><td>2.4.0<td>KEEP<tr><td>1.0.0<td><p>DROP</table>"),
                arguments(
                        "a.txt",
                        "Advice\n------\n\nKEEP\n\n2.4.0\n=====\n\nKEEP\n\n1.0.0\n=====\n\nNotes\n-----\n  - DROP\n"),
                arguments("a.md", "## [Unreleased]\n### Changed\nDROP\n## 2.4.0\nKEEP\n## 2.2.0\nDROP\n"),
                arguments("a.md", "## Unreleased\nKEEP\n## 2.3.1\nKEEP\n## 2.2.0\nDROP\n"),
                arguments(
                        "UPGRADE",
                        "* Upgrading to Quillbus 2.4.0:\n    Text.\n    - KEEP\n\n* Upgrading to Quillbus 1.0.0:\n    - DROP\n"),
                arguments(
                        "a.xml",
                        "<chapter><sect1><title>Release 2.4.0</title><para>KEEP</para></sect1><sect1><title>Release 1.0.0</title><sect2><title>Notes</title><para>DROP</para></sect2></sect1></chapter>"),
                arguments("NEWS", "Version 2.4.0\n  KEEP\nVersion 1.0.0\n  DROP\n"),
                arguments("NEWS", "# Copyright\n# Licence\n\n2.4.0:\n    - KEEP\n\n1.0.0:\n    - DROP\n"),
                arguments(
                        "NEWS",
                        "* Noteworthy changes in release 2.4 (2024-01-02)\n\n** Nodes\n\n  KEEP\n\n* Noteworthy changes in release 1.0 (2020-01-02)\n\n** Nodes\n\n  DROP\n"),
                arguments(
                        "CHANGES",
                        "Changes with quillbus 2.4.0    02 Jan 2024\n\n    *) KEEP\n\nChanges with quillbus 1.0.0    02 Jan 2020\n\n    *) DROP\n"),
                arguments(
                        "changelog",
                        "quillbus (1:2.4.0-1) unstable; urgency=low\n\n  * KEEP\n\n -- A <a@example.org>  Tue, 02 Jan 2024 10:00:00 +0000\n\nquillbus (1.0.0-2) unstable; urgency=low\n\n  * DROP\n"),
                arguments("a.md", "**2.4.0**\n\nKEEP\n\n**1.0.0**\n\n**Nodes**\n\nDROP\n\n**All releases**\n\nKEEP\n"),
                arguments("a.md", "- 2.4.0\n  - KEEP\n- 1.0.0\n  - DROP\n\nKEEP\n"),
                arguments("a.md", "<h2>2.4.0</h2>\n\nKEEP\n\n<h2>1.0.0</h2>\n\nDROP\n"),
                arguments(
                        "a.md",
                        "## 1.0.0\nDROP\n## 2.3.0\nDROP\n## 2.3.1\nKEEP\n## 2.4.0\nKEEP\n## 2.4.1\nDROP\n## Help\nKEEP\n"),
                arguments("a.md", "# 2.4\nKEEP\n## 2.4.1\nDROP\n## 2.4.0\nKEEP\n# 2.3.x\n## 2.3.0\nDROP\n"),
                arguments("a.md", "# 2.4.0 (2024-01-02)\nKEEP\n## 2.2.5 (2023-01-02)\nDROP\n"),
                arguments("a.md", "## 2.4.0 - Faster\nKEEP\n## 2.2.0 - Smaller\nDROP\n"),
                arguments(
                        "a.rst",
                        "1. Upgrading to 2.4\n-------------------\n\nKEEP\n\n2. Upgrading to 2.2\n-------------------\n\nDROP\n"),
                arguments("a.md", "## 2.4.0\n## Fixes\nKEEP\n## 2.2.0\n## Fixes\nDROP\n## Help\nKEEP\n"),
                arguments("a.md", "# 2.5.0\nDROP\n## Release 2.4.0\n## Upgrade\nKEEP\n"),
                arguments(
                        "a.md",
                        "# 3.0.0\n## Upgrading from 2.x\nDROP\n# 2.4.0\n## From 2.3\nKEEP\n## From 2.2\nDROP\n"),
                arguments("a.md", "## From 2.2 to 2.4\nDROP\n## From 2.3 to 2.4\nKEEP\n"),
                arguments(
                        "a.md", "## Upgrading to 2.4.1 from 1.0.x through 2.3.x\nKEEP\n## Upgrading to 2.3.x\nDROP\n"),
                arguments("a.md", "## Redis 2.4.0 (2024-01-02)\nKEEP\n## Redis 2.2.0 (2023-01-02)\nDROP\n"));
    }

    static Stream<Arguments> guesses() {
        return Stream.of(
                arguments("a.md", "## 2.4.0\nKEEP\n## AMQP 1.0\nKEEP\n## AMQP 0.9.1\nKEEP\n"),
                arguments("a.md", "## 1.1 Prepare\nKEEP\n## 1.2 Drain\nKEEP\n## 2.1 Finish\nKEEP\n"),
                arguments("a.md", "## 2.4.0\nKEEP\n## Rolling back to 2.3\nKEEP\n## Compatibility with 2.2\nKEEP\n"),
                arguments("a.md", "## 2.4.0\n### Upgrade paths\n#### 2.3\nKEEP\n## 2.2.0\nDROP\n"),
                arguments("2.4.0.md", "## 2.3\nKEEP\n## 2.2\nKEEP\n"),
                arguments("a.md", "---\ntitle: Upgrade to 2.4\n---\n## 2.3\nKEEP\n## 2.2\nKEEP\n"),
                arguments("a.md", "## Changes since 2.0\nKEEP\n## Changes since 1.0\nDROP\n## 0.9.0\nDROP\n"),
                arguments("a.md", "## Versions 2.2.9 and 2.4.0\nKEEP\n## 2.0 or later\nKEEP\n## 1.0.0\nDROP\n"),
                arguments("a.md", "| From | Note |\n|--|--|\n| 2.3 | KEEP |\n| 2.2 | DROP |\n"),
                arguments("a.md", "| Erlang | Note |\n|--|--|\n| 25.3 | KEEP |\n| 26.1 | KEEP |\n"),
                arguments("a.md", "## 2.4.0\n\nVersion 1.0\n\nKEEP\n\nVersion 1.1\n\nKEEP\n"),
                arguments("a.md", "Since 2.2:\n\nKEEP\n\nSee 2.1.\n\nKEEP\n\n## 2.4.0\nKEEP\n"),
                arguments("a.adoc", "|===\n|2.2\n|text\n|2.4\n|KEEP\n|===\n\n== 2.1.0\nDROP\n\n== 2.0.0\nDROP\n"),
                arguments("NEWS", "2.6.0\n\nDROP\n\n2.5.0\nDROP\n\n2.4.0 - A big one\n\nKEEP\n"),
                arguments("a.md", "2.6.0\n- DROP\n\n2.5.0\n- text\n2.4.0\n- KEEP\n"),
                arguments("a.md", "# Upgrade to 2.2\nKEEP\n"));
    }

    @ParameterizedTest
    @MethodSource({"histories", "guesses"})
    void textIsExcludedOnlyUnderAnotherRelease(String name, String text) {
        for (String ending : List.of("\n", "\r\n")) {
            check(DocumentReader.read(SourceText.of(name, text.replace("\n", ending))), HOP);
        }
    }

    @Test
    void theSourcesThatAnUpgradePassesAreRead() {
        String text = "## Upgrading from 2.0\nDROP\n## Upgrading from 2.2\nKEEP\n## Upgrading from 2.4\nDROP\n";

        check(DocumentReader.read(SourceText.of("a.md", text)), hop("2.1.0", "2.4.0"));
    }

    private static void check(Document document, VersionHop hop) {
        Sections sections = new Sections(document, hop);
        StringBuilder read = new StringBuilder();
        document.blocks().stream()
                .filter(block -> sections.of(block) == Relation.HOP || sections.of(block) == Relation.GENERAL)
                .forEach(block -> read.append(block.text()).append('\n'));

        assertThat(read.toString()).doesNotContain("DROP");
        assertThat(read.toString().split("KEEP", -1))
                .as(read.toString())
                .hasSameSizeAs(document.source().text().split("KEEP", -1));
    }

    private static VersionHop hop(String from, String to) {
        return new VersionHop(Version.parse(from), Version.parse(to));
    }
}
