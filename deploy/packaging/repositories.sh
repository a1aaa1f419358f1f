# shellcheck shell=bash disable=SC2154 # package.sh sets the variables
# Signs the packages in $work/out, and adds them to the apt and dnf repositories in $publish. Sourced by package.sh.

# Prints the fingerprint of the one secret key that the name selects.
signing_key() {
    local found
    found=$(gpg --batch --with-colons --list-secret-keys -- "$1" 2> /dev/null | awk -F : '$1 == "sec" {getline; print $10}') || :
    [ -n "$found" ] || fail "gpg has no secret key '$1'; see gpg --list-secret-keys"
    [[ $found != *$'\n'* ]] || fail "'$1' matches several secret keys; give a fingerprint"
    echo "$found"
}

sign() { gpg --yes --local-user "$key" --digest-algo SHA256 --armor "$@"; }

# Hosts that trust the published key would refuse everything that another one signs.
require_same_key() {
    [ ! -f "$publish/rota.asc" ] || [[ $(gpg --batch --with-colons --show-keys "$publish/rota.asc") = *":$key:"* ]] \
        || fail "$publish is signed with another key; use that one, or a new directory"
}

sign_rpms() {
    local file
    for file in "$work"/out/*.rpm; do
        rpmsign --addsign --define "_gpg_name $key" --define "_openpgp_sign_id $key" --define "__gpg $(command -v gpg)" "$file" > /dev/null
    done
}

# What identifies a package's content, with or without a signature.
content_of() {
    case $1 in
        *.rpm) rpm --dbpath "$work/rpmdb" --query --package --nosignature --queryformat '%{SHA256HEADER}' "$1" ;;
        *) sha256sum < "$1" ;;
    esac
}

# add_package FILE DIRECTORY: a published version never changes, because hosts and caches keep its checksum.
add_package() {
    local published=$2/${1##*/}
    mkdir -p "$2"
    if [ ! -e "$published" ]; then
        cp "$1" "$published"
    elif [ "$(content_of "$1")" != "$(content_of "$published")" ]; then
        fail "${1##*/} is already published with another content; choose a new version"
    fi
}

index_apt() (
    cd "$1" || exit
    local architectures architecture index
    architectures=$(for file in pool/*.deb; do dpkg-deb --field "$file" Architecture; done | sort -u | xargs)
    rm -rf dists
    for architecture in $architectures; do
        index=dists/stable/main/binary-$architecture/Packages
        mkdir -p "${index%/*}"
        apt-ftparchive --arch "$architecture" packages pool > "$index"
        gzip -9nk "$index"
    done
    local field=APT::FTPArchive::Release
    apt-ftparchive -o "$field::Origin=Rota" -o "$field::Label=Rota" -o "$field::Suite=stable" -o "$field::Codename=stable" \
        -o "$field::Components=main" -o "$field::Architectures=$architectures" release dists/stable > "$work/Release"
    mv "$work/Release" dists/stable/Release
    sign --clearsign --output dists/stable/InRelease dists/stable/Release
)

index_dnf() {
    rm -rf "$1/repodata"
    createrepo_c --quiet "$1"
    sign --detach-sign "$1/repodata/repomd.xml"
}

# The repositories are prepared elsewhere, so a failure, such as a wrong passphrase, leaves the published ones as they are.
publish_repositories() {
    local draft=$work/repositories file
    mkdir -p "$draft"/{apt/pool,rpm}
    for file in "$publish"/apt/pool/*.deb; do ln -s "$file" "$draft/apt/pool/"; done
    for file in "$publish"/rpm/*.rpm; do ln -s "$file" "$draft/rpm/"; done
    for file in "$work"/out/*.deb; do add_package "$file" "$draft/apt/pool"; index_apt "$draft/apt"; done
    for file in "$work"/out/*.rpm; do add_package "$file" "$draft/rpm"; index_dnf "$draft/rpm"; done
    gpg --batch --armor --export "$key" > "$draft/rota.asc"
    # Packages come before the indexes that name them, and the signed indexes last.
    (cd "$draft" && find . -type f -printf '%d %P\n') | awk '{print ($2 ~ /\.(deb|rpm)$/ ? 0 : $2 ~ /Release$|repomd/ ? 2 : 1), $2}' | sort \
        | while read -r _ file; do
            install -D -m 644 "$draft/$file" "$publish/$file.new"
            mv -f "$publish/$file.new" "$publish/$file"
        done
}
