package dev.rota.cli.view.plan;

import dev.rota.cli.view.IdFormat;
import dev.rota.cli.view.layout.Cell;
import dev.rota.cli.view.layout.Column;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Table;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Tone;
import dev.rota.wire.operator.v1.NodeModule;
import dev.rota.wire.operator.v1.NodeModuleList;

/** Renders loaded and installed modules. */
public final class ModulesView {
    private ModulesView() {}

    /** One row per module, followed by any query problems. */
    public static String text(NodeModuleList list, Page page) {
        Text text = new Text(page);
        if (list.getModulesList().isEmpty()) {
            text.line(list.getProblemsCount() == 0 ? "No modules to show." : "The modules could not be listed.");
        } else {
            Table table = Table.of(
                    Column.left("NODE"),
                    Column.left("MODULE"),
                    Column.left("LOADED"),
                    Column.left("INSTALLED"),
                    Column.left("CHANGE"),
                    Column.left("OWNER"),
                    Column.folded("DETAIL", 16));
            list.getModulesList()
                    .forEach(m -> table.row(
                            Cell.of(m.getNode()),
                            Cell.of(m.getName()),
                            Cell.of(digest(m.getLoaded(), "not loaded")),
                            Cell.of(digest(m.getInstalled(), "no file")),
                            change(m),
                            Cell.of(m.getOwner()),
                            Cell.of(TextWidth.printable(m.getDetail()))));
            text.table(0, table);
        }
        if (list.getApartCount() > 0) {
            text.heading("The nodes run different versions");
            list.getApartList().forEach(module -> text.paragraph(2, TextWidth.printable(module)));
            String cluster =
                    list.getModulesCount() == 0 ? "CLUSTER" : list.getModules(0).getCluster();
            text.line("")
                    .paragraph(
                            0,
                            "'rota doctor " + cluster
                                    + "' shows how to finish an incomplete reload; 'rota reload "
                                    + cluster + " --from DIRECTORY' loads the same files on every node.");
        }
        if (list.getProblemsCount() > 0) {
            text.heading("Problems");
            list.getProblemsList().forEach(problem -> text.paragraph(2, TextWidth.printable(problem)));
        }
        return text.toString();
    }

    private static Cell change(NodeModule m) {
        return switch (m.getChange()) {
            case "none" -> Cell.of("none");
            case "code" -> Cell.of("can be loaded", Tone.GOOD);
            case "structure" -> Cell.of("needs a restart", Tone.WARN);
            case "broken" -> Cell.of("broken", Tone.BAD);
            default -> Cell.of("not compared", Tone.WARN);
        };
    }

    private static String digest(String digest, String otherwise) {
        return digest.isEmpty() ? otherwise : IdFormat.shown(digest);
    }
}
