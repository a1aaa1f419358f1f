# shellcheck shell=sh
# Prints Seafile's census: sh census CLIENT OPTIONS DATABASES TOP
# DATABASES is empty with SQLite.
client=$1 secret=$2 schemas=$3 top=$4
# shellcheck source=../lib/database.sh
. "$ROTA_DATABASE_LIB"
# shellcheck source=../lib/census.sh
. "$ROTA_CENSUS_LIB"

fail() { printf 'error: %s\n' "$*" >&2; exit 1; }

census() {
  database_census users=EmailUser groups=Group group-members=GroupUser libraries=Repo library-owners=RepoOwner library-heads=Branch \
    'versioned: organizations=Organization' 'versioned: user-shares=SharedRepo' 'versioned: group-shares=RepoGroup' \
    'versioned: share-links=share_fileshare' 'versioned: upload-links=share_uploadlinkshare' 'versioned: profiles=profile_profile'
}

if [ -n "$schemas" ]; then
  type=mysql database=${schemas%% *}
  census
else
  type=sqlite
  for file in seahub.db seafile-data/seafile.db ccnet/PeerMgr/usermgr.db ccnet/GroupMgr/groupmgr.db ccnet/OrgMgr/orgmgr.db; do
    database=$top/$file part=${file##*/}
    # Every installation has the first.
    if [ "$file" = seahub.db ] || [ -s "$database" ]; then census; fi
  done
fi
