# shellcheck shell=bash
# Gives a test host the units of Rota's package, with the programs of the source tree.
install_units() {
    mkdir -p /usr/lib/rota
    ln -sfn /opt/rota/deploy/bin /usr/lib/rota/bin
    for unit in /opt/rota/deploy/packaging/systemd/rota-agent*.service; do
        sed "s|^\[Service\]|&\nEnvironment=PATH=$PATH|" "$unit" > "/etc/systemd/system/${unit##*/}"
    done
    systemctl daemon-reload
}
