package dev.rota.agent.action.compose;

import static dev.rota.agent.action.compose.host.ComposeFailure.refused;
import static dev.rota.agent.action.compose.host.ServiceRecords.unchecked;
import static dev.rota.agent.action.compose.rule.ServiceSets.except;
import static dev.rota.agent.action.compose.rule.ServiceSets.union;

import dev.rota.agent.action.compose.host.ComposeTool;
import dev.rota.agent.action.compose.host.HostFiles;
import dev.rota.agent.action.compose.host.ProjectFiles;
import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.model.ProjectConfig;
import dev.rota.agent.action.compose.rule.ImageEdits;
import dev.rota.agent.action.compose.rule.ImageGroups;
import dev.rota.agent.action.compose.rule.ProjectGraph;
import dev.rota.file.DurableFiles;
import dev.rota.internal.release.ImageNames;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Works out how the operator's files must change for a release. Compose judges each edit on a copy, {@code FILE.rota-new}. Use it once. */
final class FileDraft {
    private static final String SUFFIX = ".rota-new";

    private final ManagedService service;
    private final ProjectFiles files;
    private final ProjectConfig before;
    private final SortedMap<Path, String> edited = new TreeMap<>();
    private final Map<String, String> expected = new TreeMap<>();
    private ProjectConfig current;

    /**
     * @param contents of the files that change
     * @param images the image that each moving service then has in the files
     * @param affected the services that keep their image, and whose containers Compose would replace
     */
    record Edits(SortedMap<Path, String> contents, Map<String, String> images, Set<String> affected) {}

    FileDraft(ManagedService service) {
        this.service = service;
        this.files = service.files();
        this.before = service.config();
        this.current = before;
    }

    Edits of(ReleaseStore.Release release, List<PinnedImage> companions) {
        if (!service.settings().returns()) {
            var unused = ReleaseStaging.requirePermitted(
                    service, List.of(release.image().reference()), before.image(service.name()));
        }
        try {
            nameImages(release.image(), companions);
        } finally {
            files.all().forEach(file -> unchecked(() -> Files.deleteIfExists(draft(file))));
        }
        requireExpectedImages();
        if (!service.settings().returns() && !edited.isEmpty()) {
            requireOwnFiles(release.image());
        }
        Set<String> moving = service.moving();
        Set<String> changed = before.named(each -> !each.equals(current.service(each.name())));
        return new Edits(
                edited,
                moving.stream().collect(Collectors.toMap(name -> name, current::image)),
                except(union(changed, readersOfEditedVariables(), new ProjectGraph(current).guestsOf(moving)), moving));
    }

    /** The configuration with the edits. */
    ProjectConfig config() {
        return current;
    }

    private void nameImages(PinnedImage main, List<PinnedImage> companions) {
        Set<String> sharing = before.sharingImage(service.name());
        sharing.forEach(each -> name(each, main));
        String tag = ImageGroups.tag(main.reference());
        boolean tagChanges = !tag.equals(ImageGroups.tag(before.image(service.name())));
        for (String other : except(service.moving(), sharing)) {
            Optional<PinnedImage> staged = companions.stream()
                    .filter(image -> image.service().equals(other))
                    .findFirst();
            if (staged.isPresent()) {
                name(other, staged.get());
            } else if (tagChanges && before.image(other).equals(current.image(other))) {
                name(other, ImageNames.untagged(before.image(other)) + ":" + tag);
            }
        }
    }

    private void name(String target, PinnedImage image) {
        String reference = image.reference();
        if (reference.contains("@")) {
            name(target, reference);
            return;
        }
        Optional<Container> sharer = otherUserOfTag(image);
        if (sharer.isPresent() && !image.canBePulled()) {
            throw refused("the container " + sharer.get().name() + " also runs " + reference
                    + ", and its next start would get this release; give one of them a tag of its own");
        }
        // An operator who pins digests keeps doing so.
        boolean pins = before.image(target).contains("@") || sharer.isPresent();
        name(target, pins && image.canBePulled() ? reference + image.digest().replaceFirst("[^@]*", "") : reference);
    }

    /** A container outside the project whose release would change if the tag were moved to that image. */
    private Optional<Container> otherUserOfTag(PinnedImage image) {
        boolean moves = service.docker()
                .imageId(image.reference())
                .filter(id -> !id.equals(image.id()))
                .isPresent();
        return !moves
                ? Optional.empty()
                : containersOfOthers().stream()
                        .filter(other -> ImageGroups.sameImage(other.reference(), image.reference()))
                        .filter(other -> !other.imageId().equals(image.id()))
                        .findFirst();
    }

    private List<Container> containersOfOthers() {
        return service.docker().containers().stream()
                .filter(other -> !other.project().equals(service.settings().project()))
                .toList();
    }

