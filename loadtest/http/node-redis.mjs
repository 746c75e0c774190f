// What a team builds first: an HTTP page in Node in front of a sorted set. Usage:
//   node node-redis.mjs HTTP_PORT REDIS_PORT
// No framework and no client library, which would only take longer. All requests share one connection to Redis.
import http from 'node:http'
import net from 'node:net'

const redis = net.connect({ port: Number(process.argv[3]), host: '127.0.0.1', noDelay: true })
const waiting = []
let arrived = ''

redis.setEncoding('latin1')
redis.on('data', (text) => {
  arrived += text
  let start = 0
  for (;;) {
    const end = arrived.indexOf('\r\n', start)
    if (end < 0) break
    let value = arrived.slice(start + 1, end)
    let next = end + 2
    if (arrived[start] === '$') {
      const length = Number(value)
      if (arrived.length < next + length + 2) break
      value = length < 0 ? null : arrived.slice(next, next + length)
      if (length >= 0) next += length + 2
    }
    start = next
    waiting.shift()(value)
  }
  arrived = arrived.slice(start)
})

function ask(...words) {
  const text = words.map((word) => `$${Buffer.byteLength(word)}\r\n${word}\r\n`).join('')
  redis.write(`*${words.length}\r\n${text}`)
  return new Promise((resolve) => waiting.push(resolve))
}

async function enter({ leaderboard, user, score }) {
  const mode = leaderboard === 'total' ? 'INCR' : 'GT'
  const [, rank] = await Promise.all([
    ask('ZADD', leaderboard, mode, String(score), user), ask('ZREVRANK', leaderboard, user)])
  return { user, score, rank: Number(rank) + 1 }
}

async function find(leaderboard, user) {
  const [score, rank] = await Promise.all([ask('ZSCORE', leaderboard, user), ask('ZREVRANK', leaderboard, user)])
  return { user, score: Number(score), rank: Number(rank) + 1 }
}

http.createServer(async (request, response) => {
  let result
  if (request.method === 'POST') {
    let body = ''
    for await (const piece of request) body += piece
    result = await enter(JSON.parse(body))
  } else {
    const [, , , leaderboard, , user] = request.url.split('/')
    result = await find(leaderboard, user)
  }
  const text = JSON.stringify(result)
  response.writeHead(200, { 'content-type': 'application/json', 'content-length': Buffer.byteLength(text) })
  response.end(text)
}).listen(Number(process.argv[2]), '127.0.0.1')
