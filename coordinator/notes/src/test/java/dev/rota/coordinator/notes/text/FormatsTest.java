package dev.rota.coordinator.notes.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.notes.text.Document.Format;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FormatsTest {
    @Test
    void asciiDocHasBlocksUnderHeadings() {
        Document document = read("a.adoc", """
                = One
                :toc: left
                // left out

                == Two
                * first
                goes on
                ** nested

                [WARNING]
                ====
                Look out.
                ====
                ifdef::server[]
                [source,sql]
                ----
                == SELECT 1;
                ----
                endif::[]
                ////
                left out
                ////
                |===
                |2.1
                |text
                |===
                """);

        assertThat(shown(document))
                .containsExactly(
                        "HEADING 1-1 [] One",
                        "HEADING 5-5 [One] Two",
                        "LIST_ITEM 6-7 [One, Two] first goes on",
                        "LIST_ITEM 8-8 [One, Two] nested",
                        "ADMONITION 12-12 [One, Two] Look out.",
                        "CODE 17-17 [One, Two] == SELECT 1;",
                        "TABLE_ROW 24-25 [One, Two, 2.1] |2.1 |text");
        assertThat(document.blocks().get(5).info()).isEqualTo("sql");
    }

    @Test
    void htmlHasBlocksUnderHeadings() {
        Document document = read("a.html", """
                <html><head><title>Notes</title><style>p { color: red }</style></head>
                <h1><a href="https://example.org">One</a></h1>
                <p><code>a.b</code> is &gt;= 2
                and <!-- left out --> <b>bold</b>.
                <ul><li>first<li>second</ul>
                <script>left("out")</script>
                <table><tr><td>2.1</td><td>text</td></tr></table>
                """);

        assertThat(document.title()).isEqualTo("Notes");
        assertThat(shown(document))
                .containsExactly(
                        "HEADING 2-2 [] One",
                        "PARAGRAPH 3-4 [One] `a.b` is >= 2 and bold .",
                        "LIST_ITEM 5-5 [One] first",
                        "LIST_ITEM 5-5 [One] second",
                        "TABLE_ROW 7-7 [One, 2.1] | 2.1 | text");
        assertThat(document.damage()).isEmpty();
    }

    @Test
    void highlightedCodeIsDecodedExactly() {
        Block code = read("a.html", """
                <pre><code class="language-sql"><span>UPDATE</span> t_<i>1</i>
                  SET a = &#39;x&amp;y&#39; WHERE b &lt;&gt; 1;
                </code></pre>
                """).blocks().get(0);

        assertThat(code.info()).isEqualTo("sql");
        assertThat(code.text()).isEqualTo("UPDATE t_1\n  SET a = 'x&y' WHERE b <> 1;");
    }

    @Test
    void componentsAndShortcodesAreContainers() {
        Document document = read("a.mdx", """
                +++
                title = "Guide"
                description = "What changes."
                +++
                import Tabs from '@theme/Tabs'

                <Tabs>
                ## One

                    Indented prose.

                </Tabs>
                {{< highlight sh >}}
                # a comment
                {{< /highlight >}}
                ```{warning}
                Look out.
                ```
                """);

        assertThat(document.title()).contains("Guide");
        assertThat(shown(document))
                .containsExactly(
                        "PARAGRAPH 3-3 [] \"What changes.\"",
                        "HEADING 8-8 [] One",
                        "ADMONITION 10-10 [One] Indented prose.",
                        "CODE 14-14 [One] # a comment",
                        "ADMONITION 17-17 [One] Look out.");
    }

    @Test
    void codeThatResemblesMarkupIsKept() {
        assertThat(shown(read("a.md", "    <Location>\n    DROP TABLE {% name %};\n")))
                .containsExactly("CODE 1-2 [] <Location> DROP TABLE {% name %};");
    }

    @Test
    void proseThatResemblesMarkupIsKept() {
        assertThat(shown(read("a.md", "---\nStop all nodes.\n\n---\n")))
                .containsExactly("PARAGRAPH 2-2 [] Stop all nodes.");
        assertThat(shown(read("a.md", "First\nSecond\n---\n")))
                .containsExactly("PARAGRAPH 1-1 [] First", "HEADING 2-2 [] Second");
        assertThat(shown(read("a.rst", ".. warning::\n   :program:`demo` must stop.\n")))
                .containsExactly("ADMONITION 2-2 [] :program:`demo` must stop.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            a.adoc | include::b.txt[leveloffset=+1]
            a.rst  | .. include:: b.txt
            a.html | <!--#include virtual="b.txt" -->
            a.html | <iframe src="b.txt"></iframe>
            a.md   | {% include b.txt %}
            a.md   | {{< include "b.txt" >}}
            a.md   | {{#include b.txt}}
            a.md   | --8<-- "b.txt"
            a.md   | {!b.txt!}
            a.mdx  | @include 'b.txt'
            """)
    void includesAreReported(String name, String line) {
        assertThat(read(name, "Text.\n\n" + line + "\n").includes())
                .extracting(include -> include.place().line() + " " + include.target())
                .containsExactly("3 b.txt");
    }

    @ParameterizedTest
    @CsvSource({"a.adoc, ----", "a.adoc, ////", "a.html, <!--", "a.html, <script>", "a.md, <!--"})
    void whatNeverEndsIsDamage(String name, String opening) {
        assertThat(read(name, "Text.\n\n" + opening + "\nStop all nodes.\n").damage())
                .hasValueSatisfying(why -> assertThat(why).contains("line 3"));
    }

    @Test
    void theContentDecidesWithoutAnExtension() {
        assertThat(read("NEWS", "<!DOCTYPE html>\n<p>a").format()).isEqualTo(Format.HTML);
        assertThat(read("NEWS", "= News\n\ntext").format()).isEqualTo(Format.ASCIIDOC);
        assertThat(read("NEWS", "# News\n\ntext").format()).isEqualTo(Format.MARKDOWN);
    }

    @Test
    void noWordOfMalformedHtmlIsLostOrMoved() {
        List<String> tags = List.of(("<p> </p> <b> </b> <h2> </h2> <table> </table> <tr> <td> </td> <li> <pre> </pre>"
                        + " <code> </code> <br> <a> </div> \n \r\n &amp;")
                .split(" ", -1));
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            StringBuilder html = new StringBuilder();
            for (int word = 0; word < 20; word++) {
                html.append(tags.get(random.nextInt(tags.size())));
                html.append(random.nextBoolean() ? tags.get(random.nextInt(tags.size())) : "");
                html.append(" w").append(word).append("w ");
            }
            Document document = read("a.html", html.toString());
            for (int word = 0; word < 20; word++) {
                String text = "w" + word + "w";
                int line = document.source().lineAt(html.indexOf(text));
                assertThat(document.blocks())
                        .as("%s in %s", text, html)
                        .anyMatch(b -> b.text().contains(text)
                                && b.pieces()
                                                .get(b.pieceAt(b.text().indexOf(text)))
                                                .line()
                                        == line);
            }
        }
    }

    @Test
    void docBookHasBlocksUnderHeadings() {
        Document document = read("a.xml", """
                <chapter><title>One</title>
                <section><title>Two</title>
                <listitem><para>Stop &demod; <emphasis>now</emphasis></para></listitem>
                <warning><title>Care</title></warning>
                </section>
                <screen>demo stop</screen>
                </chapter>
                """);

        assertThat(shown(document).subList(0, 4))
                .containsExactly(
                        "HEADING 1-1 [] One",
                        "HEADING 2-2 [One] Two",
                        "LIST_ITEM 3-3 [One, Two] Stop demod now",
                        "ADMONITION 4-4 [One, Two] Care");
        assertThat(document.blocks().get(4).kind()).isEqualTo(BlockKind.CODE);
    }

    private static Document read(String name, String text) {
        return DocumentReader.read(SourceText.of(name, text));
    }

    private static List<String> shown(Document document) {
        return document.blocks().stream()
                .map(b -> b.kind() + " " + b.firstLine() + "-" + b.lastLine() + " " + b.headings() + " "
                        + Whitespace.fold(b.text()))
                .toList();
    }
}
