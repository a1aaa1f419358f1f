package dev.rota.coordinator.web.view;

import com.google.protobuf.Timestamp;
import dev.rota.wire.operator.v1.Answer;

/**
 * Something an operator can do, with the command that does the same.
 *
 * @param href where its form goes; empty if only the command can do it
 * @param seen identifies the hold that it answers; empty without one
 */
public record Action(String label, String effect, String command, String href, Kind kind, String seen) {
    /** How its button behaves. */
    public enum Kind {
        /** It acts at once. */
        DIRECT,
        /** It opens a page that asks first. */
        CONFIRMED,
        /** It opens another page. */
        LINK
    }

    /** Tells an object from others that had its name, by the time of its creation. */
    public static String seen(Timestamp created) {
        return created.getSeconds() + "-" + created.getNanos();
    }

    static Action commandOnly(Answer answer) {
        return new Action("", answer.getEffect(), answer.getCommand(), "", Kind.LINK, "");
    }
}
