%% Creates or removes a test account, and the partner with which it chats. Bound: Command, Name, Password.
User = list_to_binary(Name),
Partner = <<User/binary, "-2">>,
Secret = list_to_binary(Password),
%% Other backends belong to another system, whose accounts Rota must not change.
Stores = fun(Host) -> ejabberd_option:auth_method(Host) -- [mnesia, sql, anonymous, jwt, ldap, pam] =:= []
    andalso lists:any(fun(Method) -> lists:member(Method, [mnesia, sql]) end, ejabberd_option:auth_method(Host)) end,
Hosts = lists:filter(Stores, ejabberd_option:hosts()),
Existing = [Host || Host <- Hosts, ejabberd_auth:user_exists(User, Host) =:= true],
case {Command, Existing ++ Hosts} of
    {"remove", _} ->
        [ejabberd_auth:remove_user(Partner, Host) || Host <- Hosts, ejabberd_auth:user_exists(Partner, Host) =:= true],
        [begin
            ejabberd_auth:remove_user(User, Host),
            ejabberd_auth:user_exists(User, Host) =:= false orelse Fail("ejabberd did not remove ~s@~ts", [User, Host]),
            Say("removed", [])
        end || Host <- Existing];
    {"create", []} ->
        Fail("ejabberd does not store the accounts itself; set the parameters test_account and test_password to an existing one", []);
    {"create", [Host | _]} ->
        [acl:match_rule(Host, configure, jid:make(Login, Host)) =:= deny
            orelse Fail("the access rule configure would make ~s@~ts an administrator", [Login, Host]) || Login <- [User, Partner]],
        [begin
            Result = case ejabberd_auth:user_exists(Login, Host) of
                true -> ejabberd_auth:set_password(Login, Host, Secret);
                _ -> ejabberd_auth:try_register(Login, Host, Secret)
            end,
            Result =:= ok orelse Fail("ejabberd refuses the account ~s@~ts: ~0P", [Login, Host, Result, 4])
        end || Login <- [User, Partner]],
        Say("test_account=~s@~ts~ntest_password=~s", [User, Host, Secret])
end.
