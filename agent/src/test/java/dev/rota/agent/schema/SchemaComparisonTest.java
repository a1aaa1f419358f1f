package dev.rota.agent.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.rota.wire.agent.v1.SchemaChange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In the listings below, spaces stand for tabs and semicolons for line ends. */
class SchemaComparisonTest {
    private static final String BASE = "column db t id int not-null default;column db t a int null no-default;";

    private static Schema schema(String listing) {
        return Schema.parse(listing.replace(' ', '\t').replace(';', '\n'));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            '' | table db u | table added | false
            '' | column db u x int not-null no-default | table added | false
            table db u | '' | table dropped or renamed | true
            column db t x int null no-default | '' | column dropped or renamed | true
            '' | column db t x int null no-default | column added | false
            '' | column db t x int not-null default | column added | false
            '' | column db t x int not-null no-default | added as NOT NULL without a default | true
            column db t x int null no-default | column db t x int not-null no-default | changed to NOT NULL without a default | true
            column db t x int null no-default | column db t x int not-null default | changed to NOT NULL with a default | false
            column db t x int not-null no-default | column db t x int null no-default | changed to nullable | false
            column db t x int not-null default | column db t x int not-null no-default | default removed from a NOT NULL column | true
            column db t x int null default | column db t x int null no-default | default removed | false
            column db t x int null default | column db t x text null default | type changed from int to text | true
            record db m r,a,b | record db m r,b,a | record changed from r,a,b to r,b,a | true
            key db t primary id | key db t primary id,a | primary key (id) changed to (a, id) | true
            key db t primary id | '' | primary key (id) dropped | true
            '' | key db t primary a | primary key (a) added | true
            key db t unique a | key db t unique a;key db t primary a | primary key (a) added | false
            '' | key db t unique a | unique key (a) added | true
            key db t primary id | key db t primary id;key db t unique a,id | unique key (a, id) added | false
            key db t unique a | '' | unique key (a) dropped | false
            """)
    void judgesAChange(String before, String after, String change, boolean breaks) {
        assertThat(SchemaComparison.changes(schema(BASE + before), schema(BASE + after)))
                .singleElement()
                .returns(change, SchemaChange::getChange)
                .returns(breaks, SchemaChange::getBreaksOldNodes);
    }

    @ParameterizedTest
    @CsvSource({"null no-default, unique, false", "not-null default, unique, true", "not-null default, primary, false"})
    void aKeyOnANewColumnBreaksOldNodesOnlyIfTheyAllWriteTheSameValue(String column, String kind, boolean breaks) {
        Schema after = schema(BASE + "column db t x int " + column + ";key db t " + kind + " x");

        assertThat(SchemaComparison.changes(schema(BASE), after).get(0).getBreaksOldNodes())
                .isEqualTo(breaks);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            mysql | int(11) | bigint(20) | true
            mysql | int(11) | INT | true
            mysql | bigint | int | false
            mysql | int | int unsigned | false
            mysql | int unsigned | int | false
            mysql | int(10) unsigned | bigint | true
            mysql | varchar(191) | varchar(64) | false
            mysql | varchar(255) | text | true
            mysql | longtext | text | false
            mysql | text | blob | false
            mysql | decimal(10,2) | decimal(10,4) | false
            mysql | decimal(10,2) | decimal(12,4) | true
            mysql | enum('a','b') | enum('a','b','c') | true
            mysql | enum('a','b') | enum('a') | false
            mysql | datetime(6) | datetime | false
            postgresql | character varying | text | true
            postgresql | text | character varying(100) | false
            postgresql | numeric(10,2) | numeric | true
            postgresql | text | jsonb | false
            postgresql | integer[] | integer | false
            postgresql | timestamp without time zone | timestamp with time zone | false
            sqlite | VARCHAR(255) | VARCHAR(64) | true
            sqlite | TEXT | INTEGER | false
            """)
    void knowsWiderTypes(String store, String before, String after, boolean wider) {
        assertThat(ColumnType.widens(store, before, after)).isEqualTo(wider);
    }

    @Test
    void orderDoesNotMatterAndBreakingChangesComeFirst() {
        assertThat(SchemaComparison.changes(schema("table db a;table db b"), schema("table db b;;table db a")))
                .isEmpty();
        assertThat(SchemaComparison.changes(
                        schema(BASE + "table db z"), schema(BASE + "column db t x int null default")))
                .extracting(SchemaChange::getObject)
                .containsExactly("z", "t.x");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                ";;",
                "table db t;WARNING: something else",
                "table db",
                "column db t x int maybe default",
                "column db t x int null",
                "column db t x int null default;column db t x text null default",
                "key db t foreign x",
                "record db t"
            })
    void refusesAnEmptyOrInvalidListing(String listing) {
        assertThatIllegalArgumentException().isThrownBy(() -> schema(listing)).withMessageContaining("schema listing");
    }
}
