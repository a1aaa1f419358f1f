# shellcheck shell=bash
# Keycloak, and a coordinator with the clusters wiki and chat. Writes the console's address to "ready", and ends when "done" exists.
# Needs KEYCLOAK, PORT and PORTS.
trap 'jobs -p | xargs -r kill || true; wait; tail -n 20 ./*.log' EXIT
console=https://127.0.0.1:${PORTS[1]}
issuer=http://127.0.0.1:${PORTS[2]}/realms/company

person() {
    printf '{"username": "%s", "enabled": true, "realmRoles": ["default-roles-company"], "firstName": "A", "lastName": "B", "email": "%s@example.org", "groups": [%s],
      "credentials": [{"type": "password", "value": "password"}]}' "$1" "$1" "$2"
}
cp -al "$KEYCLOAK" keycloak 2> /dev/null || cp -a "$KEYCLOAK" keycloak
rm -r keycloak/lib/quarkus && cp -a "$KEYCLOAK/lib/quarkus" keycloak/lib/
mkdir -p keycloak/data/import
cat > keycloak/data/import/company.json << END
{"realm": "company", "enabled": true, "groups": [{"name": "wiki-team"}],
 "users": [$(person editor '"wiki-team"'), $(person guest '')],
 "clients": [{"clientId": "rota", "secret": "secret-of-the-client", "redirectUris": ["$console/oidc/callback"],
   "attributes": {"pkce.code.challenge.method": "S256"},
   "protocolMappers": [{"name": "groups", "protocol": "openid-connect", "protocolMapper": "oidc-group-membership-mapper",
     "config": {"claim.name": "groups", "full.path": "true", "id.token.claim": "true"}}]}]}
END
JAVA_OPTS_APPEND=-XX:TieredStopAtLevel=1 keycloak/bin/kc.sh start-dev --import-realm --http-host 127.0.0.1 --http-port "${PORTS[2]}" > keycloak.log 2>&1 &
provider=$!

mkdir -p recipes mirror/pages
for product in pages talk; do
    cat > recipes/$product.yaml << END
format: 1
recipe: $product
clustered: false
procedure: full-stop
parameters: {home: {}}
version: {detect: {run: [cat, "\${home}/running"], capture: '(?<version>[0-9.]+)'}}
path: {rule: direct}
installed: "\${home}"
health: [{run: [test, -e, "\${home}/running"]}]
gate: {stable: 0s}
phases:
  stage: {do: [{fetch: artifact}]}
  stop: {do: [{run: [rm, -f, "\${home}/running"]}]}
  install:
    do:
      - run: [cp, "\${artifact.file}", "\${home}/program"]
      - run: [sh, -c, 'echo "\$0" >"\$1/.rota-artifact"', "\${artifact.sha256}", "\${home}"]
  start: {do: [{run: [cp, "\${home}/program", "\${home}/running"]}]}
END
done
echo 1.1.0 > mirror/pages/pages-1.1.0
(cd mirror/pages && sha256sum pages-1.1.0 > pages-1.1.0.sha256)
echo 'releases: [{version: 1.1.0, file: pages-1.1.0, checksum: "{file}.sha256"}]' > mirror/pages/index.yaml

rota-coordinator init --data c1 --name c1 --address 127.0.0.1
rota-coordinator issue operator admin --role admin --out admin --data c1
(umask 077 && echo secret-of-the-client > secret)
cat > c1.yaml << END
name: c1
data: c1
listen: 127.0.0.1:$PORT
recipes: recipes
review: required
web: {listen: "127.0.0.1:${PORTS[1]}"}
releases: {mirror: mirror}
clusters: {wiki: {recipe: pages, nodes: [{name: w1}]}, chat: {recipe: talk, nodes: [{name: t1}]}}
oidc:
  issuer: $issuer
  client_id: rota
  client_secret: {file: secret}
  groups: {/wiki-team: {role: operator, clusters: [wiki]}}
END
rota-coordinator serve --config c1.yaml > c1.log 2>&1 &
export ROTA_COORDINATOR=127.0.0.1:$PORT
for node in w1:pages t1:talk; do
    name=${node%:*}
    mkdir "$name" && echo 1.0.0 | tee "$name/program" > "$name/running"
    rota-coordinator issue agent "$name" --out "$name/tls" --data c1
    echo "{node: $name, coordinators: [$ROTA_COORDINATOR], data: data, recipe: ${node#*:}, recipes: ../recipes,
      parameters: {home: $PWD/$name}, tls: {ca: tls/ca.pem, cert: tls/cert.pem, key: tls/key.pem}}" > "$name/agent.yaml"
    rota-agent run --config "$name/agent.yaml" > "$name.log" 2>&1 &
done
eventually grep -q 'Listening on' keycloak.log
eventually grep -q 'connected to' t1.log
rota restart chat --mode full-stop --apply --wait
echo "$console" > ready.new && mv ready.new ready
until [ -e "done" ]; do sleep 0.2; done

# Certificates need no provider, and can be limited too.
kill "$provider"
eval "$(rota tokens create --operator deploy --role operator --cluster wiki) --identity deploy"
ROTA_IDENTITY=$PWD/deploy rota status > limited.txt
ROTA_IDENTITY=$PWD/deploy exits 8 rota restart chat --apply
rota audit --limit 100 > audit.txt
