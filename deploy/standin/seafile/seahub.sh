#!/bin/bash
# Stands in for Seafile's seahub.sh, with its words, texts and exit codes; it waits half a second where that one waits five.
install=$(dirname "$(readlink -f "$0")")
top=$(dirname "$install")

start() {
  if ! pgrep -f seafile-monitor.sh >/dev/null; then
    echo
    echo 'Warning: seafile server not running. Have you run "./seafile.sh start" ?'
    exit 1
  fi
  if pgrep -f seahub.wsgi:application >/dev/null; then
    echo "Seahub is already running."
    exit 1
  fi
  echo "Starting seahub at port ${1:-8000} ..."
  python3 "$install/seahub/thirdpart/bin/gunicorn" seahub.wsgi:application -c "$top/conf/gunicorn.conf.py" --preload
  sleep 0.5
  if ! pgrep -f seahub.wsgi:application >/dev/null; then
    echo "Error:Seahub failed to start."
    echo 'Please try to run "./seahub.sh start" again'
    exit 1
  fi
  echo
  echo "Seahub is started"
  echo
}

stop() {
  if [ ! -f "$top/pids/seahub.pid" ]; then
    echo "Seahub is not running"
    return
  fi
  echo "Stopping seahub ..."
  pkill -f thirdpart/bin/gunicorn
  sleep 1
  if pgrep -f thirdpart/bin/gunicorn >/dev/null; then
    echo "Failed to stop seahub."
    exit 1
  fi
  rm -f "$top/pids/seahub.pid"
}

echo
case $1 in
  start) start "$2" ;;
  stop) stop ;;
  # There is no Python. Of "python3 - ARGUMENT...", only the recipe's programs for accounts are understood.
  python-env)
    case $(cat) in
      *rota-result*) "$2" "$install/seahub/thirdpart/bin/gunicorn" test_account "${@:4}" ;;
      *add_emailuser*) "$2" "$install/seahub/thirdpart/bin/gunicorn" add_emailuser "${@:4}" ;;
    esac
    ;;
  restart) stop; start "$2" ;;
  *) echo "Usage: "; echo "  seahub.sh { start <port> | stop | restart <port> }"; exit 1 ;;
esac
echo "Done."
echo
