# shellcheck shell=sh
# Prints the services and volumes of a project: sh census PROJECT [ENGINE]
project=$1 engine=${2:-$(command -v docker || command -v podman)}

containers=$("$engine" ps --all --format '{{.Names}} {{.Status}}') && volumes=$("$engine" volume ls --quiet) || exit 1
# A release may drop a service, but one that it keeps must run. A job that has ended well is not compared.
printf '%s\n' "$containers" | sed -nE "s/^${project}[-_]([^ ]+)[-_][0-9]+ /\\1 /p" | awk '
  { running[$1] += $2 == "Up" }
  $2 " " $3 == "Exited (0)" { ended[$1] = "volatile, " }
  END { for (name in running) print ended[name] "versioned: service " name "=" running[name] }'
# The migration of 3.14 replaces MinIO's volumes.
printf '%s\n' "$volumes" | sed -nE "s/^${project}[-_](.*minio.*)/versioned: volume \\1/p; s/^${project}[-_]/volume /p"
