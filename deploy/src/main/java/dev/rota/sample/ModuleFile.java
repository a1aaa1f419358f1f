package dev.rota.sample;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;

/** One version of a module, as a class file. */
final class ModuleFile {
    private static final String PACKAGE = "dev.rota.sample.module.";

    private final String name;
    private final String digest;
    private final byte[] bytes;

    ModuleFile(String name, String digest, byte[] bytes) {
        this.name = name;
        this.digest = digest;
        this.bytes = bytes;
    }

    /** The class's plain name. */
    String name() {
        return name;
    }

    /** SHA-256 of the file. */
    String digest() {
        return digest;
    }

    /** The file's content, which callers must not modify. */
    byte[] bytes() {
        return bytes;
    }

    /** A loader for one version of one class; everything else comes from the product. */
    private static final class Own extends ClassLoader {
        Own() {
            super(ModuleFile.class.getClassLoader());
        }

        Class<?> define(String name, byte[] bytes) {
            return defineClass(name, bytes, 0, bytes.length);
        }
    }

    /** The class, not yet initialized. */
    Class<? extends Extension> load() throws Refused {
        try {
            return new Own().define(PACKAGE + name, bytes).asSubclass(Extension.class);
        } catch (LinkageError | ClassCastException e) {
            throw new Refused(409, name + " cannot be loaded: " + e.getMessage());
        }
    }

    /** The fields that are copied to the next version. */
    static List<Field> state(Class<?> type) {
        return Arrays.stream(type.getDeclaredFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .toList();
    }

    /** The types and names of those fields, in declaration order. */
    static List<String> shape(Class<?> type) {
        return state(type).stream()
                .map(field -> field.getType().getSimpleName() + " " + field.getName())
                .toList();
    }
}
