%% The lines of the census, from this node's copy of the metadata. What ends with a connection or with the node is left out.
Applications = [Application || {Application, _, _} <- application:which_applications()],
Flags = rabbit_feature_flags:list(enabled),
Get = fun proplists:get_value/2,
%% Clients choose the names, which may contain anything and have 255 bytes.
{ok, Unsafe} = re:compile("[^!#$&-<>-[\\]-~]"),
Escape = fun(Name) ->
    Safe = case re:run(Name, Unsafe, [{capture, none}]) of
        nomatch -> Name;
        match -> iolist_to_binary([case re:run([Byte], Unsafe) of nomatch -> Byte; _ -> io_lib:format("%~2.16.0B", [Byte]) end || <<Byte>> <= Name])
    end,
    case Safe of <<Start:40/binary, _:16/binary, _/binary>> -> [Start, "...", integer_to_list(erlang:phash2(Name), 36)]; _ -> Safe end
end,
In = fun(Name, Vhost) -> [Escape(Name), " in ", Escape(Vhost)] end,
Resource = fun({resource, Vhost, _, Name}) -> In(Name, Vhost) end,
%% The agent would only count more than these, and their totals are listed anyway.
Few = fun(Objects) -> if length(Objects) > 500 -> []; true -> Objects end end,
Number = fun(Count) -> ["=", integer_to_list(Count)] end,
Digest = fun(Definition) -> ["=#", integer_to_list(erlang:phash2(Definition))] end,

%% With Mnesia, RabbitMQ's own lists omit the classic queues of stopped nodes, and their bindings.
{Durable, Bindings} = case lists:member(mnesia, Applications) andalso not maps:is_key(khepri_db, Flags) of
    true -> {ets:tab2list(rabbit_durable_queue), [Binding || {route, Binding, _} <- ets:tab2list(rabbit_durable_route)]};
    false -> {rabbit_db_queue:get_all_durable(), rabbit_db_binding:get_all()}
end,
Queues = [Queue || Queue <- Durable, not amqqueue:is_auto_delete(Queue), not is_pid(amqqueue:get_exclusive_owner(Queue)),
    not lists:keymember(<<"x-expires">>, 1, amqqueue:get_arguments(Queue)), rabbit_policy:get(<<"expires">>, Queue) =:= undefined],
%% The fields are the name, the type, durable and auto_delete. RabbitMQ declares the nameless exchange and amq.* itself.
Exchanges = [{Name, Type} || Exchange <- rabbit_exchange:list(), [_, {_, _, _, Text} = Name, Type, true, false | _] <- [tuple_to_list(Exchange)],
    Text =/= <<>>, binary:longest_common_prefix([Text, <<"amq.">>]) < 4],
Lasting = maps:from_list([{amqqueue:get_name(Queue), queue} || Queue <- Queues] ++ Exchanges),
%% Routing keys may be the users' data, so bindings are counted by destination.
Bound = lists:foldl(fun(Destination, Counts) -> Counts#{Destination => maps:get(Destination, Counts, 0) + 1} end, #{},
    [Destination || {binding, _, _, Destination, _} <- Bindings, maps:is_key(Destination, Lasting)]),
