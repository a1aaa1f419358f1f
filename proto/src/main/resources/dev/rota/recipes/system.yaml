# Updates a host's packages with apt or dnf while its product is stopped, and reboots the host if needed. In 'rota patch' these phases
# replace the product's. Parameters are set under 'system' in the agent's configuration. See deploy/doc/how-to/patching.md.
format: 1
recipe: system
about: Packages of the operating system, by apt or dnf; also the recipe for hosts without a product.
version:
  series: 1
  detect:
    run: [sh, -c, '. /etc/os-release && echo "system $VERSION_ID"']
    capture: '^system (?<version>\d+(?:\.\d+)*)'
path: {rule: direct}
members: none
parameters:
  manager: {default: "", about: "apt or dnf; empty: the one the host has."}
  keep: {default: "", about: "Packages that are never touched, as shell patterns separated by spaces, such as those of the product."}
  state: {default: /var/lib/rota-system, about: Directory that records the suspended updaters and the boot id.}
  reboot: {default: systemctl reboot, about: The command that reboots the host.}
  boot: {default: /proc/sys/kernel/random/boot_id, about: A file whose content differs from boot to boot.}
  reboot_required: {default: /var/run/reboot-required, about: A file that exists while a reboot is pending.}
  kernels: {default: /boot, about: Directory of the host's kernels.}
  cron: {default: /etc, about: "Directory of cron.d, cron.daily and the like, which is searched for automatic updaters."}
environment: {PACKAGE_MANAGER: "${manager}", KERNEL_DIRECTORY: "${kernels}", ROTA_USE_PROXY: "yes"}
health:
  - {run: ["true"]}
installed: /
modules:
  noun: package
  list:
    run: [sh, "${script.packages}", list, "${state}", "${keep}", "${reboot_required}", "${cron}"]
    expect: ['^done$']
    each: '^package (?<name>\S+) loaded=(?<loaded>\S*) installed=(?<installed>\S*) change=(?<change>\S+) owner=(?<owner>\S*) detail=(?<detail>.*)$'
phases:
  stage:
    within: 1h
    estimate: 1m
    do:
      # An automatic update could restart the product while another node is out of service.
      - title: suspend automatic updates
        run: [sh, "${script.packages}", suspend, "${state}", "${cron}"]
      - title: fetch the packages
        run: [sh, "${script.packages}", fetch, "${state}", "${patch.packages}"]
    undo:
      - title: resume automatic updates
        run: [sh, "${script.packages}", resume, "${state}", "${cron}"]
  install:
    within: 3h
    estimate: 3m
    do:
      - title: install the packages
        run: [sh, "${script.packages}", install, "${state}", "${patch.packages}"]
        until: [{run: [sh, "${script.packages}", prove, "${state}", "${patch.packages}"]}]
        every: 1s
        within: 2h
      - title: check whether a reboot is needed
        run: [sh, "${script.packages}", judge, "${state}", "${patch.reboot}", "${boot}", "${reboot_required}", "${rollout.id}", "${kernels}"]
      # The reboot ends the agent too, which continues here after the boot.
      - title: reboot the host
        run: [sh, "${script.packages}", reboot, "${state}", "${reboot}"]
        exit: any
        reject: ['^error: the reboot command']
        unless: [{run: [sh, "${script.packages}", rebooted, "${state}", "${boot}"]}]
        until: [{run: [sh, "${script.packages}", rebooted, "${state}", "${boot}"]}]
        every: 1s
        within: 45m
      # A boot starts them again.
      - title: suspend automatic updates again
        run: [sh, "${script.packages}", suspend, "${state}", "${cron}"]
scripts:
  packages: {file: system/packages.sh}
