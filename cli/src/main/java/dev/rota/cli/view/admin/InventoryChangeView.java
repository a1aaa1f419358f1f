package dev.rota.cli.view.admin;

import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.wire.inventory.v1.InventoryChange;

/** Renders a cluster after one of its nodes was added, replaced or removed. */
public final class InventoryChangeView {
    private static final int MAX_NAMES = 20;

    private InventoryChangeView() {}

    public static String text(InventoryChange change, Page page) {
        int count = change.getNodesCount();
        String names = count > MAX_NAMES ? "" : ": " + String.join(", ", change.getNodesList());
        String nodes = count == 0
                ? " has no nodes left and is no longer listed."
                : " has " + count + (count == 1 ? " node" : " nodes") + names;
        Text text = new Text(page).paragraph(0, TextWidth.printable("Cluster " + change.getCluster() + nodes));
        change.getHintsList().forEach(hint -> text.paragraph(0, TextWidth.printable("hint: " + hint)));
        return text.toString();
    }
}
