# Upgrades Rota itself from its package. Every agent has this recipe besides its product's, and 'rota self-upgrade' uses it. It is also
# the recipe for hosts that run only a coordinator. See deploy/doc/how-to/upgrade-rota.md.
format: 1
recipe: rota
about: Rota's own package; also the recipe for hosts that run only a coordinator.
version:
  series: 1
  detect:
    run: [sh, "${script.host}", version]
    capture: '^rota (?<version>\S+)'
path: {rule: direct}
members: none
health:
  - {run: [sh, "${script.host}", health]}
installed: /usr/lib/rota
gate: {stable: 5s, retry: 2m, every: 1s}
modules:
  noun: program
  list:
    run: [sh, "${script.host}", describe]
    each: '^(?<name>package|coordinator|process) installed=(?<installed>\S+) (?<detail>.+)$'
phases:
  stage:
    within: 15m
    estimate: 20s
    do:
      - title: fetch the package
        package: {do: stage, name: rota, to: "/var/cache/rota/staged-${node.name}"}
      - title: try the new version
        run: [sh, "${script.host}", try, "/var/cache/rota/staged-${node.name}", "${node.member}"]
      - title: remove the trial copy
        remove: {paths: ["/var/cache/rota/staged-${node.name}"]}
  install:
    within: 10m
    estimate: 20s
    do:
      # This action keeps the package's own script from restarting the units.
      - title: install the package
        package: {do: install, name: rota}
      - title: remove older packages
        package: {do: clean, name: rota, keep: 2}
      # In a self-upgrade, node.member is the host's coordinator, or empty.
      - title: restart the coordinator
        when: {node.member: '.+'}
        run: [systemctl, restart, rota-coordinator.service]
      # The command outlives the agent. The new agent collects its result and finishes the step.
      - title: restart the agent
        run: [sh, "${script.host}", restart]
scripts:
  host: {file: rota/host.sh}
