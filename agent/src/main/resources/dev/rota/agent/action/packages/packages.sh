# shellcheck shell=bash
# The part of the package operations that apt.sh and dnf.sh share. PackageManager.java documents the operations.
set -euo pipefail
shopt -s nullglob inherit_errexit
export LC_ALL=C PATH=$PATH:/usr/sbin:/sbin
umask 022

# Results are lines that begin with "rota:". All other output is for the operator.
result() { echo "rota: $*"; }

fail() {
    echo "$*" >&2
    exit 1
}

# op_extract DIRECTORY FILE...
# A rebuilt package contains local configuration, so its files keep their permissions.
op_extract() {
    local tree=$1 file
    for file in "${@:2}"; do [[ $file == *.rebuilt.* ]] || extract_package "$file" "$tree"; done
    chmod -R a+rX "$tree"
    for file in "${@:2}"; do [[ $file != *.rebuilt.* ]] || extract_package "$file" "$tree"; done
    find "$tree" -type f -perm /6000 -exec chmod ug-s {} +
    chmod 755 "$tree"
}

has_systemd() { [ -d /run/systemd/system ]; }

# Prints "UNIT ENABLED ACTIVE" for the units of the installed packages that will change.
unit_states() {
    local unit enabled
    has_systemd || return 0
    { list_files "${names[@]}" 2> /dev/null || true; } |
        sed -nE 's,.*/systemd/system/([^/@]+\.(service|socket|timer|path))$,\1,p; s,.*/init\.d/([^/]+)$,\1.service,p' | sort -u |
        while read -r unit; do
            enabled=$(systemctl is-enabled "$unit" 2> /dev/null || true)
            echo "$unit ${enabled:-unknown} $(systemctl is-active "$unit" || true)"
        done
}

restore_units() {
    local unit enabled now
    has_systemd || return 0
    systemctl daemon-reload
    while read -r unit enabled _; do
        now=$(systemctl is-enabled "$unit" 2> /dev/null || true)
        case $enabled/$now in
            enabled/disabled) systemctl enable "$unit" ;;
            disabled/enabled) systemctl disable "$unit" ;;
            masked/enabled | masked/disabled) systemctl mask "$unit" ;;
        esac
    done < "$state/saved/units"
}

# Runs a command whose maintainer scripts cannot start or stop services.
# The guard exists only in that command's environment, so a crash cannot leave it behind.
guarded() { SYSTEMD_OFFLINE=1 PATH=$state/guard:$PATH "$@"; }

create_guard() {
    local program
    mkdir -p "$state/guard"
    for program in invoke-rc.d service deb-systemd-invoke start-stop-daemon; do ln -sf /bin/true "$state/guard/$program"; done
}

# Settings that an interrupted installation saved are the original ones, and are not overwritten.
save_settings() {
    create_guard
    [ ! -d "$state/saved" ] || return 0
    rm -rf "$state/saving"
    mkdir "$state/saving"
    unit_states > "$state/saving/units"
    save_package_settings "$state/saving"
    sync -f "$state"
    mv "$state/saving" "$state/saved"
    sync "$state"
}

restore_settings() {
    restore_package_settings "$state/saved"
    restore_units
    sync -f /etc "$state"
    mv "$state/saved" "$state/saving"
}

# After a crash, the boot may have started a unit that was stopped for the installation.
stop_restarted_units() {
    local unit
    for unit in $(started_units); do systemctl stop "$unit"; done
}

started_units() {
    local unit active
    while read -r unit _ active; do
        if [[ $active =~ ^(inactive|failed)$ && $(systemctl is-active "$unit") =~ ^(active|activating)$ ]]; then echo "$unit"; fi
    done < "$state/saved/units"
}

# A script that clears its environment escapes the guard.
require_still_stopped() {
    local started
    started=$(started_units)
    stop_restarted_units
    [ -z "$started" ] || fail "a maintainer script started $started; it has been stopped again"
}

op_provide() {
    state=$(mktemp -d)
    trap 'rm -r "$state"' EXIT
    await_lock
    create_guard
    install_from_repositories "$@"
    if has_systemd; then systemctl daemon-reload; fi
}

# op_install STATE NAMES REMOVALS OPTIONAL_REMOVALS AUTOMATIC FILE...
# The directory STATE exists from the first change until the installation has succeeded.
# shellcheck disable=SC2034 # apt.sh and dnf.sh read the arrays
op_install() {
    state=$1
    read -ra names <<< "$2"
    read -ra removals <<< "$3"
    read -ra optional <<< "$4"
    read -ra automatic <<< "$5"
    await_lock
    save_settings
    stop_restarted_units
    trap restore_settings EXIT
    install_files "${@:6}"
    require_still_stopped
    trap - EXIT
    restore_settings
    rm -r "$state"
}
