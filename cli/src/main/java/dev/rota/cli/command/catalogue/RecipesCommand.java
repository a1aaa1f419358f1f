package dev.rota.cli.command.catalogue;

import dev.rota.cli.command.base.CommandGroup;
import dev.rota.cli.command.base.Subcommand;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.catalogue.RecipesView;
import dev.rota.contract.loader.RecipeLint;
import dev.rota.contract.loader.Recipes;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Parameter;
import dev.rota.contract.recipe.Recipe;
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
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rota recipes}: lists, shows, creates and lints recipes locally. */
@Command(
        name = "recipes",
        header = "List, show, create and check recipes locally.",
        description = "A recipe is a YAML file that describes how to restart and upgrade a product. These commands"
                + " use local files and need no coordinator.",
        footer = {"  rota recipes list", "  rota recipes new shop", "  rota recipes lint shop.yaml"})
public final class RecipesCommand extends CommandGroup {
    /** The option that adds a recipe directory. */
    static final class Directory {
        @Option(
                names = "--recipes",
                paramLabel = "DIR",
                description =
                        "Also load the recipes in this directory. They replace built-in recipes of the same name.")
        @Nullable Path path;

        Recipes load() {
            if (path != null && !Files.isDirectory(path)) {
                throw CommandFailure.of(ExitCode.USAGE, path + " is not a directory");
            }
            try {
                return Recipes.load(path);
            } catch (ConfigException e) {
                throw CommandFailure.of(
                        ExitCode.USAGE, String.valueOf(e.getMessage()), "for details: rota recipes lint FILE...");
            }
        }
    }

    @Command(
            name = "list",
            header = "List recipes.",
            description = "List the installed recipes, each with its description and the parameters that have no"
                    + " default and must be set on every agent.",
            footer = {"  rota recipes list", "  rota recipes list --recipes /etc/rota/recipes"})
    public static final class List extends Subcommand {
        @Mixin
        final Directory directory = new Directory();

        @Override
        public Integer call() {
            RecipeList.Builder list = RecipeList.newBuilder();
            directory.load().all().forEach(recipe -> list.addRecipes(summary(recipe)));
            return context().show(list.build(), RecipesView::list).code();
        }
    }

    @Command(
            name = "show",
            header = "Show the text of a recipe.",
            description = "Print a recipe with its comments, to read or to copy as the basis of your own.",
            footer = {"  rota recipes show mattermost", "  rota recipes show ejabberd > /etc/rota/recipes/ejabberd.yaml"
            })
    public static final class Show extends Subcommand {
        @Parameters(paramLabel = "NAME", description = "The recipe.")
        String name = "";

        @Mixin
        final Directory directory = new Directory();

        @Override
        public Integer call() {
            Recipe recipe = directory
                    .load()
                    .find(name)
                    .orElseThrow(() -> CommandFailure.of(
                            ExitCode.NOT_FOUND,
                            "there is no recipe '" + name + "'",
                            "list them with: rota recipes list"));
            return context()
                    .show(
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
            header = "Create a recipe from a template.",
            description = "Write NAME.yaml from a template that covers most products, with comments on what to change."
                    + " You can lint it as it is. An existing file is never overwritten. See write-a-recipe.md in"
                    + " the manual.",
            footer = {"  rota recipes new shop", "  rota recipes new shop --to /etc/rota/recipes"})
    public static final class New extends Subcommand {
        @Parameters(paramLabel = "NAME", description = "Name of the product: lower-case letters, digits and -.")
        String name = "";

        @Option(
                names = "--to",
                paramLabel = "DIR",
                defaultValue = "",
                description = "Directory for the file. Default: the current directory.")
        Path directory = Path.of("");

        @Override
        public Integer call() throws IOException {
            if (!Recipe.isName(name)) {
                throw CommandFailure.of(
                        ExitCode.USAGE,
                        "'" + name + "' is not a valid recipe name: use at most 32 lower-case letters, digits and -");
            }
            if (!Files.isDirectory(directory.toAbsolutePath())) {
                throw CommandFailure.of(ExitCode.USAGE, directory + " is not a directory");
            }
            Path file = directory.resolve(name + ".yaml");
            if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                throw CommandFailure.of(
                        ExitCode.REFUSED, file + " already exists", "remove it, or choose another name");
            }
            Files.writeString(file, Recipes.begun(name), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
            context().console().print("wrote " + file + "\n");
            context().console().note("hint: edit it, then run: rota recipes lint " + file);
            return ExitCode.DONE.code();
        }
    }

    @Command(
            name = "lint",
            header = "Check recipes for errors.",
            description = "Load recipes as an agent would and report every error with its file, line, column and fix."
                    + " Warn about valid but risky constructs, such as a stop without a proof. Exit with code 2 on"
                    + " errors, and with --strict also on warnings.",
            footer = {"  rota recipes lint shop.yaml", "  rota recipes lint --strict /etc/rota/recipes/*.yaml"})
    public static final class Lint extends Subcommand {
        @Parameters(arity = "1..*", paramLabel = "FILE", description = "The recipes.")
        java.util.List<Path> files = java.util.List.of();

        @Option(names = "--strict", description = "Treat warnings as errors.")
        boolean strict;

        @Override
        public Integer call() {
            RecipeCheck.Builder check = RecipeCheck.newBuilder();
            for (Path file : files) {
                check.addFiles(file.toString());
                RecipeLint.check(file).forEach(found -> check.addFindings(finding(found)));
            }
            context().show(check.build(), RecipesView::check);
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
                        .map(Parameter::name)
                        .toList())
                .build();
    }
}
