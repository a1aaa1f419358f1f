#!/bin/sh
# Builds Rota, runs suites of tests, and prints what was skipped and why. See deploy/doc/contributing/testing.md.
set -u
# Each suite is a JUnit tag, except quick, which has the untagged tests. SuitesTest reads this line.
suites='lint quick smoke soak core engine ejabberd chaos web quorum packages'

usage() {
  cat << END
usage: deploy/test.sh                  the suites quick and smoke
       deploy/test.sh --lint           only the suite lint: formatting, static analysis and the syntax of scripts
       deploy/test.sh --soak           the suites lint, quick, smoke and soak, as CI does
       deploy/test.sh --suite NAME...  only these suites
       deploy/test.sh --all            every suite
Suites: $suites
END
}

among() {
  case " $2 " in
    *" $1 "*) ;;
    *) return 1 ;;
  esac
}

refuse() {
  usage >&2
  echo "test: $1" >&2
  exit 2
}

case $#:${1:-} in
  0:) chosen='quick smoke' ;;
  1:--lint) chosen=lint ;;
  1:--soak) chosen='lint quick smoke soak' ;;
  1:--all) chosen=$suites ;;
  1:-h | 1:--help) usage && exit ;;
  1:--suite) refuse "--suite needs a name" ;;
  *:--suite)
    shift
    for suite in "$@"; do among "$suite" "$suites" || refuse "there is no suite '$suite'"; done
    chosen=$*
    ;;
  *) refuse "invalid arguments: $*" ;;
esac
lint=
if among lint "$chosen"; then lint=yes; fi

repo=$(cd "$(dirname "$0")/.." && pwd -P)
. "$repo/deploy/lib/build.sh"
work=$(mktemp -d "${TMPDIR:-/tmp}/rota-test.XXXXXX") || exit 1
builder=
trap '[ -z "$builder" ] || kill "$builder" 2> /dev/null; rm -rf "$work"' EXIT
trap 'exit 130' INT TERM
unavailable=77
install=$repo/deploy/lib/install.sh
started=$(date +%s)
: > "$work/results"

result() { echo "$*" | tee -a "$work/results"; }

# check NAME COMMAND...: shows the command's output only if it fails.
check() {
  name=$1
  shift
  "$@" > "$work/out" 2>&1
  case $? in
    0) echo "OK    $name" ;;
    "$unavailable") result "SKIP  $name: $(tail -n 1 "$work/out")" ;;
    *)
      tail -n 100 "$work/out"
      result "FAIL  $name"
      ;;
  esac
}

# Builds soak's largest caches on the core that the compiler leaves idle. A test that needs one waits for its lock.
# timeout passes a signal on to all of the builder's processes.
start_builder() {
  timeout 2h nice -n 19 env -C "$repo/deploy" sh -ec \
    'hosts/hosts.sh image bookworm-ejabberd; lib/released.sh; hosts/hosts.sh image trixie-docker' > "$work/built" 2>&1 &
  builder=$!
}

# shellcheck disable=SC2317 # called through check
await_builder() {
  wait "$builder"
  status=$? builder=
  cat "$work/built"
  return "$status"
}

