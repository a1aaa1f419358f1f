package dev.rota.contract.loader;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What the recipes of ejabberd, Mattermost and Seafile quote from logs in their vendors' formats. */
class ProductErrorLogsTest {
    @Test
    void mattermostsErrorsAreQuotedWithoutUserContent() {
        assertThat(quoted("mattermost", """
                {"timestamp":"2026-07-01 10:00:00.123 Z","level":"error","msg":"Unable to upload file salaries.ods.","caller":"web/context.go:120","path":"/api/v4/files","user_id":"abc","err_where":"DoUploadFile","http_code":500,"error":"disk full"}
                {"timestamp":"2026-07-01 10:00:00.123 Z","level":"error","msg":"Failed to get pending jobs","caller":"jobs/jobs_watcher.go:77","error":"pq: no column"}
                {"timestamp":"2026-07-01 10:00:00.123 Z","level":"error","msg":"no poll for ada","caller":"app/plugin_api.go:1011","plugin_id":"com.github.matterpoll"}
                {"timestamp":"2026-07-01 10:00:00.123 Z","level":"error","msg":"http: panic serving 10.0.0.7:51234: nil map","caller":"http/server.go:3416","source":"httpserver"}
                {"level":"error","ts":1556712000.1,"caller":"app/post.go:90","msg":"Failed to set channel: ada's plans"}
                """))
                .containsExactly(
                        "DoUploadFile",
                        "Failed to get pending jobs",
                        "com.github.matterpoll",
                        "http: panic",
                        "Failed to set channel");
    }

    @Test
    void whatMattermostsClientsCauseIsNoError() {
        assertThat(quoted("mattermost", """
                {"timestamp":"2026-07-01 10:00:00.123 Z","level":"debug","msg":"Enter a valid email or username and/or password.","caller":"web/context.go:120","err_where":"login","http_code":401}
                {"level":"error","ts":1556712000.1,"caller":"web/context.go:52","msg":"Enter a valid email or username and/or password.","err_where":"login","http_code":401,"err_details":""}
                {"level":"error","ts":1556712000.1,"caller":"web/context.go:52","msg":"Failed to upgrade websocket connection","err_where":"connect","http_code":500}
                {"timestamp":"2026-07-01 10:00:00.123 Z","level":"error","msg":"http: TLS handshake error from 10.0.0.7:51234: EOF","caller":"http/server.go:3416","source":"httpserver"}
                {"timestamp":"2026-07-01 10:00:00.123 Z","level":"error","msg":"Error while writing response","caller":"api4/file.go:80","error":"write: broken pipe"}
                {"timestamp":"2026-07-01 10:00:00.123 Z","level":"warn","msg":"Unknown","caller":"a/b.go:1","props":{"level":"error","msg":"mine"}}
                """)).isEmpty();
    }

    @Test
    void seahubsFailedRequestsAreQuotedWithoutUserContent() {
        assertThat(quoted("seafile", """
                2021-12-28 21:39:32,218 [ERROR] django.request:224 log_response Internal Server Error: /library/dc22/Personal/Salaries
                Traceback (most recent call last):
                  File "/opt/seafile/seahub/thirdpart/django/core/handlers/exception.py", line 47, in inner
                    response = get_response(request)
                django.db.utils.OperationalError: (1054, "Unknown column for ada")
                [2026-07-01 10:00:00] [ERROR] django.request:241 log_response Internal Server Error: /seafile/api/v2.1/share-links/0a1b/
                [2026-07-01 10:00:01] [ERROR] django.request:241 log_response Service Unavailable: /api2/repos/
                [2026-07-01 10:00:02] [ERROR] django.request:241 log_response Internal Server Error: /api2/avatars/
                Traceback (most recent call last):
                  File "request.py", line 1, in read
                django.http.request.UnreadablePostError: reset
                """))
                .containsExactly(
                        "Internal Server Error|OperationalError",
                        "Internal Server Error|share-links",
                        "Service Unavailable|repos");
    }

    @Test
    void whatSeahubsClientsCauseIsNoError() {
        assertThat(quoted("seafile", """
                2026-07-01 10:00:00,360 [WARNING] django.request:241 log_response Bad Request: /api2/auth-token/
                2026-07-01 10:00:00,360 [ERROR] django.security.DisallowedHost:80 response_for_exception Invalid HTTP_HOST header: 'a'.
                [2026-07-01 10:00:00] [ERROR] seahub.base.accounts:1010 authenticate ldap user ada not found.
                [2026-07-01 10:00:00] [ERROR] django.request:241 log_response Internal Server Error: /api2/avatars/
                Traceback (most recent call last):
                  File "body.py", line 1, in read
                ConnectionResetError: [Errno 104]

                The above exception was the direct cause of the following exception:

                Traceback (most recent call last):
                  File "request.py", line 1, in read
                django.http.request.UnreadablePostError: [Errno 104]
                """)).isEmpty();
    }

    @Test
    void aPeerThatJoinsIsNoErrorOfEjabberd() {
        assertThat(quoted("ejabberd", """
                2027-01-05 21:39:44.289031+00:00 [error] <0.431.0>@supervisor:handle_info/2:621 Supervisor received unexpected message: {mnesia_system_event,
                                                         {mnesia_up,ejabberd@n1}}
                2027-01-05 21:39:45.120114+00:00 [error] <0.502.0>@ejabberd_sql:log_query/3:88 SQL query failed
                """)).containsExactly("SQL query failed");
    }

    @Test
    void aLongTracebackIsRead() {
        String log = "[2026-07-01 10:00:00] [ERROR] django.request:241 log_response Internal Server Error: /\n"
                + "Traceback (most recent call last):\n" + "  File \"a.py\", line 1, in f\n".repeat(5_000)
                + "RecursionError: too deep\n";
        assertThat(quoted("seafile", log)).containsExactly("Internal Server Error|RecursionError");
    }

    private static List<String> quoted(String recipe, String log) {
        String pattern = Recipes.load(null)
                .find(recipe)
                .orElseThrow()
                .monitoring()
                .errorLog()
                .orElseThrow()
                .pattern();
        return Pattern.compile(pattern, Pattern.MULTILINE)
                .matcher(log)
                .results()
                .map(error -> IntStream.rangeClosed(1, error.groupCount())
                        .mapToObj(error::group)
                        .filter(Objects::nonNull)
                        .collect(Collectors.joining("|")))
                .toList();
    }

    @Test
    void nextcloudQuotesOnlyPhpsOwnMessages() {
        String entry =
                "{\"reqId\":\"a\",\"level\":%d,\"time\":\"t\",\"user\":\"ada\",\"app\":\"%s\",\"message\":\"ada's file\"%s}\n";
        String exception = ",\"exception\":{\"Exception\":\"%s\",\"Message\":\"%s\"}";
        assertThat(quoted(
                        "nextcloud",
                        entry.formatted(3, "index", exception.formatted("Error", "Call to undefined method A::b()"))
                                + entry.formatted(
                                        3,
                                        "files",
                                        exception.formatted("OCP\\\\Files\\\\NotFoundException", "ada's file"))
                                + entry.formatted(4, "mail", "")
                                + entry.formatted(2, "core", "")
                                + entry.formatted(
                                        3,
                                        "webdav",
                                        exception.formatted("Sabre\\\\DAV\\\\Exception\\\\BadRequest", "ada's file"))))
                .containsExactly(
                        "index|Error|Call to undefined method A::b()",
                        "files|OCP\\\\Files\\\\NotFoundException",
                        "mail");
    }
}
