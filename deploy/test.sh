#!/bin/sh
# Runs the build with static analysis, unit and end-to-end tests, then the demonstrations, and checks their reports. Prints what ran,
# what was skipped and why, and the slowest test classes. --soak adds the tests tagged "soak", as CI does. --all also adds those tagged
# "extended", and every variant of the demonstrations.
set -u
all=
profile=e2e
case ${1:-} in
  "") ;;
  --soak) profile=soak ;;
  --all) all=yes profile=all ;;
  *)
    echo "usage: deploy/test.sh [--soak|--all]" >&2
    exit 2
    ;;
esac
repo=$(cd "$(dirname "$0")/.." && pwd -P)
. "$repo/deploy/lib/build.sh"
work=$(mktemp -d "${TMPDIR:-/tmp}/rota-test.XXXXXX") || exit 1
trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT TERM
unavailable=77 # what demo.sh answers when this machine cannot have the product
passed=0
failed=0
skipped=0

pass() { passed=$((passed + 1)); echo "PASS  $1"; }
fail() { failed=$((failed + 1)); echo "FAIL  $1: $2"; }
skip() { skipped=$((skipped + 1)); echo "SKIP  $1: $2"; }

# check NAME EXPECTED-EXIT-CODE COMMAND...: runs it with its output in a file that is shown when it fails.
check() {
  name=$1
  expected=$2
  shift 2
  echo "RUN   $name"
  begun=$(date +%s)
  "$@" >"$work/out" 2>&1
  code=$?
  took=$(($(date +%s) - begun))
  if [ "$code" = "$expected" ]; then
    pass "$name ($took s)"
    return 0
  fi
  if [ "$code" = "$unavailable" ]; then
    skip "$name" "$(tail -n 1 "$work/out")"
    return 1
  fi
  tail -n 100 "$work/out"
  fail "$name" "exit code $code, expected $expected"
  return 1
}

# The same for what is left out unless all is asked for.
check_all() {
  if [ -z "$all" ]; then
    skip "$1" "slow: deploy/test.sh --all runs it"
    return 1
  fi
  check "$@"
}

# figure FILE NAME PATTERN: a line of a report.
figure() {
  if grep -Eq "^  \"$2\": $3,?\$" "$1" 2>/dev/null; then
    pass "$(basename "$1" .json): $2"
  else
    fail "$(basename "$1" .json): $2" "expected $3, found: $(grep "\"$2\"" "$1" 2>/dev/null || echo nothing)"
  fi
}

finish() {
  echo "$passed passed, $failed failed, $skipped skipped"
  [ "$failed" = 0 ] || exit 1
  exit 0
}

