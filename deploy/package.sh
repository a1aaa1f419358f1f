#!/usr/bin/env bash
# Builds Rota's packages for this machine's architecture. See deploy/doc/reference/packages.md.
set -euo pipefail
shopt -s inherit_errexit nullglob
umask 022
export LC_ALL=C.UTF-8

repo=$(cd "$(dirname "$0")/.." && pwd -P)
packaging=$repo/deploy/packaging
# shellcheck source=deploy/lib/build.sh
. "$repo/deploy/lib/build.sh"
# shellcheck source=deploy/packaging/tree.sh
. "$packaging/tree.sh"
# shellcheck source=deploy/packaging/formats.sh
. "$packaging/formats.sh"
# shellcheck source=deploy/packaging/repositories.sh
. "$packaging/repositories.sh"

usage() {
    cat << END
usage: deploy/package.sh [OPTION...] DIR
Writes a .deb, an .rpm, a tarball, an SBOM and SHA256SUMS to DIR.
  --only LIST        build only some of deb,rpm,tar,sbom
  --version VERSION  label the programs and packages with another version, such as 1.0.1 or 1.1.0-rc1
  --no-build         package the jars as they are, even if a source is newer
  --no-class-data    omit the class-data archives: quicker to build, slower to start
  --sign KEY         sign the .rpm and SHA256SUMS with this key of gpg
  --publish REPO     also add the packages to signed apt and dnf repositories in the directory REPO; needs --sign
END
}

refuse() {
    usage >&2
    echo "package: $*" >&2
    exit 2
}

fail() {
    echo "package: $*" >&2
    exit 1
}

source_version=$(sed -n 's|^  <version>\(.*\)</version>$|\1|p' "$repo/pom.xml")
label=$source_version formats=(deb rpm tar sbom) compile=yes class_data=yes out='' key='' publish=''
while [ $# -gt 0 ]; do
    case $1 in
        --only)
            [[ ,${2:-} =~ ^(,(deb|rpm|tar|sbom))+$ ]] || refuse "--only takes a comma-separated list of deb, rpm, tar and sbom"
            IFS=, read -ra formats <<< "$2"
            shift
            ;;
        --version)
            [[ ${2:-} =~ ^[0-9]+(\.[0-9]+)+(-[0-9A-Za-z][0-9A-Za-z.]*)?$ ]] || refuse "--version takes a version such as 1.0.1 or 1.1.0-rc1"
            label=$2
            shift
            ;;
        --sign | --publish)
            [[ ${2:-} = [!-[:space:]]* ]] || refuse "$1 needs a value"
            if [ "$1" = --sign ]; then key=$2; else publish=$2; fi
            shift
            ;;
        --no-build) compile='' ;;
        --no-class-data) class_data='' ;;
        -h | --help)
            usage
            exit 0
            ;;
        -*) refuse "unknown option $1" ;;
        *)
            [[ $1 = *[![:space:]]* ]] || refuse "DIR must not be empty"
            [ -z "$out" ] || refuse "name only one directory"
            out=$1
            ;;
    esac
    shift
done
[ -n "$out" ] || refuse "name the directory for the packages"
[ -z "$publish" ] || [ -n "$key" ] || refuse "--publish needs --sign KEY"
[[ -z $publish || " ${formats[*]} " =~ \ (deb|rpm)\  ]] || refuse "--publish needs the .deb or the .rpm"
mkdir -p "$out"
[ -w "$out" ] || fail "$out is not writable"
out=$(CDPATH='' cd "$out" && pwd -P)

need_jdk || exit 77
for format in "${formats[@]}"; do
    case $format in
        deb) "$repo/deploy/lib/install.sh" dpkg-deb dpkg ;;
        rpm) "$repo/deploy/lib/install.sh" rpmbuild rpm ;;
        sbom) "$repo/deploy/lib/install.sh" jq jq ;;
    esac
done
if [ -n "$key" ]; then
    "$repo/deploy/lib/install.sh" gpg gnupg
    key=$(signing_key "$key")
fi
if [ -n "$publish" ]; then
    [[ " ${formats[*]} " != *" deb "* ]] || "$repo/deploy/lib/install.sh" apt-ftparchive apt-utils
    [[ " ${formats[*]} " != *" rpm "* ]] || "$repo/deploy/lib/install.sh" createrepo_c createrepo-c
    mkdir -p "$publish"
    [ -w "$publish" ] || fail "$publish is not writable"
    publish=$(CDPATH='' cd "$publish" && pwd -P)
    require_same_key
fi
jdk=$(readlink -f "$(command -v "${JAVA_HOME:+$JAVA_HOME/bin/}javac")")
jdk=${jdk%/bin/javac}
[ -x "$jdk/bin/jlink" ] || fail "the JDK in $jdk has no jlink; set JAVA_HOME to a complete JDK"
[ -z "$compile" ] || build

# All files get this time. A class-data archive is valid only while the jars keep the time that it recorded.
SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$(git -C "$repo" log -1 --format=%ct 2> /dev/null || stat -c %Y "$repo/pom.xml")}
export SOURCE_DATE_EPOCH

cache=$repo/deploy/target/package
mkdir -p "$cache"
exec 9> "$cache/lock"
flock 9
work=$cache/work
rm -rf "$work"
mkdir -p "$work/out"
trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT TERM

tree=$(installation_tree)
for format in "${formats[@]}"; do
    "build_$format"
done

[ -z "$key" ] || sign_rpms
[ -z "$publish" ] || publish_repositories

for file in "$work"/out/*; do
    mv -f "$file" "$out/"
    echo "$out/${file##*/}"
done
cd "$out"
sha256sum rota_*.deb rota-*.rpm rota-*.tar.gz rota-*.cdx.json > SHA256SUMS
rm -f SHA256SUMS.asc
[ -z "$key" ] || sign --detach-sign SHA256SUMS
echo "$out/SHA256SUMS"
