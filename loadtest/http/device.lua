-- Scores of random players, for device.py. Arguments: a file with "USER TOKEN" lines, a number that differs in each run, and
-- an API key. Without the key, each request has its player's token and a new idempotency key.
local users, tokens, sent, run, key = {}, {}, 0, 0, nil

function init(arguments)
    run, key = tonumber(arguments[2]), arguments[3]
    math.randomseed(run)
    for line in io.lines(arguments[1]) do
        local index = #users + 1
        users[index], tokens[index] = line:match("(%S+) (%S+)")
    end
end

function request()
    local player = math.random(#users)
    local headers = { ["Content-Type"] = "application/json", ["X-Api-Key"] = key }
    if not key then
        sent = sent + 1
        headers["Authorization"] = "Bearer " .. tokens[player]
        headers["Idempotency-Key"] = string.format("%08x-0000-4000-8000-%012x", run, sent)
    end
    local body = '{"leaderboard":"%s","user":"%s","score":%d}'
    return wrk.format("POST", nil, headers, body:format(key and "plain" or "game", users[player], math.random(1000000)))
end
