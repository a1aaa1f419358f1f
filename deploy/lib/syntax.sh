#!/usr/bin/env bash
# syntax.sh Erlang|PHP|Python|awk [DIR]: parses the scripts in that language below DIR (default: the built-in recipes) without running them.
# Exit codes: 0 valid, 1 invalid or none found, 2 usage, 77 the parser is neither installed nor available from Debian.
set -euo pipefail
lib=$(cd "$(dirname "$0")" && pwd -P)
directory=${2:-$lib/../../proto/src/main/resources/dev/rota/recipes}

# The Erlang files are expressions, not modules. A prelude ends with a comma, because a script follows it.
erlang='
    [File] = init:get_plain_arguments(),
    {ok, Text} = file:read_file(File),
    Rest = case filename:basename(File) of Name when Name =:= "prelude.erl"; Name =:= "written.erl"; Name =:= "client.erl"; Name =:= "partner.erl" -> "\nok."; _ -> "" end,
    Parsed = case erl_scan:string(unicode:characters_to_list([Text, Rest])) of
        {ok, Tokens, _} -> erl_parse:parse_exprs(Tokens);
        {error, Error, _} -> {error, Error}
    end,
    case Parsed of
        {ok, _} -> halt(0);
        {error, {Line, Module, Reason}} -> io:format("line ~p: ~ts~n", [Line, Module:format_error(Reason)]), halt(1)
    end.'
python='import sys; compile(open(sys.argv[1], "rb").read(), sys.argv[1], "exec")'

# The last value is the program's path in its Debian package.
case ${1:-} in
    Erlang) suffix=erl parser=(erl -noshell -eval "$erlang" -extra) package=erlang-base path='usr/lib/erlang/erts-*/bin/erlexec' ;;
    PHP) suffix=php parser=(php -n -l) package=php8.2-cli path=usr/bin/php8.2 ;;
    Python) suffix=py parser=(python3 -W error -c "$python") package=python3-minimal path=usr/bin/python3 ;;
    awk) suffix=awk parser=(mawk -W dump -f) package=mawk path=usr/bin/mawk ;;
    *)
        echo "usage: syntax.sh Erlang|PHP|Python|awk [DIR]" >&2
        exit 2
        ;;
esac
if ! command -v "${parser[0]}" > /dev/null; then
    # shellcheck source=build.sh
    . "$lib/build.sh"
    tree=$(cache_directory)/syntax-$suffix
    "$lib/debian.sh" "$tree" "$package"
    program=$(compgen -G "$tree/$path")
    # Debian's erl is a script that sets these to fixed paths.
    export ROOTDIR=$tree/usr/lib/erlang BINDIR=${program%/*} EMU=beam PROGNAME=erl
    parser=("$tree/run" "$program" "${parser[@]:1}")
fi

files=0 invalid=0
while IFS= read -r -d '' file; do
    files=$((files + 1))
    if ! output=$(ERL_CRASH_DUMP_SECONDS=0 "${parser[@]}" "$file" 2>&1 < /dev/null); then
        invalid=$((invalid + 1))
        printf '%s: %s\n' "${file#"$directory"/}" "$output"
    fi
done < <(find "$directory" -name "*.$suffix" -print0)
echo "$1: $invalid of $files files are invalid"
[ "$invalid" = 0 ] && [ "$files" != 0 ]
