# shellcheck shell=bash disable=SC2016,SC2154 # dpkg expands ${Field}; packages.sh sets the variables of an installation
# Package operations for Debian and its derivatives: apt resolves and downloads, dpkg installs. Follows packages.sh.
export DEBIAN_FRONTEND=noninteractive UCF_FORCE_CONFFOLD=1
native=$(dpkg --print-architecture 2> /dev/null || true)
offline=(-o Dir::Etc::SourceList=/dev/null -o Dir::Etc::SourceParts=/dev/null -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache=)

op_installed() {
    [ -n "$native" ] || return 0
    { dpkg-query -W -f '${Package} ${Architecture} ${Version} ${Status} ${Installed-Size}\n' -- "$@" || [ $? = 1 ]; } |
        awk -v native="$native" 'NF >= 6 && $6 != "not-installed" && $6 != "config-files" {
            print "rota:", ($2 == native || $2 == "all" ? $1 : $1 ":" $2), $3,
                ($5 == "ok" && $6 == "installed" ? "complete" : "incomplete"), ($4 == "hold" ? "held" : "free"), $7 + 0 }'
}

# With a merged /usr, dpkg may know a file by either path.
op_owners() {
    local file
    for file; do
        file=$(readlink -m "$file")
        { dpkg-query -S "$file" "${file#/usr}" 2> /dev/null || true; } | sed -nE 's/^([^ :,]+)(:[^ ]+)?: .*/rota: \1/p'
    done
}

op_untouched() {
    local digests
    digests=$({
        dpkg-query -W -f '${Conffiles}\n' | awk -v file="$1" '$1 == file { print $2 }'
        awk -v file="$1" '$2 == file { print $1 }' /var/lib/ucf/hashfile 2> /dev/null || true
    })
    [ -z "$digests" ] || if [[ $digests == *"$(md5sum < "$1" | cut -c 1-32)"* ]]; then result yes; else result no; fi
}

# A version from backports needs its dependencies from there too. apt gives dpkg a PATH of its own.
install_from_repositories() {
    local spec suite
    op_refresh
    guarded dpkg --force-confold --configure --pending
    for spec; do
        suite=
        apt-get --simulate --allow-downgrades install "$spec" > /dev/null 2>&1 ||
            suite=$(apt-cache madison "${spec%%=*}" | awk -v version="${spec#*=}" '$3 == version && $6 ~ /^[a-z].*\// && !found++ { sub(/\/.*/, "", $6); print $6 }')
        guarded apt-get -q -y -o "DPkg::Path=$state/guard:$PATH" -o Dpkg::Options::=--force-confold --allow-downgrades ${suite:+-t "$suite"} install "$spec"
    done
}

op_automatic() { apt-mark "${offline[@]}" showauto "$@" | sed 's/^/rota: /'; }

op_inspect() {
    local file fields name architecture version replaces
    for file; do
        dpkg-deb --fsys-tarfile "$file" > /dev/null || fail "${file##*/} is damaged or is not a .deb file"
        fields=$(dpkg-deb -W --showformat '${Package} ${Architecture} ${Version} ${Replaces}' "$file")
        read -r name architecture version replaces <<< "$fields"
        [[ $architecture == "$native" || $architecture == all ]] || name+=:$architecture
        result "$name $version $(sed 's/([^)]*)//g; s/,/ /g' <<< "$replaces")"
    done
}

# By default apt only warns about an unreachable mirror or a bad signature, and before 2.1.16 it always does.
op_refresh() {
    local output
    output=$(apt-get -qq -o Acquire::Retries=0 -o APT::Update::Error-Mode=any update 2>&1) || fail "$output"
    [[ $output != *'W: Some index files failed'* ]] || fail "$output"
}

op_available() { apt-cache madison "$1" | awk -v name="$1" '$1 == name && $NF == "Packages" { print "rota:", $3 }'; }

simulate() { apt-get -qq -s -o quiet=1 --no-install-recommends --no-auto-remove --ignore-hold --allow-downgrades --allow-change-held-packages install "$@" 2>&1; }

