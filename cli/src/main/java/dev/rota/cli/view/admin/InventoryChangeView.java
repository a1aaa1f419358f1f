package dev.rota.cli.view.admin;

import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.wire.inventory.v1.InventoryChange;
import dev.rota.wire.inventory.v1.NodeTestAccount;
import dev.rota.wire.inventory.v1.TestAccountList;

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

    /** One line for each node. */
    public static String testAccounts(TestAccountList accounts, boolean removed, Page page) {
        Text text = new Text(page);
        accounts.getNodesList()
                .forEach(
                        node -> text.paragraph(0, TextWidth.printable(node.getNode() + ": " + outcome(node, removed))));
        return text.toString();
    }

    private static String outcome(NodeTestAccount node, boolean removed) {
        if (!node.getError().isEmpty()) {
            return "failed: " + node.getError();
        } else if (node.getAccount().isEmpty()) {
            return removed
                    ? "it had no test account"
                    : "it needs none, because its configuration names an account or no user logs in there";
        }
        return (removed ? "removed " : "logged in as ") + node.getAccount();
    }
}
