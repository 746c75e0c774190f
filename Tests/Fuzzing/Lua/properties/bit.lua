-- ARGV: two numbers, as text.
local a, b = tonumber(ARGV[1]), tonumber(ARGV[2])
if not a or not b then return {ok = "holds"} end
local bits = bit.tobit(a)
assert(bits >= -2^31 and bits < 2^31 and bits % 1 == 0, "tobit leaves 32 bits")
assert(bit.bxor(a, b, ARGV[2]) == bits, "bxor isn't its own inverse")
assert(bit.bnot(bit.band(a, b)) == bit.bor(bit.bnot(a), bit.bnot(b)), "De Morgan's law fails")
assert(bit.ror(bit.rol(a, b), b) == bits, "ror doesn't undo rol")
assert(bit.bswap(bit.bswap(a)) == bits, "bswap isn't its own inverse")
assert(bit.tobit(tonumber(bit.tohex(a), 16)) == bits, "tohex loses bits")
assert(#bit.tohex(a, b) <= 8, "tohex has more than 8 digits")
local factor = 2^bit.band(b, 31)
assert(bit.arshift(a, b) == math.floor(bits / factor), "arshift isn't a division")
assert(bit.rshift(a, b) == bit.tobit(math.floor(bits % 2^32 / factor)), "rshift isn't a division")
assert(bit.lshift(a, b) == bit.tobit(bits * factor % 2^32), "lshift isn't a multiplication")
assert(a ~= a or tonumber(redis.call(a)[1]) == a, "a number changes as a command's argument")
return {ok = "holds"}
