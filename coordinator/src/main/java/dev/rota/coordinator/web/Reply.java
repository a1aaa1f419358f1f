package dev.rota.coordinator.web;

import java.util.Map;
import java.util.TreeMap;
import org.eclipse.jetty.http.HttpStatus;

/**
 * An HTTP response, complete in memory, so that no thread waits for a slow browser.
 *
 * @param signedIn it is a page for a signed-in operator
 */
record Reply(int status, Map<String, String> headers, String body, boolean signedIn) {
    static Reply page(String html) {
        return new Reply(HttpStatus.OK_200, Map.of("Content-Type", "text/html; charset=utf-8"), html, true);
    }

    static Reply of(int status, String contentType, String body) {
        return new Reply(status, Map.of("Content-Type", contentType + "; charset=utf-8"), body, false);
    }

    static Reply empty(int status) {
        return new Reply(status, Map.of(), "", false);
    }

    static Reply redirect(String location) {
        return empty(HttpStatus.SEE_OTHER_303).with("Location", location);
    }

    static Reply download(String fileName, String contentType, String body) {
        return of(HttpStatus.OK_200, contentType, body)
                .with("Content-Disposition", "attachment; filename=\"" + fileName.replaceAll("[^\\w.-]", "_") + "\"");
    }

    Reply with(String header, String value) {
        Map<String, String> more = new TreeMap<>(headers);
        more.put(header, value);
        return new Reply(status, more, body, signedIn);
    }

    Reply withStatus(int other) {
        return new Reply(other, headers, body, signedIn);
    }
}
