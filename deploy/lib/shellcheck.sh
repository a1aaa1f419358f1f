#!/usr/bin/env bash
# Runs ShellCheck on every shell file of the repository that is not listed in shellcheck-exempt.txt. Exits with 77 if ShellCheck is
# neither installed nor available from Debian.
set -euo pipefail
cd "$(dirname "$0")/../.."

shell_files() {
    find . \( -name .git -o -name target \) -prune -o -type f -exec awk \
        'FILENAME ~ /\.sh$/ || /^#!.*[\/ ](ba|da)?sh( |$)/ {print substr(FILENAME, 3)} {nextfile}' {} +
}

program=(shellcheck)
if ! command -v shellcheck > /dev/null; then
    . deploy/lib/build.sh
    deploy/lib/debian.sh "$(cache_directory)/shellcheck" shellcheck
    program=("$(cache_directory)/shellcheck/run" shellcheck)
fi
shell_files | grep -vxFf deploy/lib/shellcheck-exempt.txt | xargs -d '\n' -n 20 -P "$(nproc)" "${program[@]}" --external-sources --source-path=SCRIPTDIR
