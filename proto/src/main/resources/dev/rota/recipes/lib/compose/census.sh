# shellcheck shell=sh disable=SC2154 # project.sh comes first
# The census of the project: its running services, and the sources of their volumes and bind mounts.

census() {
  ids=$(listed --all | cut -d ' ' -f 1)
  [ -n "$ids" ] || no_container "$service"
  # shellcheck disable=SC2086 # ids are words
  all=$(inspect "{{index .Config.Labels \"$label.service\"}}|{{.State.Status}} {{.State.ExitCode}} {{.HostConfig.RestartPolicy.Name}}\
{{range .Mounts}}|{{.Type}}|{{.Destination}}|{{or (index . \"Name\") .Source}}{{end}}" $ids)
  # A container that ends well and is not restarted is a job. An anonymous volume comes from the image, which a release may change.
  printf '%s\n' "$all" | awk -F '|' '
    $2 ~ /^running / { marks = "node" }
    $2 ~ /^exited 0 (no|on-failure|)$/ { marks = "node, volatile" }
    marks {
      print marks ": container " $1
      for (i = 3; i < NF; i += 3) {
        anonymous = length($(i + 2)) == 64 && $(i + 2) !~ /[^0-9a-f]/
        if ($i == "volume" || $i == "bind") print marks (anonymous ? ", versioned" : "") ": volume " $1 ":" $(i + 1) (anonymous ? "" : "=#" $(i + 2))
      }
      marks = ""
    }'
}
