#!/usr/bin/env bash
# installation.sh TREE: runs the programs of a built tree on loopback, and leaves what ReleasedInstallationTest opens in the working directory.
set -euxo pipefail
here=$(dirname "$0")
PATH=$1/deploy/bin:$PATH
export ROTA_IDENTITY=$PWD/identities/ada
trap 'jobs -pr | xargs -r kill; wait' EXIT

await() {
    local deadline=$((SECONDS + 180))
    until "$@"; do
        [ "$SECONDS" -lt "$deadline" ]
        sleep 1
    done
}

serve() {
    rm -f coordinator.log
    rota-coordinator serve --config site/c.yaml > coordinator.log 2>&1 &
    coordinator=$!
    await grep -qs ' serves on ' coordinator.log
}

stop() {
    kill "$coordinator"
    wait "$coordinator" || [ $? = 143 ]
}

# agent NODE MEMBERS
agent() {
    mkdir -p "$1"
    cp -R 1.0 "$1"
    ln -s 1.0 "$1/current"
    tr ' ' '\n' <<< "$2" > "$1/members"
    rota-coordinator issue agent "$1" --data site/data --out "identities/$1"
    cat > "$1.yaml" << END
node: $1
coordinators: ["$ROTA_COORDINATOR"]
data: "$PWD/$1-agent"
tls: {ca: "$PWD/identities/$1/ca.pem", cert: "$PWD/identities/$1/cert.pem", key: "$PWD/identities/$1/key.pem"}
recipe: shop
recipes: "$PWD/site/recipes"
parameters: {root: "$PWD/$1"}
END
    rota-agent run --config "$PWD/$1.yaml" > "$1.log" 2>&1 &
}

all_serve() { [ "$(rota nodes --output json | grep -c '"serving": true')" = 5 ]; }
waits() { [[ $(rota rollouts show "$1" --output json) == *$'\n  "state": "waiting"'* ]]; }
bob() { rota --identity identities/bob "$@"; }
plan() { id=$(rota "$@" --output json | sed -n 's/^  "id": "\(.*\)",$/\1/p'); }
approved() {
    plan "$@"
    bob plan approve "$id"
}

# The index has every key. 3.0 is listed, and not fetched.
mirror=site/mirror/shop
mkdir -p site/recipes $mirror/notes identities 1.0 2.0
for version in 1.0 2.0; do
    echo $version > $version/version
    tar -C $version -czf $mirror/shop-$version.tar.gz version
done
(cd $mirror && sha256sum shop-2.0.tar.gz > shop-2.0.tar.gz.sha256)
cp "$1"/coordinator/src/test/resources/signatures/{shop.bin,SHA256SUMS,vendor.sig} $mirror
printf '# 2.0\n\n## Upgrading\n\nThe format of the cart files is different, and compatibility was a concern.\n' > $mirror/notes/2.0.md
cat > $mirror/index.yaml << END
releases:
  - {version: 1.0, file: shop-1.0.tar.gz, sha256: $(sha256sum < $mirror/shop-1.0.tar.gz | cut -c 1-64)}
  - {version: 2.0, date: 2024-12-06, file: [shop-2.0.tar.gz], checksum: "{file}.sha256"}
  - {version: 3.0, file: shop.bin, checksum: SHA256SUMS, signature: vendor.sig}
notes: [2.0.md]
END

cp "$here/shop.yaml" site/recipes
cat > site/c.yaml << END
name: c1
data: data
listen: 127.0.0.1:0
recipes: recipes
review: required
releases: {mirror: mirror}
clusters:
  chat: {recipe: shop, approval: required, nodes: [{name: n1}, {name: n2}]}
  wiki: {approval: required}
END
rota-coordinator init --data site/data --name c1 --address 127.0.0.1
for operator in ada:admin bob:operator eve:operator; do
    rota-coordinator issue operator "${operator%:*}" --role "${operator#*:}" --data site/data --out "identities/${operator%:*}"
done
serve
ROTA_COORDINATOR=$(sed -n 's/.* serves on //p' coordinator.log)
export ROTA_COORDINATOR
sed -i "s/^listen: .*/listen: $ROTA_COORDINATOR/" site/c.yaml

rota nodes add chat n3 --zone b
rota nodes add wiki w1 --recipe shop
rota nodes add wiki w2
for node in n1 n2 n3; do agent $node 'n1 n2 n3'; done
for node in w1 w2; do agent $node 'w1 w2'; done
await all_serve
rota releases add shop 1.0 --file $mirror/shop-1.0.tar.gz
rota releases check
rota releases fetch chat 2.0
opening=$(date -u -d '+7 days' +%FT02:00)
rota windows add move --start "$opening" --duration 4h --zone UTC
rota freezes add --name year-end --from "$(date -u -d '+2 days' +%F)" --for 1d --zone UTC --reason 'end of the year'
bob releases review shop 2.0 --soft --reason 'old nodes read the new carts'
plan plan chat --to 2.0
rota rehearse "$id" --node n1
approved restart wiki
rota apply "$id" --wait

# A restore writes a snapshot, so that the journal has one, and later records.
stop
rota-coordinator backup --config site/c.yaml --out early.tar
rm -r site/data
rota-coordinator restore --config site/c.yaml --from early.tar --keep-operator ada --keep-operator bob
serve
await all_serve
rota hold --release
rota tokens create --cluster chat

touch n2/fault
approved plan chat --to 2.0
rota apply "$id" --wait || [ $? = 7 ]
approved plan wiki --to 2.0 --in-window=move
rota apply "$id"
await waits wiki-3
stop
serve
rota --identity identities/eve nodes
rota identities revoke eve --reason 'laptop stolen'
rota-coordinator backup --config site/c.yaml --out backup.tar
stop
tar -xf backup.tar state
printf '%s\n' "$(date -u +%FT%TZ)" "$opening:00Z" > times.txt