    /** An edit of a file that another project reads would upgrade that one too. */
    private void requireOwnFiles(PinnedImage image) {
        Set<Path> changed = edited.keySet().stream().map(HostFiles::real).collect(Collectors.toSet());
        for (Container other : containersOfOthers()) {
            if (other.project().isEmpty() || !ImageGroups.sameRepository(other.reference(), image.reference())) {
                continue;
            }
            for (Path file : ProjectFiles.parse(ProjectFiles.recordOf(other)).all()) {
                if (changed.contains(HostFiles.real(file))) {
                    throw refused(
                            "the project " + other.project() + " reads " + file
                                    + " too, and would get this release; take the image's tag from a variable, and give each project its own --env-file");
                }
            }
        }
    }

    private void name(String target, String reference) {
        write(target, reference);
        expected.put(target, reference);
    }

    /** Through a variable of the service's image if there is one, or else by replacing the literal name. */
    private void write(String target, String reference) {
        String old = current.image(target);
        if (ImageGroups.sameImage(old, reference)) {
            return;
        }
        List<String> forms = new ArrayList<>();
        for (String variable : files.imageVariables()) {
            String form =
                    drafts().probe(variable).map(probed -> probed.image(target)).orElse("");
            if (form.contains(ComposeTool.PROBE)) {
                Optional<String> value = ImageEdits.valueFor(form, ComposeTool.PROBE, reference);
                if (value.isPresent()) {
                    assign(variable, value.get());
                    return;
                }
                forms.add(form.replace(ComposeTool.PROBE, "$" + variable));
            }
        }
        if (forms.isEmpty()) {
            edit(files.composeFiles(), text -> ImageEdits.rename(text, old, reference));
        } else if (ImageGroups.sameRepository(old, reference)) {
            throw refused("the image " + reference + " does not fit the service " + target + ", whose image is "
                    + String.join(" ", forms));
        } else {
            moveRepository(target, old, reference);
        }
    }

    /** The repository and the tag are written in different places, so they change one after the other. */
    private void moveRepository(String target, String old, String reference) {
        String moved = ImageNames.untagged(reference)
                + old.substring(ImageNames.untagged(old).length());
        if (moved.equals(reference)) {
            edit(
                    files.composeFiles(),
                    text -> ImageEdits.move(text, ImageNames.untagged(old), ImageNames.untagged(reference)));
            return;
        }
        write(target, moved);
        if (ImageGroups.sameRepository(reference, current.image(target))) {
            write(target, reference);
        }
    }

    /** Where the variable is assigned, or else at the end of the last file. */
    private void assign(String variable, String value) {
        List<Path> all = files.variableFiles();
        List<Path> assigning = all.stream()
                .filter(file -> ImageEdits.assigns(content(file), variable))
                .toList();
        edit(
                assigning.isEmpty() ? List.of(all.get(all.size() - 1)) : assigning,
                text -> ImageEdits.assign(text, variable, value));
    }

    private void edit(List<Path> targets, UnaryOperator<String> change) {
        for (Path file : targets) {
            String text = change.apply(content(file));
            if (!text.equals(content(file))) {
                edited.put(file, text);
                unchecked(() -> {
                    DurableFiles.write(draft(file), text.getBytes(StandardCharsets.ISO_8859_1));
                    return true;
                });
            }
        }
        current = drafts().config();
    }

    private String content(Path file) {
        return Optional.ofNullable(edited.get(file)).orElseGet(() -> ProjectFiles.content(file));
    }

    private ComposeTool drafts() {
        UnaryOperator<Path> drafted = file -> edited.containsKey(file) ? draft(file) : file;
        boolean variablesEdited = files.variableFiles().stream().anyMatch(edited::containsKey);
        return new ComposeTool(
                service.programs(),
                service.settings().project(),
                files.withFiles(
                        files.composeFiles().stream().map(drafted).toList(),
                        variablesEdited
                                ? files.variableFiles().stream().map(drafted).toList()
                                : files.environmentFiles()));
    }

    private static Path draft(Path file) {
        return file.resolveSibling(file.getFileName() + SUFFIX);
    }

    private void requireExpectedImages() {
        expected.forEach((target, wanted) -> {
            if (!ImageGroups.sameImage(current.image(target), wanted)) {
                throw refused("cannot find where "
                        + files.composeFiles().stream().map(Path::toString).collect(Collectors.joining(", "))
                        + " name the image of the service " + target + "; write it there, or as a variable of .env");
            }
        });
        for (String other : except(before.names(), service.moving())) {
            if (!before.image(other).equals(current.image(other))) {
                throw refused("the edit that names the new image of " + service.name() + " also changes the image of "
                        + other + "; give each its own variable");
            }
        }
    }

    /** The services that have all variables of an edited file. Compose reads a service's {@code env_file} itself, so a draft does not show the effect. */
    private Set<String> readersOfEditedVariables() {
        Pattern key = Pattern.compile("^[^#\\n]*env_file", Pattern.MULTILINE);
        if (files.composeFiles().stream()
                .noneMatch(file -> key.matcher(ProjectFiles.content(file)).find())) {
            return Set.of();
        }
        List<Set<String>> assigned = files.variableFiles().stream()
                .filter(edited::containsKey)
                .map(file -> ImageEdits.assigned(ProjectFiles.content(file)))
                .filter(names -> !names.isEmpty())
                .toList();
        return before.named(
                each -> assigned.stream().anyMatch(each.environment().keySet()::containsAll));
    }
}
