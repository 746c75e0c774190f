-- ARGV: a pattern, a subject and a replacement.
local pattern, subject, replacement = ARGV[1], ARGV[2], ARGV[3]
local literal = pattern:gsub("%W", "%%%0")
assert(subject:find(literal) == subject:find(pattern, 1, true), "an escaped pattern isn't a plain search")
pcall(string.gsub, subject, pattern, replacement)
pcall(string.gsub, subject, pattern, {[replacement] = subject, 1.5})
pcall(string.match, subject, pattern, replacement)
pcall(string.format, pattern, subject, replacement)
local is_valid, copy, count = pcall(string.gsub, subject, pattern, "%0")
assert(not is_valid or copy == subject, "replacing matches by themselves changes the subject")
-- `gmatch` has no anchor, and refuses unfinished captures.
if is_valid and pattern:sub(1, 1) ~= "^" and pcall(string.gsub, subject, pattern, function() end) then
    for _ in subject:gmatch(pattern) do count = count - 1 end
    assert(count == 0, "gmatch and gsub count differently")
end
return {ok = "holds"}
