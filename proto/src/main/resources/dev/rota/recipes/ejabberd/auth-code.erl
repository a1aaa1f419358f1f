%% Says something that changes when the node restarts, or loads other code for passwords.
Loaded = [Module || {Module, _} <- lists:sort(code:all_loaded()), lists:prefix("ejabberd_auth", atom_to_list(Module))],
Say("~s-~b", [os:getpid(), erlang:phash2([Module:module_info(md5) || Module <- Loaded])]).
