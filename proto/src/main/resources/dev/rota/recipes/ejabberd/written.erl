%% Comes before the scripts that read the configuration files. ReadWritten() returns the options that the next start would get.
Text = fun(Atom) when is_atom(Atom) -> atom_to_binary(Atom, utf8); (Other) -> Other end,
All = fun(Key, Options) -> [Value || is_list(Options), Value <- lists:flatten(proplists:get_all_values(Key, Options))] end,
Accepted = fun
    ({ok, Result}) -> Result;
    (Error) -> Fail("ejabberd rejects ~ts: ~ts", [ejabberd_config:path(), string:slice(ejabberd_config:format_error(Error), 0, 180)])
end,
%% The steps of ejabberd_config that change nothing in the VM. They accept the options of any release.
Roots = [ejabberd_config:path() | ext_mod:modules_configs()],
ReadWritten = fun() ->
    {ok, _} = application:ensure_all_started(yconf),
    Macros = [{list_to_atom(Name), Value} || "EJABBERD_MACRO_" ++ Variable <- os:getenv(), [Name, Yaml] <- [string:split(Variable, "=")],
        {ok, [Value]} <- [fast_yaml:decode(unicode:characters_to_binary(Yaml))]],
    case lists:member(filename:extension(hd(Roots)), [<<".yml">>, <<".yaml">>]) of
        true -> lists:append([Accepted(econf:parse(Root, #{'_' => econf:any()},
            [plain_as_atom, replace_macros, include_files, {additional_macros, Macros}])) || Root <- Roots]);
        false -> Accepted(econf:replace_macros(Accepted(ejabberd_old_config:read_file(hd(Roots)))))
    end
end,
