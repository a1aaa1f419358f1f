package dev.rota.contract.loader;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What Redis's survey reports as lost in a restart. */
class RedisSurveyTest {
    private final Path top;

    RedisSurveyTest(@TempDir Path top) {
        this.top = top;
    }

    @Test
    void eachUnsavedSettingAndUserIsTransient() throws IOException, InterruptedException {
        RecipeRun redis = RedisMocks.primary(top, """
                192*' config get * '*) say maxmemory 100 ;;
                '192.0.2.1:6379 acl list') say 'user default on' 'user a|b on #5ec7e7' ;;""");

        assertThat(transientNames(redis)).containsExactly("unsaved maxmemory", "unsaved user a_b");
    }

    @Test
    void aDeadSentinelHasNothingToLose() throws IOException, InterruptedException {
        assertThat(transientNames(RedisMocks.primary(top, "192.0.2.1:26379*) exit 1 ;;")))
                .isEmpty();
    }

    @Test
    void aComparisonThatFailsCountsAsUnsavedSettings() throws IOException, InterruptedException {
        RecipeRun redis = RedisMocks.primary(top, "");
        redis.program("unshare", "exit 1");

        assertThat(transientNames(redis)).containsExactly("unsaved settings");
    }

    private static List<String> transientNames(RecipeRun redis) throws IOException, InterruptedException {
        RecipeRun.Ended survey = redis.script("survey");
        assertThat(survey.code()).as(survey.output()).isZero();
        assertThat(survey.output()).doesNotContain("unsupported_installation", "5ec7e7");
        return survey.output()
                .lines()
                .filter(line -> line.startsWith("data=transient|"))
                .map(line -> line.split("\\|", -1)[1])
                .toList();
    }
}
