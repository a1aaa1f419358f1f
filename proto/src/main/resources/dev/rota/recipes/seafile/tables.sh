# shellcheck shell=sh disable=SC2034,SC2154 # shares variables with the caller, and with database.sh, which is sourced first
# Tells Seafile's tables from others in its databases.

# From the histories of seafile-server, seahub and seafevents, because upgrades leave the tables of removed features behind.
own_tables='
  activity admin_log_adminlog ai_usage_statistics auth_(group|group_permissions|permission|user|user_groups|user_user_permissions)
  avatar_(avatar|groupavatar|uploaded)
  base_(clientlogintoken|clientssotoken|commandslastcheck|devicetoken|dirfileslastmodifiedinfo|filecomment|filecontributors)
  base_(filediscuss|filelastmodifiedinfo|groupenabledmodule|innerpubmsg|innerpubmsgreply|reposecretkey|userenabledmodule)
  base_(userlastlogin|usermonitoredrepos|userstarredfiles|uuidobjidmap) binding branch captcha_captchastore
  chat_(message_thought_process|messages|sessions) chunkservers config constance_config contacts_contact contentscanrecord
  contentscanresult custom_share_permission deleted_files_count django_(content_type|migrations|session)
  drafts_(draft|draftreview|draftreviewer|reviewcomment|reviewreviewer) emailuser event external_department
  file(audit|auditstat|history|locks|locktimestamp|opsstat|trash|update|uploadrecord) foldergroupperm folderpermtimestamp folderuserperm
  garbagerepos gcid group(dnpair|idldapuuidpair|structure|user)?
  group_(groupmessage|invite_link|member_audit|messageattachment|messagereply|publicgroup) history_name innerpubrepo
  invitations_invitation lastgcid ldapconfig ldapusers md_server_snapshots message_(usermessage|usermsgattachment|usermsglastcheck)
  monthlysystraffic monthlyusertraffic notifications_(notification|sysusernotification|usernotification) options_useroptions
  org_(last_active_time|quota_usage|saml_config)
  org(anization|downloadratelimit|fileextwhitelist|group|grouprepo|innerpubrepo|quota|repo|sharedrepo|uploadratelimit|user)
  org(userdefaultquota|userevent|userquota|whitelist) organizations_(orgadminsettings|orgmemberquota|orgsettings) permaudit
  plan_(orgplan|userplan) profile_(detailedprofile|profile) pubfile_grouppublicfile registration_(registrationp238a|registrationprofile)
  repo(filecount|group|head|historylimit|info|owner|size|storageid|syncerror|tokenpeerinfo|transfer|trash|updateevent|usertoken)?
  repovalidsince role_permissions_adminrole role(downloadratelimit|quota|uploadratelimit) seafileconf
  share_(anonymousshare|extragroupssharepermission|extrasharepermission|fileshare|orgfileshare|privatefiledirshare|uploadlinkshare)
  sharedrepo stats_(ai_by_owner|ai_by_team) systeminfo systraffic tags_(filetag|fileuuidmap|tags) totalstoragestat trusted_ip_trustedip
  user_(activities|activity_statistics|quota_usage)
  user(activity|activitystat|downloadratelimit|event|quota|role|sharequota|traffic|trafficstat|uploadratelimit) virtualrepo virusfile
  virusscanrecord webap webhook_jobs webhooks webuploadtempfiles
  wiki_(file_views|groupwiki|personalwiki|settings|wiki|wiki2|wiki2_publish) wikipagetrash
  (abuse_reports|api2|django_cas_ng|file_participants|file_tags|institutions|ocm|onlyoffice|post_office)_.*
  (related_files|revision_tag|sdoc|social_auth|sysadmin_extra|termsandconditions|two_factor|repo)_.*'

with_product_files() {
  for package in "$top"/seafile*-server-*/; do
    "$@" "$package/sql" "$package/upgrade/sql" "$package/seahub/sql" "$package/pro/python/seafevents/mysql.sql"
  done
}
