package dev.rota.contract.recipe;

import dev.rota.contract.version.Version;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Product-specific rules for reading release notes.
 *
 * @param names what the notes call the product, in lower case
 * @param bans phrases that forbid a soft upgrade
 * @param permissions phrases that allow one
 * @param schemaChangesNeedPermission a change of the schema is a ban unless the notes say that old nodes tolerate it
 * @param required a soft upgrade needs notes for every release on the path
 * @param none releases that never had notes
 * @param sqlRunByProduct only the product itself runs the SQL statements in the notes
 * @param files globs for the files of a product's documentation that are upgrade notes; empty if all are
 */
public record NoteRules(
        List<String> names,
        List<String> bans,
        List<String> permissions,
        boolean schemaChangesNeedPermission,
        boolean required,
        List<Version> none,
        boolean sqlRunByProduct,
        List<String> files) {
    public NoteRules {
        names = List.copyOf(names);
        bans = List.copyOf(bans);
        permissions = List.copyOf(permissions);
        none = List.copyOf(none);
        files = List.copyOf(files);
    }

    /** Whether {@link #files} is empty, or one of them matches the last names of a path. */
    public boolean includes(String path) {
        return files.isEmpty() || files.stream().anyMatch(glob -> matches(glob, path));
    }

    private static boolean matches(String glob, String path) {
        return path.matches(
                "(?s)(.*/)?" + Pattern.quote(glob).replace("*", "\\E[^/]*\\Q").replace("?", "\\E[^/]\\Q"));
    }
}
