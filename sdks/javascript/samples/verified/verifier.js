// Replays each run that Laurel sends. To serve it: http.createServer(verifier('whsec_…')).listen(9000)
import { createHmac, timingSafeEqual } from 'node:crypto'
import { buffer } from 'node:stream/consumers'
import { replay } from './glide.js'

/** @type {(secret: string) => import('node:http').RequestListener} */
export const verifier = secret => async (request, response) => {
  if (!(Number(request.headers['content-length']) <= 1_500_000)) return response.writeHead(413).end()
  const body = await buffer(request).catch(() => null)
  if (!body || !isSigned(secret, request.headers, body)) return response.writeHead(401).end()
  const { type, data } = JSON.parse(body.toString())
  if (type !== 'run.pending') return response.writeHead(204).end()
  response.writeHead(200, { 'Content-Type': 'application/json' }).end(JSON.stringify(judge(data)))
}

/** @param {{seed?: string, score: number, attachment?: string}} run */
function judge({ seed, score, attachment }) {
  // The seed comes from the ticket, so the player can't choose it.
  if (seed && attachment && replay(seed, Buffer.from(attachment, 'base64')) === score) return { verdict: 'accept' }
  return { verdict: 'reject', reason: 'The recording doesn’t lead to this score.' }
}

/** @param {string} secret @param {import('node:http').IncomingHttpHeaders} headers @param {Buffer} body */
function isSigned(secret, { 'webhook-id': id, 'webhook-timestamp': time, 'webhook-signature': signatures }, body) {
  const key = Buffer.from(secret.replace('whsec_', ''), 'base64')
  const expected = Buffer.from(`v1,${createHmac('sha256', key).update(`${id}.${time}.`).update(body).digest('base64')}`)
  const given = String(signatures).split(' ').map(each => Buffer.from(each))
  return Math.abs(Date.now() / 1000 - Number(time)) < 300 && given.some(each => each.length === expected.length && timingSafeEqual(each, expected))
}
