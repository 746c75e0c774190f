/*! Apache-2.0 */
// The core client: scores, rankings, live boards and the queue. game.js extends it, with the exports that laurel.d.ts omits.
// Packages and nodes ship both without their comment lines.

/** @typedef {import('./laurel.js').Query} Query */
/** @typedef {import('./laurel.js').Scores} Scores */
/** @typedef {import('./laurel.js').Details} Details */
/** @typedef {import('./laurel.js').RequestOptions} RequestOptions */
/** @typedef {(error: any) => void} OnError */
/** @typedef {{text: string, isStreamed?: boolean, show: (data: object) => void, end: OnError}} Subscription */

const SILENCE_MS = 45_000
// Refusals that aren't about the score.
const WAITING = ['address_denied', 'bad_answer', 'missing_scope', 'not_found', 'plan_limit', 'player_blocked', 'slow_body', 'tenant_suspended']

export class LaurelError extends Error {
  name = 'LaurelError'
  /** @type {string | undefined} */
  idempotencyKey

  /** @param {string} code @param {string} detail @param {Response} [response] @param {any} errors */
  constructor(code, detail, response, errors = []) {
    super(`${code}: ${detail}`)
    this.code = code
    this.detail = detail
    this.errors = errors
    this.status = response?.status ?? 0
    this.requestId = response?.headers.get('X-Request-Id') ?? null
    this.retryAfter = Number(response?.headers.get('Retry-After')) || null
  }
}

export class Laurel {
  #options
  #closing = new AbortController()
  /** @type {Promise<string> | undefined} */
  #token
  /** @type {string | undefined} */
  #player
  /** @type {Set<Subscription>} */
  #subscriptions = new Set()
  // The shared stream. Its backoff outlasts a change of subscriptions.
  #connection = new AbortController()
  #isDown = false
  #failures = 0
  #retryAt = 0

