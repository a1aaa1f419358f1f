package dev.rota.coordinator.notes.scope;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeadingTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Upgrading to 3.8.0 from any version 0.8.x through 3.7.x | 0.8 - 3.7.x > 3.8.0 CERTAIN
            Upgrading from 0.8.x, 0.9.x or 0.10.0.X to 0.10.1.0     | 0.8 - 0.10.0.x > 0.10.1.0 CERTAIN
            Upgrading from 1.9 to 2.0                               | 1.9 > 2.0 CERTAIN
            Upgrading from 1.8/9/10 to 2.0                          | 1.8 - 1.10 > 2.0 CERTAIN
            Upgrading from `2.2` or older                           | <=2.2 > <=2.2+ CERTAIN
            Upgrading from versions prior to 2.2                    | <=2.2 > <=2.2+ CERTAIN
            1.7.x -> 1.8.y                                          | 1.7.x > 1.8.x CERTAIN
            v1.76.0                                                 | v1.76.0 CERTAIN
            v1.76.0rc1 (2024-01-02)                                 | v1.76.0 CERTAIN
            e6.0.0                                                  | 6.0.0 CERTAIN
            Version 5.3.0.Final                                     | 5.3.0 CERTAIN
            2.4.0 (2024-01-02)                                      | 2.4.0 CERTAIN
            02.01.2024 - Release 2.4.0                              | 2.4.0 CERTAIN
            [2.4.0](https://example.org/compare/2.3.0...2.4.0)      | 2.4.0 CERTAIN
            Upgrading to v2.13 <a id="to-2-13"></a>                 | v2.13 CERTAIN
            3.1. Upgrading to 2.4                                   | 2.4 CERTAIN
            E.1. Release 16.2                                       | 16.2 CERTAIN
            2.4.0 - 2024-01-02 - Editor 14.2 support                | 2.4.0 CERTAIN
            Quillbus 2.4.0                                          | 2.4.0 NAMED
            Upgrade to Quillbus 26                                  | 26 NAMED
            AMQP 1.0                                                | 1.0 NAMED
            2.1 Prepare the nodes                                   | 2.1 NUMBERED
            Rolling back to 2.3                                     | 2.3 MENTIONED
            Compatibility with 2.3                                  | 2.3 MENTIONED
            Minor upgrade (e.g. from 5.0.x to 5.1.y)                | 5.0.x > 5.1.x MENTIONED
            Notes for 2.3 users                                     | 2.3 MENTIONED
            Upgrading to PostgreSQL 13.1                            | none
            Scaling to 5 nodes                                      | none
            Protocol version 2                                      | none
            """)
    void headingsNameReleases(String heading, String expected) {
        assertThat(shown(Heading.of(heading))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            changes/e6.0.0.en.md             | 6.0.0 CERTAIN
            v3.5/upgrades/upgrade_3_1.md     | 3.1 CERTAIN
            changes-26_0_0.adoc              | 26.0.0 CERTAIN
            upgrade-to-1.15.x.mdx            | 1.15.x CERTAIN
            upgrade_3_4_to_3_5.md            | 3.4 > 3.5 CERTAIN
            migration-guide-2.8.x-2.9.x.md   | 2.8.x > 2.9.x CERTAIN
            upgrade_to_26.rst                | 26 CERTAIN
            v1-2.md                          | v1.2 CERTAIN
            CHANGES-2.4                      | 2.4 CERTAIN
            2.4.0/NEWS                       | 2.4.0 CERTAIN
            2024-01-02-announcement.md       | none
            01_2_introduction.md             | none
            16-upgrading.md                  | none
            postgresql-13.1.md               | none
            """)
    void pathsNameReleases(String path, String expected) {
        assertThat(shown(FileNameVersions.read(path))).isEqualTo(expected);
    }

    private static String shown(Optional<Heading> heading) {
        return heading.map(h -> h.from().map(from -> from + " > ").orElse("") + h.to() + " " + h.certainty())
                .orElse("none");
    }
}
