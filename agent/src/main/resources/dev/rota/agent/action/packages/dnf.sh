# shellcheck shell=bash disable=SC2154 # packages.sh sets the variables of an installation
# Package operations for RPM systems: dnf resolves and downloads, rpm installs. Follows packages.sh.
native=$(uname -m)
locks=/etc/dnf/plugins/versionlock.list
locks5=/etc/dnf/versionlock.toml
all_repositories='--setopt=*.skip_if_unavailable=False'
evr='%|EPOCH?{%{EPOCH}:}|%{VERSION}-%{RELEASE}'
# Packages are named as apt names them: NAME, or NAME:ARCH for a foreign architecture. A zero epoch is omitted.
awk_library='function id(name, arch) { return arch == "'$native'" || arch == "noarch" ? name : name ":" arch }
    function version(text) { sub(/^0:/, "", text); return text }'

is_dnf5() { [[ $(readlink -f "$(command -v dnf)") == *dnf5 ]]; }

# Version locks are treated as holds: the agent decides which of them may move. dnf 5 has no option that ignores them and keeps
# excludepkgs, so its file is hidden from this one command.
run_dnf() {
    set -- dnf --setopt=install_weak_deps=False --setopt=clean_requirements_on_remove=False "$@"
    if ! is_dnf5; then
        "$1" --disableplugin=versionlock "${@:2}"
    elif [ -f "$locks5" ]; then
        # shellcheck disable=SC2016 # expanded by the inner shell
        unshare --mount sh -c 'mount --bind /dev/null "$0" && exec "$@"' "$locks5" "$@"
    else
        "$@"
    fi
}

# download DIRECTORY COMMAND ARGUMENT...: unlike "dnf download", this checks signatures as the repository's configuration requires.
# dnf 5 does that only in a transaction.
download() {
    if is_dnf5; then
        run_dnf -y --setopt=tsflags=test --setopt=keepcache=True "--setopt=destdir=$1" "${@:2}"
    else
        run_dnf -y --downloadonly --destdir "$@"
    fi
}

# Sets "specs" to the arguments with NAME[:ARCH]=VERSION in dnf's notation.
translate() { mapfile -t specs < <(printf '%s\n' "$@" | sed -E '/^[/-]/b; s/^([^:=]+):([^=]+)=(.*)/\1-\3.\2/; s/=/-/'); }

locked_names() {
    [ ! -f "$locks" ] || sed -nE 's/^([0-9]+:)?([^#!].*)-[^-]+-[^-]+$/\2/p' "$locks"
    [ ! -f "$locks5" ] || awk -F '"' '$1 == "name = " { name = $2 } $1 == "comparator = " && $2 != "!=" { print name }' "$locks5"
}

# An interrupted transaction leaves two versions of a package in the database. rpm exits with 0 if it cannot open the database.
op_installed() {
    local rows locked
    command -v rpm > /dev/null || return 0
    rows=$(rpm -qa --qf "%{NAME} %{ARCH} $evr %{SIZE}\n" "${@%:*}" 2>&1) || fail "$rows"
    [[ $rows != *'error: '* ]] || fail "$rows"
    locked=$(locked_names | xargs)
    awk -v locked=" $locked " "$awk_library"'
        NF == 4 && $1 != "warning:" { name = id($1, $2); count[name]++; found[name] = version($3); size[name] = int($4 / 1024); held[name] = index(locked, " " $1 " ") }
        END { for (name in count) print "rota:", name, found[name], (count[name] == 1 ? "complete" : "incomplete"), (held[name] ? "held" : "free"), size[name] }' <<< "$rows"
}

op_owners() { { rpm --query --file --queryformat 'rota: %{NAME}\n' "$@" 2> /dev/null || true; } | sed -n '/^rota: /p'; }

op_untouched() {
    rpm --query --file "$1" &> /dev/null || return 0
    if { rpm --verify --file "$1" || true; } | awk -v file="$1" '$NF == file && $1 ~ /^..5/ { found = 1 } END { exit !found }'; then result no; else result yes; fi
}

install_from_repositories() { guarded dnf -y install "${@/=/-}"; }

op_automatic() {
    run_dnf -q --disablerepo='*' repoquery --installed --qf '%{name} %{arch} %{reason}\n' "${@%:*}" |
        awk "$awk_library"' $NF ~ /[Dd]ependency$/ { print "rota:", id($1, $2) }'
}

op_inspect() {
    local file
    for file; do
        rpm -K --nosignature --quiet "$file" || fail "${file##*/} is damaged or is not an .rpm file"
        # From rpm 6 on, this is the default.
        [[ $(rpm --eval '%{?_pkgverify_level}') != @(all|signature) ]] || rpm -K --quiet "$file" ||
            fail "rpm on this host installs only signed packages, and cannot verify ${file##*/}; import its key with 'rpm --import'"
        rpm -qp --nosignature --qf "%{NAME} %{ARCH} ${evr}[ %{OBSOLETENAME}]\n" "$file" |
            awk "$awk_library"' { $2 = id($1, $2); $1 = "rota:"; $3 = version($3); print }'
    done
}

# dnf stops at the first repository that fails, so a second run refreshes the others.
op_refresh() {
    if run_dnf -q "$all_repositories" --refresh makecache; then return; fi
    run_dnf -q '--setopt=*.skip_if_unavailable=True' --refresh makecache &> /dev/null
    exit 1
}

op_available() { run_dnf -q repoquery --arch "$native,noarch" --qf 'rota: %{epoch}:%{version}-%{release}\n' "$1" | sort -urV | sed 's/ 0:/ /'; }

