package dev.rota.demo.ejabberd;

import dev.rota.demo.Site;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Builds module files for a reload: a third-party module, and one of ejabberd's own, recompiled from its debug information with a changed
 * text.
 */
final class ErlangModules {
    /** The module that serves {@code /hello}. */
    static final String HELLO = "mod_rota_hello";
    /** The module that serves the API, which the demo's clients call continuously. */
    static final String API = "mod_http_api";

    private static final Duration COMPILE_WITHIN = Duration.ofSeconds(60);
    // The compiler may run on another host, so the module comes back on standard output.
    private static final String PRINT = "io:put_chars(base64:encode(B)), halt(0).";

    private final Site site;
    private final List<String> erl;

    ErlangModules(Site site, Kit kit) {
        this(site, List.of(kit.program("erl").toString()));
    }

    ErlangModules(Site site, List<String> erl) {
        this.site = site;
        this.erl = erl;
    }

    /** Writes the third-party module, which responds with the given number. */
    void writeHello(Path directory, int number) throws IOException, InterruptedException {
        Files.createDirectories(directory);
        compile("""
                Parsed = fun(Text) -> {ok, Tokens, _} = erl_scan:string(Text), {ok, Form} = erl_parse:parse_form(Tokens), Form end,
                {ok, M, B} = compile:forms([Parsed(Text) || Text <- [
                    "-module(%s).", "-export([process/2]).", "process(_, _) -> {200, [], <<\\"hello %d\\">>}."]], [debug_info]),
                """.formatted(HELLO, number), directory.resolve(HELLO + ".beam"));
    }

    /** Writes ejabberd's own module with a better answer to calls that name no command. */
    void writeApi(Path ebin, Path directory) throws IOException, InterruptedException {
        Files.createDirectories(directory);
        compile("""
                {ok, {_, [{_, {_, Code}}]}} = beam_lib:chunks("%s/%s.beam", [abstract_code]),
                Change = fun
                    Change("Missing command name.") -> "Missing command name: call /api/NAME.";
                    Change([First | Rest]) -> [Change(First) | Change(Rest)];
                    Change(Form) when is_tuple(Form) -> list_to_tuple(Change(tuple_to_list(Form)));
                    Change(Form) -> Form
                end,
                {ok, M, B} = compile:forms(Change(Code), [debug_info]),
                """.formatted(ebin, API), directory.resolve(API + ".beam"));
    }

    private void compile(String program, Path file) throws IOException, InterruptedException {
        String encoded = site.processes()
                .run(
                        Stream.concat(erl.stream(), Stream.of("-noinput", "-eval", program + PRINT))
                                .toList(),
                        Map.of("HOME", site.directory().toString(), "ERL_CRASH_DUMP_SECONDS", "0"),
                        site.directory(),
                        COMPILE_WITHIN,
                        line -> {})
                .orThrow("compiling a module");
        Files.write(file, Base64.getDecoder().decode(encoded));
    }
}
