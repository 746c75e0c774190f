-- ARGV: a format and data.
local format, data = ARGV[1], ARGV[2]
pcall(struct.pack, format, data, data, data)
pcall(struct.unpack, format, data, data)
local values = {pcall(struct.unpack, format, data)}
if not table.remove(values, 1) then return {ok = "holds"} end
local length = table.remove(values) - 1
assert(length <= #data, "unpack passes the end")
local has_size, size = pcall(struct.size, format)
assert(not has_size or size == length, "size and unpack disagree")
-- `c0` consumes the value before it.
if format:find("c0") then return {ok = "holds"} end
local packed = struct.pack(format, unpack(values))
assert(#packed == length, "pack and unpack disagree about the length")
local again = {struct.unpack(format, packed)}
for index, value in ipairs(values) do
    -- The largest integers are rounded up to a double that no longer fits.
    local overflows = value == 2^55 or value == 2^56 or value == 2^63 or value == 2^64
    assert(again[index] == value or value ~= value or overflows, "a value changes")
end
return {ok = "holds"}
