-- ARGV: JSON text.
local function is_same(a, b)
    if type(a) ~= type(b) then return false end
    -- The encoder writes 14 digits.
    if type(a) == "number" then return a == b or math.abs(a - b) <= math.abs(a) * 1e-13 or (a ~= a and b ~= b) end
    if type(a) ~= "table" then return a == b end
    for key, value in pairs(a) do
        if not is_same(value, b[key]) then return false end
    end
    for key in pairs(b) do
        if a[key] == nil then return false end
    end
    return true
end

assert(cjson.decode(cjson.encode(ARGV[1])) == ARGV[1], "a string changes")
local is_valid, value = pcall(cjson.decode, ARGV[1])
cjson.decode_invalid_numbers(false)
local is_strictly_valid, strict = pcall(cjson.decode, ARGV[1])
assert(not is_strictly_valid or is_valid and is_same(value, strict), "the strict decoder reads something else")
if is_valid then
    cjson.decode_invalid_numbers(true)
    cjson.encode_invalid_numbers(true)
    assert(is_same(value, cjson.decode(cjson.encode(value))), "a value changes")
end
return {ok = "holds"}
