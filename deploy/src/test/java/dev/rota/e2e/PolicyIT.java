package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.bouncycastle.openpgp.PGPException;
import org.bouncycastle.openpgp.api.OpenPGPApi;
import org.bouncycastle.openpgp.api.OpenPGPKey;
import org.bouncycastle.openpgp.api.bc.BcOpenPGPApi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Release policies on three real coordinators, with a signed mirror and two clusters of a product that consists of one file. */
@Tag("engine")
class PolicyIT {
    private static final String SET_UP = """
            trap 'for pid in $(jobs -p); do kill "$pid" || true; done; wait; tail -n 20 ./*.log events' EXIT
            mkdir recipes
            cat >recipes/shop.yaml <<'END'
            format: 1
            recipe: shop
            clustered: false
            procedure: full-stop
            parameters: {home: {}}
            version: {detect: {run: [cat, "${home}/running"], capture: '(?<version>[0-9.]+)'}}
            path: {rule: direct}
            installed: "${home}"
            health: [{run: [test, -e, "${home}/running"]}]
            smoke: [{title: checkout, run: [test, "!", -e, "${home}/broken"]}]
            gate: {stable: 0s}
            phases:
              stage: {do: [{fetch: artifact}]}
              stop: {do: [{run: [rm, -f, "${home}/running"]}]}
              install:
                do:
                  - run: [cp, "${artifact.file}", "${home}/program"]
                  - run: [sh, -c, 'echo "$0" >"$1/.rota-artifact"', "${artifact.sha256}", "${home}"]
              start: {do: [{run: [grep, -v, 1.0.4, "${home}/program"]}, {run: [cp, "${home}/program", "${home}/running"]}]}
            END
            publish() { echo "- {version: $1, file: shop-$1, signature: '{file}.asc'}" >>mirror/shop/index.yaml; }
            told() { eventually grep -qs "$1" events; }
            runs() { grep -qsx "$2" "$1/running"; }
            explains() { sleep 1; rota why "$1" -o json | grep -q "$2"; }
            echo releases: >mirror/shop/index.yaml
            publish 1.0.0
            rota-coordinator init --data c0 --name c0 --address 127.0.0.1
            rota-coordinator issue operator admin --role admin --out admin --data c0
            for i in 0 1 2; do
              [ $i = 0 ] || rota-coordinator issue coordinator c$i --address 127.0.0.1 --out c$i/tls --data c0
              members+="{name: c$i, address: '127.0.0.1:${PORTS[i]}', peer: '127.0.0.1:${PORTS[i + 3]}'}, "
              export ROTA_COORDINATOR+=${ROTA_COORDINATOR:+,}127.0.0.1:${PORTS[i]}
            done
            for i in 0 1 2; do
              cat >c$i.yaml <<END
            name: c$i
            data: c$i
            listen: 127.0.0.1:${PORTS[i]}
            coordinators: [$members]
            recipes: recipes
            observe: 2s
            metrics: {listen: "127.0.0.1$i:$PORT"}
            notifications: {log: {run: [sh, -c, 'tr -d "\\n" >>$PWD/events; echo >>$PWD/events']}}
            clusters: {staging: {recipe: shop, nodes: [{name: s1}]}, live: {recipe: shop, nodes: [{name: l1}]}}
            releases: {check: 10s, mirror: mirror, keys: {shop: vendor.asc}}
            policies:
              staging: {window: early, apply: patch}
              live: {window: late, apply: patch, min_age: 2s, after: {cluster: staging, for: 5s}}
            END
              [ $i != 0 ] || rota-coordinator check --config c0.yaml
              rota-coordinator serve --config c$i.yaml >c$i.log 2>&1 &
              pids[i]=$!
            done
            for node in s1 l1; do
              mkdir $node && echo 1.0.0 >$node/running
              rota-coordinator issue agent $node --out $node/tls --data c0
              echo "{node: $node, coordinators: [${ROTA_COORDINATOR//,/, }], data: data, recipe: shop, recipes: ../recipes,
                parameters: {home: $PWD/$node}, tls: {ca: tls/ca.pem, cert: tls/cert.pem, key: tls/key.pem}}" >$node/agent.yaml
              rota-agent run --config $node/agent.yaml >$node.log 2>&1 &
            done
            window() { rota windows add "$1" --start "$(date -u -d "$2" +%FT%R)" --duration 12h --zone UTC --replace; }
            leader() { rota status -o json | sed -n 's/.*"leaderName": *"c\\(.\\)".*/\\1/p'; }
            metrics() { exec 3<>"/dev/tcp/127.0.0.1$(leader)/$PORT"; printf 'GET /metrics HTTP/1.0\\r\\n\\r\\n' >&3; grep ^rota_release <&3; }
            """;

    @Test
    void aReleaseReachesBothClustersUnlessItIsForgedOrFailsOnTheFirst(@TempDir Path dir)
            throws IOException, InterruptedException, PGPException {
        OpenPGPApi pgp = new BcOpenPGPApi();
        OpenPGPKey vendor = pgp.generateKey().signOnlyKey().build();
        OpenPGPKey forger = pgp.generateKey().signOnlyKey().build();
        Files.writeString(dir.resolve("vendor.asc"), vendor.toCertificate().toAsciiArmoredString());
        Path mirror = Files.createDirectories(dir.resolve("mirror/shop"));
        for (String version : List.of("1.0.0", "1.0.1", "1.0.2", "1.0.3", "1.0.4", "1.1.0")) {
            try (InputStream file =
                    Files.newInputStream(Files.writeString(mirror.resolve("shop-" + version), version + "\n"))) {
                Files.write(
                        mirror.resolve("shop-" + version + ".asc"),
                        pgp.createDetachedSignature()
                                .addSigningKey(version.equals("1.0.2") ? forger : vendor)
                                .sign(file)
                                .get(0)
                                .getSignature()
                                .getEncoded());
            }
        }
        String output = Bash.run(dir, Duration.ofMinutes(10), SET_UP + """
                told 'there is no window late'
                window early now
                window late tomorrow
                publish 1.0.1 && publish 1.1.0
                told 'to 1.0.1.* for cluster live in window late'
                runs s1 1.0.1
                runs l1 1.0.0
                kill -9 "${pids[$(leader)]}"
                eventually window late now
                eventually runs l1 1.0.1

                publish 1.0.2
                told 'shop-1.0.2 has no valid signature'
                exits 3 rota upgrade staging --to 1.0.2 --yes
                exits 4 rota releases show shop 1.0.2
                metrics

                touch s1/broken
                publish 1.0.3
                told 'staging has not passed its probe and smoke tests'
                publish 1.0.4
                told '"held"'
                rota rollouts abort staging
                told 'cluster live needs an operator: 1.0.4 was aborted or rolled back on staging'
                explains live POLICY_BLOCKED
                runs l1 1.0.1

                rota upgrade live --to latest --yes
                runs l1 1.1.0
                rota releases check live
                rm mirror/shop/index.yaml
                exits 4 rota releases check live
                rota status
                metrics
                rota audit
                """);
        assertThat(output)
                .contains(
                        "rota_releases_available{cluster=\"staging\"} 2",
                        "rota_release_policy_blocked{cluster=\"staging\",code=\"BAD_ARTIFACT\"} 1",
                        "rota_releases_unknown{cluster=\"live\"} 1",
                        "1.1.0: signed by",
                        "nothing newer",
                        "unknown: the mirror has no");
        assertThat(dir.resolve("events")).content().contains("RELEASE_AVAILABLE", "RELEASE_PLANNED");
    }
}