  /** @param {import('./laurel.js').Options} options */
  constructor(options) {
    if (!/^https?:\/\/./.test(options.url)) throw new TypeError('url must begin with http:// or https://')
    this.#options = options
    this.#setProject(options.key)
    this.queue = options.queue && new Queue(this, options.queue, this.#closing.signal, options.delayMs ?? 200)
  }

  /** @param {string} id */
  leaderboard(id) {
    return new Leaderboard(this, id)
  }

  /** @param {string} method @param {string} path @param {unknown} [body] @param {RequestOptions} options */
  async request(method, path, body, options = {}) {
    const { tries = 3, delayMs = 200, timeoutMs = 10_000, deadlineMs = 30_000 } = { ...this.#options, ...options }
    const end = performance.now() + deadlineMs
    const headers = new Headers(options.headers)
    const key = options.key ?? (path.startsWith('/v1/scores/') ? headers.get('Idempotency-Key') ?? randomKey() : undefined)
    const repeatable = key || method === 'GET' || method === 'PUT' || (method === 'POST' && /\/ranks(\?|$)/.test(path))
    const text = typeof body === 'string' ? body : JSON.stringify(body)
    if (text && !headers.has('Content-Type')) headers.set('Content-Type', 'application/json')
    if (key) headers.set('Idempotency-Key', key)
    const signals = [this.#closing.signal, options.signal]
    let { sentAt } = options
    for (let count = 0; ; count++) {
      if (key && sentAt) headers.set('Idempotency-Age', ageOf(sentAt))
      sentAt ||= Date.now()
      try {
        return await this.#attempt(path, { method, headers, body: text }, Math.min(timeoutMs, end - performance.now()), signals)
      } catch (error) {
        if (!(error instanceof LaurelError)) throw error
        error.idempotencyKey = key
        const pause = backoff(delayMs, count, 5000, error)
        const again = repeatable ? isPassing(error) : error.status === 429
        if (!again || count + 1 >= tries || performance.now() + pause >= end) throw error
        await sleep(pause, signals)
      }
    }
  }

  /** @param {string} path @param {(name: string, data: any) => void} onEvent @param {OnError} [onError] @param {OnError} onWaiting */
  events(path, onEvent, onError, onWaiting = console.warn) {
    const stop = new AbortController()
    const signals = [this.#closing.signal, stop.signal]
    const watch = async () => {
      for (let count = 0; ; count++) {
        let failure
        try {
          await this.#stream(path, signals, (name, data) => {
            count = 0
            onEvent(name, data)
          })
        } catch (/** @type {any} */ error) {
          if (!isOffline(error)) throw error
          failure = error
          onWaiting(error)
        }
        await sleep(backoff(5 * (this.#options.delayMs ?? 200), count, 30_000, failure), signals)
      }
    }
    watch().catch(error => {
      if (signals.some(signal => signal.aborted)) return
      if (!onError) throw error
      onError(error)
    })
    return () => stop.abort()
  }

  // Takes a ranking from the shared stream, and polls while that doesn't carry it.
  /** @param {string} board @param {Query} query @param {(page: any) => void} onPage @param {OnError} [onError] @param {OnError} onWaiting */
  subscribe(board, query, onPage, onError, onWaiting = console.warn) {
    const { signal, abort } = scope([this.#closing.signal])
    /** @type {any} */
    let page = {}
    let shown = ''
    let idle = 0
    const stop = () => {
      abort()
      if (this.#subscriptions.delete(subscription)) this.#connect()
    }
    /** @type {Subscription} */
    const subscription = {
      text: `${search({ ...query, board })}`,
      show(data) {
        page = { ...page, ...data }
        const text = JSON.stringify([page.entries, page.me, page.total, page.season, page.season_over])
        if (!page.entries || text === shown || signal.aborted) return
        shown = text
        idle = 0
        try {
          // A copy, because convert changes its argument.
          onPage(convert(JSON.parse(JSON.stringify(page))))
        } catch (error) {
          subscription.end(error)
        }
      },
      async end(error) {
        if (signal.aborted) return
        stop()
        if (!onError) throw error
        onError(error)
      },
    }
    const poll = async () => {
      // A proxy that buffers never fails, so the stream gets two seconds.
      for (let count = 0; count < 40 && !shown && !this.#isDown; count++) await sleep(50, [signal])
      for (;;) {
        let failure
        if (subscription.isStreamed || (shown && globalThis.document?.hidden)) idle = 0
        else try {
          // Unlike a stream, `top` has `me` only for a named user.
          const user = query.user ?? /** @type {any} */ (this).user ?? this.#player
          const data = await this.request('GET', `/v1/leaderboards/${segment(board)}/top?${search({ ...query, user })}`, undefined, { signal })
          if (!subscription.isStreamed) subscription.show({ leaderboard: board, ...data })
        } catch (/** @type {any} */ error) {
          if (!isOffline(error)) throw error
          failure = error
          if (!subscription.isStreamed) {
            shown = ''
            onWaiting(error)
          }
        }
        const polled = [...this.#subscriptions].filter(each => !each.isStreamed).length
        const ms = (this.#options.pollMs ?? 10_000) * Math.max(Math.min(++idle, 3), polled / 3)
        await sleep(0.75 * ms + backoff(ms / 2, 0, ms, failure), [signal])
      }
    }
    this.#subscriptions.add(subscription)
    this.#connect()
    poll().catch(subscription.end)
    return stop
  }

  close() {
    this.#closing.abort()
  }

  async #connect() {
    this.#connection.abort()
    const signals = [this.#closing.signal, (this.#connection = new AbortController()).signal]
    const all = [...this.#subscriptions]
    const pairs = [...new Set(all.map(each => `subscription=${encodeURIComponent(each.text)}`))].slice(0, 20)
    while (pairs.join('&').length > 7000) pairs.pop()
    while (all.length) {
      for (const each of all) each.isStreamed = false
      // Changes that come together cause one reconnection.
      const start = Math.max(performance.now() + 50, this.#retryAt)
      let failure
      try {
        await sleep(start - performance.now(), signals)
        await this.#stream(`/v1/live?${pairs.join('&')}`, signals, (name, { subscription, ...data }) => {
          this.#isDown = false
          for (const each of all.filter(each => each.text === subscription)) {
            if (name === 'refused') each.end(Object.assign(new LaurelError(data.code, data.detail), { status: data.status }))
            if (name === 'page') each.isStreamed = this.#connection.signal === signals[1]
            if (name === 'page' || name === 'me') each.show(data)
          }
        })
      } catch (/** @type {any} */ error) {
        failure = error
      }
      if (signals.some(signal => signal.aborted)) return
      // Polling finds out whether any other error concerns a ranking.
      if (failure?.code === 'player_blocked' || (failure?.status === 401 && !isOffline(failure))) {
        for (const each of all) each.end(failure)
        return
      }
      this.#isDown = true
      if (performance.now() - start > 60_000) this.#failures = 0
      this.#retryAt = performance.now() + backoff(5 * (this.#options.delayMs ?? 200), this.#failures++, 120_000, failure)
    }
  }

  /** @param {string} path @param {AbortSignal[]} signals @param {(name: string, data: any) => void} onEvent */
  #stream(path, signals, onEvent) {
    let name = 'page'
    return this.#attempt(path, { headers: new Headers() }, SILENCE_MS, signals, line => {
      if (!line) name = 'page'
      if (line.startsWith('event: ')) name = line.slice(7)
      if (line.startsWith('data: ') && !signals.some(signal => signal.aborted)) onEvent(name, JSON.parse(line.slice(6)))
    })
  }

  #setProject(token = '') {
    const { url, key, queue, project = claimsOf(token)?.prj } = this.#options
    this.#player = claimsOf(token)?.sub
    queue?.store?.setProject?.(url.split('/')[2], project, key?.trim().slice(-6))
    this.queue?.run()
    return token
  }

  /**
   * @param {string} path @param {RequestInit & {headers: Headers}} init @param {number} ms
   * @param {(AbortSignal | undefined)[]} signals @param {(line: string) => void} [onLine]
   */
  async #attempt(path, init, ms, signals, onLine) {
    const { url, key, token, project, secret, fetch = globalThis.fetch } = this.#options
    if (project) init.headers.set('Laurel-Project', project)
    const { signal, aborted, abort } = scope(signals)
    const expire = () => setTimeout(() => abort(new LaurelError('timeout', `No answer from ${url}.`)), ms)
    /** @type {(code: string) => (error: any) => never} */
    const fail = code => error => {
      throw signal.aborted ? signal.reason : new LaurelError(code, String(error?.cause ?? error))
    }
    let timer = expire()
    try {
      for (let isRenewed = false; ; isRenewed = true) {
        const asked = (this.#token ??= Promise.resolve().then(() => (token ? token() : key ?? '')).then(text => this.#setProject(text)))
        const forget = () => this.#token === asked && (this.#token = undefined)
        await Promise.race([asked, aborted])
          .then(text => text && init.headers.set('Authorization', `Bearer ${text.trim()}`))
          .catch(error => (forget(), fail('no_token')(error)))
        if (secret && path.startsWith('/v1/scores/')) init.headers.set('Laurel-Signature', await sign(secret, `${init.body}`))
        const response = await fetch(url.replace(/\/+$/, '') + path, { ...init, signal, redirect: 'manual' }).catch(fail('network'))
        if (!onLine || !response.ok || !response.body) {
          const text = await response.text().catch(fail('network'))
          if (response.status !== 401 || !token || isRenewed) return answerOf(response, text)
          forget()
          continue
        }
        const reader = response.body.getReader()
        const decoder = new TextDecoder()
        for (let rest = ''; ; ) {
          const { done, value } = await reader.read().catch(fail('network'))
          if (done) return
          clearTimeout(timer)
          timer = expire()
          const lines = (rest + decoder.decode(value, { stream: true })).split('\n')
          rest = lines.pop() ?? ''
          lines.forEach(onLine)
        }
      }
    } finally {
      clearTimeout(timer)
      abort()
    }
  }
}

export class Leaderboard {
  #laurel

  /** @param {Laurel} laurel @param {string} id */
  constructor(laurel, id) {
    this.#laurel = laurel
    this.id = id
  }

  /** @param {string} user @param {Scores} score @param {Details & RequestOptions} details */
  async submit(user, score, details = {}) {
    return send(this.#laurel, submission(this.id, user, score, details), details)
  }

  /** @param {Query} query */
  async top(query = {}) {
    return this.#page(await this.#read('top', query), query)
  }

  /** @param {string} user @param {Query} query */
  async around(user, query = {}) {
    return this.#page(await this.#read(`around/${segment(user)}`, query), { ...query, user })
  }

  /** @param {string} user @param {Query} query */
  async rank(user, query = {}) {
    return this.#read(`rank/${segment(user)}`, query).catch(error => (error.code === 'unknown_user' ? null : Promise.reject(error)))
  }

  /** @param {string[]} users @param {Query} query */
  ranks(users, query = {}) {
    return this.#read('ranks', query, { users })
  }

  /** @param {Query} query @param {(page: any) => void} onPage @param {OnError} [onError] @param {OnError} [onWaiting] */
  live(query, onPage, onError, onWaiting) {
    return this.#laurel.subscribe(this.id, { ...query }, page => onPage(this.#page(page, query)), onError, onWaiting)
  }

  /** @param {any} page @param {Query} query */
  #page(page, query) {
    /** @type {(cursor: string) => () => Promise<any>} */
    const turn = cursor => async () => cursor && this.top({ ...query, fromRank: undefined, radius: undefined, cursor })
    return { me: null, ...page, next: turn(page.next), prev: turn(page.prev) }
  }

  /** @param {string} route @param {Query} query @param {object} [body] */
  async #read(route, { signal, ...query }, body) {
    return convert(await this.#laurel.request(body ? 'POST' : 'GET', this.#path(route, query), body, { signal }))
  }

  /** @param {string} route @param {Query} query */
  #path(route, query) {
    return `/v1/leaderboards/${segment(this.id)}/${route}?${search(query)}`
  }
}

class Queue {
  #laurel
  #options
  #store
  #closing
  #delayMs
  #isRunning = false
  #flushing = Promise.resolve()
  // Latency makes the server date a score late. These bound that date, in device time, for the scores sent and settled so far.
  #sentUntil = 0
  #settledUntil = 0
  // Scores that wait for a fair share, each with the time of its next attempt. Later ones pass them.
  /** @type {Record<string, number>} */
  #held = {}
  /** @type {LaurelError | undefined} */
  #share

  /** @param {Laurel} laurel @param {import('./laurel.js').QueueOptions & {prepare?: (name: string) => unknown}} options
   * @param {AbortSignal} closing @param {number} delayMs */
  constructor(laurel, options, closing, delayMs) {
    if (!options.store || !options.onRefused || !options.onUncertain) throw new TypeError('A queue needs store, onRefused and onUncertain')
    this.#laurel = laurel
    this.#options = options
    this.#store = options.store
    this.#closing = closing
    this.#delayMs = delayMs
    this.run()
  }

  get count() {
    return this.#names().length
  }

  /** @param {string} leaderboard @param {string} user @param {Scores} score @param {Details} details */
  submit(leaderboard, user, score, details = {}) {
    // `age_ms` marks `at` as the device's time.
    const body = JSON.stringify({ ...submission(leaderboard, user, score, details), ...(!details.at && { at: new Date(), age_ms: 0 }) })
    const names = this.#names()
    if (names.length >= 1000) this.#makeRoom(names)
    const key = randomKey()
    this.#store.write(`${String(parseInt(names.at(-1) ?? '0') + 1).padStart(10, '0')}-${key}`, `0\n${body}`)
    this.run()
    return key
  }

  flush() {
    const drain = async () => {
      const reached = new Set()
      while (this.#due().length) for (const name of this.#due()) await this.#settle(name, reached)
      if (this.count && this.#share) throw this.#share
    }
    return (this.#flushing = this.#flushing.then(drain, drain))
  }

  async run() {
    if (this.#isRunning || this.#options.automatic === false) return
    this.#isRunning = true
    try {
      for (let count = 0; this.count && !this.#closing.aborted; count++) {
        await this.flush().catch(async error => {
          if (!this.#closing.aborted) this.#options.onWaiting?.(error)
          do await sleep(error === this.#share ? 1000 : backoff(5 * this.#delayMs, count, 30_000, error), [this.#closing]).catch(() => {})
          while (this.count && !this.#closing.aborted && !this.#due().length)
        })
      }
    } finally {
      this.#isRunning = false
    }
  }

  /** @param {string} name @param {Set<string>} reached @returns {Promise<void>} */
  async #settle(name, reached) {
    await this.#options.prepare?.(name)
    const record = this.#read(name)
    if (!record) return
    const { item, sentAt, body } = record
    const id = item.submission?.leaderboard
    if (id && !sentAt && !reached.has(id)) {
      await this.#describe(id)
      return this.#settle(name, reached.add(id))
    }
    if (!sentAt) this.#store.write(name, `${Date.now()}\n${body}`)
    const age = Math.max(0, Date.now() - Math.max(Date.parse(item.submission?.at), this.#held[name] ? 0 : this.#settledUntil))
    const aged = item.submission?.age_ms === 0 && { ...item.submission, at: undefined, age_ms: age }
    const outcome = await send(this.#laurel, aged || body || '?', { key: item.key, sentAt })
      .catch(error => (isFinal(error) || (error.code === 'plan_limit' && error.retryAfter) ? error : Promise.reject(error)))
      .finally(() => aged && (this.#sentUntil = Math.max(this.#sentUntil, Date.now() - age + 1) || 0))
    if (outcome.code === 'plan_limit') {
      this.#share = outcome
      this.#held[name] = Date.now() + 1000 * outcome.retryAfter
      // It hasn't counted, so its key can't be forgotten.
      return this.#read(name) && this.#store.write(name, `0\n${body}`)
    }
    // Older nodes know only `at`.
    if (aged && outcome.errors?.[0]?.field === 'age_ms') {
      this.#store.write(name, `${sentAt}\n${JSON.stringify({ ...item.submission, age_ms: undefined })}`)
      return this.#settle(name, reached)
    }
    if (item.submission?.attachment && outcome.code === 'limit_reached') {
      this.#store.write(name, `${sentAt}\n${JSON.stringify({ ...item.submission, attachment: undefined })}`)
      return this.#settle(name, reached)
    }
    if (outcome.code === 'time_in_future') {
      this.#store.write(name, `0\n${JSON.stringify({ ...item.submission, at: null })}`)
      return this.#settle(name, reached)
    }
    this.#settledUntil = this.#sentUntil
    if (outcome.code === 'idempotency_key_forgotten') await this.#options.onUncertain(item)
    else if (outcome.code) await this.#options.onRefused(item, outcome)
    else await this.#options.onSent?.(item, outcome)
    this.#store.remove(name)
  }

  // Without a network this fails first, and the score stays unsent.
  /** @param {string} id */
  async #describe(id) {
    /** @type {{columns?: {operator: string}[]}} */
    const { columns } = await this.#laurel.request('GET', `/v1/leaderboards/${segment(id)}`)
      .catch(error => (isFinal(error) || error.code === 'missing_scope' ? {} : Promise.reject(error)))
    const best = this.#best()
    const isBest = columns?.every(column => column.operator === 'best') ?? false
    if (isBest !== best.includes(id)) this.#store.write('best', (isBest ? [...best, id] : best.filter(other => other !== id)).join('\n'))
  }

  /** @param {string[]} names */
  #makeRoom(names) {
    const error = new LaurelError('queue_full', '1000 scores are waiting.')
    const best = this.#best()
    for (const name of names) {
      const record = this.#read(name)
      if (!record || record.sentAt || !best.includes(record.item.submission?.leaderboard)) continue
      this.#options.onRefused(record.item, error)
      return this.#store.remove(name)
    }
    throw error
  }

  #best() {
    return this.#store.read('best')?.split('\n') ?? []
  }

  #due() {
    return this.#names().filter(name => Date.now() > (this.#held[name] ?? 0))
  }

  #names() {
    return this.#store.names().filter(name => /^\d{10}-\w+$/.test(name)).sort()
  }

  /** @param {string} name */
  #read(name) {
    const lines = this.#store.read(name)?.split('\n')
    const body = lines?.[1] ?? ''
    return lines && { item: { key: name.slice(11), submission: parse(body) }, sentAt: Number(lines[0]), body }
  }
}

/** @type {(player: string) => import('./laurel.js').Store} */
export const browserStore = player => {
  // Earlier releases kept every project's records here.
  const shared = `laurel/${encodeURIComponent(player)}/`
  let prefix = shared
  /** @param {string} prefix */
  const names = prefix => Object.keys(localStorage).filter(name => name.startsWith(prefix)).map(name => name.slice(prefix.length))
  return {
    names: () => names(prefix),
    read: name => localStorage.getItem(prefix + name),
    write: (name, text) => localStorage.setItem(prefix + name, text),
    remove: name => localStorage.removeItem(prefix + name),
    setProject(server, project, key = '') {
      const page = encodeURIComponent(globalThis.location?.pathname)
      // Until a token names the project, assume the one that this page had last time.
      const last = `laurel:${server}/${page}`
      if (!key && (!project || last in localStorage)) localStorage.setItem(last, (project ||= localStorage.getItem(last) ?? ''))
      // Records of an unknown project are kept by page and key.
      prefix = project ? `${server}/${project}/${shared}` : `${shared}${page}/${key}/`
      for (const path of names(shared)) {
        const [name, otherKey, otherPage = page] = path.split('/').reverse()
        const text = localStorage.getItem(shared + path)
        // A game that has changed both its page and its key looks like another game, so its scores wait for a week.
        const isOld = !project && Date.parse(parse(text?.split('\n')[1] ?? '')?.at) < Date.now() - 7 * 86_400_000
        const isOwn = otherPage === page || (key && otherKey === key) || isOld
        if (!text || !isOwn || shared + path === prefix + name) continue
        localStorage.setItem(prefix + name, text)
        localStorage.removeItem(shared + path)
      }
    },
  }
}

/** @param {string} token @returns {{prj?: string, sub?: string} | undefined} */
function claimsOf(token) {
  try {
    const bytes = atob(token.split('.')[1].replace(/-/g, '+').replace(/_/g, '/'))
    return JSON.parse(new TextDecoder().decode(Uint8Array.from(bytes, byte => byte.charCodeAt(0))))
  } catch {
    return undefined
  }
}

/** @param {string} leaderboard @param {string} user @param {Scores} score @param {Details & {attachment?: string}} details */
export function submission(leaderboard, user, score, { at, metadata, dimensions, build, attachment }) {
  return { leaderboard, user, scores: [score].flat().map(String), at: at?.toISOString(), metadata, dimensions, build, attachment }
}

/** @param {Laurel} laurel @param {unknown} body @param {RequestOptions} options */
async function send(laurel, body, options) {
  const answer = await laurel.request('POST', '/v1/scores/update', body, options)
  if (!answer?.windows) throw new LaurelError('bad_answer', "The answer isn't from Laurel.")
  return { replayed: false, ...convert(answer) }
}

/** @param {Response} response @param {string} text */
function answerOf(response, text) {
  const type = response.headers.get('Content-Type') ?? ''
  if (response.status === 204) return null
  if (response.ok && /ndjson|csv/.test(type)) return text
  const json = parse(text)
  if (response.ok && json) return json
  if (type.includes('problem+json') && json?.code) throw new LaurelError(json.code, json.detail, response, json.errors)
  throw new LaurelError('bad_answer', "The answer isn't from Laurel.", response)
}

/** @param {any} json @returns {any} */
export function convert(json) {
  if (Array.isArray(json)) return json.map(convert)
  if (!json || typeof json !== 'object') return json
  for (const name of ['score', 'previous_score']) {
    if (!(name in json || `${name}s` in json)) continue
    const texts = json[`${name}_strings`] ?? [json[`${name}_string`]]
    json[`${name}s`] = [json[`${name}s`] ?? json[name] ?? []].flat()
      .map((value, index) => (!Number.isSafeInteger(value) && /^-?\d+$/.test(texts[index]) ? BigInt(texts[index]) : Number(value)))
    json[name] = json[`${name}s`][0] ?? null
  }
  return Object.fromEntries(Object.entries(json).map(([name, value]) =>
    [name.replace(/_(.)/g, (_, letter) => letter.toUpperCase()), name === 'metadata' ? value : convert(value)]))
}

/** @param {string} text */
export function parse(text) {
  try {
    return JSON.parse(text)
  } catch {
    return null
  }
}

/** @param {string} secret @param {string} body */
async function sign(secret, body) {
  const [time, nonce, encoder] = [Math.floor(Date.now() / 1000), randomKey(), new TextEncoder()]
  const key = await crypto.subtle.importKey('raw', encoder.encode(secret), { name: 'HMAC', hash: 'SHA-256' }, false, ['sign'])
  return `t=${time},n=${nonce},v1=${hex(await crypto.subtle.sign('HMAC', key, encoder.encode(`${time}.${nonce}.${body}`)))}`
}

/** @type {WeakMap<AbortSignal, Set<OnError>>} */
const followers = new WeakMap()

/** @param {(AbortSignal | undefined)[]} signals */
function scope(signals) {
  const controller = new AbortController()
  const { signal } = controller
  /** @type {Promise<never>} */
  const aborted = new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason)))
  const abort = controller.abort.bind(controller)
  for (const other of signals) {
    if (!other) continue
    // Node warns of many listeners.
    const all = followers.get(other) ?? new Set()
    if (!followers.has(other)) other.addEventListener('abort', () => all.forEach(abort => abort(other.reason)))
    followers.set(other, all.add(abort))
    aborted.catch(() => all.delete(abort))
    if (other.aborted) abort(other.reason)
  }
  return { signal, aborted, abort }
}

/** @param {number} ms @param {(AbortSignal | undefined)[]} signals */
async function sleep(ms, signals) {
  const { aborted, abort } = scope(signals)
  const timer = setTimeout(abort, ms)
  await aborted.catch(() => clearTimeout(timer))
  for (const signal of signals) if (signal?.aborted) throw signal.reason
}

/** @type {(ms: number, count: number, max: number, error?: LaurelError) => number} */
const backoff = (ms, count, max, error) => 1000 * (error?.retryAfter ?? 0) + Math.random() * Math.min(max, ms * 2 ** count)
/** @param {LaurelError} error */
export const isPassing = error => [0, 429, 502, 503, 504].includes(error.status)
/** @param {unknown} error */
const isOffline = error => error instanceof LaurelError && (isPassing(error) || error.code === 'bad_answer')
/** @param {LaurelError} error */
const isFinal = ({ status, code }) => status >= 400 && status < 500 && status !== 401 && status !== 429 && !WAITING.includes(code)
/** @param {object} query */
export const search = query => new URLSearchParams(Object.entries(query).filter(([, value]) => value != null)
  .map(([name, value]) => [name.replace(/[A-Z]/g, '_$&').toLowerCase(), value]))
// A day if the clock was set back.
/** @param {number} time */
const ageOf = time => String(time > Date.now() ? 86_400 : Math.ceil((Date.now() - time) / 1000))
// URLs would drop "." and "..".
/** @param {string} name */
export const segment = name => encodeURIComponent(name).replace(/^\.(?=\.?$)/, '%1A2e')
/** @param {ArrayBuffer} bytes */
const hex = bytes => Array.from(new Uint8Array(bytes), byte => byte.toString(16).padStart(2, '0')).join('')
export const randomKey = () => hex(crypto.getRandomValues(new Uint8Array(16)).buffer)
