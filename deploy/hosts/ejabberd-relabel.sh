#!/usr/bin/env bash
# Runs on a bookworm-ejabberd host. Debian has neither 23.10 nor 24.02, between which the SQL archive gained a column, so this makes
# stand-ins: /shared/23.10 is an apt repository with 23.01 relabelled, and /shared/24.02 holds 24.12 relabelled with its libraries.
set -euo pipefail
# shellcheck source=deploy/hosts/images/mirror.sh
. "$(dirname "$0")/images/mirror.sh"
cd "$(mktemp -d)"

# build VERSION: packages the tree of that name under that version.
build() {
    sed -i "s/^Version: .*/Version: $1-1/" "$1/DEBIAN/control"
    find "$1" -name ejabberd.app -exec sed -i "s/{vsn, *\"[^\"]*\"}/{vsn, \"$1-1\"}/" {} +
    rm "$1/DEBIAN/md5sums"
    mkdir "/shared/$1"
    dpkg-deb -Znone --build "$1" "/shared/$1"
}

dpkg-deb --raw-extract /srv/mirror/bookworm/ejabberd_*.deb 23.10
# 23.10 introduced the option update_sql_schema, which 23.01 would reject. The module is outside the package so that a staged copy finds it.
cat > schema_option.erl <<'END'
-module(schema_option).
-export([options/0, opt_type/1, globals/0]).
options() -> [{update_sql_schema, false}].
opt_type(update_sql_schema) -> econf:bool().
globals() -> [update_sql_schema].
END
mkdir /shared/options
erlc -o /shared/options schema_option.erl
find 23.10 -name ejabberd.app -exec sed -i 's|{env, *\[|&{external_beams, "/shared/options"}, |' {} +
build 23.10
ln -s /shared/23.10 /srv/mirror/relabelled
index relabelled relabelled

dpkg-deb --raw-extract /srv/ejabberd-24.12/ejabberd_*.deb 24.02
build 24.02
cp /srv/ejabberd-24.12/erlang-*.deb /srv/mirror/bookworm-backports/erlang-p1-pgsql_*.deb /shared/24.02
