-- ARGV: MessagePack.
-- Whether a value comes back whole: tables as keys have no identity, and the packer cuts deep tables off.
local function survives(value, depth)
    if type(value) ~= "table" then return true end
    for key, element in pairs(value) do
        if type(key) == "table" or not survives(element, depth + 1) then return false end
    end
    return depth < 16
end

local function is_same(a, b)
    if type(a) ~= "table" or type(b) ~= "table" then return a == b or (a ~= a and b ~= b) end
    for key, value in pairs(a) do
        if not is_same(value, b[key]) then return false end
    end
    for key in pairs(b) do
        if a[key] == nil then return false end
    end
    return true
end

assert(cmsgpack.unpack(cmsgpack.pack(ARGV[1])) == ARGV[1], "a string changes")
local is_valid, first = pcall(cmsgpack.unpack, ARGV[1])
local has_one, offset, value = pcall(cmsgpack.unpack_one, ARGV[1])
assert(has_one or not is_valid, "unpack_one refuses what unpack accepts")
if has_one then
    local packed = cmsgpack.pack(value)
    if survives(value, 0) then
        assert(is_same(value, cmsgpack.unpack(packed)), "a value changes")
        assert(not is_valid or is_same(value, first), "unpack_one reads something else")
    end
    pcall(cmsgpack.unpack_limit, ARGV[1], value, offset)
    pcall(cjson.encode, value)
end
return {ok = "holds"}
