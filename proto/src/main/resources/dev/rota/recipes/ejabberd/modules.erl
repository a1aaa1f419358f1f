%% Evaluated by the running node, which alone knows what it runs. Bound before: Command, Names, Offered (directory of beams, or ""),
%% Kept (directory with what was replaced), Restarted.
Offered =:= "" orelse filelib:is_dir(Offered) orelse Fail("ejabberd cannot read ~ts; set the parameter reloads", [Offered]),
Hex = fun(none) -> ""; (Sum) -> lists:flatten([io_lib:format("~2.16.0b", [Byte]) || <<Byte>> <= Sum]) end,
Beam = fun(Directory, M) -> filename:join(Directory, atom_to_list(M) ++ ".beam") end,
%% That of the code, as the running module has it; of a file that is no whole beam, that of its bytes.
Digest = fun(File) ->
    case {beam_lib:md5(File), file:read_file(File)} of
        {{ok, {_, Sum}}, _} -> Sum;
        {_, {ok, Bytes}} -> erlang:md5(Bytes);
        _ -> none
    end
end,
Running = fun(M) -> case code:is_loaded(M) of false -> none; _ -> M:module_info(md5) end end,
Main = filename:dirname(code:which(ejabberd)),
Chosen = [list_to_atom(Name) || Name <- string:lexemes(Names, " ")],
In = fun(Directory) -> [list_to_atom(filename:basename(F, ".beam")) || F <- filelib:wildcard(filename:join(Directory, "*.beam"))] end,
Arriving = [M || Offered =/= "", M <- In(Offered), Chosen =:= [] orelse lists:member(M, Chosen)],
Chunk = fun(File, Name) -> case beam_lib:chunks(File, [Name]) of {ok, {_, [{_, Entries}]}} -> Entries; _ -> [] end end,
Found = fun(M) ->
    case code:which(M) of
        File when is_list(File), File =/= [] -> File;
        non_existing -> code:where_is_file(atom_to_list(M) ++ ".beam");
        _ -> ""
    end
end,
%% Where the product takes the module from. A new one goes beside a module that calls it, or else beside those that came with it.
Place = fun(M) ->
    case Found(M) of
        non_existing ->
            Others = lists:keysort(1, [{not lists:keymember(M, 1, Chunk(Beam(Offered, Other), imports)), filename:dirname(File)}
                || Other <- Arriving, [_ | _] = File <- [Found(Other)]]),
            Beam(hd([Directory || {_, Directory} <- Others] ++ [Main]), M);
        File -> File
    end
end,
Owner = fun(File) ->
    case filename:dirname(File) of
        Main -> "";
        Ebin -> hd(string:split(filename:basename(filename:dirname(Ebin)), "-", trailing))
    end
end,
Users = fun(M) -> [P || P <- processes(), erlang:check_process_code(P, M) =:= true] end,
Who = fun(P) ->
    case process_info(P, registered_name) of
        {registered_name, Name} -> atom_to_list(Name);
        _ -> pid_to_list(P)
    end
end,
%% Code from before the last load goes away by itself unless processes run it; another load would kill those.
Occupied = fun(M) ->
    case erlang:check_old_code(M) andalso not code:soft_purge(M) of
        true ->
            All = Users(M),
            io_lib:format("~b processes (~ts) still run the code from before its last load, and another load would kill them",
                [length(All), lists:join(", ", lists:map(Who, lists:sublist(All, 3)))]);
        false -> ""
    end
end,
%% Loadable, without loading it: a beam that is cut off would leave the product without the module.
Broken = fun(M, File) ->
    case {code:is_sticky(M), file:read_file(File)} of
        {true, _} -> "it is part of Erlang itself and cannot be replaced at run time";
        {_, {error, Why}} -> io_lib:format("~ts cannot be read: ~p", [File, Why]);
        {_, {ok, Bytes}} ->
            case beam_lib:info(Bytes) of
                {error, _, _} -> io_lib:format("~ts is not a complete beam file", [filename:basename(File)]);
                _ ->
                    case code:prepare_loading([{M, File, Bytes}]) of
                        {ok, _} -> "";
                        {error, [{_, on_load_not_allowed} | _]} -> "";
                        {error, [{_, Why} | _]} -> io_lib:format("Erlang cannot load it: ~p", [Why])
                    end
            end
    end
end,
Forms = fun(File) ->
    case beam_lib:chunks(File, [abstract_code]) of
        {ok, {_, [{_, {_, Code}}]}} -> [erl_parse:map_anno(fun(_) -> 0 end, Form) || Form <- Code, element(1, Form) =/= eof];
        _ -> none
    end
