#!/bin/sh
# Stands in for PHP under Compose: it runs the container's PHP as the owner of config.php, and translates the recipe's paths.
place=any
for word; do
  shift
  case $word in
    "$ROTA_ROOT" | "$ROTA_ROOT"/*) word=/var/www/html${word#"$ROTA_ROOT"} ;;
    # The entrypoint spares the directory config.
    "${0%/*}"/web-config/*) word=/var/www/html/config/rota-web-config/${word#*/web-config/} ;;
    "${ROTA_RELEASES:-/}"/*/nextcloud/*)
      word=${word#"$ROTA_RELEASES"/}
      place="staged ${word%%/*}" word=/usr/src/${word#*/}
      ;;
    # The recipe's own programs ask the running server.
    "${ROTA_COMPOSE%/*}"/*)
      set -- "$@" -r "$(sed 1d "$word")"
      place=container word=--
      ;;
  esac
  set -- "$@" "$word"
done
[ -z "${ROTA_SHELL:-}" ] || set -- -c "$ROTA_SHELL" sh "$@"
owner=$(stat -c %u:%g "$ROTA_CONFIG/config.php") || exit 1
# shellcheck disable=SC2086 # a place may be two words
exec sh "$ROTA_COMPOSE" $place --user "$owner" ${ROTA_HOST:+--env ROTA_HOST} ${ROTA_LOG:+--env ROTA_LOG} \
  ${ROTA_AUTHORIZATION:+--env ROTA_AUTHORIZATION} ${NC_maintenance:+--env NC_maintenance} ${OC_PASS:+--env OC_PASS --env NC_PASS} \
  ${ROTA_UPLOAD:+--env ROTA_UPLOAD} ${ROTA_FORM:+--env ROTA_FORM} ${ROTA_SOURCE:+--env ROTA_SOURCE} -- "$([ -n "${ROTA_SHELL:-}" ] && echo sh || echo php)" "$@"