# Reads dnf's transaction table word by word, because it wraps long rows. A row is: name, arch, version, repository, size.
op_resolve() {
    local plan installed
    translate "$@"
    plan=$(run_dnf --assumeno install --best --allowerasing "${specs[@]}" 2>&1) || [[ $plan == *'Transaction Summary'* ]] ||
        fail "${plan%%Problem repository:*}" # what follows is the repository's whole configuration, with its passwords
    installed=$(rpm -qa --qf '%{NAME}.%{ARCH}\n')
    awk "$awk_library"'
        NR == FNR { installed[$1]; next }
        /^[^ ]/ { added = /^Installing/; section = /^(Installing|Upgrading|Downgrading).*:$/ ? "install" : /^Removing.*:$/ ? "remove" : ""; n = 0; next }
        section == "" { next }
        # dnf 5 has a whole row, also for the old version of an upgraded package.
        $1 == "replacing" && NF > 3 { if ($2 != row[1]) print "rota:", id($2, $3); next }
        $1 == "replacing" { name = arch = $2; sub(/\.[^.]*$/, "", name); sub(/.*\./, "", arch); print "rota:", id(name, arch); next }
        { for (i = 1; i <= NF; i++) row[++n] = $i }
        # dnf would keep the installed version, but "rpm --upgrade" would remove it, even if it is the running kernel.
        n >= 5 && added && (row[1] "." row[2]) in installed {
            print "the release needs the install-only package", row[1], version(row[3]) "; install it first, as with rota patch"
            exit 1
        }
        n >= 5 { print "rota:", id(row[1], row[2]), (section == "install" ? version(row[3]) : ""); n = 0 }' <(echo "$installed") - <<< "$plan"
}

op_resolve_offline() { op_resolve --disablerepo='*' "$@"; }

op_download() {
    translate "${@:2}"
    download "$1" install --allowerasing "${specs[@]}"
}

# find_cached NAME=VERSION
find_cached() {
    local file
    for file in /var/cache/{dnf,libdnf5}/*/packages/"${1%%[:=]*}"-*.rpm; do
        if [[ "$(op_inspect "$file") " == "rota: ${1/=/ } "* ]]; then echo "$file" && return; fi
    done
    return 1
}

op_securable() {
    local found
    translate "$1"
    if find_cached "$1"; then return; fi
    found=$(run_dnf -q repoquery --available "${specs[@]}")
    # A repository that was skipped may have it.
    [ -n "$found" ] || found=$(run_dnf -q "$all_repositories" repoquery --available "${specs[@]}")
    [ -n "$found" ] || fail "$1 is in no repository and not in dnf's cache"
}

op_secure() {
    local spec file missing=()
    for spec in "${@:2}"; do
        if file=$(find_cached "$spec"); then cp "$file" "$1"; else missing+=("$spec"); fi
    done
    [ ${#missing[@]} != 0 ] || return 0
    translate "${missing[@]}"
    download "$1" reinstall "${specs[@]}"
}

extract_package() { rpm2archive - < "$1" | tar -C "$2" -xzf -; }

list_files() { rpm -ql "${@/:/.}"; }

# Without a terminal, rpm fails rather than waits. The action's deadline ends the wait.
await_lock() {
    local lock
    lock=$(rpm --eval '%{_rpmlock_path}')
    while [ -e "$lock" ] && grep -q "POSIX.*:$(stat -Lc %i "$lock") " /proc/locks; do
        echo 'waiting for another package manager to finish'
        sleep 2
    done
}

# rpm replaces an edited configuration file unless the package marks it "noreplace".
save_package_settings() {
    { rpm -V --nodeps --noscripts "${names[@]/:/.}" || true; } | sed -nE 's,^(..5.{6}|.M.{7}|....L....) +c /,,p' |
        tar -C / --no-recursion --verbatim-files-from --acls --xattrs --selinux -cf "$1/configuration.tar" -T -
}

restore_package_settings() {
    local name lock
    tar -C / --acls --xattrs --xattrs-include='*' --selinux -xpf "$1/configuration.tar"
    for name in $(locked_names); do
        [[ " ${names[*]} " == *" $name "* ]] || continue
        lock=$(rpm -q --qf '%{NAME}-%{EPOCHNUM}:%{VERSION}-%{RELEASE}.*\n' "$name" | tail -n 1) || continue
        [ ! -f "$locks5" ] ||
            sed -i "/^name = \"${name//./\\.}\"/,/^\[\[packages\]\]/{/^key = \"evr\"/{n;/\"=\"/{n;s/\".*\"/\"$(rpm -q --qf "$evr\n" "$name" | tail -n 1)\"/}}}" "$locks5"
        [ ! -f "$locks" ] || sed -i "s/^\([0-9]*:\)\?${name//./\\.}-[^-]*-[^-]*\$/$lock/" "$locks"
    done
}

# rpm reports success when %post fails, so its output is checked as well.
install_files() {
    local name upgrade=(rpm --upgrade --verbose --oldpackage --replacepkgs)
    # rpm removes obsoleted packages itself.
    if [ ${#removals[@]} != 0 ] && ! "${upgrade[@]}" --test "$@" &> /dev/null; then guarded rpm --erase --nodeps "${removals[@]/:/.}"; fi
    guarded "${upgrade[@]}" "$@" 2>&1 | tee "$state/log"
    if grep -qE '%post(trans)?\(.*scriptlet failed' "$state/log"; then exit 1; fi
    for name in "${removals[@]}"; do
        if rpm --query --quiet "${name/:/.}"; then optional+=("$name"); fi
    done
    if [ ${#optional[@]} != 0 ] && rpm --erase --test "${optional[@]/:/.}"; then guarded rpm --erase "${optional[@]/:/.}"; fi
    [ ${#automatic[@]} = 0 ] || run_dnf -q -y --disablerepo='*' mark "$(is_dnf5 && echo dependency || echo remove)" "${automatic[@]/:/.}"
}
