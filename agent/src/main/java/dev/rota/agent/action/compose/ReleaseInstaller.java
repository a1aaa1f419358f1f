package dev.rota.agent.action.compose;

import static dev.rota.agent.action.compose.host.ComposeFailure.failed;
import static dev.rota.agent.action.compose.host.ServiceRecords.AFFECTED;
import static dev.rota.agent.action.compose.host.ServiceRecords.LAST_IMAGES;
import static dev.rota.agent.action.compose.host.ServiceRecords.UNMIGRATED;
import static dev.rota.agent.action.compose.host.ServiceRecords.unchecked;
import static dev.rota.agent.action.compose.rule.ServiceSets.except;
import static dev.rota.agent.action.compose.rule.ServiceSets.union;

import dev.rota.agent.action.compose.host.HostFiles;
import dev.rota.agent.action.compose.host.ServiceRecords;
import dev.rota.agent.action.compose.layer.LayerGuard;
import dev.rota.contract.text.Digest;
import dev.rota.file.DurableFiles;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Makes the names in the files lead to a release's images, whatever the registry has under those tags now. */
final class ReleaseInstaller {
    /** The edits that the check has found, so that the outage does not include the search. */
    private static final String PREPARED = "prepared";

    private final ManagedService service;
    private final ServiceRecords records;
    private final ReleaseStore store;

    /** A line of that record. The subject is a service, or the index of a file. Missing words are empty. */
    private record Edit(String kind, String subject, String value) {
        static Edit parse(List<String> words) {
            return new Edit(words.get(0), words.size() > 1 ? words.get(1) : "", words.size() > 2 ? words.get(2) : "");
        }
    }

    ReleaseInstaller(ManagedService service) {
        this.service = service;
        this.records = service.records();
        this.store = new ReleaseStore(service);
    }

    void prepare(ReleaseStore.Release release, FileDraft.Edits edits) {
        List<String> lines = new ArrayList<>(List.of(stamp(release)));
        List<Path> files = service.files().all();
        edits.contents()
                .forEach((file, text) -> lines.add("file " + files.indexOf(file) + " "
                        + Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.ISO_8859_1))));
        edits.images().forEach((name, image) -> lines.add("image " + name + " " + image));
        edits.affected().forEach(name -> lines.add("affected " + name));
        records.store(PREPARED, lines);
    }

    /** Empty if the files or the release have changed since the check. */
    private Optional<FileDraft.Edits> prepared(ReleaseStore.Release release) {
        if (records.lines(PREPARED).indexOf(stamp(release)) != 0) {
            return Optional.empty();
        }
        FileDraft.Edits edits = new FileDraft.Edits(new TreeMap<>(), new TreeMap<>(), new TreeSet<>());
        for (Edit edit : records.rows(PREPARED, Edit::parse)) {
            switch (edit.kind()) {
                case "file" -> {
                    Path file = service.files().all().get(Integer.parseInt(edit.subject()));
                    byte[] content = Base64.getDecoder().decode(edit.value());
                    edits.contents().put(file, new String(content, StandardCharsets.ISO_8859_1));
                }
                case "image" -> edits.images().put(edit.subject(), edit.value());
                case "affected" -> edits.affected().add(edit.subject());
                default -> {}
            }
        }
        return Optional.of(edits);
    }

    private String stamp(ReleaseStore.Release release) {
        return Digest.sha256(service.files().digest() + release + store.companions(release.version()));
    }

    void install(String version) {
        ReleaseStore.Release release = store.obtain(version);
        store.obtainCompanions(version);
        new ServiceStop(service).requireStopped();
        FileDraft.Edits edits =
                prepared(release).orElseGet(() -> new FileDraft(service).of(release, store.companions(version)));
        records.store(
                AFFECTED,
                except(
                        union(records.lines(AFFECTED), edits.affected()),
                        edits.images().keySet()));
        if (service.settings().returns()) {
            records.remove(UNMIGRATED);
        } else {
            records.store(UNMIGRATED, List.of(version));
        }
        LayerGuard layers = service.layers();
        if (service.settings().closes() && !service.settings().returns()) {
            service.barrier().close();
        } else {
            if (service.barrier().hasHeld()) {
                layers.noteUnserved(service.containers(service.moving()));
            }
            service.barrier().open();
        }
        // Behind the barrier, so that a refusal is rolled back like any failure that no client has seen.
        if (!service.settings().returns()) {
            layers.requireNoDataInStopped(service.containers(union(service.moving(), edits.affected())).stream()
                    .filter(container ->
                            !container.imageId().equals(release.image().id()))
                    .toList());
        }
        tagImages(release, edits.images());
        edits.contents().forEach((file, text) -> {
            replace(file, text);
            service.printer().line(file + " now names " + edits.images().get(service.name()));
        });
        records.remove(PREPARED);
    }

    private void tagImages(ReleaseStore.Release release, Map<String, String> names) {
        Map<String, PinnedImage> installed = new TreeMap<>();
        names.forEach((moving, name) -> store.companions(release.version()).stream()
                .filter(image -> image.service().equals(moving))
                .findFirst()
                .or(() -> Optional.of(release.image()).filter(main -> name.equals(names.get(service.name()))))
                .ifPresent(image -> installed.put(moving, new PinnedImage(moving, image.id(), name, image.digest()))));
        for (PinnedImage image : installed.values()) {
            if (!image.reference().contains("@")) {
                service.docker().tag(image.id(), image.reference());
            }
            if (!service.docker().imageId(image.reference()).equals(Optional.of(image.id()))) {
                throw failed(image.reference() + " is not the image of release " + release.version());
            }
        }
        PinnedImage.store(
                records,
                LAST_IMAGES,
                PinnedImage.read(records, LAST_IMAGES).stream()
                        .map(last -> installed.getOrDefault(last.service(), last))
                        .toList());
    }

    /** Atomically, through a link if it is one, and with its owner and mode. A new file gets those of the first Compose file. */
    private void replace(Path file, String text) {
        Path target = HostFiles.real(file);
        Path copy = target.resolveSibling(target.getFileName() + ".rota-copy");
        unchecked(() -> {
            PosixFileAttributes like = Files.readAttributes(
                    Files.exists(target)
                            ? target
                            : service.files().composeFiles().get(0),
                    PosixFileAttributes.class);
            DurableFiles.write(copy, text.getBytes(StandardCharsets.ISO_8859_1));
            PosixFileAttributeView view =
                    Files.getFileAttributeView(copy, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
            view.setOwner(like.owner());
            view.setGroup(like.group());
            view.setPermissions(like.permissions());
            DurableFiles.move(copy, target);
            return true;
        });
    }
}
