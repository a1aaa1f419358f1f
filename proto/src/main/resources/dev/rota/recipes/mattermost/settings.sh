# shellcheck shell=sh
# Checks the server's settings: sh settings start VERSION, or sh settings uploads
# shellcheck source=common.sh
. "$ROTA_COMMON"

# is SECTION NAME PATTERN: the server accepts several spellings of a boolean in its environment.
is() {
  found=$(setting "$1" "$2") || exit 1
  printf '%s\n' "$found" | grep -qixE "$3"
}

inspect_server
case $1 in
  start)
    if at_least "$2" 11 && is TeamSettings ExperimentalViewArchivedChannels 'false|f|0'; then
      fail "Mattermost $2 does not start while TeamSettings.ExperimentalViewArchivedChannels is false; set it to true"
    fi
    if at_least "$2" 11 && is ExperimentalSettings ClientSideCertEnable 'true|t|1'; then
      fail "Mattermost $2 has no login by client certificate, and does not start while ExperimentalSettings.ClientSideCertEnable is true; set it to false"
    fi
    if at_least "$2" 12 && is ImageProxySettings ImageProxyType atmos/camo; then
      fail "Mattermost $2 does not start with the image proxy atmos/camo; set ImageProxySettings.ImageProxyType to local"
    fi
    ;;
  uploads)
    ! in_compose || fail "plugins are not reloaded under Compose"
    if is PluginSettings EnableUploads 'false|f|0'; then
      fail "the server refuses plugin bundles; set PluginSettings.EnableUploads to true in its configuration"
    fi
    ;;
esac
