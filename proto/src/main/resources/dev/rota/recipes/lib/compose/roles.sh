# shellcheck shell=sh disable=SC2154 # project.sh comes first
# What the services of a project are to each other.

# facts CONFIGURATION: one on each line.
#   image SERVICE REFERENCE
#   kind SERVICE KIND             database, cache, proxy (resolves its upstreams once), tool or application
#   depends SERVICE OTHER HOW     started, healthy, completed or optional
#   uses SERVICE OTHER            its variables or its command name the other as a host
#   joins SERVICE OTHER           it has the other's network, processes or volumes
#   external SERVICE HOST         its variables name a database that is not in the project
#   has SERVICE WHAT              entrance, command, data or profile
facts() {
  printf '%s\n' "$1" | awk -v project="$project" '
    function kind(name,  base) {
      base = image[name]; sub(/@.*/, "", base); sub(/:[^:\/]*$/, "", base); sub(/.*\//, "", base)
      if (base ~ /^(redis|redis-stack|redis-stack-server|valkey|redict|keydb|dragonfly|memcached)$/) return "cache"
      if (base ~ /^(nginx|nginx-unprivileged|openresty|haproxy|httpd|varnish)$/) return "proxy"
      if (base ~ /^(traefik|caddy|caddy-docker-proxy|nginx-proxy|acme-companion|certbot|cloudflared|tailscale|gluetun|watchtower|autoheal|ofelia)$/ ||
        base ~ /^(adminer|pgadmin4|phpmyadmin|mongo-express|pgbouncer|mailhog|mailpit|busybox|alpine|.*socket-proxy|.*[-_]exporter|.*backup.*)$/) return "tool"
      if (base ~ /^(postgres|postgresql|postgis|pgvector|pgvecto-rs|pgautoupgrade|timescaledb.*|mysql|mysql-server|mariadb|percona|percona-server.*)$/ ||
        base ~ /^(mongo|mongodb|mongodb-community-server|couchdb|cassandra|scylla|cockroach|neo4j|clickhouse|clickhouse-server|influxdb)$/ ||
        base ~ /^(elasticsearch|opensearch|solr|meilisearch|typesense|qdrant|weaviate|minio|rabbitmq|etcd|kafka|zookeeper)$/ ||
        name in storage || name ~ /(^|[-_])(db|database|postgres|postgresql|mysql|mariadb|mongo|mongodb)$/) return "database"
      return "application"
    }
    function database_host(variable, value) {
      if (value ~ /^(jdbc:)?(postgres|postgresql|pgsql|mysql|mysql2|mariadb|mongodb)(\+[a-z0-9]+)?:\/\//) {
        sub(/^[^\/]*\/\//, "", value); sub(/.*@/, "", value)
      } else if (toupper(variable) !~ /(^|_)(DB|DATABASE|PG|POSTGRES|POSTGRESQL|POSTGRESDB|MYSQL|MARIADB|MONGO|MONGODB)_*(HOST|HOSTNAME|SERVER|ADDR):$/) return ""
      sub(/[:\/?,].*/, "", value)
      return value
    }
    !NF { next }
    { name = $1; line = substr($0, length(name) + 1); gsub(/["\047]/, "", line); split(line, word, " "); key = word[1]; value = word[2] }
    !(name in image) { image[name] = ""; names[++count] = name; host[name] = name; host[project "-" name "-1"] = name }
    line ~ /^    [^ ]/ {
      section = key
      if (key == "image:") image[name] = value
      if (key == "container_name:" || key == "hostname:") host[value] = name
      if (key == "ports:" || line ~ /network_mode: (host|service:)/) print "has", name, "entrance"
      if (line ~ /network_mode: host/) on_host[name]
      if (key == "command:" || key == "entrypoint:") print "has", name, "command"
      if (key == "profiles:") print "has", name, "profile"
      if (sub(/^service:/, "", value)) print "joins", name, value
      next
    }
    section == "depends_on:" && line ~ /^      [^ ]/ { other = key; sub(/:$/, "", other); how[name " " other] = "started" }
    section == "depends_on:" && key == "condition:" { split(value, word, "_"); how[name " " other] = word[2] }
    section == "depends_on:" && key value == "required:false" { how[name " " other] = "optional" }
    section == "volumes_from:" && value !~ /^container:/ { sub(/:.*/, "", value); print "joins", name, value }
    section == "networks:" && key == "-" { host[value] = name }
    section == "labels:" && key ~ /^(traefik\.http|caddy)/ { print "has", name, "entrance" }
    section == "volumes:" && key == "target:" { print "has", name, "data" }
    section == "volumes:" && key == "target:" && value ~ /^\/(var\/lib\/(postgresql(\/data)?|mysql)|data\/db)\/?$/ { storage[name] }
    section == "environment:" && (found = database_host(key, value)) != "" { named[name " " found] }
    section == "environment:" && key == "VIRTUAL_HOST:" && value !~ /^(null)?$/ { print "has", name, "entrance" }
    (section == "environment:" && (key ~ /HOST|SERVER|ADDR|URL|URI|DSN|ENDPOINT/ || value ~ /:/)) || section == "command:" {
      sub(/^ *[^ ]+ /, "", line); gsub(/[a-z0-9+]+:\/\/([^@ ]*@)?/, " ", line); gsub(/\/[^ ,]*/, " ", line)
      for (i = split(line, word, /[^A-Za-z0-9_.-]+/); i > 0; i--) mentioned[name " " word[i]]
    }
    END {
      for (i = 1; i <= count; i++) { print "image", names[i], image[names[i]]; print "kind", names[i], kind(names[i]) }
      for (pair in how) print "depends", pair, how[pair]
      for (pair in named) {
        split(pair, word, " ")
        if (word[2] in host) mentioned[pair]
        else if (word[2] !~ /^(localhost|127\.0\.0\.1)$/) print "external", pair
        else if (word[1] in on_host) print "external", word[1], "localhost"
      }
      for (pair in mentioned) { split(pair, word, " "); if (word[2] in host && host[word[2]] != word[1]) print "uses", word[1], host[word[2]] }
    }' | sort -u
}

# objects FACTS RELATION SUBJECTS, subjects FACTS RELATION OBJECTS: the other side of the facts. RELATION is a regular expression.
objects() { related "$1" "$2" "$3" 2 3; }
subjects() { related "$1" "$2" "$3" 3 2; }
related() {
  printf '%s\n' "$1" | KNOWN=$3 awk -v relation="^($2)\$" -v from="$4" -v to="$5" '
    BEGIN { split(ENVIRON["KNOWN"], words); for (i in words) known[words[i]] }
    $1 ~ relation && $from in known && !seen[$to]++ { print $to }'
}

# only WORDS, except WORDS: filter the lines of standard input.
only() { filter 1 "$1"; }
except() { filter 0 "$1"; }
filter() { LISTED=$2 awk -v wanted="$1" 'BEGIN { split(ENVIRON["LISTED"], words); for (i in words) is[words[i]] } NF && ($1 in is) == wanted && !seen[$1]++'; }

# The registry and the namespace. Docker's official images have none, and a registry alone may hold anybody's images.
owner() { short_repository "$1" | sed -n 's,/[^/]*$,,p' | grep -vxE 'localhost|[^/]*[.:][^/]*|.*/library' || true; }
version_label() { docker image inspect --format '{{index .Config.Labels "org.opencontainers.image.version"}}' "$1" 2>/dev/null || true; }
used_image() { ids=$(containers "$1" --all) && [ -n "$ids" ] && inspect '{{.Image}}' "${ids%%[!0-9a-f]*}"; }

image_variables() {
  printf '%s\n' "$files" | tr , '\n' | xargs -d '\n' grep -hE '^[^#]*(image["'\'']?:|&[^ ]+ )' | grep -oE '\$\{?[A-Za-z_][A-Za-z0-9_]*' | tr -d "\${" | sort -u
}

# moving CONFIGURATION: the services whose images change with the service's. The answer is kept while the files stay the same.
moving() (
  # shellcheck disable=SC2086 # split at commas
  stamp=$({ echo "$service" && printf '%s\n' "$1" && IFS=, && set -f && cat $files; } | sha256sum)
  if kept=$(cat "$state/moving" 2>/dev/null) && [ "${kept%%"$newline"*}" = "$stamp" ]; then
    printf '%s\n' "${kept#*"$newline"}"
    exit
  fi
  found=$(echo "$service" && sharing "$1" && same_variable && same_owner "$1") || exit
  found=$(printf '%s\n' "$found" | sort -u)
  # A full disk must not keep the service from starting.
  printf '%s\n' "$stamp" "$found" | store "$state/moving" 2>/dev/null || true
  printf '%s\n' "$found"
)

same_variable() (
  for variable in $(image_variables); do
    probed=$(export "$variable=rota-value" && facts "$(configuration 2>/dev/null)" | awk '$1 == "image" && $3 ~ /:[^\/]*rota-value[^\/]*$/ { print $2 }')
    if among "$service" "$probed"; then printf '%s\n' "$probed"; fi
  done
)

# A tag such as `latest` is shared by unrelated applications of one publisher. Their labels tell them apart.
same_owner() (
  known=$(facts "$1")
  own=$(objects "$known" image "$service")
  [ -n "$(owner "$own")" ] || exit 0
  for each in $(subjects "$known" kind 'application proxy tool'); do
    other=$(objects "$known" image "$each")
    if [ "$other" = "$own" ] || [ "$(owner "$other"):$(tag "$other")" != "$(owner "$own"):$(tag "$own")" ]; then continue; fi
    case $(tag "$own") in
      *[0-9].[0-9]*) ;;
      *) [ "$(version_label "$(used_image "$each")")" = "$(version_label "$(used_image "$service")")" ] || continue ;;
    esac
    echo "$each"
  done
)

# data_services CONFIGURATION: those in ROTA_COMPOSE_WITH. For "auto": the project's databases, the service's caches and its dependencies.
data_services() (
  case ${ROTA_COMPOSE_WITH:-} in
    auto) ;;
    none | '') exit 0 ;;
    *) printf '%s\n' "$ROTA_COMPOSE_WITH" | tr -s ' ' '\n' | sed '/^$/d' && exit ;;
  esac
  known=$(facts "$1") && group=$(moving "$1") && present=$(existing) || exit
  databases=$(subjects "$known" kind database)
  {
    objects "$known" depends "$group"
    objects "$known" uses "$group" | only "$(subjects "$known" kind cache)"
    among "$service" "$(subjects "$known" kind 'database cache')" || echo "$databases"
  } | only "$present" | except "$(sharing "$1") $(echo "$group" | except "$databases") $(network_providers "$1")"
)