end,
Field = fun Field({typed_record_field, Of, _}) -> Field(Of); Field(F) -> atom_to_list(element(3, element(3, F))) end,
%% What processes that live through the load depend on: the shape of their state, and what others call.
Definition = fun
    ({attribute, _, record, {Name, Fields}}) -> [{"record " ++ atom_to_list(Name), "{" ++ lists:append(lists:join(",", lists:map(Field, Fields))) ++ "}"}];
    ({attribute, _, B, Name}) when B =:= behaviour; B =:= behavior -> [{"behaviour " ++ atom_to_list(Name), "is there"}];
    ({attribute, _, callback, {{Name, Arity}, _}}) -> [{io_lib:format("callback ~s/~b", [Name, Arity]), "is there"}];
    ({attribute, _, on_load, _}) -> [{"on_load", "loads a native library"}];
    ({function, _, code_change, Arity, Code}) -> [{io_lib:format("code_change/~b", [Arity]), {converts, erlang:phash2(Code)}}];
    (_) -> []
end,
Definitions = fun(Code) -> lists:usort([{lists:flatten(Name), Is} || {Name, Is} <- lists:flatmap(Definition, Code)]) end,
Text = fun({converts, _}) -> "converts the state differently, and a reload does not call it"; (Is) -> Is end,
Differ = fun(Old, New) ->
    [case {lists:keyfind(Name, 1, Old), lists:keyfind(Name, 1, New)} of
        {{_, Was}, false} -> io_lib:format("~ts is gone (was ~ts)", [Name, Text(Was)]);
        {false, {_, Is}} -> io_lib:format("~ts is new: ~ts", [Name, Text(Is)]);
        {{_, {converts, _}}, {_, Is}} -> io_lib:format("~ts ~ts", [Name, Text(Is)]);
        {{_, Was}, {_, Is}} -> io_lib:format("~ts was ~ts and is ~ts", [Name, Was, Is])
    end || Name <- lists:usort([N || {N, _} <- (Old -- New) ++ (New -- Old)])]
end,
Exports = fun(File) -> {ok, {_, [{exports, All}]}} = beam_lib:chunks(File, [exports]), All end,
%% The file that holds the code that runs: the one in place, or one that an earlier reload has put aside.
Source = fun(M, Sum) ->
    Candidates = [Place(M) | filelib:wildcard(filename:join([filename:dirname(Kept), "*", atom_to_list(M) ++ ".beam"]))],
    case [F || F <- Candidates, Digest(F) =:= Sum] of [File | _] -> File; [] -> none end
end,
Compare = fun(M, New) ->
    Gone = lists:usort(M:module_info(exports)) -- lists:usort(Exports(New)),
    Old = Source(M, Running(M)),
    case {Gone, Old =/= none andalso Forms(Old), Forms(New)} of
        {[{F, A} | _], _, _} -> {"structure", io_lib:format("~s/~b is no longer exported, and others may call it", [F, A])};
        {_, false, _} -> {"unknown", "the file of the running code is missing: records, behaviours and code_change were not compared"};
        {_, none, _} -> {"unknown", "the running code has no debug information: records, behaviours and code_change were not compared"};
        {_, _, none} -> {"unknown", "the new file has no debug information: records, behaviours and code_change were not compared"};
        {_, Was, Is} ->
            case Differ(Definitions(Was), Definitions(Is)) of
                [] -> {"code", ""};
                Differences -> {"structure", lists:join("; ", Differences)}
            end
    end
end,
%% Whether a function exists once the reload is done. Nothing is loaded to find out.
Provided = fun({M, F, A}) ->
    case {lists:member(M, Arriving), code:is_loaded(M), Found(M)} of
        {true, _, _} -> lists:member({F, A}, Chunk(Beam(Offered, M), exports));
        {_, false, non_existing} -> false;
        {_, Loaded, File} ->
            erlang:function_exported(M, F, A) orelse erlang:is_builtin(M, F, A) orelse
                ((Loaded =:= false orelse Offered =:= "") andalso lists:member({F, A}, Chunk(File, exports)))
    end
end,
%% The running code may have such calls too, for optional libraries. A module that looks for a function first may never make the call.
Calls = fun(M, New, Otherwise) ->
    Imports = Chunk(New, imports),
    Old = case Running(M) of none -> Place(M); Sum -> Source(M, Sum) end,
    Earlier = [Call || Old =/= none, Call <- Chunk(Old, imports)],
    Missing = [Call || Call <- Imports -- Earlier, not Provided(Call)],
    Guarded = lists:any(fun({Module, F, _}) -> Module =:= code orelse F =:= function_exported end, Imports -- Earlier)
        orelse (Old =:= none andalso lists:all(fun({Module, _, _}) -> Found(Module) =:= non_existing end, Missing)),
    Detail = ["it calls ", lists:join(", ", [io_lib:format("~s:~s/~b", tuple_to_list(Call)) || Call <- lists:sublist(Missing, 3)]),
        ", which this node does not have"],
    case Otherwise of
        _ when Missing =:= [] -> Otherwise;
        _ when not Guarded -> {"broken", Detail};
        {"structure", _} -> Otherwise;
        _ -> {"unknown", Detail}
    end
