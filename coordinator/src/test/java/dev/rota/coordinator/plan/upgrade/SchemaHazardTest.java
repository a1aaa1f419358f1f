package dev.rota.coordinator.plan.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Reason;
import dev.rota.coordinator.domain.plan.Reason.Code;
import dev.rota.coordinator.domain.plan.Reversibility;
import dev.rota.coordinator.fixture.Situation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a recipe knows about a release that no note says, and notes that are missing. */
class SchemaHazardTest {
    private static Situation ejabberd(String from, String to) {
        return Situation.of("ejabberd", from, to, "n1", "n2", "n3").assume("pep", "no");
    }

    private static Situation noted(String from, String to) {
        return ejabberd(from, to).note(to + "/upgrade.md", "# Upgrade to ejabberd " + to + "\n\nNew options.\n");
    }

    private static Reason decisive(Plan plan) {
        return plan.deciding().reasons().stream()
                .filter(Reason::decided)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aRecordOldNodesDoNotKnowIsAFullStopUnlessItIsNotStoredThere() {
        Plan unknown = noted("23.10", "24.02").plan();
        assertThat(unknown.mode()).isEqualTo(Mode.FULL_STOP);
        assertThat(decisive(unknown).code()).isEqualTo(Code.SCHEMA_HAZARD);
        assertThat(decisive(unknown).sentence())
                .contains("24.02 changes the record of archived messages")
                .contains("storage=mnesia; correct with --assume");

        Plan mnesia = noted("23.10", "24.02").assume("storage", "mnesia").plan();
        assertThat(decisive(mnesia).sentence()).endsWith("in Mnesia (storage=mnesia)");

        for (String sql : new String[] {"sql", "mysql", "postgresql"}) {
            Plan plan = noted("23.10", "24.02").assume("storage", sql).plan();
            assertThat(plan.mode()).as(sql).isEqualTo(Mode.FULL_STOP);
            assertThat(decisive(plan).sentence()).doesNotContain("Mnesia").contains("auto_schema=yes");
            assertThat(noted("17.03", "17.04").assume("storage", sql).plan().mode())
                    .as(sql)
                    .isEqualTo(Mode.SOFT);
        }
        assertThat(noted("23.01", "23.04").plan().mode()).isEqualTo(Mode.SOFT);
    }

    /** 23.10 converts the options of rooms in any storage, and 25.03 the keys of accounts. An empty storage is unknown. */
    @ParameterizedTest
    @CsvSource({
        "23.04, 23.10, mnesia", "23.04, 23.10, postgresql", "23.04, 23.10, ''",
        "24.12, 25.03, mnesia", "24.12, 25.03, postgresql", "24.12, 25.03, ''"
    })
    void convertedRowsNeedAFullStopAndTheBackup(String from, String to, String storage) {
        Situation situation =
                storage.isEmpty() ? noted(from, to) : noted(from, to).assume("storage", storage);
        Plan plan = situation.plan();
        assertThat(decisive(plan).code()).isEqualTo(Code.SCHEMA_HAZARD);
        assertThat(RollbackFeasibility.afterEachBatch(plan)).endsWith(Reversibility.WITH_RESTORE);
        assertThat(situation.mode(Mode.SOFT).refused().code()).isEqualTo("SOFT_FORBIDDEN");
    }

    @ParameterizedTest
    @CsvSource({"23.01, 23.10", "24.12, 25.04"})
    void aHopOverConvertedRowsNeedsTheBackupEvenIfItsReleaseClaimsToFollow(String from, String to) {
        Plan plan = noted(from, to)
                .assume("storage", "mnesia")
                .follows(to, from)
                .soft(to, true, "tried")
                .overrideNotes("read")
                .plan();
        assertThat(decisive(plan).code()).isEqualTo(Code.SCHEMA_HAZARD);
        assertThat(RollbackFeasibility.afterEachBatch(plan)).endsWith(Reversibility.WITH_RESTORE);
    }

    @ParameterizedTest
    @CsvSource({"mnesia, yes, FULL_STOP", "postgresql, yes, FULL_STOP", "mnesia, no, SOFT", "postgresql, no, SOFT"})
    void onlyRoomsWithHatsMakeTheirConversionAFullStop(String storage, String hats, Mode mode) {
        Plan plan = noted("25.08", "25.10")
                .assume("storage", storage)
                .assume("old_hats", hats)
                .plan();
        assertThat(plan.mode()).isEqualTo(mode);
    }

    @ParameterizedTest
    @CsvSource({
        "25.08, 25.10, postgresql, 1",
        "24.12, 25.10, mysql, 1",
        "25.08, 25.10, mnesia, 0",
        "25.08, 26.01, postgresql, 0",
        "25.10, 26.01, postgresql, 0"
    })
    void aDefectIsAManualStepOnlyOfTheHopThatEndsAtItsRelease(String from, String to, String storage, int steps) {
        Plan plan = noted(from, to).assume("storage", storage).plan();
        assertThat(plan.evidence().manual()).hasSize(steps);
    }

    @ParameterizedTest
    @CsvSource({"mnesia", "postgresql"})
    void aChangedMessageBetweenNodesIsAFullStopInAnyStorage(String storage) {
        Plan plan = noted("25.10", "26.01").assume("storage", storage).plan();
        assertThat(decisive(plan).code()).isEqualTo(Code.SCHEMA_HAZARD);
    }

    @ParameterizedTest
    @CsvSource({
        "23.01, 23.04, FULL_STOP",
        "24.02, 24.06, FULL_STOP",
        "24.06, 24.07, SOFT",
        "24.07, 24.10, FULL_STOP",
        "24.10, 24.12, FULL_STOP",
        "25.03, 25.04, SOFT",
        "25.04, 25.07, FULL_STOP",
        "25.07, 25.08, FULL_STOP",
        "25.08, 25.10, FULL_STOP",
        "26.03, 26.04, SOFT",
        "26.04, 26.07, FULL_STOP"
    })
    void otherCodeInPubSubIsAFullStopOnlyWithPep(String from, String to, Mode withPep) {
        Situation chat = noted(from, to).assume("storage", "mnesia").assume("old_hats", "no");

        assertThat(chat.plan().mode()).isEqualTo(Mode.SOFT);
        Plan plan = chat.assume("pep", "yes").plan();
        assertThat(plan.mode()).isEqualTo(withPep);
        assertThat(RollbackFeasibility.afterEachBatch(plan)).containsOnly(Reversibility.REVERSIBLE);
    }

    @Test
    void aHazardToTheDataOutweighsOneThatKeepsIt() {
        Plan plan = noted("23.10", "24.02").assume("pep", "yes").plan();

        assertThat(RollbackFeasibility.afterEachBatch(plan)).endsWith(Reversibility.WITH_RESTORE);
    }

    @Test
    void aHazardIsNoOverridableDoubt() {
        assertThat(noted("23.10", "24.02").overrideNotes("tried").plan().mode()).isEqualTo(Mode.FULL_STOP);
    }

    @Test
    void aNewNameForAColumnIsNothingOldAndNewNodesCanShare() {
        String note = """
                # Upgrade to ejabberd 23.04

                On PostgreSQL:

                ```sql
                ALTER TABLE pubsub_node RENAME COLUMN type TO plugin;
                ```
                """;
        Plan plan = ejabberd("23.01", "23.04")
                .note("23.04.md", note)
                .assume("storage", "postgresql")
                .plan();
        assertThat(plan.mode()).isEqualTo(Mode.FULL_STOP);
        assertThat(decisive(plan).code()).isEqualTo(Code.SCHEMA_HAZARD);
        assertThat(decisive(plan).cited())
                .hasValueSatisfying(c -> assertThat(c.file()).isEqualTo("23.04.md"));

        assertThat(ejabberd("23.01", "23.04")
                        .note("23.04.md", note)
                        .assume("storage", "mnesia")
                        .plan()
                        .mode())
                .isEqualTo(Mode.SOFT);
        assertThat(ejabberd("23.01", "23.04")
                        .note("23.04.md", note.replace("RENAME COLUMN type", "RENAME INDEX i_type"))
                        .assume("storage", "postgresql")
                        .plan()
                        .mode())
                .isEqualTo(Mode.SOFT);
    }

    @Test
    void withoutTheNotesTheRecipeAsksForThereIsNoSoftUpgrade() {
        Plan plan = ejabberd("23.01", "23.04").plan();
        assertThat(plan.mode()).isEqualTo(Mode.FULL_STOP);
        assertThat(decisive(plan).code()).isEqualTo(Code.NOTES_UNCLEAR);
        assertThat(decisive(plan).sentence())
                .contains("release notes for 23.04 are missing")
                .contains("rota releases import ejabberd DIRECTORY");

        assertThat(ejabberd("23.01", "23.04")
                        .overrideNotes("read them myself")
                        .plan()
                        .mode())
                .isEqualTo(Mode.SOFT);
        assertThat(ejabberd("23.01", "23.04")
                        .soft("23.04", true, "read them")
                        .plan()
                        .mode())
                .isEqualTo(Mode.SOFT);
        assertThat(ejabberd("23.01", "23.04")
                        .note("23.01/upgrade.md", "# Upgrade to ejabberd 23.01\n\nNew options.\n")
                        .plan()
                        .mode())
                .as("notes of another release")
                .isEqualTo(Mode.FULL_STOP);
    }

    @Test
    void aListOfLinksToNotesIsNoNote() {
        Plan plan = ejabberd("23.01", "23.04").note("index.md", """
                # Upgrades

                - [Upgrading from ejabberd 22.10 to 23.01](23.01.md)
                - [Upgrading from ejabberd 23.01 to 23.04](23.04.md)
                """).plan();
        assertThat(decisive(plan).code()).isEqualTo(Code.NOTES_UNCLEAR);
        assertThat(decisive(plan).sentence()).contains("release notes for 23.04 are missing");
    }

    @Test
    void aWithdrawnReleaseIsNotJumpedOverSoftly() {
        Plan plan = Situation.of("desk", "1.1", "2.0", "n1", "n2")
                .recipeText(t -> t.replace("{rule: direct}", "{rule: every-release}"))
                .withdrawn("1.2", "broken")
                .plan();
        assertThat(plan.mode()).isEqualTo(Mode.FULL_STOP);
        assertThat(decisive(plan).sentence()).contains("skips withdrawn 1.2");
    }

    @Test
    void aReleaseThatNeverHadNotesNeedsNone() {
        assertThat(ejabberd("20.04", "20.07").plan().mode()).isEqualTo(Mode.SOFT);
    }
}
