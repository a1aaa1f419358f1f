# shellcheck shell=sh
# Prints the release of the database: sh data-version KIND DATABASE SECRET
# A complete upgrade writes the release into one app server's config.php, and nowhere into the database. So that release counts only if
# the database's migrations and app versions confirm it. No PHP runs, because a stopped Compose service has none.
database=$2 secret=$3
case $1 in pgsql) type=postgresql ;; sqlite) type=sqlite ;; *) type=mysql ;; esac
# shellcheck source=../lib/database.sh
. "$ROTA_DATABASE_LIB"

fail() { printf 'error: %s\n' "$*"; exit 1; }

# setting NAME: a top-level value, as Nextcloud writes it.
setting() { sed -n "s/^  '$1' => '\\([A-Za-z0-9_.]*\\)',\$/=\\1/p" "$ROTA_CONFIG/config.php"; }

[ -z "${ROTA_COMPOSE_SERVICE:-}" ] || [ "$type" != sqlite ] || fail "SQLite is not queried under Compose"
cd "$ROTA_ROOT" || exit 1
configured=$(setting version) prefix=$(setting dbtableprefix)
: "${prefix:==oc_}"
code=$(sed -n 's/^[$]OC_Version *=[^0-9]*\([0-9, ]*\).*/\1/p' version.php | tr -d ' ' | tr , .)
rows=$(database_sql <<END
SELECT 'applied', version FROM ${prefix#=}migrations WHERE app = 'core';
SELECT 'stored', v.appid, v.configvalue FROM ${prefix#=}appconfig v JOIN ${prefix#=}appconfig e ON e.appid = v.appid
  WHERE v.configkey = 'installed_version' AND e.configkey = 'enabled' AND e.configvalue <> 'no';
END
) || fail "cannot query the database"

{
  printf '%s\n' core/Migrations/Version*.php | sed 's,.*/Version\(.*\)\.php,migration \1,'
  grep -oE '"[a-z0-9_]+"' core/shipped.json | sed 's/"\(.*\)"/shipped \1/'
  grep -Ho -m 1 '<version>[^<]*' apps/*/appinfo/info.xml | sed 's,^apps/\([^/]*\)/.*>,app \1 ,'
  printf '%s\n' "$rows" | tr '|' ' '
} | awk -v configured="${configured#=}" -v code="$code" '
  function fail(why) { print "error: " why; exit 1 }
  function older(a, b,    x, y, i) {
    split(a, x, "."); split(b, y, ".")
    for (i = 1; i <= 4; i++) if (x[i] + 0 != y[i] + 0) return x[i] + 0 < y[i] + 0
    return 0
  }
  # A migration is named like 30000Date20240429122720.
  function major(name) { return substr(name, 1, 2) + 0 }
  function date(name) { return substr(name, index(name, "Date")) }

  $1 == "migration" { known[$2]; if (date($2) > latest) latest = date($2) }
  $1 == "shipped" { shipped[$2] }
  $1 == "app" && ($2 in shipped) { app[$2] = $3 }
  $1 == "applied" { applied[$2]; if (major($2) > newest) newest = major($2) }
  $1 == "stored" && ($2 in app) { compared++; behind += older($3, app[$2]); ahead += older(app[$2], $3) }
  END {
    if (split(configured, part, ".") < 3 || code == "" || !newest || !compared) fail("cannot read the versions of Nextcloud and its apps")
    for (name in known) behind += !(name in applied)
    # Old databases also list migrations that Nextcloud has since removed.
    for (name in applied) ahead += !(name in known) && (major(name) >= part[1] || date(name) > latest)
    if (ahead) fail("a release after " code " has changed the database")
    current = configured == code && !behind
    pending = older(configured, code) && behind && newest == part[1]
    if (!current && !pending) fail("the database does not confirm the version " configured " in config.php")
    print "data " part[1] "." part[2] "." part[3]
  }'
