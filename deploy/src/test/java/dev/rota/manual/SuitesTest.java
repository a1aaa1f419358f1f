package dev.rota.manual;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAnnotation;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Tags;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.annotation.Testable;

/** Every test of every module is run by exactly one suite of {@code deploy/test.sh}. */
@Tag("lint")
class SuitesTest {
    private static final String QUICK = "quick";

    @Test
    void everyTestBelongsToOneSuite() throws IOException {
        List<String> suites = Pattern.compile("(?m)^suites='(.*)'$")
                .matcher(Files.readString(Path.of("test.sh")))
                .results()
                .flatMap(line -> Stream.of(line.group(1).split(" ")))
                .toList();
        Set<String> used = new TreeSet<>();
        List<String> wrong = new ArrayList<>();
        for (String module :
                List.of("proto", "agent", "coordinator", "coordinator/legacy", "coordinator/notes", "cli", "deploy")) {
            for (JavaClass type : new ClassFileImporter().importPath(Path.of("..", module, "target/test-classes"))) {
                if (type.isInterface() || type.getModifiers().contains(JavaModifier.ABSTRACT)) {
                    continue;
                }
                for (JavaMethod method : type.getAllMethods()) {
                    if (method.isMetaAnnotatedWith(Testable.class)) {
                        Set<String> tags = suitesOf(type, method);
                        used.addAll(tags);
                        if (tags.size() != 1 || !suites.containsAll(tags) || !isRun(module, type, tags)) {
                            wrong.add(type.getName() + "." + method.getName() + " " + tags);
                        }
                    }
                }
            }
        }

        assertThat(wrong)
                .as(
                        "a test needs one tag of %s, and a class named *Test, or *IT in deploy; only a *Test may be untagged",
                        suites)
                .isEmpty();
        assertThat(used).containsExactlyInAnyOrderElementsOf(suites);
        assertThat(Files.readString(Path.of("doc/contributing/testing.md")))
                .contains(suites.stream().map(suite -> "| `" + suite + "` |").toList());
    }

    /** Whether Surefire or Failsafe finds the class. */
    private static boolean isRun(String module, JavaClass type, Set<String> tags) {
        String name = type.getName().replaceFirst("\\$.*", "");
        return name.endsWith("Test") || (name.endsWith("IT") && module.equals("deploy") && !tags.contains(QUICK));
    }

    private static Set<String> suitesOf(JavaClass type, JavaMethod method) {
        Set<String> tags = new TreeSet<>();
        addTags(method.getAnnotations(), tags);
        Stream.iterate(
                        type,
                        outer -> outer != null,
                        inner -> inner.getEnclosingClass().orElse(null))
                .flatMap(outer -> outer.getClassHierarchy().stream())
                .forEach(owner -> addTags(owner.getAnnotations(), tags));
        return tags.isEmpty() ? Set.of(QUICK) : tags;
    }

    private static void addTags(Set<? extends JavaAnnotation<?>> annotations, Set<String> tags) {
        for (JavaAnnotation<?> annotation : annotations) {
            if (annotation.getRawType().isEquivalentTo(Tag.class)) {
                tags.add(annotation.as(Tag.class).value());
            } else if (annotation.getRawType().isEquivalentTo(Tags.class)) {
                Stream.of(annotation.as(Tags.class).value()).forEach(tag -> tags.add(tag.value()));
            }
        }
    }
}