# Lists the tests with a tag.
tagged() {
  find "$repo"/*/src/test -name '*.java' -exec awk -v tag="@Tag(\"$1\")" '
    FNR == 1 { class = FILENAME; gsub(/.*\/|\.java$/, "", class) }
    index($0, tag) == 1 { print class }
    index($0, tag) > 1 { print class " (in part)" }' {} + | sort -u | paste -sd , - | sed 's/,/, /g'
}

# From the JUnit reports of this run: the tests that skipped themselves, and the slowest classes.
summarize_tests() {
  find "$repo"/*/target/*-reports -name 'TEST-*.xml' -newer "$work/started" -exec awk '
    function attribute(key) {
      return match($0, " " key "=\"[^\"]*") ? substr($0, RSTART + length(key) + 3, RLENGTH - length(key) - 3) : ""
    }
    /<testsuite / { class = attribute("name"); print "time", attribute("time"), class }
    /<skipped/ {
      reason = attribute("message")
      if (reason == "") { reason = $0; sub(/.*Exception: /, "", reason) }
      print "skip", class, reason
    }' {} + 2>/dev/null | sort -u >"$work/tests"
  while read -r kind class reason; do
    [ "$kind" != skip ] || skip "tests of $class" "$reason"
  done <"$work/tests"
  echo "      slowest test classes:"
  grep '^time' "$work/tests" | LC_ALL=C sort -k2,2nr | awk 'NR <= 20 { printf "      %5d s  %s\n", $2, $3 }'
}

need_jdk || { fail "JDK" "not found"; finish; }
check "ShellCheck" 0 "$repo/deploy/lib/shellcheck.sh"
[ "$profile" != e2e ] || skip "$(tagged soak)" "tagged soak: CI and deploy/test.sh --soak run them"
[ -n "$all" ] || skip "$(tagged extended)" "tagged extended: deploy/test.sh --all runs them"
# tools "PROGRAM..." PACKAGE...: installs the packages unless all programs are there.
# shellcheck disable=SC2317 # called through check
tools() {
  missing=
  for program in $1; do
    PATH=$PATH:/usr/sbin:/sbin command -v "$program" || missing=yes
  done
  shift
  [ -n "$missing" ] || return 0
  if [ "$(id -u)" != 0 ] || ! command -v apt-get; then
    echo "some tests need them: sudo apt-get install $*"
    return "$unavailable"
  fi
  apt-get -qq update && DEBIAN_FRONTEND=noninteractive apt-get -qq -y --no-install-recommends install "$@"
}
check "bubblewrap and iproute2, for rehearsals" 0 tools "bwrap ip" bubblewrap iproute2
check "Chromium, for the console" 0 tools "chromium chromedriver" chromium chromium-driver
check "test hosts: base image" 0 "$repo/deploy/hosts/hosts.sh" image bookworm
[ "$profile" = e2e ] || check "build of the last release" 0 "$repo/deploy/lib/released.sh"
# From clean, because classes that were compiled without static analysis would not be compiled again.
# shellcheck disable=SC2317 # called through check
verify() { (cd "$repo" && maven "-Plint,$profile" clean verify); }
touch "$work/started"
if check "mvn -Plint,$profile clean verify" 0 verify; then
  sed -n 's/.*\(Tests run: [0-9]*, Failures: [0-9]*, Errors: [0-9]*, Skipped: [0-9]*\)$/      \1/p' "$work/out"
  summarize_tests
  touch "$repo/deploy/target/built"
else
  # Modules are built in parallel, so the failure may precede the end of the log.
  grep '^\[ERROR\]' "$work/out" | head -n 60
  summarize_tests
  finish
fi

demo=$repo/deploy/demo.sh
if check_all "demo: sample, soft" 0 "$demo" --report "$work/sample-soft.json"; then
  figure "$work/sample-soft.json" mode '"soft"'
  figure "$work/sample-soft.json" failedRequests 0
  figure "$work/sample-soft.json" lostWrites 0
fi
if check_all "demo: sample, full stop" 0 "$demo" --mode full-stop --report "$work/sample-full-stop.json"; then
  figure "$work/sample-full-stop.json" reason '"OPERATOR_CHOICE"'
  figure "$work/sample-full-stop.json" lostWrites 0
fi
if check_all "demo: sample, path skips releases" 0 "$demo" --to 2.0 --report "$work/sample-skips.json"; then
  figure "$work/sample-skips.json" mode '"full-stop"'
  figure "$work/sample-skips.json" reason '"PATH_SKIPS"'
fi
check_all "demo: sample, start fails on node 2" 7 "$demo" --fail start@2
check_all "demo: sample, start fails on node 2, healed" 0 "$demo" --fail start@2 --heal

if check_all "demo: sample, three coordinators" 0 "$demo" --coordinators 3 --report "$work/sample-three.json"; then
  figure "$work/sample-three.json" failedRequests 0
  figure "$work/sample-three.json" lostWrites 0
fi
if check "crash: coordinators and an agent die or hang" 0 "$repo/deploy/crash.sh" --only leave/leader --only install/all --only start/stopped \
  --only join/agent --report "$work/crash-three.json"; then
  figure "$work/crash-three.json" violated 0
  figure "$work/crash-three.json" lostWrites 0
  figure "$work/crash-three.json" coordinatorsAsked 3
fi
if check_all "crash: a few cells" 0 "$repo/deploy/crash.sh" --quick --report "$work/crash-quick.json"; then
  figure "$work/crash-quick.json" violated 0
  figure "$work/crash-quick.json" lostWrites 0
  figure "$work/crash-quick.json" coordinatorsAsked 3
fi

check_all "crash: all journals killed ten times" 0 "$repo/deploy/crash.sh" --journals 10

if check "demo: ejabberd, soft to 23.04" 0 "$demo" --product ejabberd --to 23.04 --report "$work/ejabberd-soft.json"; then
  figure "$work/ejabberd-soft.json" mode '"soft"'
  figure "$work/ejabberd-soft.json" reason '"PROCEDURE_DEFAULT"'
  figure "$work/ejabberd-soft.json" manualSteps 1
  figure "$work/ejabberd-soft.json" failedRequests 0
fi
if check_all "demo: ejabberd, full stop to 24.12" 0 "$demo" --product ejabberd --to 24.12 --report "$work/ejabberd-skips.json"; then
  figure "$work/ejabberd-skips.json" mode '"full-stop"'
  figure "$work/ejabberd-skips.json" reason '"PATH_SKIPS"'
fi

# packaged check|check_all NAME OPTION...: a demonstration on systemd hosts, whose report is then in $report.
packaged() {
  runner=$1
  variant=$2
  shift 2
  report=$work/packaged-$variant.json
  "$runner" "demo: packaged ejabberd, $*" 0 "$demo" --product ejabberd --install package "$@" --report "$report" || return
  figure "$report" lostWrites 0
  figure "$report" refusedLogins 0
}
if packaged check full-stop --to 24.12 --nodes 2; then
  figure "$report" mode '"full-stop"'
fi
for storage in mnesia postgresql; do
  if packaged check_all "$storage-rollback" --storage "$storage" --to 24.12 --rollback; then
    figure "$report" rollbackLostWrites 0
  fi
  if packaged check_all "$storage-soft" --storage "$storage" --to 23.04; then
    figure "$report" mode '"soft"'
    figure "$report" failedRequests 0
  fi
done
if packaged check_all no-balancer --to 23.04 --balancer none --rollback; then
  figure "$report" mode '"soft"'
  figure "$report" rollbackLostWrites 0
fi
for operation in restart reload; do
  if packaged check_all "$operation" --from 26.07 --operation "$operation"; then
    figure "$report" failedRequests 0
  fi
done

if check_all "demo: seafile, maintenance, soft" 0 "$demo" --product seafile --to 9.0.16 --report "$work/seafile-soft.json"; then
  figure "$work/seafile-soft.json" mode '"soft"'
  figure "$work/seafile-soft.json" failedRequests 0
  figure "$work/seafile-soft.json" lostWrites 0
fi
if check "demo: seafile, two migrations, full stop" 0 "$demo" --product seafile --report "$work/seafile-chain.json"; then
  figure "$work/seafile-chain.json" mode '"full-stop"'
  figure "$work/seafile-chain.json" lostWrites 0
fi
if check "demo: nextcloud, two majors, full stop" 0 "$demo" --product nextcloud --report "$work/nextcloud.json"; then
  figure "$work/nextcloud.json" mode '"full-stop"'
  figure "$work/nextcloud.json" lostWrites 0
fi

if check "demo: mattermost, soft" 0 "$demo" --product mattermost --report "$work/mattermost-soft.json"; then
  figure "$work/mattermost-soft.json" mode '"soft"'
  figure "$work/mattermost-soft.json" failedRequests 0
  figure "$work/mattermost-soft.json" lostWrites 0
fi
if check "demo: appcircle, full stop" 0 "$demo" --product appcircle --report "$work/appcircle.json"; then
  figure "$work/appcircle.json" mode '"full-stop"'
  figure "$work/appcircle.json" lostWrites 0
fi

if check "demo: etcd, soft" 0 "$demo" --product etcd --report "$work/etcd-soft.json"; then
  figure "$work/etcd-soft.json" mode '"soft"'
  figure "$work/etcd-soft.json" fewestMembersUp 2
  figure "$work/etcd-soft.json" failedRequests 0
  figure "$work/etcd-soft.json" lostWrites 0
fi
if check_all "demo: etcd, full stop" 0 "$demo" --product etcd --mode full-stop --report "$work/etcd-full-stop.json"; then
  figure "$work/etcd-full-stop.json" mode '"full-stop"'
  figure "$work/etcd-full-stop.json" lostWrites 0
fi
for mode in soft full-stop; do
  report=$work/rabbitmq-$mode.json
  if check_all "demo: rabbitmq, $mode" 0 "$demo" --product rabbitmq --to 3.13.7 --mode "$mode" --report "$report"; then
    figure "$report" lostWrites 0
    figure "$report" disabledFeatureFlags 0
  fi
done

if check_all "demo: sample, modules are reloaded" 0 "$demo" --operation reload --report "$work/sample-reload.json"; then
  figure "$work/sample-reload.json" failedRequests 0
fi
if check "demo: ejabberd, modules are reloaded" 0 "$demo" --product ejabberd --operation reload --report "$work/ejabberd-reload.json"; then
  figure "$work/ejabberd-reload.json" failedRequests 0
  figure "$work/ejabberd-reload.json" disconnects 0
  figure "$work/ejabberd-reload.json" lostMessages 0
fi
if check_all "demo: ejabberd, a module that cannot be loaded" 6 "$demo" --product ejabberd --operation reload --fail reload@1 --report "$work/ejabberd-damaged.json"; then
  figure "$work/ejabberd-damaged.json" state '"rolled-back"'
  figure "$work/ejabberd-damaged.json" failedRequests 0
  figure "$work/ejabberd-damaged.json" disconnects 0
fi
if check_all "demo: sample, operating systems are patched" 0 "$demo" --operation patch --report "$work/sample-patch.json"; then
  figure "$work/sample-patch.json" reboots 3
  figure "$work/sample-patch.json" failedRequests 0
fi
if check_all "demo: ejabberd, restarted node by node" 0 "$demo" --product ejabberd --operation restart --report "$work/ejabberd-restart.json"; then
  figure "$work/ejabberd-restart.json" failedRequests 0
fi

# Each case ends well only if rota held by the named code, or rolled the node back, and the command it printed then completed the upgrade.
if check_all "chaos: ejabberd, a few cases" 0 "$repo/deploy/chaos.sh" --quick --report "$work/chaos-quick.json"; then
  figure "$work/chaos-quick.json" violated 0
  figure "$work/chaos-quick.json" held 2
  figure "$work/chaos-quick.json" rolledBack 1
fi
finish
