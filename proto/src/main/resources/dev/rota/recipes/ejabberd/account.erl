%% Creates or removes a test account. Bound: Command, Name, Password.
User = list_to_binary(Name),
Secret = list_to_binary(Password),
%% Other backends belong to another system, whose accounts Rota must not change.
Stores = fun(Host) -> ejabberd_option:auth_method(Host) -- [mnesia, sql, anonymous, jwt, ldap, pam] =:= []
    andalso lists:any(fun(Method) -> lists:member(Method, [mnesia, sql]) end, ejabberd_option:auth_method(Host)) end,
Hosts = lists:filter(Stores, ejabberd_option:hosts()),
Existing = [Host || Host <- Hosts, ejabberd_auth:user_exists(User, Host) =:= true],
case {Command, Existing ++ Hosts} of
    {"remove", _} ->
        [begin
            ejabberd_auth:remove_user(User, Host),
            ejabberd_auth:user_exists(User, Host) =:= false orelse Fail("ejabberd did not remove ~s@~ts", [User, Host]),
            Say("removed", [])
        end || Host <- Existing];
    {"create", []} ->
        Fail("ejabberd does not store the accounts itself; set the parameters test_account and test_password to an existing one", []);
    {"create", [Host | _]} ->
        acl:match_rule(Host, configure, jid:make(User, Host)) =:= deny
            orelse Fail("the access rule configure would make ~s@~ts an administrator", [User, Host]),
        Result = case Existing of [] -> ejabberd_auth:try_register(User, Host, Secret); _ -> ejabberd_auth:set_password(User, Host, Secret) end,
        Result =:= ok orelse Fail("ejabberd refuses the account ~s@~ts: ~0P", [User, Host, Result, 4]),
        Say("test_account=~s@~ts~ntest_password=~s", [User, Host, Secret])
end.