print_changes() { sed -nE 's/^Inst ([^ ]+) (\[[^]]*\] )?\(([^ ]+) .*/rota: \1 \3/p; s/^(Remv|Purg) ([^ ]+).*/rota: \2/p'; }

# An unfinished package would fail the installation, and its rollback, while the node is down.
require_settled() {
    local unfinished
    await_lock
    unfinished=$(statuses | awk '$NF ~ /^(half-|unpacked)/ { printf " %s", $1 }')
    [ -z "$unfinished" ] || fail "packages are only partly installed:$unfinished; repair them first, as with 'dpkg --configure -a'"
}

op_resolve_offline() {
    local plan
    require_settled
    plan=$(simulate "${offline[@]}" "$@") || fail "$plan"
    print_changes <<< "$plan"
}

# The suites that offer a requested version, then the backports.
fallback_suites() {
    local spec indexes
    indexes=$(for spec; do
        [[ $spec == /* ]] || apt-cache madison "${spec%%=*}" | awk -v version="${spec#*=}" '$3 "" == version { printf "<%s %s>", $5, $6 }'
    done)
    apt-cache policy | awk -v indexes="$indexes" '
        $NF == "Packages" { offers = index(indexes, "<" $2 " " $3 ">") }
        $1 == "release" && match($0, /[ ,][an]=[^,]+/) {
            suite = substr($0, RSTART + 3, RLENGTH - 3)
            if (offers || suite ~ /-backports$/) print !offers, suite
        }' | sort -u | cut -d ' ' -f 2
}

# apt takes dependencies from a low-priority suite only if that suite is the target release.
op_resolve() {
    local plan other suite resolved=yes
    require_settled
    plan=$(simulate "$@") || resolved=no
    for suite in $(fallback_suites "$@"); do
        [[ $resolved == no || $plan == *$'\nRemv '* ]] || break
        if other=$(simulate -t "$suite" "$@") && [[ $resolved == no || $other != *$'\nRemv '* ]]; then plan=$other resolved=yes; fi
    done
    [ "$resolved" = yes ] || fail "$plan"
    print_changes <<< "$plan"
}

# copy_cached NAME=VERSION: copies an intact file from apt's cache to the working directory.
copy_cached() {
    local name=${1%%=*} version=${1#*=} cache file
    eval "$(apt-config shell cache Dir::Cache::Archives/d)"
    for file in "$cache/${name%:*}_${version/:/%3a}_"*.deb; do
        if [[ $(op_inspect "$file") == "rota: $name $version "* ]]; then cp "$file" . && return; fi
    done
    return 1
}

# The user _apt cannot write to the agent's private directory.
download() { apt-get -q -o APT::Sandbox::User=root download "$@"; }

op_download() {
    local spec missing=()
    cd "$1" || exit
    for spec in "${@:2}"; do [[ $spec == /* ]] || copy_cached "$spec" || missing+=("$spec"); done
    [ ${#missing[@]} = 0 ] || download "${missing[@]}"
}

# The name that is unambiguous to dpkg when several architectures of a package are installed.
qualified() { if [[ $1 != *:* ]] && dpkg-query -W "$1:$native" &> /dev/null; then echo "$1:$native"; else echo "$1"; fi; }

op_securable() { dpkg-query -L "$(qualified "${1%%=*}")" 2>&1 | sed -n '/^\//p' | grep . > /dev/null || fail "dpkg has no file list for $1"; }

op_secure() {
    local spec
    cd "$1" || exit
    for spec in "${@:2}"; do
        copy_cached "$spec" || download -o Acquire::Retries=0 "$spec" || rebuild "$spec"
    done
}

# copy_installed_files PACKAGE TREE
copy_installed_files() {
    local list line path
    list=$(dpkg-query -L "$1")
    while IFS= read -r path; do
        # With a merged /usr, the package's directory /lib is a link on the host.
        if [[ -L $path && $list == *$'\n'"$path"/* ]]; then continue; fi
        if [[ $path == /* && (-e $path || -L $path) ]]; then printf '.%s\0' "$path"; fi
    done <<< "$list" | tar -C / --null --no-recursion -cf - -T - | tar -C "$2" -xpf -
    while IFS= read -r line; do
        case $line in
            /*) path=$line ;;
            'diverted by '* | 'locally diverted '*)
                rm -f "$2$path"
                [ ! -e "${line#* to: }" ] || cp -a "${line#* to: }" "$2$path"
                ;;
        esac
    done <<< "$list"
}

# list_conffiles PACKAGE TREE
# The packaged copy of an edited file must differ from the local one. Otherwise a rollback would record the local file
# as unedited, and the next upgrade would overwrite it.
list_conffiles() {
    local line path
    dpkg-query -W -f '${Conffiles}\n' "$1" | while read -r line; do
        [[ $line =~ ^(/.*)\ ([0-9a-f]{32}|newconffile)(.*)$ ]] || continue
        path=${BASH_REMATCH[1]}
        rm -f "$2$path"
        [[ -z ${BASH_REMATCH[3]} && -f $path ]] || continue
        cp -pL "$path" "$2$path"
        [ "$(md5sum < "$path")" = "${BASH_REMATCH[2]}  -" ] || echo >> "$2$path"
        echo "$path"
    done
}

# rebuild NAME=VERSION: builds a package from its installed files, as dpkg-repack does.
rebuild() {
    local package part tree=$PWD/tree
    op_securable "$1"
    package=$(qualified "${1%%=*}")
    echo "rebuilding $1 from its installed files"
    rm -f "${package%:*}"_*.deb
    mkdir -p "$tree/DEBIAN"
    copy_installed_files "$package" "$tree"
    for part in $(dpkg-query --control-list "$package"); do
        cp -p "$(dpkg-query --control-path "$package" "$part")" "$tree/DEBIAN/$part"
    done
    list_conffiles "$package" "$tree" > "$tree/DEBIAN/conffiles"
    dpkg-query -s "$package" | awk '/^[^ ]/ { skip = /^(Status|Conffiles|Config-Version):/ } !skip' > "$tree/DEBIAN/control"
    dpkg-deb --nocheck -Zgzip -z1 --build "$tree" "$package.rebuilt.deb" > /dev/null
    rm -r "$tree"
}

extract_package() { dpkg-deb -x "$1" "$2"; }

list_files() {
    local name
    for name; do dpkg-query -L "$(qualified "$name")"; done
}

# The action's deadline ends the wait.
await_lock() {
    while [[ $(dpkg --set-selections 2>&1 < /dev/null) == *'locked by'* ]]; do
        echo 'waiting for another package manager to finish'
        sleep 2
    done
}

save_package_settings() { dpkg --get-selections | awk '$2 == "hold"' > "$1/holds"; }

restore_package_settings() { dpkg --set-selections < "$1/holds"; }

statuses() { dpkg-query -W -f '${Package} ${Version} ${Status}\n'; }

install_files() {
    local before name dpkg=(guarded dpkg --force-confold --force-hold)
    for name in "${removals[@]}"; do "${dpkg[@]}" --force-depends --force-remove-reinstreq --remove "$(qualified "$name")"; done
    # dpkg does not reorder its arguments: a package that needs another one configured or replaced first takes another pass.
    before=$(statuses)
    until "${dpkg[@]}" --auto-deconfigure --skip-same-version --install "$@" 2>&1 | tee "$state/log"; do
        grep -qE 'pre-dependency problem|conflicting packages|trying to overwrite|would break' "$state/log" || exit 1
        [ "$(statuses)" != "$before" ] || exit 1
        before=$(statuses)
    done
    # An interrupted run may have left triggers pending, or other packages deconfigured.
    "${dpkg[@]}" --configure --pending
    if [ ${#optional[@]} != 0 ] && dpkg --no-act --remove "${optional[@]}" > /dev/null; then "${dpkg[@]}" --remove "${optional[@]}"; fi
    [ ${#automatic[@]} = 0 ] || apt-mark "${offline[@]}" auto "${automatic[@]}"
    apt-get -q -s "${offline[@]}" check
}
