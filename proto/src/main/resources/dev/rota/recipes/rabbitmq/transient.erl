%% The survey's lines about what this node discards when it starts again. Only classic queues do that, and an exclusive one ends with its client.
Local = [Queue || Queue <- rabbit_amqqueue:list(), amqqueue:get_type(Queue) =:= rabbit_classic_queue,
    not is_pid(amqqueue:get_exclusive_owner(Queue)), Pid <- [amqqueue:get_pid(Queue)], is_pid(Pid), node(Pid) =:= node()],
Temporary = fun(Queue) ->
    amqqueue:is_auto_delete(Queue) orelse lists:keymember(<<"x-expires">>, 1, amqqueue:get_arguments(Queue))
        orelse rabbit_policy:get(<<"expires">>, Queue) =/= undefined
end,
%% Clients declare a temporary queue again, so it matters only while it holds messages for a consumer that is away.
Holds = fun(Queue) ->
    case catch rabbit_amqqueue:info(Queue, [messages, messages_persistent, consumers]) of
        [{_, Messages}, {_, Persistent}, {_, Consumers}] when is_integer(Messages), is_integer(Persistent) ->
            Surviving = case amqqueue:is_durable(Queue) of true -> Persistent; false -> 0 end,
            Messages > Surviving andalso (Consumers =:= 0 orelse not Temporary(Queue));
        _DeletedOrCrashed -> false
    end
end,
{Durable, Transient} = lists:partition(fun amqqueue:is_durable/1, Local),
%% Clients choose the names, which may contain anything.
Name = fun(Queue) ->
    {resource, Vhost, _, Text} = amqqueue:get_name(Queue),
    re:replace([Text, " in ", Vhost], "[^-\\w ./:@]|[^ -~]", "?", [global, {return, list}])
end,
[["data=transient|", Kind, "|such as ", Where, lists:join(", ", lists:sublist(lists:sort(lists:map(Name, Queues)), 3))]
    || {Kind, Where, [_ | _] = Queues} <- [
        {"non-durable queues", "", [Queue || Queue <- Transient, not Temporary(Queue) orelse Holds(Queue)]},
        {"transient messages", "those of ", lists:filter(Holds, Durable)}]].
