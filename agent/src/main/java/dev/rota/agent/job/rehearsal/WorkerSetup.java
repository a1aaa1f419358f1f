package dev.rota.agent.job.rehearsal;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * What a {@link StageWorker} reads first from its standard input.
 *
 * @param recipe the recipe's text, with its scripts
 * @param user who runs the commands; empty for the agent's user
 * @param directory the directory that the agent and both workers share
 */
record WorkerSetup(
        String recipe, String user, Path directory, long keepBytes, long diskFloorBytes, List<String> secrets) {
    void write(DataOutputStream out) throws IOException {
        write(out, recipe);
        write(out, user);
        write(out, directory.toString());
        out.writeLong(keepBytes);
        out.writeLong(diskFloorBytes);
        out.writeInt(secrets.size());
        for (String secret : secrets) {
            write(out, secret);
        }
    }

    private static void write(DataOutputStream out, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    static WorkerSetup read(DataInputStream in) throws IOException {
        return new WorkerSetup(text(in), text(in), Path.of(text(in)), in.readLong(), in.readLong(), texts(in));
    }

    private static List<String> texts(DataInputStream in) throws IOException {
        List<String> texts = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            texts.add(text(in));
        }
        return texts;
    }

    private static String text(DataInputStream in) throws IOException {
        return new String(in.readNBytes(in.readInt()), StandardCharsets.UTF_8);
    }

    /** Omits the secrets. */
    @Override
    public String toString() {
        return "worker in " + directory;
    }
}
