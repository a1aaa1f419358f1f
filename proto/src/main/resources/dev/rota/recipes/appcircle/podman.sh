# shellcheck shell=sh
# Fails if podman-compose is too old for a release: sh podman RELEASE [ENGINE]
# Only Appcircle's installation guide has this requirement, not its release notes.
release=$1 engine=${2:-$(command -v docker || command -v podman)}

at_least() { printf '%s\n' "$2" "$1.0.0" | sort -C -V; }

# The package podman-docker installs Podman under the name docker.
at_least "$release" 3.29.6 && "$engine" --version 2>/dev/null | grep -qi '^podman' || exit 0
found=$(podman-compose --version 2>&1 | sed -nE 's/^podman-composer? version:? +([0-9][0-9.]*).*/\1/p' | head -n 1)
if [ -z "$found" ]; then
  echo "warning: podman-compose does not report its version to $(id -un); Appcircle $release needs 1.5.0 or newer"
elif ! at_least "$found" 1.5.0; then
  echo "error: Appcircle $release needs podman-compose 1.5.0 or newer for its health checks, but $found is installed; upgrade it first"
  exit 1
fi
