# shellcheck shell=bash
# Tiny packages for a test host. The product "shop" has a unit, a configuration file, and a maintainer script that enables and
# starts the unit with systemctl, as vendors' packages do. Follows apt.sh or dnf.sh.
mkdir -p /srv/files /srv/repository
cd /srv/files || exit

step() {
    java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC \
        -cp '/opt/rota/deploy/target/test-classes:/opt/rota/agent/target/classes:/opt/rota/agent/target/lib/*' \
        dev.rota.e2e.PackageStep shop "$@"
}

# payload TREE NAME VERSION
payload() {
    mkdir -p "$1/usr/share/$2"
    # Versions of a kernel are installed side by side.
    [ "$2" = kernel ] || echo "$3" > "$1/usr/share/$2/version"
    [ "$2" = shop ] || return 0
    mkdir -p "$1/etc" "$1/lib/systemd/system"
    echo "default $3" > "$1/etc/shop.conf"
    printf '[Service]\nExecStart=/bin/sleep infinity\n[Install]\nWantedBy=multi-user.target\n' > "$1/lib/systemd/system/shop.service"
}

after_install() {
    echo '/bin/systemctl enable shop && /bin/systemctl restart shop'
    echo 'if [ -e /srv/hook ]; then . /srv/hook; fi'
}

# Installs shop 1.0 with its dependency, stopped, disabled and configured. Both releases are in the repository.
set_up() {
    build lib 1.0
    build lib 2.0
    build extra 1.0
    build shop 1.0 "$(needs lib = 1.0)"
    build shop 2.0 "$(needs lib = 2.0), extra"
    publish lib-* extra-* shop-*
    install_first_release
    systemctl disable --now shop
    echo local > /etc/shop.conf
}

# Starts the installation of 2.0 and returns when its maintainer script blocks. Writing to /srv/proceed releases the script.
begin_install() {
    mkfifo /srv/reached /srv/proceed
    echo 'rm /srv/hook; echo > /srv/reached; cat /srv/proceed' > /srv/hook
    systemd-run -q -u agent -p KillMode=process -E JOB=/srv/job bash -c "$(declare -f step); step install 1.0 2.0"
    timeout 60 cat /srv/reached
}

state() {
    echo "$(versions | sort | xargs); $(cat /etc/shop.conf) $(systemctl is-enabled shop) $(systemctl is-active shop)"
}

# system COMMAND ARGUMENT...: the script of the recipe "system".
system() {
    PACKAGE_MANAGER=${manager:?} sh /opt/rota/proto/src/main/resources/dev/rota/recipes/system/packages.sh "$1" /srv/state "${@:2}" > /srv/output 2>&1 ||
        { echo "failed: $(cat /srv/output)" && return 1; }
}

# updates [KEEP]: prints "NAME INSTALLED AVAILABLE CHANGE DETAIL" for each package.
updates() {
    system list "${1:-}" /run/reboot-required /etc
    sed -E '/^done$/d; s/^package //; s/ owner=[^ ]*//; s/loaded= /- /; s/[a-z]+=//g; s/ $//' /srv/output | sort | tee /srv/updates
}

# planned [DETAIL]: the plan that the coordinator makes of the last list.
planned() { awk -v detail="${1:-}" '$4 == "code" && $1 != "reboot" && $5 ~ detail { print $1 "=" $3 }' /srv/updates | xargs; }

apply() { system fetch "$1" && system install "$1" && system prove "$1"; }
