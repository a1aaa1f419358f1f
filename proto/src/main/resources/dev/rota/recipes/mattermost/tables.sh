# shellcheck shell=sh disable=SC2034 # read by database.sh, which is sourced first
# Tells Mattermost's tables, views, types and procedures from others in its database.

# From the server's migrations up to 12.0, and from the plugins Agents, Boards, Calls, Microsoft Teams, Playbooks and User Survey.
own_tables='
  accesscontrolpolicies accesscontrolpolicyhistory audits bots channelbookmarks channelguards channeljoinrequests channelmemberhistory
  channelmembers channels clusterdiscovery commands commandwebhooks compliances configurationfiles configurations
  contentflaggingcommonreviewers contentflaggingteamreviewers contentflaggingteamsettings desktoptokens drafts emoji fileinfo
  groupchannels groupmembers groupteams healthfindings incomingwebhooks jobs licenses linkmetadata notifyadmin oauthaccessdata oauthapps
  oauthauthdata outgoingoauthconnections outgoingwebhooks persistentnotifications pluginkeyvaluestore postacknowledgements
  postdeliverytrackingchannels postreminders posts postspriority preferences productnoticeviewstate propertyfields propertygroups
  propertyoptionedges propertyoptions propertyvalues publicchannels reactions readreceipts recapchannels recaps recentsearches
  remoteclusters retentionidsfordeletion retentionpolicies retentionpolicieschannels retentionpoliciesteams roles scheduledposts
  scheduledrecaps schemes sessions sharedchannelattachments sharedchannelremotes sharedchannels sharedchannelusers sidebarcategories
  sidebarchannels status systems teammembers teams temporaryposts termsofservice threadmemberships threads tokens translations
  trueupreviewhistory uploadsessions useraccesstokens usergroups users usertermsofservice views
  db_lock db_(config_)?migrations(_.*)? (channel|user)?attributeview (bot_)?posts_by_team_day file_stats poststats create_attribute_view
  (channel|channel_bookmark|property_field|team|upload_session)_type outgoingoauthconnections_granttype permission_level
  alter(index|primarykey) checkcolumnmaxlength (clear|migrate)crt.* migrate(pc|root.*|touser.*|_(empty|if_version|lastroot).*)
  removeu?uploadfilepermission renamesolarizedthemewithunderscore
  (agents|llm|focalboard|calls|msteamssync|ir|user_survey)_.* calls json_array_length_safe'

# The programs embed their SQL.
with_product_files() {
  "$@" "$ROTA_ROOT/bin/mattermost" "$ROTA_RELEASES"/*/mattermost/bin/mattermost "$ROTA_ROOT"/plugins/*/server/dist/plugin-linux-*
}
