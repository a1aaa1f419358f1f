%% Comes before every Erlang script. The markers separate the answer from log output, and prove that it is complete.
io:format("~nrota:begin~n"),
catch io:setopts([{encoding, file:native_name_encoding()}]),
Say = fun(Format, Values) ->
    io:format("~ts", [[["rota:say ", Line, "\n"] || Line <- string:split(io_lib:format(Format, Values), "\n", all)]])
end,
Fail = fun(Format, Values) -> throw({rota, io_lib:format(Format, Values)}) end,
RotaString = fun(Encoded) -> unicode:characters_to_list(base64:decode(Encoded), file:native_name_encoding()) end,
%% Whether a condition comes true within so many milliseconds.
Eventually = fun(Milliseconds, Condition) ->
    Deadline = erlang:monotonic_time(millisecond) + Milliseconds,
    (fun Poll() -> Condition() orelse (erlang:monotonic_time(millisecond) < Deadline andalso begin timer:sleep(25), Poll() end) end)()
end,
Serves = fun(Node) ->
    case rpc:call(Node, application, which_applications, [], 5000) of
        Applications when is_list(Applications) -> lists:keymember(ejabberd, 1, Applications);
        _ -> false
    end
end,
%% The log is buffered, and the agent reads it after the smoke tests.
FlushLog = fun() -> catch [catch logger_std_h:filesync(Handler) || Handler <- logger:get_handler_ids()] end,
RotaRun = fun(Script) ->
    try Script(), io:format("rota:done~n")
    catch
        throw:{rota, Message} -> io:format("rota:error ~ts~n", [Message]);
        Class:Reason -> io:format("rota:error ~0p ~0P~n", [Class, Reason, 20])
    end
end,
