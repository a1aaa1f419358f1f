#!/bin/sh
# install.sh "PROGRAM..." PACKAGE...: installs the Debian packages unless all the programs are there. Callers may run in parallel.
# Exit codes: 0 ready, 77 this user or system cannot install them (the reason is printed last), or that of apt-get.
set -eu
exec >&2
PATH=$PATH:/usr/sbin:/sbin
programs=$1
shift

present() {
  for program in $programs; do command -v "$program" > /dev/null || return 1; done
}

if [ "$(id -u)" != 0 ] || ! apt=$(command -v apt-get); then
  present && exit
  echo "needs $programs; install, for example, with: sudo apt-get install $*"
  exit 77
fi

# apt-get fails if another one runs. The lock also covers the check, because a program exists before its package is configured.
exec 9< "$apt"
flock 9
present && exit
echo "installing $* with apt-get"
apt-get -qq update 9<&-
DEBIAN_FRONTEND=noninteractive apt-get -qq -y --no-install-recommends -o DPkg::Lock::Timeout=600 install "$@" 9<&-
