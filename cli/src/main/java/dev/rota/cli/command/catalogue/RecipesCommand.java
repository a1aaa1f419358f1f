package dev.rota.cli.command.catalogue;

import dev.rota.cli.command.base.CommandContext;
import dev.rota.cli.command.base.CommandGroup;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.catalogue.RecipesView;
import dev.rota.contract.Phase;
import dev.rota.contract.Recipe;
import dev.rota.contract.RecipeLint;
import dev.rota.contract.Recipes;
import dev.rota.contract.yaml.ConfigException;
import dev.rota.wire.operator.v1.RecipeCheck;
import dev.rota.wire.operator.v1.RecipeFinding;
import dev.rota.wire.operator.v1.RecipeList;
import dev.rota.wire.operator.v1.RecipeSummary;
import dev.rota.wire.operator.v1.RecipeText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rota recipes}: lists, shows, creates and lints recipes locally. */
@Command(
        name = "recipes",
        header = "Lists, shows, begins and checks recipes, without a coordinator.",
        description =
                "A recipe is the file that tells Rota how a product is restarted and upgraded. These commands read and write files of "
                        + "this host and ask no coordinator.")
public final class RecipesCommand extends CommandGroup {
    /** Where recipes are beside the built-in ones. */
    static final class Directory {
        @Option(
                names = "--recipes",
                paramLabel = "DIR",
                description = "Also the recipes of this directory, which replace built-in ones of the same name.")
        @Nullable Path path;

        Recipes load() {
            if (path != null && !Files.isDirectory(path)) {
                throw CommandFailure.of(ExitCode.USAGE, path + " is no directory");
            }
            try {
                return Recipes.load(path);
            } catch (ConfigException e) {
                throw CommandFailure.of(
                        ExitCode.USAGE, String.valueOf(e.getMessage()), "rota recipes lint FILE... says more");
            }
        }
    }

    @Command(
            name = "list",
            header = "Lists recipes.",
            description =
                    "Lists the recipes that this installation has: what each is about, and the parameters that every agent must be "
                            + "given because they have no default.",
            footerHeading = "%nExamples:%n",
            footer = {"  rota recipes list", "  rota recipes list --recipes /etc/rota/recipes"})
    public static final class List implements Callable<Integer> {
        private final CommandContext context;

        @Mixin
        final Directory directory = new Directory();

        public List(CommandContext context) {
            this.context = context;
        }

        @Override
        public Integer call() {
            RecipeList.Builder list = RecipeList.newBuilder();
            directory.load().all().forEach(recipe -> list.addRecipes(summary(recipe)));
            return context.show(list.build(), RecipesView::list).code();
        }
    }

    @Command(
            name = "show",
            header = "Shows the text of a recipe.",
            description =
                    "Shows a recipe as it is written, with its comments: to learn from, or to begin one of your own with.",
            footerHeading = "%nExamples:%n",
            footer = {"  rota recipes show mattermost", "  rota recipes show ejabberd > /etc/rota/recipes/ejabberd.yaml"
            })
    public static final class Show implements Callable<Integer> {
        private final CommandContext context;

        @Parameters(paramLabel = "NAME", description = "The recipe.")
        String name = "";

        @Mixin
        final Directory directory = new Directory();

        public Show(CommandContext context) {
            this.context = context;
        }

        @Override
        public Integer call() {
            Recipe recipe = directory
                    .load()
                    .find(name)
                    .orElseThrow(() -> CommandFailure.of(
                            ExitCode.NOT_FOUND,
                            "there is no recipe '" + name + "'",
                            "rota recipes list shows them all"));
            return context.show(
                            RecipeText.newBuilder()
                                    .setRecipe(summary(recipe))
                                    .setText(Recipes.text(recipe))
                                    .build(),
                            RecipesView::text)
                    .code();
        }
    }