end,
Change = fun(M, New) ->
    Sum = Digest(New),
    case {Running(M), filelib:is_regular(New)} of
        {_, false} -> {"none", ""};
        {Sum, _} when Sum =/= none -> {"none", ""};
        {none, _} when Offered =:= "" -> {"none", "not loaded yet: ejabberd loads the file when it first needs it"};
        {Loaded, _} ->
            case {lists:flatten(Broken(M, New)), Loaded} of
                {"", none} -> Calls(M, New, {"code", "not loaded yet"});
                {"", _} -> Calls(M, New, Compare(M, New));
                {Why, _} -> {"broken", Why}
            end
    end
end,
Listed = fun() ->
    {ok, _, Updated, _, _, _} = ejabberd_update:update_info(),
    Updated
end,
Sessions = fun(When) -> Say("fact: sessions.~s=~b", [When, length(ejabberd_sm:dirty_get_my_sessions_list())]) end,
Next = fun(M) -> case filelib:is_regular(Beam(Offered, M)) of true when Offered =/= "" -> Beam(Offered, M); _ -> Place(M) end end,

List = fun() ->
    All = case Chosen of
        [] -> lists:usort([M || {M, File} <- code:all_loaded(), is_list(File), File =/= []] ++ In(Main) ++ [M || Offered =/= "", M <- In(Offered)]);
        _ -> Chosen
    end,
    Updated = Listed(),
    [begin
        File = Place(M),
        New = case Offered of "" -> File; _ -> Beam(Offered, M) end,
        {What, Detail} = Change(M, New),
        Says = case lists:member(M, Updated) of true -> "yes"; false -> "" end,
        Offer = case Offered of "" -> none; _ -> Digest(New) end,
        {Runs, Installed} = {Running(M), Digest(File)},
        Undo = ["no" || not lists:member(Runs, [none, Installed])],
        Say("~s\t~s\t~s\t~s\t~s\t~s\t~s\t~s\t~ts", [M, Hex(Runs), Hex(Installed), Hex(Offer), What, Says, Owner(File), Undo, Detail])
    end || M <- All, filelib:is_regular(Place(M)) orelse (Offered =/= "" andalso filelib:is_regular(Beam(Offered, M)))]
end,

%% Before files are changed: that they can be loaded, and that nobody would be killed by it.
Check = fun() ->
    [case {lists:flatten(Broken(M, Next(M))), lists:flatten(Occupied(M))} of
        {"", ""} -> Say("file\t~s\t~ts\t~s", [M, Place(M), Hex(Running(M))]);
        {"", Why} -> Fail("~s: ~ts; restart the node instead: rota restart", [M, Why]);
        {Why, _} -> Fail("~s: ~ts", [M, Why])
    end || M <- Chosen]
end,

%% What ran before this reload, as install has noted it; without a note nothing was changed.
Before = fun(M) ->
    case file:read_file(filename:join(Kept, atom_to_list(M) ++ ".before")) of
        {ok, Note} -> [_, Sum | _] = string:split(Note, "\n", all), binary_to_list(Sum);
        _ -> Hex(Running(M))
    end
end,

%% A rollback loads only the modules that the reload changed; a reload loads all whose file differs from the running code.
Outdated = fun(M) ->
    File = Hex(Digest(Place(M))),
    case {Command, Before(M), Hex(Running(M))} of
        {"load", _, Sum} -> Sum =/= File;
        {_, Sum, Sum} -> false;
        {_, "", _} -> true;
        {_, File, _} -> true;
        {_, Sum, _} -> Fail("~s: there is no copy of the previous code, ~s; its file had already been replaced", [M, Sum])
    end
end,