# Prints one line for each test in the JUnit reports of this run: PASS, FAIL or SKIP, then its seconds, its name and any reason.
reported() {
  find "$repo"/*/target/*-reports "$repo"/coordinator/*/target/*-reports -name 'TEST-*.xml' -newer "$work/started" -exec awk '
    function attribute(key) {
      return match($0, " " key "=\"[^\"]*") ? substr($0, RSTART + length(key) + 3, RLENGTH - length(key) - 3) : ""
    }
    function flush() {
      if (name != "") print outcome, time, name reason
      name = ""
    }
    /^ *<testcase / {
      flush()
      name = attribute("classname"); sub(/.*\./, "", name); name = name " " attribute("name")
      time = attribute("time"); outcome = "PASS"; reason = ""
    }
    /^ *<(failure|error)[ >]/ { outcome = "FAIL" }
    /^ *<skipped/ {
      outcome = "SKIP"; reason = attribute("message")
      if (reason == "") { reason = $0; sub(/.*Exception: /, "", reason) }
      reason = ": " reason
    }
    END { flush() }' {} + 2> /dev/null
}

run_maven() {
  tags=$(echo "$chosen" | sed 's/quick/none()/; s/ /|/g')
  set -- "-Dgroups=$tags"
  # From clean, because classes that were compiled without static analysis would not be compiled again.
  # A module's formatting is checked before its tests, which can take most of an hour.
  if [ -n "$lint" ]; then
    set -- "$@" -Plint clean spotless:check
    # Error Prone gains from the C2 compiler, which with its defaults takes 40% of Maven's CPU time.
    later='-XX:Tier4InvocationThreshold=20000 -XX:Tier4MinInvocationThreshold=2400 -XX:Tier4CompileThreshold=60000'
    smaller='-XX:MaxInlineLevel=5 -XX:FreqInlineSize=60 -XX:InlineSmallCode=800'
    export MAVEN_OPTS="-XX:+UseSerialGC -Xms1g -XX:+UseTransparentHugePages $later $smaller ${MAVEN_OPTS:-}"
  else
    # With two threads the coordinator, which takes longest, would wait for the agent and the CLI.
    set -- "$@" -Dspotless.check.skip -T3
    quick_compiler
  fi
  [ "$chosen" != lint ] || set -- "$@" -Dexec.skip
  if among core "$chosen"; then set -- "$@" -Dcoordinator.jit= -Dcoordinator.forks=1; fi
  log=${TMPDIR:-/tmp}/rota-test-$$.log
  echo "RUN   mvn $* verify (log: $log)"
  touch "$work/started"
  if (cd "$repo" && maven "$@" verify) > "$log" 2>&1; then
    rm "$log"
  else
    # Modules are built in parallel, so the failure may precede the end of the log.
    grep -A 30 -E '^\[ERROR\]|^\[WARNING\].*\.java' "$log" | grep -vE '^\s+at (org|java)\.|^\[INFO\]' | cut -c 1-1000 | head -n 600
    result "FAIL  Maven; the whole log is $log"
  fi
  reported > "$work/tests"
  echo "      slowest tests:"
  LC_ALL=C sort -k2,2nr "$work/tests" | awk 'NR <= 20 { seconds = $2; $1 = $2 = ""; printf "      %5d s%s\n", seconds, $0 }'
  sed 's/ [^ ]* /  /' "$work/tests" | tee -a "$work/results" | grep -v '^PASS'
}

if need_jdk; then
  if [ -n "$lint" ]; then
    check "ShellCheck" "$repo/deploy/lib/shellcheck.sh"
    for language in Erlang PHP Python awk; do check "the syntax of the recipes' $language" "$repo/deploy/lib/syntax.sh" "$language"; done
  fi
  case $chosen in
    lint | quick | smoke | 'quick smoke') ;;
    *)
      check "bubblewrap and iproute2, for rehearsals" "$install" "bwrap ip" bubblewrap iproute2
      check "acl and attr, for the tests of backups" "$install" "setfacl setfattr" acl attr
      ;;
  esac
  if among core "$chosen"; then
    check "xfsprogs and btrfs-progs, for the tests of clones" "$install" "mkfs.xfs mkfs.btrfs" xfsprogs btrfs-progs
  fi
  if among soak "$chosen" || among engine "$chosen"; then
    check "Chromium, for the console" "$install" "chromium chromedriver" chromium chromium-driver
  fi
  if among soak "$chosen"; then
    [ -z "$lint" ] || start_builder
  fi
  run_maven
  [ -z "$builder" ] || check "the images of the test hosts and the last release" await_builder
else
  result "FAIL  there is no JDK"
fi

others=
for suite in $suites; do among "$suite" "$chosen" || others="$others $suite"; done
[ -z "$others" ] || echo "      suites not run:$others (deploy/test.sh --suite NAME)"
echo "      suites run: $chosen, in $((($(date +%s) - started + 30) / 60)) minutes"
count() { grep -c "^$1" "$work/results"; }
echo "$(count PASS) passed, $(count FAIL) failed, $(count SKIP) skipped"
[ "$(count FAIL)" = 0 ] && [ "$(count PASS)" != 0 ]
