package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rehearses releases that are Debian's 24.12 with one changed module, which understands both the old and the new format. */
@Tag("ejabberd")
class EjabberdIncompatibilitiesIT {
    private static final String NODE = "n1";

    /** Arguments: the version, a module, and functions whose clauses come before the module's own. */
    private static final String BUILD = """
            cd "$(mktemp -d)"
            dpkg-deb --raw-extract /srv/ejabberd-24.12/ejabberd_*.deb tree
            rm tree/DEBIAN/md5sums
            sed -i "s/^Version: .*/Version: $1-1/" tree/DEBIAN/control
            find tree -name ejabberd.app -exec sed -i "s/{vsn, *\\"[^\\"]*\\"}/{vsn, \\"$1-1\\"}/" {} +
            erl -noinput -eval '
                [File | Texts] = init:get_plain_arguments(),
                {ok, {_, [{abstract_code, {_, Forms}}]}} = beam_lib:chunks(File, [abstract_code]),
                Added = [element(2, erl_parse:parse_form(element(2, erl_scan:string(Text)))) || Text <- Texts],
                {ok, _, Code} = compile:forms([case Form of
                    {function, Line, Name, Arity, Own} ->
                        {function, Line, Name, Arity, lists:append([First || {_, _, N, A, First} <- Added, {N, A} =:= {Name, Arity}]) ++ Own};
                    _ -> Form
                end || Form <- Forms]),
                ok = file:write_file(File, Code),
                halt().' -extra "$(find tree -name "$2.beam")" "${@:3}"
            dpkg-deb -Znone --build tree "/shared/ejabberd_$1-1.deb"
            """;

    @Test
    void findsAChangedMessageAndAChangedRowButNothingInAHarmlessRelease(@TempDir Path directory)
            throws IOException, InterruptedException, Unavailable {
        try (PackagedCluster cluster = PackagedCluster.boot(directory, PackagedCluster.EJABBERD_23_01, 1)) {
            cluster.sh(NODE, """
                    DEBIAN_FRONTEND=noninteractive apt-get install -qy bubblewrap /srv/ejabberd-24.12/*.deb
                    systemctl stop ejabberd
                    sed '/^modules:/a\\  mod_mam: {}' /usr/share/ejabberd/ejabberd.yml.example > /etc/ejabberd/ejabberd.yml
                    """);
            cluster.start(Map.of());

            EjabberdRehearsal harmless = rehearse(cluster, "24.13", "mod_version", "get_os() -> <<\"Linux\">>.");
            assertThat(verdicts(harmless)).as("%s", harmless.hop()).isEqualTo("yes yes yes");
            assertThat(harmless.leftOut()).contains("mod_s2s_dialback").doesNotContain("Tests that fail");

            EjabberdRehearsal row = rehearse(cluster, "24.17", "mod_private_mnesia", """
                    set_data(U, S, Data) ->
                        lists:foreach(fun({N, X}) -> mnesia:dirty_write({private_storage, {U, S, N}, fxml:element_to_binary(X)}) end, Data).
                    """, """
                    get_data(U, S, N) ->
                        case mnesia:dirty_read(private_storage, {U, S, N}) of
                            [{_, _, Text}] when is_binary(Text) -> {ok, fxml_stream:parse_element(Text)};
                            [{_, _, Element}] -> {ok, Element};
                            [] -> error
                        end.
                    """);
            assertThat(verdicts(row)).as("%s", row.hop()).isEqualTo("no no yes");
            assertThat(row.cause("rollback")).contains("private storage");

            EjabberdRehearsal message = rehearse(
                    cluster,
                    "24.18",
                    "ejabberd_c2s",
                    "route(Pid, {route, Packet}) -> ejabberd_cluster:send(Pid, {route, Packet, #{}}).",
                    "handle_info({route, Packet, _}, State) -> handle_info({route, Packet}, State).");
            assertThat(verdicts(message)).as("%s", message.hop()).isEqualTo("no yes yes");
            assertThat(message.cause("together")).contains("Unexpected info: route");
        }
    }

    private static String verdicts(EjabberdRehearsal r) {
        return String.join(" ", r.verdict("together"), r.verdict("rollback"), r.verdict("intact"));
    }

    private static EjabberdRehearsal rehearse(PackagedCluster cluster, String... build)
            throws IOException, InterruptedException {
        cluster.sh(NODE, BUILD, build);
        Path file = cluster.hosts().shared().resolve("ejabberd_" + build[0] + "-1.deb");
        cluster.rota("releases", "add", "ejabberd", build[0], "--file", file.toString(), "--follows", "24.12")
                .orThrow("rota releases add");
        return EjabberdRehearsal.of(cluster.rota(), build[0]).assertPassed();
    }
}
