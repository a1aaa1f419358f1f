package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No released coordinator takes a role that is limited to clusters for an unlimited one. */
@Tag("packages")
class ReleasedRightsIT {
    @ParameterizedTest
    @MethodSource("dev.rota.e2e.RotaPackages#releases")
    void aLimitedCertificateIsRefusedAndNoLimitedTokenIsCreated(String commit, @TempDir Path directory)
            throws IOException, InterruptedException {
        Bash.run(directory, Duration.ofMinutes(3), "old=" + RotaPackages.released(commit) + "/deploy/bin\n" + """
    trap 'kill $(jobs -p); wait' EXIT
    export ROTA_COORDINATOR=127.0.0.1:$PORT
    "$old/rota-coordinator" init --data c1 --name c1 --address 127.0.0.1
    rota-coordinator issue operator admin --role admin --out admin --data c1
    rota-coordinator issue operator team --role admin --cluster wiki --out team --data c1
    echo "{name: c1, data: c1, listen: '$ROTA_COORDINATOR', clusters: {chat: {recipe: ejabberd, nodes: [{name: n1}]}}}" > c1.yaml
    "$old/rota-coordinator" serve --config c1.yaml > c1.log 2>&1 &
    eventually rota status
    ROTA_IDENTITY=$PWD/team exits 8 rota status > limited.txt
    if rota tokens create --operator team --role admin --cluster chat > token.txt; then exit 1; fi
    """);
        assertThat(directory.resolve("limited.txt")).isEmptyFile();
        assertThat(directory.resolve("token.txt")).isEmptyFile();
    }
}
