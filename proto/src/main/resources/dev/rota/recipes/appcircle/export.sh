# shellcheck shell=sh
# Writes the settings of the services, and those of the DMZ server if the last export had them: sh export ROOT PROJECT
cd "$1" || exit 1
project=$2

# An export that fails may already have removed the directory, so the marker tells the retry.
marker=projects/$project/.rota-export-dmz
[ ! -d "projects/$project/export/dmz" ] || touch "$marker" || exit 1
[ -e "$marker" ] || exec ./ac-self-hosted.sh -n "$project" export
./ac-self-hosted.sh -n "$project" export --dmz && rm "$marker"
