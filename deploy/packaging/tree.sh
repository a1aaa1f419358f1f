# shellcheck shell=bash disable=SC2154 # package.sh sets the variables
# Builds the relocatable tree that every package format contains. Sourced by package.sh.

readonly parts=(agent cli coordinator) programs=(rota rota-agent rota-coordinator)

# Loaded only by name: jdk.crypto.ec (TLS with elliptic curves), jdk.charsets (host locales), jdk.naming.dns (gRPC's resolver) and
# jdk.unsupported (Netty and Protobuf). java.desktop is left out, because it needs X11 libraries and Rota runs no code that uses it.
readonly modules=java.base,java.logging,java.management,java.naming,java.net.http,java.sql,java.xml,jdk.charsets,jdk.crypto.ec,jdk.management,jdk.naming.dns,jdk.net,jdk.unsupported

digest() { sha256sum | cut -c 1-16; }

# cached NAME KEY BUILDER: prints a directory that BUILDER has filled, and reuses it while the key is the same.
cached() {
    local directory=$cache/$1
    if [ "$(cat "$directory.key" 2> /dev/null)" != "$2" ]; then
        rm -rf "$directory.key" "$directory"
        "$3" "$directory" >&2
        echo "$2" > "$directory.key"
    fi
    echo "$directory"
}

link_runtime() {
    echo "package: linking the Java runtime"
    "$jdk/bin/jlink" -J-XX:TieredStopAtLevel=1 --add-modules "$modules" --no-header-files --no-man-pages --output "$1"
    # The agent's worker processes use the runtime's own class-data archive.
    "$1/bin/java" -XX:+UseSerialGC -Xshare:dump > /dev/null
    chmod -R u+w,go+rX "$1"
}

# jars PART: the program's own jar, those of the modules that it uses, and the libraries. target/lib can hold Rota jars of earlier versions.
jars() {
    local jar
    for jar in "$repo/$1/target/rota-$1-$source_version.jar" "$repo/proto/target/rota-proto-$source_version.jar"; do
        [ -f "$jar" ] || fail "$jar is missing; run mvn package"
        echo "$jar"
    done
    for jar in "$repo/$1"/target/lib/*.jar; do
        [[ ${jar##*/} == rota-* ]] || echo "$jar"
    done
    for jar in "$repo/$1"/*/target/rota-*-"$source_version".jar; do
        [ ! -f "$jar" ] || echo "$jar"
    done
}

# Stores each jar once, and links it into the programs that use it.
install_jars() {
    local tree=$1 part jar name
    mkdir "$work/jars"
    echo "Implementation-Version: $label" > "$work/manifest"
    for part in "${parts[@]}"; do
        mkdir -p "$tree/lib/$part"
        while read -r jar; do
            name=${jar##*/}
            [[ $name != rota-* ]] || name=${name%"$source_version.jar"}$label.jar
            if [ ! -f "$work/jars/$name" ]; then
                install -m 644 "$jar" "$work/jars/$name"
                if [[ $name == rota-$part-* && $label != "$source_version" ]]; then
                    "$jdk/bin/jar" -J-XX:TieredStopAtLevel=1 --update --file "$work/jars/$name" --manifest "$work/manifest"
                    chmod 644 "$work/jars/$name"
                fi
            fi
            ln "$work/jars/$name" "$tree/lib/$part/"
        done < <(jars "$part")
    done
    touch -d "@$SOURCE_DATE_EPOCH" "$work"/jars/*
}

install_documentation() {
    local tree=$1 program
    for program in "${programs[@]}"; do
        ROTA_JAVA_OPTS="-XX:TieredStopAtLevel=1 -Drota.manuals=share" env -C "$tree" "bin/$program" --help
    done
    gzip -9n "$tree"/share/man/man1/*.1
    mkdir -p "$tree/share/doc"
    cp -r "$repo/deploy/doc" "$tree/share/doc/rota"
    cp "$repo/LICENSE" "$tree/share/doc/rota/"
}

assemble_tree() {
    local tree=$1
    echo "package: assembling Rota $label"
    install -D -t "$tree/bin" "${programs[@]/#/$repo/deploy/bin/}"
    cp -al "$runtime" "$tree/runtime"
    install_jars "$tree"
    if [ -n "$class_data" ]; then
        echo "package: creating the class-data archives"
        "$repo/deploy/lib/class-data.sh" "$tree"
    fi
    install_documentation "$tree"
    install -D -m 644 -t "$tree/share/rota/monitoring" "$repo"/deploy/monitoring/*
    chmod -R u+w,go+rX,go-w "$tree"
}

# Prints the tree's directory.
installation_tree() {
    local runtime_key runtime part inputs key
    runtime_key=$({ cat "$jdk/release" && echo "$jdk $modules" && declare -f link_runtime; } | digest)
    runtime=$(cached runtime "$runtime_key" link_runtime)
    inputs=$(
        for part in "${parts[@]}"; do jars "$part"; done
        find "$repo"/deploy/{bin,doc,monitoring,lib/class-data.sh} "$packaging/tree.sh" "$repo/LICENSE" -type f | sort
    )
    key=$(xargs -d '\n' cksum <<< "$inputs" | digest)
    cached "rota-$label" "$key $runtime_key $SOURCE_DATE_EPOCH $class_data" assemble_tree
}
