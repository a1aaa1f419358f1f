%% Tries a release without starting it. Bound: Command, Calls (what the command "calls" has printed on the running node).
Exported = fun({Module, Function, Arity}) ->
    code:ensure_loaded(Module),
    erlang:function_exported(Module, Function, Arity)
end,
Contributed = fun() ->
    [filename:join(ext_mod:modules_dir(), File) || Pattern <- ["*/ebin/*.beam", "*/deps/*/ebin/*.beam"],
        File <- filelib:wildcard(Pattern, ext_mod:modules_dir())]
end,
Name = fun(File) -> list_to_atom(filename:basename(File, ".beam")) end,
Callable = fun(Version) ->
    case [io_lib:format("~s calls ~s:~s/~b", [Caller | tuple_to_list(Call)])
            || Calls =/= "", {Call, Caller} <- binary_to_term(base64:decode(Calls)), not Exported(Call)] of
        [] -> ok;
        Removed -> Fail("contributed module ~ts, which ejabberd ~ts does not have; update or uninstall the module",
            [lists:join(", ", lists:sublist(Removed, 3)), Version])
    end
end,
case Command of
    "version" -> application:load(ejabberd), Say("~ts", [element(2, application:get_key(ejabberd, vsn))]);
    "cookie" -> Say("~b", [erlang:phash2(erlang:get_cookie())]);
    "code" -> Say("~ts", [code:which(ejabberd)]);
    %% Calls that work today, of contributed modules in use. One that is undefined already is guarded, or never reached.
    "calls" ->
        Own = [Name(File) || File <- Contributed()],
        Used = [filename:dirname(File) || File <- Contributed(), code:is_loaded(Name(File)) =/= false],
        Imports = maps:from_list([{Call, Name(File)} || File <- Contributed(), lists:member(filename:dirname(File), Used),
            {ok, {_, [{imports, All}]}} <- [beam_lib:chunks(File, [imports])],
            {Module, _, _} = Call <- All, not lists:member(Module, Own), Exported(Call)]),
        Say("~s", [base64:encode(term_to_binary(maps:to_list(Imports), [compressed]))]);
    "callable" -> Callable(element(2, application:get_key(ejabberd, vsn)));
    _ when Command =:= "validate"; Command =:= "contributed" ->
        application:load(ejabberd),
        {ok, Version} = application:get_key(ejabberd, vsn),
        code:add_pathsz(lists:usort([filename:dirname(File) || File <- Contributed()])),
        Callable(Version),
        [{ok, _} = application:ensure_all_started(Application) || Application <- [yconf, xmpp]],
        logger:remove_handler(default),
        Command =:= "validate" andalso case ejabberd_config:load() of
            ok -> Say("ejabberd ~ts accepts ~ts", [Version, ejabberd_config:path()]);
            Error -> Fail("ejabberd ~ts rejects ~ts: ~ts", [Version, ejabberd_config:path(), string:slice(ejabberd_config:format_error(Error), 0, 180)])
        end
end.
