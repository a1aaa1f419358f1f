# shellcheck shell=sh
# Detects a product that runs from a snap or an application container, where the recipes must not replace its files. A host that is itself
# a container (LXC, systemd-nspawn) is supported, and so are other containers beside an ordinary installation.
#
# sh installation check|survey PRODUCT DIRECTORY FILE PROCESS [IMAGE-FILE]
#   check       fails with the reason; survey prints it as the fact unsupported_installation, which refuses a plan
#   PRODUCT     its name, such as Nextcloud
#   FILE        exists in DIRECTORY of an ordinary installation
#   PROCESS     extended regular expression for a word of the server's command line
#   IMAGE-FILE  exists only in the vendor's container image
command=$1 product=$2 directory=$3 file=$4 process=$5 image_file=${6:-}
system=${ROTA_SYSTEM_ROOT:-} # tests supply their own /proc and /snap
name=$(printf %s "$product" | tr '[:upper:]' '[:lower:]')
platform=

# refuse KIND EVIDENCE ADVICE
refuse() {
  reason="$product is a $1 installation ($2), which this recipe does not support. $3"
  if [ "$command" = survey ]; then
    printf 'unsupported_installation=%s\n' "$reason"
    exit 0
  fi
  printf 'error: %s\n' "$reason"
  exit 1
}
refuse_snap() { refuse snap "$1" "Upgrade it with snap refresh"; }
refuse_container() { refuse "${platform}container" "$1" "Upgrade it by replacing the image, or under Docker Compose, set the parameter compose"; }

# The /proc directories of server processes in application containers other than ours. Processes may exit during the search.
container_processes() {
  container='(docker|libpod|crio|containerd|nerdctl|kubepods[^:]*)[-/][0-9a-f]{64}'
  own=$(grep -soE "$container" "$system/proc/self/cgroup")
  grep -slE "$container" "$system"/proc/[0-9]*/cgroup | while read -r cgroup; do
    if [ "$(grep -soE "$container" "$cgroup")" != "$own" ] && grep -sqzE -- "$process" "${cgroup%/*}/cmdline"; then
      echo "${cgroup%/*}"
    fi
  done
}

# Whether that process has mounted the directory or its parent. mountinfo names a source by its device and its path on that device.
mounts_directory() {
  DIRECTORY=$directory/ awk '
    function path(field) { gsub(/\\040/, " ", field); return field == "/" ? field : field "/" }
    NR == FNR && index(ENVIRON["DIRECTORY"], path($5)) == 1 && length(path($5)) >= longest {
      longest = length(path($5))
      source = parent = $3 path($4) substr(ENVIRON["DIRECTORY"], longest + 1)
      sub("[^/]+/$", "", parent)
    }
    NR != FNR && ($3 path($4) == source || $3 path($4) == parent) { found = 1 }
    END { exit !found }' "$system/proc/self/mountinfo" "$1/mountinfo" 2>/dev/null
}

directory=$(readlink -m -- "$directory") || { echo "error: '$3' is not a valid directory for $product"; exit 1; }
case ${directory#"$system"}/ in
  /snap/* | /var/snap/* | /var/lib/snapd/snap/*) refuse_snap "its directory belongs to a snap" ;;
  */docker/volumes/* | */docker/overlay2/* | */containers/storage/*) refuse_container "its directory is in a container's storage" ;;
  */kubelet/pods/*) platform='Kubernetes ' && refuse_container "its directory is a volume of a pod" ;;
esac

if [ -n "$image_file" ] && [ -e "$system$image_file" ]; then
  [ ! -e "$system/run/secrets/kubernetes.io" ] || platform='Kubernetes '
  for sign in .dockerenv run/.containerenv run/secrets/kubernetes.io; do
    [ ! -e "$system/$sign" ] || refuse_container "the agent runs inside its image"
  done
fi

for server in $(container_processes); do
  if grep -sq kubepods "$server/cgroup"; then platform='Kubernetes '; else platform=; fi
  if mounts_directory "$server"; then
    refuse_container "process ${server##*/} serves its directory from a container"
  elif [ ! -e "$directory/$file" ] && grep -sqiF -- "$name" "$server/cmdline" "$server/mountinfo"; then
    refuse_container "process ${server##*/} runs in a container, and $directory has no $file"
  fi
done

if [ ! -e "$directory/$file" ]; then
  for snap in "$name" "$name-server"; do
    [ ! -e "$system/var/snap/$snap/current" ] || refuse_snap "the snap $snap is installed, and $directory has no $file"
  done
fi
