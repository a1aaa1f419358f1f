package dev.rota.cli.view.admin;

import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.layout.Cell;
import dev.rota.cli.view.layout.Column;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Table;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.Tone;
import dev.rota.wire.operator.v1.CreatedToken;
import dev.rota.wire.operator.v1.IdentityList;
import dev.rota.wire.operator.v1.KnownIdentity;
import dev.rota.wire.operator.v1.Token;
import dev.rota.wire.operator.v1.TokenList;
import java.util.List;
import java.util.stream.Collectors;

/** Renders join tokens and identities. */
public final class AccessView {
    private AccessView() {}

    /** The line to paste into a shell on the new host. */
    public static String joinCommand(CreatedToken created, List<String> coordinators, String token) {
        String program = switch (created.getToken().getKind()) {
            case "agent" -> "rota-agent";
            case "coordinator" -> "rota-coordinator";
            default -> "rota";
        };
        return program + " join"
                + coordinators.stream()
                        .map(address -> " --coordinator " + (address.startsWith("[") ? "'" + address + "'" : address))
                        .collect(Collectors.joining())
                + " --token " + token + " --ca-fingerprint " + created.getCaFingerprint();
    }

    public static String joinHint(CreatedToken created) {
        Token token = created.getToken();
        String use = switch (token.getKind()) {
            case "agent" -> "run this as root on the node";
            case "coordinator" ->
                "run this as root on the new host"
                        + (created.getReplaces()
                                ? ", which then replaces the unreachable coordinator " + token.getName()
                                : "");
            default -> "give this to " + token.getName();
        };
        return "hint: " + use + "; it works once, until " + TimeFormat.full(token.getExpiresAt());
    }

    public static String tokens(TokenList list, Page page) {
        if (list.getTokensCount() == 0) {
            return new Text(page).line("There are no tokens.").toString();
        }
        Table table = Table.of(
                Column.left("ID"),
                Column.left("KIND"),
                Column.left("NAME"),
                Column.left("ROLE OR CLUSTER"),
                Column.left("STATE"),
                Column.left("EXPIRES"),
                Column.left("CREATED BY"));
        for (Token t : list.getTokensList()) {
            table.row(
                    Cell.of(t.getId()),
                    Cell.of(t.getKind()),
                    Cell.of(t.getName()),
                    Cell.of(t.getRole() + t.getCluster()),
                    Cell.of(t.getState()),
                    Cell.of(TimeFormat.full(t.getExpiresAt())),
                    Cell.of(t.getCreatedBy()));
        }
        return new Text(page).table(0, table).toString();
    }

    public static String identities(IdentityList list, Page page) {
        Table table = Table.of(
                Column.left("NAME"),
                Column.left("KIND"),
                Column.left("ROLE"),
                Column.left("STATE"),
                Column.left("EXPIRES"),
                Column.folded("NOTE", 16));
        for (KnownIdentity i : list.getIdentitiesList()) {
            table.row(
                    Cell.of(i.getName()),
                    Cell.of(i.getKind()),
                    Cell.of(i.getRole()),
                    Cell.of(i.getState(), i.getState().equals("valid") ? Tone.PLAIN : Tone.BAD),
                    Cell.of(i.hasExpiresAt() ? TimeFormat.full(i.getExpiresAt()) : ""),
                    Cell.of(note(i)));
        }
        return new Text(page).table(0, table).toString();
    }

    private static String note(KnownIdentity i) {
        if (i.getState().equals("revoked")) {
            return "by " + i.getRevokedBy() + ": " + i.getRevocationReason();
        }
        return i.getRenewedAutomatically() ? "" : "not renewed automatically";
    }
}