%% All of them at once, or none.
Load = fun() ->
    Sessions("before"),
    {Changed, Gone} = lists:partition(fun(M) -> filelib:is_regular(Place(M)) end, lists:filter(Outdated, Chosen)),
    [case lists:flatten(Broken(M, Place(M)) ++ Occupied(M)) of "" -> ok; Why -> Fail("~s: ~ts", [M, Why]) end || M <- Changed],
    Ran = [{M, Hex(Running(M))} || M <- Changed ++ Gone],
    Begun = erlang:monotonic_time(microsecond),
    Loaded = case code:prepare_loading([{M, Place(M), element(2, file:read_file(Place(M)))} || M <- Changed]) of
        {ok, Prepared} -> code:finish_loading(Prepared);
        Refused -> Refused
    end,
    Took = (erlang:monotonic_time(microsecond) - Begun + 999) div 1000,
    Loaded =:= ok orelse Fail("not loaded: ~p", [Loaded]),
    [code:soft_purge(M) andalso code:delete(M) andalso code:soft_purge(M) || M <- Gone],
    [begin Say("fact: module.~s.before=~s", [M, Sum]), Say("fact: module.~s.load_ms=~b", [M, Took]) end || {M, Sum} <- Ran]
end,

%% A module that keeps what it was told at its start. The command says 0 when it has done it, and ends well in any case.
Restart = fun(M, Host) ->
    erlang:function_exported(mod_admin_extra, restart_module, 2) orelse Fail("restarting ~s needs mod_admin_extra", [M]),
    case mod_admin_extra:restart_module(Host, atom_to_binary(M, utf8)) of
        0 -> Say("~s restarted on ~s", [M, Host]);
        2 -> Fail("~s was restarted on ~s, but processes of it still run the old code", [M, Host]);
        Other -> Fail("~s was not restarted on ~s: ~p", [M, Host, Other])
    end
end,
Restarts = fun() ->
    [Restart(M, Host) || M <- Chosen, lists:member(atom_to_list(M), string:lexemes(Restarted, " ")), Host <- ejabberd_option:hosts(),
        gen_mod:is_loaded(Host, M)]
end,

%% Never by the product's word: what runs has the digest of the file, and the file is the one that was offered.
Prove = fun() ->
    Updated = Listed(),
    [begin
        {Runs, File} = {Hex(Running(M)), Hex(Digest(Place(M)))},
        Say("fact: module.~s.after=~s", [M, Runs]),
        Say("fact: module.~s.file=~s", [M, File]),
        Runs =:= File orelse Fail("~s runs ~s, and its file is ~s", [M, Runs, File]),
        lists:member(File, ["", Hex(Digest(Next(M)))]) orelse Fail("the file of ~s is not the one that was offered", [M]),
        lists:member(M, Updated) andalso Fail("ejabberd's update_list still has ~s", [M]),
        case lists:flatten(Occupied(M)) of "" -> ok; Why -> Say("fact: module.~s.note=~ts", [M, Why]) end
    end || M <- Chosen],
    Sessions("after")
end,
ProveBack = fun() ->
    [begin
        {Runs, File} = {Hex(Running(M)), Hex(Digest(Place(M)))},
        Say("fact: module.~s.after=~s", [M, Runs]),
        lists:member(Runs, [Before(M), File]) orelse Fail("~s runs ~s, and ran ~s before", [M, Runs, Before(M)]),
        %% Somebody had replaced the file before this reload: it is still waiting to be loaded.
        lists:member(Runs, [File, ""]) orelse Say("fact: module.~s.stale=yes", [M])
    end || M <- Chosen],
    Sessions("after")
end,

%% The chosen modules are those whose files are not the release's. A package may also have replaced all files under the running node.
Fixes = fun() ->
    [Say("~s ~s file", [M, Hex(Digest(Beam(Main, M)))]) || M <- Chosen, filelib:is_regular(Beam(Main, M))],
    Started = calendar:gregorian_seconds_to_datetime(calendar:datetime_to_gregorian_seconds(calendar:local_time()) - element(1, statistics(wall_clock)) div 1000 - 1),
    Touched = fun(File) -> case file:read_file_info(File) of {ok, Info} -> element(7, Info) >= Started; _ -> true end end,
    Own = ordsets:from_list(In(Main)),
    Kind = fun(M) -> case Digest(code:where_is_file(atom_to_list(M) ++ ".beam")) =:= Running(M) of true -> "file"; false -> "memory" end end,
    [Say("~s ~s ~s", [M, Hex(Running(M)), Kind(M)]) || not Touched(filename:join(Main, "ejabberd.app")), {M, File} <- code:all_loaded(), is_list(File),
        ordsets:is_element(M, Own), not lists:member(M, Chosen), File =/= Beam(Main, M) orelse Touched(File), Running(M) =/= Digest(Beam(Main, M))]
end,

case Command of
    "fixes" -> Fixes();
    "list" -> List();
    "check" -> Check();
    "load" -> Load(), Restarts();
    "load-back" -> Load(), Restarts();
    "prove" -> Prove();
    "prove-back" -> ProveBack()
end.