# Stopping one of these would cut off the other containers in its network namespace.
network_providers() { printf '%s\n' "$1" | sed -n 's/^[^ ]*    network_mode: service://p'; }

# needed_services CONFIGURATION: the data services that must run with the service. Jobs and optional dependencies need not.
needed_services() (
  known=$(facts "$1") && data=$(data_services "$1") || exit
  optional=$(printf '%s\n' "$known" | awk '$1 == "depends" && $4 ~ /completed|optional/ { print $3 }')
  [ "${ROTA_COMPOSE_WITH:-}" != auto ] || data=$(objects "$known" 'depends|uses' "$service" | only "$data")
  printf '%s\n' "$data" | except "$optional"
)

# database_users CONFIGURATION: the other services that can write to the service's databases.
database_users() (
  known=$(facts "$1") && group=$(moving "$1") && data=$(data_services "$1") || exit
  [ -n "${ROTA_COMPOSE_WITH:-}" ] || data=$(objects "$known" 'depends|uses' "$group")
  databases=$(subjects "$known" kind database | only "$data" | except "$(sharing "$1")")
  subjects "$known" 'depends|uses' "$databases" | except "$group $data $(subjects "$known" kind 'database cache proxy')"
)

# saved_services CONFIGURATION: those whose mounts are backed up. Files must stay in step with the database that refers to them.
saved_services() { moving "$1" && data_services "$1" && { [ -z "${ROTA_COMPOSE_WITH:-}" ] || database_users "$1"; }; }

# companions CONFIGURATION: the services that stop with the service. Those that share one of its directories could write to it.
companions() (
  known=$(facts "$1") && group=$(moving "$1") && ids=$(listed --all | cut -d ' ' -f 1) || exit
  echo "$group" && data_services "$1" && database_users "$1" && subjects "$known" joins "$group" || exit
  # Containers that start in another order get other addresses.
  [ -z "${ROTA_COMPOSE_WITH:-}" ] || subjects "$known" kind proxy
  [ -n "$ids" ] || exit 0
  # A recipe that dumps its database needs that, and its cache, running. They share a directory only for a socket.
  running=$([ -n "${ROTA_COMPOSE_WITH:-}" ] || subjects "$known" kind 'database cache')
  # shellcheck disable=SC2086 # ids are words
  mounted=$(mounts $ids) || exit
  printf '%s\n' "$mounted" | while IFS='|' read -r owner _ source writable _; do [ ! -d "$source" ] || echo "$owner|$source|$writable"; done |
    awk -F '|' -v name="$service" '$1 == name && $3 == "true" { own[$2] } { owner[NR] = $1; source[NR] = $2 }
      END { for (i = 1; i <= NR; i++) if (source[i] in own) print owner[i] }' | except "$running"
)
