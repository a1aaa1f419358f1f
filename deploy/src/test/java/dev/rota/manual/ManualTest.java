package dev.rota.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.protocol.StepCode;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.rollout.state.HoldCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The manual's links resolve, and its reference is complete. */
class ManualTest {
    @Test
    void everyLinkResolves() throws IOException {
        List<String> broken = new ArrayList<>();
        for (ManualPage page : ManualPage.all()) {
            for (String link : page.links()) {
                String[] parts = link.split("#", 2);
                Path target = parts[0].isEmpty() ? page.file() : page.file().resolveSibling(parts[0]);
                if (!Files.exists(target)
                        || (parts.length == 2
                                && !ManualPage.read(target).anchors().contains(parts[1]))) {
                    broken.add(page + ": " + link);
                }
            }
        }
        assertThat(broken).isEmpty();
    }

    @Test
    void theIndexListsEveryPage() throws IOException {
        ManualPage index = ManualPage.read(ManualPage.MANUAL.resolve("README.md"));
        List<Path> pages = ManualPage.all().stream()
                .map(ManualPage::file)
                .filter(file -> file.startsWith(ManualPage.MANUAL) && !file.equals(index.file()))
                .filter(file -> !file.startsWith(ManualPage.MANUAL.resolve("decisions")))
                .toList();

        assertThat(index.links().stream().map(ManualPage.MANUAL::resolve)).containsAll(pages);
    }

    @Test
    void everyCodeHasACauseAndARemedy() throws IOException {
        List<String> documented = Files.readAllLines(ManualPage.MANUAL.resolve("reference/codes.md")).stream()
                .filter(line -> line.matches("\\| [A-Z_]+ \\| \\S.* \\| \\S.* \\|"))
                .map(line -> line.split(" ", 3)[1])
                .toList();
        List<String> codes = Stream.<Enum<?>[]>of(
                        HoldCode.values(), RefusalCode.values(), StepCode.values(), DiagnosticCode.values())
                .flatMap(Stream::of)
                .map(Enum::name)
                .toList();

        assertThat(documented).containsAll(codes);
    }
}
