package dev.rota.internal.release;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import com.google.gson.annotations.SerializedName;
import dev.rota.contract.recipe.Compose;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.jspecify.annotations.Nullable;

/** Reads and compares the names of container images. */
public final class ImageNames {
    /** The value of a step that has the repository which the operator has named for its plan. */
    public static final String NAMED = "image.named";

    /** The value of a step that is {@code yes} if it returns to a release that the node has run. */
    public static final String RETURNS = "image.returns";

    private static final int MAX_BYTES = 1 << 20;

    /** What {@code docker save} writes before the manifest. Any other entry ends the search. */
    private static final Pattern SAVED =
            Pattern.compile("blobs/.*|\\p{XDigit}{64}.*|index\\.json|oci-layout|repositories");

    private ImageNames() {}

    /** A reference without its tag and digest, and for Docker Hub in its shortest form.  */
    public static String repository(String reference) {
        return untagged(reference)
                .replaceFirst("^http://", "")
                .replaceFirst("^((index\\.|registry-1\\.)?docker\\.io/)?(library/)?", "");
    }

    /** A reference as it is written, without its tag and digest. */
    public static String untagged(String reference) {
        return reference.replaceFirst("@.*", "").replaceFirst(":[^:/]*$", "");
    }

    /** The tagged images of an artifact, with the digest if it names one. Empty for any other file, and for a compressed archive, which only the nodes read. */
    public static List<String> in(InputStream artifact) {
        try (TarArchiveInputStream tar = new TarArchiveInputStream(artifact)) {
            TarArchiveEntry entry = tar.getNextEntry();
            while (entry != null && SAVED.matcher(entry.getName()).matches()) {
                entry = tar.getNextEntry();
            }
            return switch (entry == null ? "" : entry.getName()) {
                case Compose.IMAGE_ENTRY -> List.of(text(tar).strip());
                case "manifest.json" ->
                    Stream.ofNullable(new Gson().fromJson(text(tar), Saved[].class))
                            .flatMap(Stream::of)
                            .filter(Objects::nonNull)
                            .flatMap(image -> Stream.ofNullable(image.tags()).flatMap(List::stream))
                            .filter(Objects::nonNull)
                            .toList();
                default -> List.of();
            };
        } catch (IOException | JsonParseException notAnImage) {
            return List.of();
        }
    }

    private static String text(InputStream entry) throws IOException {
        return new String(entry.readNBytes(MAX_BYTES), StandardCharsets.UTF_8);
    }

    private record Saved(
            @SerializedName("RepoTags") @Nullable List<String> tags) {}
}
