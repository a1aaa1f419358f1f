# shellcheck shell=sh
# An installation made by `make install`: sh source adopt CODE | check VERSION | install VERSION
# A release is the tree of `make install DESTDIR=...`, in $ROTA_WORK/releases. Only its Erlang applications and ejabberdctl are installed.
set -eu
# shellcheck source-path=SCRIPTDIR source=common.sh
. "$ROTA_COMMON"
umask 022
releases=$ROTA_WORK/releases
libraries=$(ctl_libraries)

# applications TREE: the directory names of its applications, lowest version first.
applications() { for ebin in "$1$libraries"/*/ebin; do [ ! -d "$ebin" ] || basename "${ebin%/*}"; done | sort -V; }
without_version() { sed 's/-[0-9].*//'; }
# What ./configure has written into an ejabberdctl.
configuration() { grep -E '^(ERL|INSTALLUSER|ERL_LIBS)=|^: "\$\{(CONFIG|LOGS|SPOOL)_DIR:=' "$1"; }

# Saves the running release for a rollback. Of each application, Erlang loads the highest version.
adopt() {
  record=$(release_directory "$releases/" "${1##*/ejabberd-}" 2>/dev/null) || {
    record=$releases/${1##*/ejabberd-}
    loaded=$(applications '' | awk -F '-[0-9]' '{ newest[$1] = $0 } END { for (name in newest) print newest[name] }')
    printf '%s\n' "$loaded" | grep -qxF "${1##*/}" || return 0
    copy=$ROTA_WORK/adopting
    rm -rf "$copy"
    mkdir -p "$copy$libraries" "$copy${ROTA_CTL%/*}" "$releases"
    # shellcheck disable=SC2086 # application names have no spaces
    (cd "$libraries" && cp -a -t "$copy$libraries" $loaded)
    cp -a "$ROTA_CTL" "$copy$ROTA_CTL"
    sync -f "$copy"
    mv "$copy" "$record"
  }
  [ "$(readlink "$ROTA_WORK/current")" = "$record" ] || ln -sfn "$record" "$ROTA_WORK/current"
}

check() {
  { [ -f "$release$ROTA_CTL" ] && applications "$release" | without_version | grep -qx ejabberd; } ||
    fail "release $1 lacks .$ROTA_CTL or .$libraries/ejabberd-$1. Build it with this node's ./configure options, and archive it" \
      "with: make install DESTDIR=\$PWD/tree && tar -C tree -czf ejabberd-$1.tar.gz ."
  other=$(configuration "$release$ROTA_CTL" | grep -vxF "$(configuration "$ROTA_CTL")") || return 0
  fail "release $1 was built with other ./configure options than $ROTA_CTL: it has $other"
}

# keep_edited PATH: copies it unless a release has the same. An adopted ejabberdctl is no original, because operators edit that script.
keep_edited() {
  for original in "$releases"/*; do
    [ "$1" != "$ROTA_CTL" ] || [ -e "$original/.rota-artifact" ] || continue
    if diff -rq "$1" "$original$1" >/dev/null 2>&1; then return; fi
  done
  mkdir -p "$edited"
  cp -a --backup=numbered "$1" "$edited/"
  sync -f "$edited"
}

# replace NEW TARGET: a file or a directory.
replace() {
  [ ! -e "$2" ] || keep_edited "$2"
  rm -rf "$libraries/.rota-old"
  [ ! -d "$2" ] || mv "$2" "$libraries/.rota-old"
  [ -z "$1" ] || mv -fT "$1" "$2"
  rm -rf "$libraries/.rota-old"
}

same_access() { chown --reference="$1" "$2" && chmod --reference="$1" "$2"; }

install_release() {
  wanted=$(applications "$release") new=$libraries/.rota-new edited=$ROTA_WORK/edited/before-${release##*/}
  for application in $wanted; do
    rm -rf "$new"
    cp -RH "$release$libraries/$application" "$new"
    chmod -R a+rX "$new"
    # The PAM helper is made setuid by hand.
    for helper in "$libraries"/epam*/priv/bin/epam; do
      if [ -f "$helper" ] && [ -f "$new/priv/bin/epam" ]; then same_access "$helper" "$new/priv/bin/epam"; fi
    done
    replace "$new" "$libraries/$application"
  done
  # Other versions go, and so does what another archive has brought. The operator's own applications stay.
  ours=$({ echo "$wanted" && for marker in "$releases"/*/.rota-artifact; do applications "${marker%/*}"; done; } | without_version)
  for application in $(applications '' | grep -vxF "$wanted"); do
    if echo "$application" | without_version | grep -qxF "$ours"; then replace '' "$libraries/$application"; fi
  done
  cp "$release$ROTA_CTL" "$ROTA_CTL.rota-new"
  same_access "$ROTA_CTL" "$ROTA_CTL.rota-new"
  replace "$ROTA_CTL.rota-new" "$ROTA_CTL"
  sync -f "$libraries" "$ROTA_CTL"
  [ ! -d "$edited" ] || echo "fact: notice.edited.${release##*/}=program files that may have local changes were replaced, and are kept in $edited"
}

[ -n "$libraries" ] || fail "$ROTA_CTL was not installed by make install"
case $1 in
  adopt) adopt "$2" ;;
  check) release=$(release_directory "$releases/" "$2"); check "$2" ;;
  install) release=$(release_directory "$releases/" "$2"); install_release ;;
  *) fail "unknown command $1" ;;
esac
