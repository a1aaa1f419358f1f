# shellcheck shell=sh disable=SC2153 # the recipe sets the ROTA_* variables
# Prints the server's census.
set -eu
# shellcheck source-path=SCRIPTDIR source=common.sh
. "$ROTA_COMMON"

info=$(cli info persistence replication keyspace modules)
[ "$(field "$info" loading)" = 0 ] || fail "the server is loading its data"
users=$(cli acl list)
functions=$(cli function list)

[ "$(field "$info" slave_priority)" != 0 ] || echo '!passive'

# Only a primary estimates how soon keys expire, so every key with an expiry is volatile. A few keys may be queues, which vanish when empty.
printf '%s\n' "$info" | awk -F '[:=,]' '
  /^db[0-9]+:/ {
    lasting = $3 - $5
    total += lasting
    print (lasting < 10 ? "volatile: " : "") "keys in " $1 "=" lasting
    print "volatile: keys with an expiry in " $1 "=" $5
  }
  $1 == "module" { print ($3 ~ /^(vectorset|lua)$/ ? "versioned: " : "") "module " $3 } # these two are part of some releases
  END { print "keys in all databases=" total + 0 }'

# Passwords, keys and channels read the same in all releases. Rules for commands do not, and 7.0 rewrites them in the configuration file.
printf '%s\n' "$users" | awk '{ for (i = 3; i <= NF; i++) print $2, $i }' | LC_ALL=C sort | awk '
  $2 ~ /^(on|off|nopass|[#~%&].*)$/ { login[$1] = login[$1] " " $2 }
  $2 ~ /^[-+(]/ { rules[$1] = rules[$1] " " $2 }
  END { for (user in login) print "user " user "=#" login[user] "\nnode, versioned: rules of " user "=#" rules[user] }'

# So members are compared by whether a user may run some typical commands.
typical='get k,set k v,del k,expire k 1,hset k f v,lpush k v,sadd k v,zadd k 1 v,xadd k * f v,publish c m,subscribe c,eval s 0,multi,keys k,info'
commands=/dev/stdin
answers=$(printf '%s\n' "$users" | awk -v typical="$typical" '{
  gsub(/["\\]/, "\\\\&", $2)
  for (i = 1; i <= split(typical, command, ","); i++) print "acl dryrun \"" $2 "\" " command[i]
  print "echo \"rights of " $2 "\""
}' | cli)
printf '%s\n' "$answers" | awk '/^rights of / { print $0 "=#" may; may = ""; next } NF { may = may (/ to run |^ERR/ ? 0 : 1) }'

printf '%s\n' "$functions" | awk '
  $0 == "library_name" { getline; print "library " $0; next }
  $0 == "name" { getline; print "function " $0 }'
