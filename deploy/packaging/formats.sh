# shellcheck shell=bash disable=SC2154 # package.sh sets the variables
# Turns the tree into packages in $work/out. Sourced by package.sh.

readonly sbom_plugin=org.cyclonedx:cyclonedx-maven-plugin:2.9.1

# A pre-release sorts before its release in dpkg and rpm if it has a tilde.
package_version() { echo "${label/-/\~}"; }

# fill TEMPLATE [NAME=VALUE...]: replaces each @NAME@.
fill() {
    local text pair
    text=$(< "$1")
    for pair in "${@:2}"; do
        text=${text//"@${pair%%=*}@"/"${pair#*=}"}
    done
    printf '%s\n' "$text"
}

stamp() { find "$1" -exec touch -h -d "@$SOURCE_DATE_EPOCH" {} +; }

native_files() { find "$tree/runtime" -type f \( -name '*.so' -o -perm -u+x \) -print0; }

# The oldest glibc that runs the runtime.
glibc_version() { native_files | xargs -0 grep -aoh 'GLIBC_2\.[0-9]*' | sort -V | tail -n 1 | cut -d _ -f 2; }

# The host's libraries that the runtime needs besides glibc. A distribution's JDK needs more of them than other builds.
host_libraries() {
    native_files | LD_LIBRARY_PATH=$tree/runtime/lib:$tree/runtime/lib/server xargs -0 ldd \
        | awk '$2 == "=>" && !/\/runtime\// && $1 !~ /^lib(c|m|dl|rt|pthread)\.so/ {print $1}' | sort -u
}

# system_root ROOT ZSH_DIRECTORY: the files of a .deb or .rpm.
system_root() {
    local root=$1 home=$1/usr/lib/rota program
    mkdir -p "$home"/{bin,libexec} "$root"/{etc/rota,usr/bin,usr/share/zsh}
    cp -al "$tree"/{lib,runtime} "$home/"
    cp -a "$tree"/share/{bash-completion,doc,man,rota} "$root/usr/share/"
    cp -a "$tree/share/zsh/site-functions" "$root/usr/share/zsh/$2"
    for program in "${programs[@]}"; do
        install "$tree/bin/$program" "$home/libexec/"
        install "$packaging/dispatcher" "$home/bin/$program"
        ln -s "../lib/rota/bin/$program" "$root/usr/bin/"
    done
    install "$packaging/package-hook" "$home/libexec/"
    (cd "$home" && printf '%s\n' lib/*/*) > "$home/libexec/lib.list"
    install -D -m 644 -t "$root/usr/lib/systemd/system" "$packaging"/systemd/*.service
}

build_deb() {
    local root=$work/deb architecture depends libraries library
    architecture=$(dpkg --print-architecture)
    depends="libc6 (>= $(glibc_version))"
    libraries=$(host_libraries)
    for library in $libraries; do
        case $library in
            libgcc_s.so.1) depends+=', libgcc-s1' ;;
            libstdc++.so.6) depends+=', libstdc++6' ;;
            libz.so.1) depends+=', zlib1g' ;;
            *) fail "the runtime needs $library, whose Debian package is unknown; add it in $packaging/formats.sh" ;;
        esac
    done
    system_root "$root" vendor-completions
    mv "$root"/usr/share/doc/rota/{LICENSE,copyright}
    install -D "$packaging/deb/update-trust" "$root/etc/ca-certificates/update.d/rota"
    install -D -t "$root/DEBIAN" "$packaging"/deb/{preinst,postinst,prerm,postrm}
    echo /etc/ca-certificates/update.d/rota > "$root/DEBIAN/conffiles"
    (cd "$root" && find usr -type f -print0 | sort -z | xargs -0 md5sum) > "$root/DEBIAN/md5sums"
    fill "$packaging/deb/control" "VERSION=$(package_version)" "ARCHITECTURE=$architecture" "DEPENDS=$depends" \
        "SIZE=$(du -sk --apparent-size "$root" | cut -f 1)" > "$root/DEBIAN/control"
    stamp "$root"
    # Older versions of dpkg-deb cannot write zstd.
    local compression=(-Zgzip -z6)
    [[ $(dpkg-deb --help) != *zstd* ]] || compression=(-Zzstd -z3)
    dpkg-deb --root-owner-group "${compression[@]}" --build "$root" "$work/out/rota_${label}_$architecture.deb" > /dev/null
}

build_rpm() {
    local root=$work/rpm/root architecture requires libraries library
    architecture=$(uname -m)
    requires="libc.so.6(GLIBC_$(glibc_version))(64bit)"
    libraries=$(host_libraries)
    for library in $libraries; do requires+=" $library()(64bit)"; done
    system_root "$root" site-functions
    stamp "$root"
    cp "$packaging/deb/preinst" "$work/rpm/"
    fill "$packaging/rota.spec" "VERSION=$(package_version)" "REQUIRES=$requires" > "$work/rpm/rota.spec"
    rpmbuild -bb --target "$architecture" --buildroot "$work/rpm/buildroot" --define "_topdir $work/rpm" --define "_tmppath $work/rpm" \
        --define "_dbpath $work/rpm/db" "$work/rpm/rota.spec" > "$work/rpm/log" 2>&1 || fail "rpmbuild failed: $(tail -n 20 "$work/rpm/log")"
    mv "$work"/rpm/RPMS/*/rota-*.rpm "$work/out/rota-$label-1.$architecture.rpm"
}

build_tar() {
    local root=$work/tar/rota-$label unit
    mkdir "$work/tar"
    cp -al "$tree" "$root"
    mkdir "$root/share/systemd"
    for unit in "$packaging"/systemd/*.service; do
        sed 's|/usr/lib/rota/|/opt/rota/|' "$unit" > "$root/share/systemd/${unit##*/}"
    done
    tar -C "$work/tar" --sort=name --owner=0 --group=0 --numeric-owner --mtime="@$SOURCE_DATE_EPOCH" -c "rota-$label" \
        | gzip -4n > "$work/out/rota-$label-linux-$(uname -m).tar.gz"
}

list_dependencies() {
    echo "package: listing the libraries"
    (cd "$repo" && maven -q -pl agent,cli,coordinator -am "$sbom_plugin:makeAggregateBom" -DoutputFormat=json \
        -DoutputDirectory="$1" -DincludeBomSerialNumber=false -DincludeProvidedScope=false -Dcyclonedx.skipAttach) \
        > "$work/maven.log" 2>&1 || fail "Maven could not list the libraries: $(tail -n 20 "$work/maven.log")"
}

# Maven knows the libraries and their licences. The tree decides which of them are shipped.
build_sbom() {
    local dependencies
    dependencies=$(cached dependencies "$(cat "$repo"/{.,*}/pom.xml "$packaging/formats.sh" | digest)" list_dependencies)
    (cd "$tree/lib" && sha256sum -- */*.jar) > "$work/jars.sha256"
    jq --from-file "$packaging/sbom.jq" --rawfile jars "$work/jars.sha256" --rawfile jdk "$jdk/release" \
        --arg built "$source_version" --arg version "$label" "$dependencies/bom.json" > "$work/out/rota-$label.cdx.json"
}
