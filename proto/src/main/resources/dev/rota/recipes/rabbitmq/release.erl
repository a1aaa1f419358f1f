[Plugins, Question] = init:get_plain_arguments(),
Fail = fun(Format, Values) -> io:format(standard_error, "error: " ++ Format ++ "~n", Values), halt(1) end,
try
  case Question of
    "erlang" ->
      logger:set_primary_config(level, none),
      code:add_paths(filelib:wildcard(Plugins ++ "/*/ebin")),
      rabbit_prelaunch_erlang_compat:check(#{});
    % Prints "required FLAG", and "PHASE FEATURE" for each deprecated feature.
    "features" ->
      Beams = [_ | _] = filelib:wildcard(Plugins ++ "/rabbit*/ebin/*.beam"),
      Attributes = [Attribute || Beam <- Beams, Attribute <- begin {ok, {_, [{attributes, Found}]}} = beam_lib:chunks(Beam, [attributes]), Found end],
      [io:format("required ~s~n", [Name]) || {rabbit_feature_flag, Flags} <- Attributes,
        {Name, #{stability := required} = Flag} <- Flags, maps:get(require_level, Flag, hard) =:= hard],
      [io:format("~s ~s~n", [Phase, Name]) || {rabbit_deprecated_feature, Features} <- Attributes, {Name, #{deprecation_phase := Phase}} <- Features]
  end
catch
  error:undef -> Fail("the release does not load on the installed Erlang/OTP ~s; upgrade Erlang first", [erlang:system_info(otp_release)]);
  _:Reason -> Fail("the release cannot be used with the installed Erlang/OTP ~s: ~0p", [erlang:system_info(otp_release), Reason])
end,
halt().