%% This node's own replica answers without a majority. Its messages count only without consumers, which would empty it at any moment.
Replica = fun(Server) ->
    Backlog = fun(Count, 0) -> Number(Count); (_, _) -> "" end,
    %% RabbitMQ 3.10 has no overview.
    case try ra:member_overview(Server) catch error:undef -> ra:local_query(Server, fun rabbit_fifo:query_stat/1) end of
        {ok, #{machine := #{num_messages := Count, num_consumers := Consumers}}, _} -> [Backlog(Count, Consumers)];
        {ok, {_, {Count, Consumers}}, _} -> [Backlog(Count, Consumers)];
        {error, _} -> []
    end
end,

%% Applications and secret stores create and delete users all the time, but seldom those with tags.
Accounts = rabbit_auth_backend_internal:list_users(),
Users = maps:from_list([{Get(user, Account), lists:sort(Get(tags, Account))} || Account <- Accounts]),
Tagged = fun(User) -> maps:get(User, Users, []) =/= [] end,
Mark = fun(User) -> ["volatile: " || not Tagged(User)] end,
Named = fun(Objects) ->
    {Kept, Others} = lists:partition(fun(Object) -> Tagged(Get(user, Object)) end, Objects),
    Kept ++ Few(Others)
end,
Rights = fun(Kind, Permission) ->
    User = Get(user, Permission),
    [Mark(User), Kind, " of ", In(User, Get(vhost, Permission)), [[" on ", Escape(Exchange)] || {exchange, Exchange} <- Permission],
        Digest([Get(Key, Permission) || Key <- [configure, write, read]])]
end,
Permissions = rabbit_auth_backend_internal:list_permissions(),
Policy = fun(Kind, Fields) ->
    Definition = lists:sort(maps:to_list(rabbit_data_coercion:to_map(Get(definition, Fields)))),
    [Kind, " ", In(Get(name, Fields), Get(vhost, Fields)), Digest([Definition | [Get(Key, Fields) || Key <- [pattern, 'apply-to', priority]]])]
end,
Needs = fun(Application) -> case application:get_key(Application, applications) of {ok, Needed} -> Needed; _ -> [] end end,
Plugins = [Application || Application <- Applications, lists:member(rabbit, Needs(Application))],

[["member ", atom_to_list(Node)] || Node <- try rabbit_nodes:list_members() catch error:undef -> rabbit_nodes:all() end]
    ++ [["versioned: feature-flag ", atom_to_list(Flag)] || Flag <- maps:keys(Flags)]
    %% A release may stop needing a plugin that only runs for another one.
    ++ [["node", [", versioned" || lists:member(Plugin, lists:flatmap(Needs, Plugins))], ": plugin ", atom_to_list(Plugin)] || Plugin <- Plugins]
    ++ lists:usort([io_lib:format("node: listener ~s on ~w", [element(3, Listener), element(6, Listener)])
        || Listener <- rabbit_networking:node_listeners(node()), element(3, Listener) =/= clustering])
    ++ [["vhost ", Escape(Vhost)] || Vhost <- rabbit_vhost:list_names()]
    ++ [[Mark(User), "user ", Escape(User), Digest(maps:get(User, Users))] || Account <- Named(Accounts), User <- [Get(user, Account)]]
    ++ [Rights("permission", Permission) || Permission <- Named(Permissions)]
    ++ [Rights("topic-permission", Permission) || Permission <- Named(rabbit_auth_backend_internal:list_topic_permissions())]
    ++ [Policy("policy", Fields) || Fields <- rabbit_policy:list()]
    ++ [Policy("operator-policy", Fields) || Fields <- rabbit_policy:list_op()]
    %% Their values may hold passwords. A shovel can delete itself when it is done.
    ++ [[["volatile: " || Component =:= <<"shovel">>], "parameter ", Escape(Component), " ", In(Get(name, Fields), Get(vhost, Fields))]
        || Fields <- rabbit_runtime_parameters:list(), Component <- [Get(component, Fields)], Component =/= <<"operator_policy">>]
    ++ [["parameter ", Escape(Name)] || Fields <- rabbit_runtime_parameters:list_global(), Name <- [rabbit_data_coercion:to_binary(Get(name, Fields))],
        not lists:member(Name, [<<"internal_cluster_id">>, <<"cluster_tags">>])]
    ++ [["volatile: exchange ", Resource(Name), Digest(Type)] || {Name, Type} <- Few(Exchanges)]
    ++ [["volatile: queue ", Resource(amqqueue:get_name(Queue))] || Queue <- Few(Queues)]
    ++ [["volatile: replica of ", Resource(amqqueue:get_name(Queue)), Value] || Queue <- Few(Queues), amqqueue:get_type(Queue) =:= rabbit_quorum_queue,
        {Server, _} <- [amqqueue:get_pid(Queue)], Value <- Replica({Server, node()})]
    ++ [["volatile: binding to ", atom_to_list(element(3, Name)), " ", Resource(Name), Number(Count)] || {Name, Count} <- Few(maps:to_list(Bound))]
    ++ [["total of ", Kind, Number(Count)] || {Kind, Count} <- [{"users", map_size(Users)}, {"permissions", length(Permissions)},
        {"exchanges", length(Exchanges)}, {"queues", length(Queues)}, {"bindings", lists:sum(maps:values(Bound))}]].
