[Plugins, Question] = init:get_plain_arguments(),
Fail = fun(Format, Values) -> io:format(standard_error, "error: " ++ Format ++ "~n", Values), halt(1) end,
try
  case Question of
    "erlang" ->
      logger:set_primary_config(level, none),
      code:add_paths(filelib:wildcard(Plugins ++ "/*/ebin")),
      rabbit_prelaunch_erlang_compat:check(#{});
    "required_flags" ->
      Beams = [_ | _] = filelib:wildcard(Plugins ++ "/rabbit*/ebin/*.beam"),
      Attributes = fun(Beam) -> {ok, {_, [{attributes, Found}]}} = beam_lib:chunks(Beam, [attributes]), Found end,
      [io:format("~s~n", [Name]) || Beam <- Beams, {rabbit_feature_flag, Flags} <- Attributes(Beam),
        {Name, #{stability := required} = Flag} <- Flags, maps:get(require_level, Flag, hard) =:= hard]
  end
catch
  error:undef -> Fail("the release does not load on the installed Erlang/OTP ~s; upgrade Erlang first", [erlang:system_info(otp_release)]);
  _:Reason -> Fail("the release cannot be used with the installed Erlang/OTP ~s: ~0p", [erlang:system_info(otp_release), Reason])
end,
halt().
