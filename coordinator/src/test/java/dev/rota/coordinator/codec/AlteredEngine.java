package dev.rota.coordinator.codec;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/** Loads the coordinator again, with every {@code Duration.ofSeconds} outside the frozen engine turned into {@code ofMinutes}. */
public final class AlteredEngine extends ClassLoader {
    private static final AlteredEngine LOADER = new AlteredEngine();

    private AlteredEngine() {
        super(AlteredEngine.class.getClassLoader());
    }

    /** The snapshot that the altered coordinator has after replaying records. */
    public static byte[] replay(List<byte[]> records) throws ReflectiveOperationException {
        return call("replay", records);
    }

    /** The snapshot that the altered coordinator has after deciding entries again. */
    public static byte[] decideAgain(List<byte[]> entries) throws ReflectiveOperationException {
        return call("decideAgain", entries);
    }

    private static byte[] call(String method, List<byte[]> records) throws ReflectiveOperationException {
        return (byte[]) Objects.requireNonNull(LOADER.loadClass(Calls.class.getName())
                .getMethod(method, List.class)
                .invoke(null, records));
    }

    /** Runs inside the altered coordinator. */
    public static final class Calls {
        private Calls() {}

        public static byte[] replay(List<byte[]> records) {
            return RecordedHistory.snapshot(RecordedHistory.replay(records).state());
        }

        public static byte[] decideAgain(List<byte[]> entries) {
            return replay(
                    RecordedHistory.of(entries.stream().map(EntryCodec::decode).toList()));
        }
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("dev.rota.coordinator.")) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        if (loaded != null) {
            return loaded;
        }
        try (InputStream in = Objects.requireNonNull(getResourceAsStream(name.replace('.', '/') + ".class"), name)) {
            String code = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
            // Both names have the same length, so the constant pool stays valid.
            byte[] bytes = (name.contains(".legacy.") ? code : code.replace("ofSeconds", "ofMinutes"))
                    .getBytes(StandardCharsets.ISO_8859_1);
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}