    @Command(
            name = "new",
            header = "Begins a recipe.",
            description =
                    "Writes NAME.yaml with all that most products need and comments on what to change. It can be checked as it is, and "
                            + "never replaces a file. The guide is write-a-recipe.md.",
            footerHeading = "%nExamples:%n",
            footer = {"  rota recipes new shop", "  rota recipes new shop --to /etc/rota/recipes"})
    public static final class New implements Callable<Integer> {
        private final CommandContext context;

        @Parameters(paramLabel = "NAME", description = "Name of the product: lower-case letters, digits and -.")
        String name = "";

        @Option(
                names = "--to",
                paramLabel = "DIR",
                defaultValue = "",
                description = "Directory of the file. Default: this one.")
        Path directory = Path.of("");

        public New(CommandContext context) {
            this.context = context;
        }

        @Override
        public Integer call() throws IOException {
            if (!Recipe.isName(name)) {
                throw CommandFailure.of(
                        ExitCode.USAGE,
                        "'" + name + "' is no name of a recipe: lower-case letters, digits and -, at most 32");
            }
            if (!Files.isDirectory(directory.toAbsolutePath())) {
                throw CommandFailure.of(ExitCode.USAGE, directory + " is no directory");
            }
            Path file = directory.resolve(name + ".yaml");
            if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                throw CommandFailure.of(
                        ExitCode.REFUSED, file + " is there already", "remove it, or take another name");
            }
            Files.writeString(file, Recipes.begun(name), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
            context.console().print("wrote " + file + "\n");
            context.console().note("hint: change it, then: rota recipes lint " + file);
            return ExitCode.DONE.code();
        }
    }

    @Command(
            name = "lint",
            header = "Finds what is wrong with recipes.",
            description =
                    "Reads recipes as an agent would and says everything that is wrong at once, with file, line, column and what to write "
                            + "instead. Warns of what is legal and dangerous, such as a stop that proves nothing. Ends with 2 when there are errors, and "
                            + "with --strict also when there are warnings.",
            footerHeading = "%nExamples:%n",
            footer = {"  rota recipes lint shop.yaml", "  rota recipes lint --strict /etc/rota/recipes/*.yaml"})
    public static final class Lint implements Callable<Integer> {
        private final CommandContext context;

        @Parameters(arity = "1..*", paramLabel = "FILE", description = "The recipes.")
        java.util.List<Path> files = java.util.List.of();

        @Option(names = "--strict", description = "Warnings count as errors.")
        boolean strict;

        public Lint(CommandContext context) {
            this.context = context;
        }

        @Override
        public Integer call() {
            RecipeCheck.Builder check = RecipeCheck.newBuilder();
            for (Path file : files) {
                check.addFiles(file.toString());
                RecipeLint.check(file).forEach(found -> check.addFindings(finding(found)));
            }
            context.show(check.build(), RecipesView::check);
            boolean bad = check.getFindingsList().stream().anyMatch(f -> strict || f.getError());
            return (bad ? ExitCode.USAGE : ExitCode.DONE).code();
        }
    }

    private static RecipeFinding finding(RecipeLint.Finding found) {
        return RecipeFinding.newBuilder()
                .setFile(found.file())
                .setLine(found.line())
                .setColumn(found.column())
                .setError(found.error())
                .setText(found.text())
                .build();
    }

    private static RecipeSummary summary(Recipe recipe) {
        return RecipeSummary.newBuilder()
                .setName(recipe.name())
                .setAbout(recipe.about())
                .setSource(recipe.source())
                .setBuiltIn(Recipes.isBuiltIn(recipe))
                .setDigest(recipe.digest())
                .addAllPhases(
                        recipe.phases().keySet().stream().map(Phase::label).toList())
                .addAllRequiredParameters(recipe.parameters().values().stream()
                        .filter(parameter -> parameter.defaultValue().isEmpty())
                        .map(Recipe.Parameter::name)
                        .toList())
                .build();
    }
}
