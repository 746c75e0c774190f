/*! Apache-2.0 */
// A request handler that decides verified runs. It uses only web standards, so that it runs on any host.
//
// Only the game's check can reject a run. Every failure gets a status after which Laurel retries that one run:
// never an empty 2xx, which promises a verdict later, and never 429, which stops all runs.
import * as core from './laurel.js'

/** @typedef {import('./verifier.js').Check} Check */
/** @typedef {import('./verifier.js').LambdaEvent} LambdaEvent */
/** @typedef {{status: number, body: string}} Reply */
/** @typedef {(name: string) => unknown} Header */

// Left out of the public types.
const { convert, parse } = /** @type {any} */ (core)

// The largest attachment takes 1.4 MB in Base64.
const BODY_BYTES_MAX = 2_000_000
const REASON_BYTES_MAX = 500
const AGE_SECONDS_MAX = 300
const HEADERS = { 'Content-Type': 'application/json' }

class Refusal extends Error {
  /** @param {number} status @param {string} detail */
  constructor(status, detail) {
    super(detail)
    this.status = status
  }
}

// A missing secret fails only requests: a webhook needs its URL first, and Firebase loads the code without secrets to deploy it.
/** @param {string | undefined} secret @param {Check} check */
export function verifier(secret, check) {
  if (typeof check !== 'function') throw new TypeError('A verifier needs a secret and a function')
  /** @param {Header} header @param {() => Uint8Array | Promise<Uint8Array>} read @returns {Promise<Reply>} */
  const reply = async (header, read) => {
    try {
      const body = await read()
      if (body.length > BODY_BYTES_MAX) throw tooLarge()
      await authenticate(secret, header, body)
      return { status: 200, body: JSON.stringify(await decide(body, check)) }
    } catch (error) {
      if (error instanceof Refusal) return { status: error.status, body: JSON.stringify({ detail: error.message }) }
      console.error('The verifier failed, so Laurel will send the run again.', error)
      return { status: 500, body: JSON.stringify({ detail: 'The verifier failed. See its log.' }) }
    }
  }

  /** @param {any} request @param {any} [response] */
  return async (request, response) => {
    if (typeof request.arrayBuffer === 'function') {
      const { status, body } = await reply(name => request.headers.get(name), () => readFetch(request))
      return new Response(body, { status, headers: { ...HEADERS } })
    }
    // API Gateway's REST APIs keep the case of header names.
    /** @type {Header} */
    const header = name => Object.entries(request.headers ?? {}).find(([key]) => key.toLowerCase() === name)?.[1]
    if (typeof response?.writeHead === 'function') {
      const { status, body } = await reply(header, () => readNode(request))
      return void response.writeHead(status, { ...HEADERS }).end(body)
    }
    const { status, body } = await reply(header, () => readLambda(request))
    return { statusCode: status, headers: { ...HEADERS }, body }
  }
}

/** @param {string | undefined} secret @param {Header} header @param {Uint8Array} body */
async function authenticate(secret, header, body) {
  const material = secret?.trim().match(/^whsec_([A-Za-z0-9+/]{32,}=*)$/)?.[1]
  if (!material) throw new Error("The secret must be the webhook's, which begins with whsec_.")
  const key = await crypto.subtle.importKey('raw', fromBase64(material), { name: 'HMAC', hash: 'SHA-256' }, false, ['sign'])
  const time = header('webhook-timestamp')
  const code = await crypto.subtle.sign('HMAC', key, join([utf8(`${header('webhook-id')}.${time}.`), body]))
  const expected = `v1,${btoa(String.fromCharCode(...new Uint8Array(code)))}`
  // For a day after a rotation, there is a signature for each secret.
  const signatures = String(header('webhook-signature')).split(' ')
  if (!signatures.some(each => isSame(each, expected))) throw new Refusal(401, "The signature doesn't match the secret.")
  if (!(Math.abs(Date.now() / 1000 - Number(time)) <= AGE_SECONDS_MAX)) {
    throw new Refusal(400, "The timestamp is more than five minutes from the verifier's clock.")
  }
}

