package dev.rota.cli.view.catalogue;

import dev.rota.cli.view.IdFormat;
import dev.rota.cli.view.layout.Cell;
import dev.rota.cli.view.layout.Column;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Table;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.Tone;
import dev.rota.wire.operator.v1.RecipeCheck;
import dev.rota.wire.operator.v1.RecipeFinding;
import dev.rota.wire.operator.v1.RecipeList;
import dev.rota.wire.operator.v1.RecipeText;

/** Renders recipes and their lint findings. */
public final class RecipesView {
    private RecipesView() {}

    public static String list(RecipeList recipes, Page page) {
        Table table = Table.of(
                Column.left("RECIPE"),
                Column.folded("SOURCE", 12),
                Column.left("DIGEST"),
                Column.folded("NEEDS", 12),
                Column.folded("DESCRIPTION", 20));
        recipes.getRecipesList()
                .forEach(recipe -> table.row(
                        Cell.of(recipe.getName()),
                        Cell.of(recipe.getBuiltIn() ? "built-in" : recipe.getSource()),
                        Cell.of(IdFormat.shown(recipe.getDigest())),
                        Cell.of(String.join(", ", recipe.getRequiredParametersList())),
                        Cell.of(recipe.getAbout())));
        return new Text(page).table(0, table).toString();
    }

    /** The recipe's text verbatim, so that it can be saved as a file. */
    public static String text(RecipeText recipe, Page page) {
        return recipe.getText();
    }

    /** One line per finding in compiler format, then a summary. */
    public static String check(RecipeCheck check, Page page) {
        Text text = new Text(page);
        for (RecipeFinding finding : check.getFindingsList()) {
            String place = finding.getLine() == 0 ? "" : ":" + finding.getLine() + ":" + finding.getColumn();
            text.line(finding.getFile() + place + ": "
                    + (finding.getError() ? page.paint(Tone.BAD, "error") : page.paint(Tone.WARN, "warning"))
                    + ": " + finding.getText());
        }
        long errors =
                check.getFindingsList().stream().filter(RecipeFinding::getError).count();
        return text.line(count(check.getFilesCount(), "recipe") + ", " + count(errors, "error") + ", "
                        + count(check.getFindingsCount() - errors, "warning"))
                .toString();
    }

    private static String count(long n, String what) {
        return (n == 0 ? "no" : Long.toString(n)) + " " + what + (n == 1 ? "" : "s");
    }
}
