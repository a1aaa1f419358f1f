% Translates the files with the schemas of the release in ERL_LIBS, as its boot does. This VM has no node name and starts no application.
[Plugins, Advanced | Listed] = init:get_plain_arguments(),
Files = string:lexemes(lists:append(Listed), "\n"),
Fail = fun(Format, Values) -> io:format("error: " ++ Format ++ "~n", Values), halt(1) end,
Texts = [case file:read_file(File) of {ok, Text} -> [Text, "\n"]; _ -> Fail("RabbitMQ cannot read ~ts", [File]) end || File <- Files],
Others = [Directory || Directory <- string:lexemes(Plugins, ":"), filelib:wildcard("rabbit_common-*", Directory) =:= []],
Context = #{os_type => os:type(), plugins_path => string:join([os:getenv("ERL_LIBS") | Others], ":")},
put(log, []),
logger:add_primary_filter(rota, {fun
  (#{level := error, msg := {string, Message}}, _) -> put(log, [get(log), Message, "\n"]), stop;
  (#{level := error, msg := {Format, Values}}, _) when is_list(Format) -> put(log, [get(log), io_lib:format(Format, Values), "\n"]), stop;
  (_, _) -> stop
end, []}),
Find = fun(Pattern, Subject) ->
  case re:run(Subject, Pattern, [global, multiline, {capture, [1], list}]) of {match, Found} -> lists:usort(lists:append(Found)); nomatch -> [] end
end,
% A staged package may need the Erlang that comes with it. The files are validated again before its start.
code:which(rabbit_prelaunch_conf) =/= non_existing andalso code:ensure_loaded(rabbit_prelaunch_conf) =:= {error, badfile} andalso halt(),
try
  rabbit_env:context_to_code_path(Context),
  rabbit_prelaunch_conf:generate_config_from_cuttlefish_files(Context, Files, case filelib:is_regular(Advanced) of true -> Advanced; false -> undefined end)
catch _:Reason ->
  % The log quotes values, so only names and places are taken from it.
  Log = unicode:characters_to_binary(get(log)),
  Defined = Find("^[ \t]*([\\w.-]+)[ \t]*=", Texts),
  Names = [Name || Name <- Find("([\\w.-]+)", lists:join(" ", Find("^  - (.*)", Log))), lists:member(Name, Defined)],
  Places = Find("Syntax error in (.* line \\d+)", Log) ++ Find("advanced configuration file \"([^\"]*)", Log),
  Cause = case {Find("in phase (\\w+)", Log), Find("(unknown variable)", Log), Reason} of
    % Only the node has the variables that $(NAME) refers to.
    {["rhs_subs"], _, _} -> halt();
    {_, [_], _} -> "unknown setting";
    {[_], _, _} -> "invalid value";
    {_, _, {error, Code}} when is_atom(Code) -> string:replace(atom_to_list(Code), "_", " ", all);
    _ -> "it cannot be translated"
  end,
  Fail("RabbitMQ rejects the configuration: ~ts", [lists:join(": ", [Cause | [lists:join(", ", Details) || Details <- [Names ++ Places], Details =/= []]])])
end,
halt().