/** @param {Uint8Array} body @param {Check} check */
async function decide(body, check) {
  const event = parse(new TextDecoder().decode(body))
  if (typeof event?.type !== 'string') throw new Refusal(400, "The body isn't an event.")
  if (event.type !== 'run.pending') return {}
  // The made-up run of `laurel webhooks test` has no build or recording to check, and its verdict has no effect.
  if (event.data?.test) return { verdict: 'review' }
  const result = /** @type {any} */ (await check(runOf(event.data)))
  const { verdict, reason } = typeof result === 'string' ? { verdict: result, reason: undefined } : result ?? {}
  if (verdict === 'retry') throw new Refusal(503, shorten(reason) || "The verifier can't check this run yet.")
  if (!['accept', 'reject', 'review'].includes(verdict)) {
    throw new TypeError(`The check must return accept, reject, review or retry, not ${verdict ?? result}.`)
  }
  return { verdict, reason: shorten(reason) || undefined }
}

// The names of dimensions are the game's own.
/** @param {any} data */
function runOf(data) {
  try {
    const { dimensions = {}, attachment = '', ...rest } = data
    if (rest.id) return { windows: [], levels: [], ...convert(rest), dimensions, attachment: fromBase64(attachment) }
  } catch {
    // Refused below.
  }
  throw new Refusal(400, "The event doesn't contain a run.")
}

/** @param {Request} request */
async function readFetch(request) {
  if (!request.body) return new Uint8Array()
  const reader = request.body.getReader(), parts = []
  for (let size = 0, part; !(part = await reader.read()).done; parts.push(part.value)) {
    if ((size += part.value.length) > BODY_BYTES_MAX) throw tooLarge()
  }
  return join(parts)
}

/** @param {LambdaEvent} event */
function readLambda({ body, isBase64Encoded }) {
  return isBase64Encoded ? fromBase64(body ?? '') : utf8(body ?? '')
}

/** @param {any} request @returns {Uint8Array | Promise<Uint8Array>} */
function readNode(request) {
  // Firebase and Cloud Run functions keep the bytes in `rawBody`, and `express.raw()` in `body`. Vercel's `body` is a getter that can throw.
  const kept = request.rawBody ?? Object.getOwnPropertyDescriptor(request, 'body')?.value
  if (kept instanceof Uint8Array) return kept
  if (typeof kept === 'string') return utf8(kept)
  if (request.readableEnded && request.readableDidRead === false) return new Uint8Array()
  /** @type {Uint8Array[]} */
  const parts = []
  let size = 0
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer
  // Vercel has read the stream. It replays it at once to these listeners, but not to an iterator. Other parsers don't replay it.
  return new Promise((resolve, reject) => {
    if (request.readableEnded) timer = setTimeout(() => reject(new Error('A body parser has consumed the request. Put the verifier before it.')), 100)
    request.on('data', (/** @type {Uint8Array} */ part) => {
      if ((size += part.length) > BODY_BYTES_MAX) reject(tooLarge())
      else parts.push(part)
    })
    request.on('end', () => resolve(join(parts)))
    request.on('error', () => reject(new Refusal(400, 'The body is incomplete.')))
  }).finally(() => clearTimeout(timer))
}

// Laurel ignores a verdict whose reason is too long.
/** @param {unknown} reason */
function shorten(reason) {
  const bytes = new Uint8Array(REASON_BYTES_MAX)
  const { written } = new TextEncoder().encodeInto(String(reason ?? ''), bytes)
  return new TextDecoder().decode(bytes.subarray(0, written))
}

// Takes the same time wherever the texts differ.
/** @param {string} given @param {string} expected */
function isSame(given, expected) {
  let difference = given.length ^ expected.length
  for (let index = 0; index < expected.length; index++) difference |= given.charCodeAt(index) ^ expected.charCodeAt(index)
  return difference === 0
}

/** @param {Uint8Array[]} parts */
function join(parts) {
  const whole = new Uint8Array(parts.reduce((size, part) => size + part.length, 0))
  parts.reduce((offset, part) => (whole.set(part, offset), offset + part.length), 0)
  return whole
}

// Hosts limit CPU time, and `Uint8Array.from` takes many times as long as this loop.
/** @param {string} text */
function fromBase64(text) {
  const letters = atob(text), bytes = new Uint8Array(letters.length)
  for (let index = 0; index < bytes.length; index++) bytes[index] = letters.charCodeAt(index)
  return bytes
}

/** @param {string} text */
const utf8 = text => new TextEncoder().encode(text)
const tooLarge = () => new Refusal(413, 'The body is larger than any run.')
