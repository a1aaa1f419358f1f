package dev.rota.input;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ScopeType;

class ManualsTest {
    private static CommandLine program() {
        CommandSpec add = CommandSpec.create()
                .aliases("new")
                .addOption(OptionSpec.builder("--file")
                        .paramLabel("FILE")
                        .type(String.class)
                        .description(".profile or C:\\Büro, at most 50%%.")
                        .build())
                .addOption(OptionSpec.builder("--internal").hidden(true).build());
        add.usageMessage().footerHeading("%nExamples:%n").footer("  shop items add --file 'a b'");
        CommandSpec hidden = CommandSpec.create();
        hidden.usageMessage().hidden(true);
        CommandSpec shop = CommandSpec.create()
                .name("shop")
                .version("shop 1.0")
                .addOption(OptionSpec.builder("--verbose")
                        .scopeType(ScopeType.INHERIT)
                        .description("Print more.")
                        .build())
                .addSubcommand("items", CommandSpec.create().addSubcommand("add", add))
                .addSubcommand("debug", hidden);
        shop.usageMessage().description("Sell things. Then count them.");
        return new CommandLine(shop);
    }

    @Test
    void theManPageHasEachVisibleCommandAndOptionOnce() {
        assertThat(ManualPage.of(program()))
                .contains(".SH NAME\nshop \\- Sell things\n", "\\fB\\-\\-file=FILE\\fR")
                .containsOnlyOnce(".SS shop items add\n")
                .containsOnlyOnce("Print more.")
                .doesNotContain("internal", "debug");
    }

    @Test
    void helpTextsAreNotReadAsRoff() {
        assertThat(ManualPage.of(program()))
                .contains("\n\\&.profile or C:\\eB\\[u00FC]ro, at most 50%.\n")
                .contains("Examples:\n  shop items add \\-\\-file \\(aqa b\\(aq\n");
    }

    @Test
    void bashCompletesASubcommand(@TempDir Path share) throws IOException, InterruptedException {
        Manuals.write(program(), share);

        Process bash =
                new ProcessBuilder("bash", "-c", """
                        . bash-completion/completions/shop
                        COMP_LINE='shop it' COMP_WORDS=(shop it) COMP_CWORD=1
                        _complete_shop
                        echo "${COMPREPLY[@]}"
                        """).directory(share.toFile()).start();

        assertThat(new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo("items\n");
        assertThat(bash.waitFor()).isZero();
        assertThat(share.resolve("zsh/site-functions/_shop"))
                .content(StandardCharsets.UTF_8)
                .startsWith("#compdef shop\n")
                .doesNotContain("alias compopt");
    }
}
