-- Runs after another script, which must have left nothing behind.
assert(#KEYS == 0 and #ARGV == 0, "arguments carry over")
assert(next(_G) == nil and next(string) == nil and next(redis) == nil, "a global or a library has a new member")
assert(next(getmetatable("")) == nil and next(getmetatable(_G)) == nil, "a metatable has a new member")
assert(not pcall(function() return x end), "an unknown global has a value")
assert(("a"):rep(2) == "aa" and "1" + 1 == 2, "strings have other methods")
assert(cjson.encode({{1 / 3}}) == "[[0.33333333333333]]" and cjson.decode("[[inf]]"), "cjson's settings carry over")
assert(redis.call("REPLY", "$-1\r\n") == false, "the version of RESP carries over")
return {ok = "holds"}
