# shellcheck shell=sh
# Prints the version and edition of an unpacked release: sh edition DIRECTORY VERSION
case "$2" in
  [0-5].*|6.[0-4]|6.[0-4].*)
    # The program would connect to the database, and might migrate it.
    enterprise=false
    if [ -e "$1/ENTERPRISE-EDITION-LICENSE.txt" ]; then enterprise=true; fi
    printf 'Version: %s\nBuild Enterprise Ready: %s\n(the program was not asked)\n' "$2" $enterprise
    exit 0
    ;;
esac
cd "$1" && exec bin/mattermost version
