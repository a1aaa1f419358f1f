package dev.rota.secret;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RedactorTest {
    private static final String SECRET = "k7 Q'x\"/&ä$9Zw";
    private static final Redactor REDACTOR = of(SECRET);

    private static Redactor of(String... secrets) {
        return new Redactor(List.of(secrets));
    }

    /** As Python, Java, PHP, Gson and bash write the secret. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                SECRET,
                "k7%20Q%27x%22/%26%C3%A4%249Zw",
                "k7+Q%27x%22%2F%26%C3%A4%249Zw",
                "k7%20Q'x%22%2f%26%c3%a4%249Zw",
                "k7 Q'x\\\"/&ä$9Zw",
                "k7 Q'x\\\"\\/&\\u00e4$9Zw",
                "k7 Q\\u0027x\\\"/\\u0026ä$9Zw",
                "k7 Q'\\''x\"/&ä$9Zw",
                "k7 Q'\"'\"'x\"/&ä$9Zw",
                "k7\\ Q\\'x\\\"/\\&ä\\$9Zw",
                "k7 Q''x\"/&ä$9Zw",
                "k7 Q&#039;x&quot;/&amp;ä$9Zw"
            })
    void masksCommonEncodings(String spelling) {
        assertThat(REDACTOR.text("a=" + spelling + ", b=" + spelling)).isEqualTo("a=***, b=***");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ab", "abc", "abcd"})
    void masksBasicAuthenticationForAnyUser(String user) {
        String encoded = Base64.getEncoder().encodeToString((user + ":" + SECRET).getBytes(UTF_8));

        assertThat(REDACTOR.text(encoded)).matches("\\w{4,7}\\*\\*\\*.{0,3}");
    }

    @Test
    void masksWrappedBase64ExceptBesideTheLineBreak() {
        String token = "glpat-" + "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";

        String wrapped = Base64.getMimeEncoder().encodeToString(("me:" + token).getBytes(UTF_8));

        assertThat(of(token).text(wrapped)).matches("bWU6\\*{3}\\w{0,7}\r\n\\w{0,7}\\*{3}.{0,3}");
    }

    @Test
    void masksThePartsOfHeadersUrlsAndKeys() {
        assertThat(of("Basic cm90YTpodW50ZXIy").text("cm90YTpodW50ZXIy is rota with hunter2"))
                .isEqualTo("*** is rota with ***");
        assertThat(of("https://chat.example.org/hooks/abcdef123456").text("chat.example.org has no abcdef123456"))
                .isEqualTo("chat.example.org has no ***");
        assertThat(of("postgres://mm:p%40ssw0rd@db/mm").text("mm: p@ssw0rd")).isEqualTo("mm: ***");
        assertThat(of("{\n  first-line\n  second-line\n}").text("{ | first-line | second-line"))
                .isEqualTo("{ | *** | ***");
    }

    @Test
    void masksWhatACutLeavesOfASecret() {
        String head = SECRET.substring(0, 6);
        String tail = SECRET.substring(6);

        assertThat(REDACTOR.text("'login " + head + "...' failed")).isEqualTo("'login ***...' failed");
        assertThat(REDACTOR.text("found '..." + tail + " x'")).isEqualTo("found '...*** x'");
        assertThat(REDACTOR.text("a" + head + Redactor.CUT + tail + "b")).isEqualTo("a***" + Redactor.CUT + "***b");
        assertThat(REDACTOR.text("..." + SECRET.substring(3, 9) + "...")).isEqualTo("...***...");
        assertThat(REDACTOR.tail(tail + " failed")).isEqualTo("*** failed");
        assertThat(REDACTOR.text("waiting... done...")).isEqualTo("waiting... done...");
    }

    @Test
    void masksOverlappingSecretsCompletely() {
        assertThat(of("abcdef", "defghi", "cd").text("<abcdefghi>")).isEqualTo("<***>");
    }

    @Test
    void aShortSecretNeitherLengthensTextNorChangesNames() {
        Redactor weak = of("1", "ejabberd", " ", "hunter-22");

        assertThat(weak.text("-p1 as ejabberd")).isEqualTo("-p* as ***");
        assertThat(weak.name("ejabberd@n1 23.01")).isEqualTo("ejabberd@n1 23.01");
        assertThat(weak.name("amqp://u:hunter-22@n1")).isEqualTo("amqp://u:***@n1");
    }

    @Test
    void aStreamHidesTheSecretWhereverItsChunksEnd() {
        String text = "k7 a " + SECRET + " b " + SECRET.substring(0, 6) + Redactor.CUT + SECRET.substring(6) + " k7";
        int cut = text.indexOf(Redactor.CUT);
        for (int split = 0; split <= text.length(); split++) {
            if (split > cut && split < cut + Redactor.CUT.length()) {
                continue;
            }
            StreamRedactor stream = new StreamRedactor(() -> REDACTOR);

            String shown = stream.next(text.substring(0, split)) + stream.next(text.substring(split)) + stream.flush();

            assertThat(shown.replaceAll("\\*+", "*"))
                    .as("split at %s", split)
                    .isEqualTo("k7 a * b *" + Redactor.CUT + "* k7");
        }
    }

    @Test
    void aStreamHoldsBackOnlyWhatMayBeASecret() {
        StreamRedactor stream = new StreamRedactor(() -> REDACTOR);
        StringBuilder shown = new StringBuilder(stream.next("copying "));
        assertThat(shown).hasToString("copying ");

        (SECRET + "\n").chars().forEach(c -> shown.append(stream.next(Character.toString(c))));

        assertThat(shown).hasToString("copying ***\n");
    }
}
