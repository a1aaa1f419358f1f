package dev.rota.agent.secret;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.rota.secret.Redactor;
import dev.rota.wire.agent.v1.AgentMessage;
import dev.rota.wire.agent.v1.Observation;
import dev.rota.wire.agent.v1.StepResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MessageRedactorTest {
    private static final String SECRET = "planted-s3cret";

    /** These come from the coordinator or from the agent's own code. */
    private static final Set<String> KEPT = Set.of(
            "hello",
            "id",
            "token",
            "code",
            "recipe",
            "rollout",
            "hop",
            "snapshot",
            "lost_copy",
            "repository",
            "rota.agent.v1.Drill.outcome",
            "rota.agent.v1.Drill.backup",
            "holder",
            "node",
            "sha256",
            "archives",
            "damaged",
            "missing_from",
            "stage",
            "failed_stage");

    /** A new text field fails this test until it is redacted or listed. */
    @Test
    void everyTextFieldIsRedacted() {
        for (FieldDescriptor body : AgentMessage.getDescriptor().getFields()) {
            AgentMessage.Builder message = AgentMessage.newBuilder();
            fill(message, body);

            AgentMessage redacted = new MessageRedactor(new Redactor(List.of(SECRET))).redact(message.build());

            assertThat(redacted.toString()).doesNotContain(SECRET);
            assertThat(redacted.toString()).isEqualTo(message.build().toString().replace(SECRET, "***"));
        }
    }

    private static void fill(Message.Builder message, FieldDescriptor field) {
        List<Object> values = new ArrayList<>();
        if (KEPT.contains(field.getName()) || KEPT.contains(field.getFullName())) {
            return;
        } else if (field.getJavaType() == FieldDescriptor.JavaType.STRING) {
            values.add("a " + SECRET);
        } else if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            Message.Builder part = message.newBuilderForField(field);
            field.getMessageType().getFields().forEach(inner -> fill(part, inner));
            values.add(part.build());
        }
        values.forEach(value -> message.setField(field, field.isRepeated() ? List.of(value) : value));
    }

    @Test
    void shortAndCommonSecretsLeaveWhatTheCoordinatorCompares() {
        MessageRedactor redactor = new MessageRedactor(new Redactor(List.of("1", "ejabberd", "mysql")));
        Observation seen = Observation.newBuilder()
                .setMember("ejabberd@n1")
                .addMembers("ejabberd@n1")
                .setRunningVersion("23.01")
                .setArtifactSha256("ab1".repeat(21))
                .putReplicas("users", "1 of 11")
                .putFacts("storage", "mysql")
                .build();
        StepResult result = StepResult.newBuilder()
                .putFacts("backup.path", "/var/backups/ejabberd 1")
                .putFacts("note", "ejabberd")
                .build();

        Observation sent = redactor.redact(AgentMessage.newBuilder()
                        .setObservation(seen.toBuilder().setUnhealthyReason("'mysql -p1' failed"))
                        .build())
                .getObservation();

        assertThat(sent)
                .isEqualTo(
                        seen.toBuilder().setUnhealthyReason("'*** -p*' failed").build());
        assertThat(redactor.redact(result))
                .isEqualTo(result.toBuilder().putFacts("note", "***").build());
    }
}
