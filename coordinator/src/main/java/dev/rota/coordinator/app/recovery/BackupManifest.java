package dev.rota.coordinator.app.recovery;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Describes a backup. The names of the components are the keys in the file.
 *
 * @param version of the program that wrote it
 * @param createdAt in ISO 8601
 * @param index of the last journal record in the state
 * @param user the owner of the journal
 * @param artifacts false if the files of releases and modules were left out
 */
record BackupManifest(
        int format,
        String version,
        String createdAt,
        String coordinator,
        String cluster,
        long term,
        long index,
        String user,
        String group,
        boolean artifacts) {
    static final int FORMAT = 1;

    private static final Gson GSON = new GsonBuilder().setPrettyPrinting().create();
    private static final List<String> KEYS =
            List.of("version", "createdAt", "coordinator", "cluster", "term", "index", "user", "group", "artifacts");

    static BackupManifest parse(byte[] bytes) throws IOException {
        try {
            JsonObject json = JsonParser.parseString(new String(bytes, StandardCharsets.UTF_8))
                    .getAsJsonObject();
            if (!json.has("format") || json.get("format").getAsInt() != FORMAT) {
                throw new IOException("it has format " + json.get("format") + ", and this version reads format "
                        + FORMAT + "; use the version of Rota that wrote it");
            }
            if (!json.keySet().containsAll(KEYS)) {
                throw new IOException("its manifest is incomplete");
            }
            return GSON.fromJson(json, BackupManifest.class);
        } catch (JsonParseException | IllegalStateException | NumberFormatException e) {
            throw new IOException("its manifest is invalid", e);
        }
    }

    byte[] toBytes() {
        return (GSON.toJson(this) + "\n").getBytes(StandardCharsets.UTF_8);
    }
}
