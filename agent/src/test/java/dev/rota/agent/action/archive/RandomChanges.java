package dev.rota.agent.action.archive;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;

/** Generates the directory {@code files}, and changes to it that a careless comparison would miss. */
record RandomChanges(Path root, Random random) {
    private static final List<String> FILE_CHANGES = List.of(
            "touch -r \"$1\" time; printf x | dd of=\"$1\" conv=notrunc status=none; touch -r time \"$1\"",
            "echo more >>\"$1\"",
            ": >\"$1\"",
            "rm \"$1\"",
            "rm \"$1\"; ln -s /nowhere \"$1\"",
            "rm \"$1\"; mkdir \"$1\"",
            "mv \"$1\" \"$new\"",
            "ln \"$1\" \"$new\"",
            "chmod 741 \"$1\"",
            "tr 1 2 <\"$1\" >\"$new\"; touch -r \"$1\" \"$new\"; mv \"$new\" \"$1\"");
    private static final List<String> DIRECTORY_CHANGES = List.of(
            "mv \"$1\" \"$new\"",
            "mv \"$1\" \"$new\"; ln -s \"$PWD/$new\" \"$1\"",
            "mv \"$1\" \"$new\"; cp -a \"$new\" \"$1\"",
            "rm -r \"$1\"",
            "rm -r \"$1\"; echo file >\"$1\"",
            "chmod 2750 \"$1\"",
            "echo new >\"$1/${new##*/}\"");

    void createTree() throws IOException, InterruptedException {
        Shell.run(root, RoundTripTest.tree(random) + """
                [ "$(id -u)" = 0 ] || chmod -R u+w files
                for d in a b c a.b; do mkdir -p files/$d/in; for n in 1 2 3 4; do seq ${n}0000 | tee files/$d/$n >files/$d/in/$n; done; done
                for n in 1 2 3 4 5; do head -c 1M /dev/urandom >files/large$n; done
                find files -type d -exec touch -d @1000 {} +
                """);
    }

    void apply(int count) throws IOException, InterruptedException {
        for (int i = 0; i < count; i++) {
            boolean file = random.nextInt(4) > 0;
            List<String> changes = file ? FILE_CHANGES : DIRECTORY_CHANGES;
            Shell.run(root, """
                    find files -mindepth 1 -type %s -print0 | sort -z >names
                    [ -s names ] || exit 0
                    sed -zn "$((%d %% $(tr -cd '\\0' <names | wc -c) + 1))p" names | new=files/new%d xargs -0 sh -ec %s -
                    """.formatted(
                            file ? "f" : "d",
                            random.nextInt(1000),
                            random.nextInt(1 << 30),
                            Shell.quote(changes.get(random.nextInt(changes.size())))));
        }
    }

    /** For a callback. */
    void applySometimes() {
        try {
            apply(random.nextInt(24) == 0 ? 1 : 0);
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
