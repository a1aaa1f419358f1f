package dev.rota.agent.action.compose.rule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.agent.action.compose.model.Image;
import dev.rota.agent.action.compose.model.JsonFields;
import java.util.List;
import org.junit.jupiter.api.Test;

class ImageEditsTest {
    @Test
    void commentsQuotesAndOtherNamesStay() {
        String file = "x: &app 'a/b:1'\r\n# image: a/b:1\n  image: a/b:1 # old\n  image: a/b:10\n  {image: \"a/b:1\"}";
        assertThat(ImageEdits.rename(file, "a/b:1", "a/b:2"))
                .isEqualTo(
                        "x: &app 'a/b:2'\r\n# image: a/b:1\n  image: a/b:2 # old\n  image: a/b:10\n  {image: \"a/b:2\"}");
    }

    @Test
    void aVariableChangesWhereItIsAssigned() {
        assertThat(ImageEdits.assign("#TAG=0\nexport TAG=\"1\" # pinned\r\nTAGS=1", "TAG", "2"))
                .isEqualTo("#TAG=0\nexport TAG=\"2\" # pinned\r\nTAGS=1");
        assertThat(ImageEdits.assign("A=1", "TAG", "2")).isEqualTo("A=1\nTAG=2\n");
        assertThat(ImageEdits.valueFor("docker.io/library/ghost:X-alpine", "X", "ghost:6.1-alpine"))
                .contains("6.1");
        assertThat(ImageEdits.valueFor("ghost:X-alpine", "X", "ghost:6.1")).isEmpty();
    }

    @Test
    void aMigrationIsSplitWithoutAShell() {
        assertThat(MigrationCommand.words("sh -c 'a && b $1' x\"y z\" c\\ d"))
                .containsExactly("sh", "-c", "a && b $1", "xy z", "c d");
        assertThat(MigrationCommand.objection("sh -c 'a && b'")).isEmpty();
        assertThat(List.of("a && b", "a 'b"))
                .allMatch(command -> MigrationCommand.objection(command).isPresent());
    }

    @Test
    void aTrackOfMysqlIsNoMajorVersion() {
        String image = "{\"Config\": {\"Env\": [\"MYSQL_MAJOR=innovation\", \"MYSQL_VERSION=9.4.0-1.el9\"]}}";
        assertThat(Image.of(JsonFields.parse(image)).databaseMajor()).contains("9.4");
    }
}
