package dev.rota.coordinator.notes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.notes.NotesVerdict.Outcome;
import dev.rota.coordinator.notes.language.Assumptions;
import dev.rota.coordinator.notes.language.VersionHop;
import dev.rota.coordinator.notes.sql.SqlStatement;
import dev.rota.coordinator.notes.text.SourceText;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A table of releases in MDX, with the markup of Mattermost's upgrade notes. */
class HtmlTableTest {
    private static final String NOTE = """
            ---
            title: "Upgrade notes"
            ---
            import link from '@site/link';

            <Filter />

            <div className="wide">
            <table className="notes">
            <thead>
            <tr>
            <th>If you&apos;re coming<br />from a release earlier than...</th>
            <th>Then...</th>
            </tr>
            </thead>
            <tbody>
            <tr>
            <td rowspan="3">v3.1</td>
            <td><p>The <a href={link('/search')}>search</a> is faster.</p></td>
            </tr>
            <tr>
            <td colspan="3">Themes have new names. | Custom ones stay. |</td>
            </tr>
            <tr>
            <td><Note><p>A rolling upgrade is not supported.</p></Note></td>
            </tr>
            <tr>
            <td rowspan="2">v3.0</td>
            <td><pre><code>{"-- up\\nALTER TABLE \\"orders\\"\\n\\n ADD note text;"}</code></pre></td>
            </tr>
            <tr>
            <td><pre><code>UPDATE orders SET note = '{'{'}a{'}'}';</code></pre></td>
            </tr>
            <tr>
            <td>v2.9</td>
            <td><div id="cb1"><pre class="sql"><code><span id="cb1-1"><a href="#cb1-1"></a>-- up</span><span id="cb1-2"><a href="#cb1-2"></a><span class="kw">DROP</span> TABLE</span><span id="cb1-3"><a href="#cb1-3"></a>carts;</span></code></pre></div></td>
            </tr>
            </tbody>
            </table>
            </div>

            ## Other notes

            Plugins are upgraded separately.
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            3.1 | 3.2 | SILENT    | ``
            3.0 | 3.1 | FULL_STOP | ``
            2.9 | 3.0 | SILENT    | ALTER TABLE "orders" ADD note text/UPDATE orders SET note = '{a}'
            2.8 | 2.9 | SILENT    | DROP TABLE carts
            """)
    void eachRowBelongsToTheReleaseThatSpansIt(String from, String to, Outcome outcome, String sql) {
        String longer =
                NOTE.replace("</tbody>", "<tr>\n<td>v1.0</td>\n<td>Faster.</td>\n</tr>\n".repeat(300) + "</tbody>");
        for (String note : List.of(NOTE, longer, NOTE.replace("</tr>\n", "</tr>\n\n"))) {
            NotesReading reading = new NotesReader(RecipePhrases.general("shop"))
                    .read(
                            List.of(SourceText.of("notes.mdx", note)),
                            new VersionHop(Version.parse(from), Version.parse(to)),
                            Assumptions.none());
            List<String> statements = reading.findings().stream()
                    .flatMap(finding -> finding.sql().stream())
                    .flatMap(block -> block.statements().stream())
                    .map(SqlStatement::text)
                    .map(text -> text.replaceAll("\\s+", " "))
                    .toList();

            assertThat(reading.verdict().outcome()).isEqualTo(outcome);
            assertThat(String.join("/", statements)).isEqualTo(sql);
        }
    }
}
