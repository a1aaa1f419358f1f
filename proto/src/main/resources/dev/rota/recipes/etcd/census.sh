# shellcheck shell=sh disable=SC2153 # the recipe sets the ROTA_* variables
# Prints the member's census.
set -eu
# shellcheck source-path=SCRIPTDIR source=common.sh
. "$ROTA_COMMON"

members=$(member_list)
users=$(ctl user list)
roles=$(ctl role list)
authentication=$(authenticates)
# The member counts the keys in its own index, and returns only one.
range=$(ctl get '' --from-key --keys-only --limit 1 --consistency s --write-out fields)

echo "$members" | sed -E 's/^[^ ]+ [^ ]+ (.*) (member|learner)$/\2 \1/'
printf '%s\n' "$users" | sed -n 's/^./user &/p'
printf '%s\n' "$roles" | sed -n 's/^./role &/p'
[ "$authentication" = no ] || echo authentication
# A few keys may be locks. The revision also shows an emptied store.
printf '%s\n' "$range" | sed -n 's/^"Count" : \(.\)$/volatile: keys=\1/p; s/^"Count" : /keys=/p; s/^"Revision" : /revision=/p'
if command -v curl >/dev/null; then
  said=$(versions)
  echo "$said" | sed -nE 's/.*"etcdcluster":"([0-9]+\.[0-9]+).*/node, versioned: version of the cluster=#\1/p' | grep . || fail "etcd has no cluster version yet"
fi
