package dev.rota.agent.action.compose.rule;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InstalledOnceTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            wordpress:6.8-fpm           | @global string $wp_version */ $wp_version = '6.7.2';   | 6.7.2
            docker.io/library/matomo    | public const VERSION = '5.3.2';                        | 5.3.2
            mirror:5000/joomla@sha256:0 | <?xml version="1.0"?> <version>5.3.1-rc1</version>     | 5.3.1
            yourls:1                    | define( 'YOURLS_VERSION', '1.10.1' );                  | 1.10.1
            backdrop                    | define('BACKDROP_VERSION', '1.27.1');                  | 1.27.1
            """)
    void theVersionIsThatOfTheCopy(String image, String text, String version) {
        assertThat(InstalledOnce.of(image).orElseThrow().version(text)).contains(version);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nextcloud:31", "wordpress/cli-tools", "wordpress:5000/shop"})
    void otherImagesBringTheirCode(String image) {
        assertThat(InstalledOnce.of(image)).isEmpty();
    }
}
