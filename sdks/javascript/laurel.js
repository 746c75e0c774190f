// The Laurel client. It is one file, so that a page can copy or import it without a build step. Apache-2.0

/** @typedef {import('./laurel.js').Query} Query */
/** @typedef {import('./laurel.js').Scores} Scores */
/** @typedef {import('./laurel.js').Details} Details */
/** @typedef {import('./laurel.js').RequestOptions} RequestOptions */
/** @typedef {import('./laurel.js').Login} Login */
/** @typedef {Record<string, any>} Fields */
/** @typedef {(error: any) => void} OnError */

const SILENCE_MS = 45_000
const AGE_MS_MAX = 315e9
const WEEK_MS = 604_800_000
const SESSIONS = '/v1/sessions'
// These hold the game's own data, whose names stay as they are.
const VERBATIM = ['metadata', 'prize', 'rules', 'run_dimensions']
// Refusals that aren't about the score.
const WAITING = ['address_denied', 'bad_answer', 'missing_scope', 'not_found', 'plan_limit', 'slow_body', 'tenant_suspended']

export class LaurelError extends Error {
  name = 'LaurelError'
  /** @type {string | undefined} */
  idempotencyKey
  isFromSignIn = false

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
  /** @type {string | null} */
  #tokenUser = null
  #account
  #stores

  /** @param {import('./laurel.js').Options} options */
  constructor(options) {
    if (!/^https?:\/\/./.test(options.url)) throw new TypeError('url must begin with http:// or https://')
    this.#options = options
    const { publishableKey, project, key, token, queue } = options
    if (publishableKey && (key || token)) throw new TypeError('publishableKey excludes key and token')
    const store = publishableKey ? options.store ?? (globalThis.document ? browserStore('') : queue?.store) : undefined
    // Guests must survive a change of key.
    if (store?.setProject && !project) throw new TypeError('In a browser, publishableKey needs project')
    this.#stores = [store, queue?.store]
    this.#setProject(project ?? (key && projectOf(key)))
    this.#account = new Account(this, store)
    this.queue = queue && new Queue(this, queue, this.#closing.signal, options)
  }

  /** @returns {string | null} */
  get user() {
    return this.#account.session?.user ?? null
  }

  /** @param {Login} [login] */
  async signIn(login) {
    const { user, name = null, token } = await this.#account.signIn(login)
    if (token) [this.#token, this.#tokenUser] = [Promise.resolve(token), user]
    return { user, name }
  }

  signOut() {
    this.#account.signOut()
  }

  /** @param {Login} login */
  async link(login) {
    await this.request('POST', `/v1/players/${segment(this.#me())}/links`, proofOf(login))
  }

  async transferCode() {
    return convert(await this.request('POST', `/v1/players/${segment(this.#me())}/transfer-codes`))
  }

  async profile(user = this.#me()) {
    return this.#account.remember(await this.request('GET', `/v1/players/${segment(user)}`))
  }

  /** @param {string | null} name */
  async setName(name, user = this.#me()) {
    return this.#account.remember(await this.request('PUT', `/v1/players/${segment(user)}`, { name }))
  }

  async resetName(user = this.#me()) {
    await (user === this.user ? this.setName(null) : this.request('DELETE', `/v1/players/${segment(user)}/name`))
  }

  /** @param {string} prefix @param {Query} query */
  async findPlayers(prefix, { limit, signal } = {}) {
    return (await this.request('GET', `/v1/players?${search({ prefix, limit })}`, undefined, { signal })).players
  }

  async exportUser(user = this.#me(), options = {}) {
    return this.request('GET', `/v1/users/${segment(user)}/export`, undefined, options)
  }

  async eraseUser(user = this.#me()) {
    let cursor = ''
    do cursor = (await this.request('DELETE', `/v1/users/${segment(user)}?${search({ cursor: cursor || null })}`)).next
    while (cursor)
    this.queue?.discard(user)
    if (user === this.user) this.signOut()
  }

  /** @param {Fields[]} updates @param {RequestOptions} [options] */
  submitBatch(updates, options) {
    return this.#submitAll('update', updates, options)
  }

  /** @param {Fields[]} updates @param {RequestOptions} [options] */
  submitAtomic(updates, options) {
    return this.#submitAll('atomic', updates, options)
  }

  /** @param {string} id */
  leaderboard(id) {
    return new Leaderboard(this, id)
  }

  /** @param {string} method @param {string} path @param {unknown} [body] @param {RequestOptions} options @returns {Promise<any>} */
  async request(method, path, body, options = {}) {
    const { tries = 3, delayMs = 200, timeoutMs = 10_000, deadlineMs = 30_000 } = this.#options
    const headers = new Headers(options.headers)
    const key = options.key ?? (path.startsWith('/v1/scores/') ? headers.get('Idempotency-Key') ?? randomKey() : undefined)
    const repeatable = key || method === 'GET' || method === 'PUT' || (method === 'POST' && /\/(ranks|sessions)(\?|$)/.test(path))
    const text = typeof body === 'string' ? body : JSON.stringify(body)
    // An attachment needs time on a slow connection.
    const uploadMs = path === '/v1/scores/update' ? 1000 * Math.floor((text?.length ?? 0) / 16_384) : 0
    const end = performance.now() + deadlineMs + uploadMs
    if (text && !headers.has('Content-Type')) headers.set('Content-Type', 'application/json')
    if (key) headers.set('Idempotency-Key', key)
    const signals = [this.#closing.signal, options.signal]
    let { sentAt } = options
    for (let count = 0; ; count++) {
      if (key && sentAt) headers.set('Idempotency-Age', ageOf(sentAt))
      sentAt ||= Date.now()
      try {
        return await this.#attempt(path, { method, headers, body: text }, Math.min(timeoutMs + uploadMs, end - performance.now()), signals)
      } catch (error) {
        if (!(error instanceof LaurelError)) throw error
        error.idempotencyKey = key
        const pause = backoff(delayMs, count, 5000, error)
        const again = repeatable ? isPassing(error) : error.status === 429
        if (!again || count + 1 >= (options.tries ?? tries) || performance.now() + pause >= end) throw error
        await sleep(pause, signals)
      }
    }
  }

  /** @param {string} path @param {(name: string, data: any) => void} onEvent @param {OnError} [onError] @param {OnError} onWaiting */
  events(path, onEvent, onError, onWaiting = console.warn) {
    const stop = new AbortController()
    const signals = [this.#closing.signal, stop.signal]
    const isStopped = () => signals.some(signal => signal.aborted)
    const watch = async () => {
      for (let count = 0; ; count++) {
        let name = 'page'
        let failure
        try {
          await this.#attempt(path, { headers: new Headers() }, SILENCE_MS, signals, line => {
            if (!line) name = 'page'
            if (line.startsWith('event: ')) name = line.slice(7)
            if (!line.startsWith('data: ') || isStopped()) return
            count = 0
            onEvent(name, JSON.parse(line.slice(6)))
          })
        } catch (error) {
          if (!(error instanceof LaurelError && (isPassing(error) || error.code === 'bad_answer'))) throw error
          failure = error
          onWaiting(error)
        }
        await sleep(backoff(5 * (this.#options.delayMs ?? 200), count, 30_000, failure), signals)
      }
    }
    watch().catch(error => {
      if (isStopped()) return
      if (!onError) throw error
      onError(error)
    })
    return () => stop.abort()
  }

  close() {
    this.#closing.abort()
  }

  #me() {
    const { user } = this
    if (!user) throw new LaurelError('not_signed_in', 'Call signIn first, or pass a user.')
    return user
  }

  /** @param {string} route @param {Fields[]} updates @param {RequestOptions} [options] */
  async #submitAll(route, updates, options) {
    const body = { updates: updates.map(each => submission(each.leaderboard, each.user, each.score, each)) }
    /** @type {{results: Fields[]}} */
    const { results } = await this.request('POST', `/v1/scores/${route}`, body, options)
    return results.map(each =>
      (each.code ? Object.assign(new LaurelError(each.code, each.detail, undefined, each.errors), { status: each.status }) : placeOf(each)))
  }

  /** @param {string} [project] */
  #setProject(project) {
    const { url, key } = this.#options
    for (const store of this.#stores) store?.setProject?.(url.split('/')[2], project, key?.trim().slice(-6))
  }

  /** @returns {Promise<string>} */
  async #fetchToken() {
    const { key = '', token, publishableKey, project } = this.#options
    if (publishableKey) return (await this.#account.renew(1))?.token ?? publishableKey
    if (!token) return key
    const text = await token()
    if (!project) {
      this.#setProject(projectOf(text))
      this.queue?.wake()
    }
    return text
  }

  /** @param {string} path */
  #bearer(path) {
    const { publishableKey } = this.#options
    if (publishableKey && path === SESSIONS) return Promise.resolve(publishableKey)
    // Another tab may have signed in or out.
    const { user } = this
    if (user !== this.#tokenUser) [this.#token, this.#tokenUser] = [undefined, user]
    return (this.#token ??= Promise.resolve().then(() => this.#fetchToken()))
  }

  /**
   * @param {string} path @param {RequestInit & {headers: Headers}} init @param {number} ms
   * @param {(AbortSignal | undefined)[]} signals @param {(line: string) => void} [onLine]
   */
  async #attempt(path, init, ms, signals, onLine) {
    const { url, token, publishableKey, project, secret, fetch = globalThis.fetch } = this.#options
    if (project) init.headers.set('Laurel-Project', project)
    const { signal, aborted, abort } = scope(signals)
    const expire = () => setTimeout(() => abort(new LaurelError('timeout', `No answer from ${url}.`)), ms)
    /** @type {(code: string) => (error: any) => never} */
    const fail = code => error => {
      if (signal.aborted) throw signal.reason
      // Browsers don't tell a page that CORS was the reason.
      const hint = code === 'network' && globalThis.document ? `. Is ${url} reachable, and is ${origin} in its cors_origins?` : ''
      throw error?.isFromSignIn ? error : new LaurelError(code, `${error?.cause ?? error}${hint}`)
    }
    let timer = expire()
    try {
      for (let isRenewed = false; ; isRenewed = true) {
        const asked = this.#bearer(path)
        const forget = () => this.#token === asked && (this.#token = undefined)
        await Promise.race([asked, aborted])
          .then(text => text && init.headers.set('Authorization', `Bearer ${text.trim()}`))
          .catch(error => (forget(), fail('no_token')(error)))
        if (secret && path.startsWith('/v1/scores/')) init.headers.set('Laurel-Signature', await sign(secret, `${init.body}`))
        const response = await fetch(url.replace(/\/+$/, '') + path, { ...init, signal, redirect: 'manual' }).catch(fail('network'))
        if (response.ok && response.headers.get('Content-Type') === 'application/octet-stream') {
          return new Uint8Array(await response.arrayBuffer().catch(fail('network')))
        }
        if (!onLine || !response.ok || !response.body) {
          const text = await response.text().catch(fail('network'))
          const isExpired = response.status === 401 && path !== SESSIONS && parse(text)?.code !== 'login_refused'
          if (!isExpired || !(token || publishableKey) || isRenewed) return answerOf(response, text)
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

// The signed-in player. Their ID, name and device secret are stored, but tokens are not.
class Account {
  #laurel
  #store
  /** @type {Promise<any>} */
  #signingIn = Promise.resolve()

  /** @param {Laurel} laurel @param {import('./laurel.js').Store} [store] */
  constructor(laurel, store) {
    this.#laurel = laurel
    this.#store = store
  }

  get session() {
    return parse(this.#store?.read('session') ?? 'null')
  }

  // One at a time, so that concurrent calls create one guest.
  /** @param {Login} [login] */
  signIn(login) {
    if (!this.#store) throw new TypeError('signIn needs publishableKey and a store')
    const next = () => (login ? this.#logIn(login) : this.#resume())
    return (this.#signingIn = this.#signingIn.then(next, next))
  }

  signOut() {
    this.#store?.remove('session')
  }

  // Null if nobody is signed in.
  /** @param {number} [tries] */
  async renew(tries) {
    const { device_secret } = this.session ?? {}
    if (!device_secret) return null
    const grant = await this.#post({ device_secret }, tries)
    this.remember(grant)
    return grant
  }

  /** @param {Fields} profile */
  remember({ user, name = null }) {
    const { session } = this
    if (session?.user === user && session.name !== name) this.#save({ ...session, name })
    return { user, name }
  }

  async #resume() {
    const { session } = this
    try {
      if (session?.device_secret) return await this.renew()
    } catch (/** @type {any} */ error) {
      if (error.isFromSignIn && (isPassing(error) || error.code === 'bad_answer')) return session
      if (error.code !== 'invalid_device_secret') throw error
    }
    const guest = await this.#post({})
    // Another tab may have been faster.
    return this.session && this.session.user !== session?.user ? this.session : this.#save(guest)
  }

  /** @param {Login} login */
  async #logIn(login) {
    const proof = proofOf(login)
    // A code works once, so a retry would hide the real error.
    return this.#save(await this.#post(proof, proof.transfer_code ? 1 : undefined))
  }

  /** @param {Fields} proof @param {number} [tries] @returns {Promise<Fields>} */
  #post(proof, tries) {
    return this.#laurel.request('POST', SESSIONS, proof, { tries }).then(grant => (grant?.token ? grant : badAnswer()))
      .catch(error => Promise.reject(Object.assign(error, { isFromSignIn: true })))
  }

  /** @param {Fields} grant */
  #save(grant) {
    const { user, name = null, device_secret } = grant
    this.#store?.write('session', JSON.stringify({ user, name, device_secret }))
    return grant
  }
}

class Leaderboard {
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
    return this.#read(`rank/${segment(user)}`, query).catch(nullIfAbsent)
  }

  /** @param {string[]} users @param {Query} query */
  ranks(users, query = {}) {
    return this.#call('POST', 'ranks', query, { users }).then(convert)
  }

  /** @param {Query} query @param {(page: any) => void} onPage @param {OnError} [onError] @param {OnError} [onWaiting] */
  live(query, onPage, onError, onWaiting) {
    let board = {}
    return this.#laurel.events(this.#path('live', query), (name, data) => {
      if (name !== 'page' && name !== 'me') return
      board = { ...board, ...convert(data) }
      if ('entries' in board) onPage(this.#page(board, query))
    }, onError, onWaiting)
  }

  /** @param {string} user */
  async attachment(user, query = {}) {
    const bytes = await this.#call('GET', `entries/${segment(user)}/attachment`, query).catch(nullIfAbsent)
    return !bytes || bytes instanceof Uint8Array ? bytes : badAnswer()
  }

  async describe(query = {}) {
    return camelCase(await this.#laurel.request('GET', `/v1/leaderboards/${segment(this.id)}`, undefined, query))
  }

  /** @param {Scores} score */
  async place(score, query = {}) {
    return this.#read('place', { ...query, score })
  }

  async range(query = {}) {
    return this.#list('range', 'entries', query)
  }

  async histogram(query = {}) {
    return this.#read('histogram', query)
  }

  async tiers(query = {}) {
    return this.#read('tiers', query)
  }

  async distribution(query = {}) {
    return this.#read('distribution', query)
  }

  async seasons(query = {}) {
    return this.#list('seasons', 'seasons', query)
  }

  async resets(query = {}) {
    return this.#read('resets', query)
  }

  async tournament(query = {}) {
    return this.#read('tournament', query)
  }

  /** @param {string} user */
  async join(user, query = {}) {
    return convert(await this.#call('PUT', `tournament/players/${segment(user)}`, query))
  }

  async groups(query = {}) {
    return this.#read('groups', query)
  }

  /** @param {string} group */
  async group(group, query = {}) {
    return this.#read(`groups/${segment(group)}`, query)
  }

  /** @param {string} user @param {string} group */
  async joinGroup(user, group, query = {}) {
    await this.#call('PUT', `memberships/${segment(user)}`, { ...query, group })
  }

  /** @param {string} user */
  async leaveGroup(user, query = {}) {
    await this.#call('DELETE', `memberships/${segment(user)}`, query)
  }

  async rewards(query = {}) {
    return this.#list('rewards', 'winners', query)
  }

  /** @param {string} user */
  async claim(user, query = {}) {
    return this.#pay('claim', user, query)
  }

  /** @param {string} user */
  async upgrade(user, query = {}) {
    return this.#pay('upgrade', user, query)
  }

  async result(query = {}) {
    return this.#list('result', 'places', query)
  }

  async confirm(query = {}) {
    return convert(await this.#call('POST', 'result/confirm', query))
  }

  /** @param {string} user */
  async scores(user, query = {}) {
    return this.#list(`scores/${segment(user)}`, 'scores', query)
  }

  async strikes(query = {}) {
    return this.#list('strikes', 'strikes', query)
  }

  /** @param {string} scoreId */
  async strike(scoreId, query = {}) {
    return convert(await this.#call('PUT', `strikes/${segment(scoreId)}`, query))
  }

  /** @param {string} scoreId */
  async restore(scoreId, query = {}) {
    return convert(await this.#call('DELETE', `strikes/${segment(scoreId)}`, query))
  }

  /** @param {any} page @param {Query} query */
  #page(page, query) {
    /** @type {(cursor: string) => () => Promise<any>} */
    const turn = cursor => async () => cursor && this.top({ ...query, fromRank: undefined, radius: undefined, cursor })
    return { me: null, ...page, next: turn(page.next), prev: turn(page.prev) }
  }

  /** @param {string} action @param {string} user @param {Fields} query */
  async #pay(action, user, query) {
    return convert(await this.#call('POST', `rewards/${segment(user)}/${action}`, { ...query, key: query.key ?? randomKey() }))
  }

  /** @param {string} route @param {string} list @param {Fields} query */
  async #list(route, list, query) {
    const { [list]: items, next, ...rest } = await this.#call('GET', route, query)
    return { ...convert(rest), [list]: convert(items), nextCursor: next }
  }

  /** @param {string} route @param {Fields} query */
  async #read(route, query) {
    return convert(await this.#call('GET', route, query))
  }

  /** @param {string} method @param {string} route @param {Fields} query @param {object} [body] */
  async #call(method, route, { signal, key, ...query }, body) {
    return this.#laurel.request(method, this.#path(route, query), body, { signal, key })
  }

  /** @param {string} route @param {Fields} query */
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
  #canSignIn
  #isRunning = false
  #flushing = Promise.resolve()
  // Latency makes the server date a score late. These bound that date, in device time, for the scores sent and settled so far.
  #sentUntil = 0
  #settledUntil = 0

  /** @param {Laurel} laurel @param {import('./laurel.js').QueueOptions} options @param {AbortSignal} closing @param {Fields} client */
  constructor(laurel, options, closing, { delayMs = 200, publishableKey }) {
    if (!options.store || !options.onRefused || !options.onUncertain) throw new TypeError('A queue needs store, onRefused and onUncertain')
    this.#laurel = laurel
    this.#options = options
    this.#store = options.store
    this.#closing = closing
    this.#delayMs = delayMs
    this.#canSignIn = Boolean(publishableKey)
    this.wake()
  }

  get count() {
    return this.#names().length
  }

  /** @param {string} leaderboard @param {string | null} user @param {Scores} score @param {Details} details */
  submit(leaderboard, user, score, details = {}) {
    const fields = submission(leaderboard, user ?? this.#laurel.user, score, { ...details, at: details.at ?? new Date() })
    // `age_ms` marks `at` as the device's time.
    const body = JSON.stringify({ ...fields, age_ms: details.at ? undefined : 0 })
    const names = this.#names()
    if (names.length >= 1000) this.#makeRoom(names)
    const key = randomKey()
    this.#store.write(`${String(parseInt(names.at(-1) ?? '0') + 1).padStart(10, '0')}-${key}`, `0\n${body}`)
    this.wake()
    return key
  }

  flush() {
    const drain = async () => {
      const reached = new Set()
      while (this.count) for (const name of this.#names()) await this.#settle(name, reached)
    }
    return (this.#flushing = this.#flushing.then(drain, drain))
  }

  /** @param {string} user */
  discard(user) {
    for (const name of this.#names()) {
      if ((this.#read(name)?.item.submission?.user ?? this.#laurel.user) === user) this.#store.remove(name)
    }
  }

  async wake() {
    if (this.#isRunning || this.#options.automatic === false) return
    this.#isRunning = true
    try {
      for (let count = 0; this.count && !this.#closing.aborted; count++) {
        await this.flush().catch(async error => {
          if (!this.#closing.aborted) this.#options.onWaiting?.(error)
          await sleep(backoff(5 * this.#delayMs, count, 30_000, error), [this.#closing]).catch(() => {})
        })
      }
    } finally {
      this.#isRunning = false
    }
  }

  /** @param {string} name @param {Set<string>} reached @returns {Promise<void>} */
  async #settle(name, reached) {
    const record = this.#read(name)
    if (!record) return
    const { item, sentAt, body } = record
    const id = item.submission?.leaderboard
    if (item.submission?.user === null && this.#canSignIn) {
      const user = this.#laurel.user ?? (await this.#laurel.signIn()).user
      this.#amend(name, { user })
      return this.#settle(name, reached)
    }
    if (id && !sentAt && !reached.has(id)) {
      await this.#describe(id)
      return this.#settle(name, reached.add(id))
    }
    if (!sentAt) this.#store.write(name, `${Date.now()}\n${body}`)
    const outcome = await this.#send(record).catch(error => (isFinal(error) ? error : Promise.reject(error)))
    if (outcome.code === 'time_in_future') {
      this.#store.write(name, `0\n${JSON.stringify({ ...item.submission, at: null })}`)
      return this.#settle(name, reached)
    }
    // Older nodes know only `at`.
    if (item.submission?.age_ms === 0 && outcome.errors?.[0]?.field?.endsWith('age_ms')) {
      this.#amend(name, { age_ms: undefined })
      return this.#settle(name, reached)
    }
    this.#settledUntil = this.#sentUntil
    if (outcome.code === 'idempotency_key_forgotten') await this.#options.onUncertain(item)
    else if (outcome.code) await this.#options.onRefused(item, outcome)
    else await this.#options.onSent?.(item, outcome)
    this.#store.remove(name)
  }

  /** @param {Fields} record */
  async #send({ item: { key, submission }, sentAt, body }) {
    if (submission?.age_ms !== 0) return send(this.#laurel, body || '?', { key, sentAt })
    const age = Math.min(AGE_MS_MAX, Math.max(0, Date.now() - Math.max(Date.parse(submission.at), this.#settledUntil))) || 0
    try {
      return await send(this.#laurel, { ...submission, at: undefined, age_ms: age }, { key, sentAt })
    } finally {
      this.#sentUntil = Math.max(this.#sentUntil, Date.now() - age + 1)
    }
  }

  /** @param {string} name @param {Fields} fields */
  #amend(name, fields) {
    const record = this.#read(name)
    if (record) this.#store.write(name, `${record.sentAt}\n${JSON.stringify({ ...record.item.submission, ...fields })}`)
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
  const owner = encodeURIComponent(player)
  // Earlier releases kept every project's records here.
  const legacy = `laurel/${owner}/`
  // Records whose project is unknown, by page and key.
  const unassigned = `laurel-unassigned:${owner}/`
  let prefix = legacy
  /** @param {string} start */
  const below = start => Object.keys(localStorage).filter(name => name.startsWith(start)).map(name => name.slice(start.length))
  /** @param {string} from @param {string} name */
  function adopt(from, name) {
    const text = localStorage.getItem(from)
    if (text === null || from === prefix + name) return
    localStorage.setItem(prefix + name, text)
    localStorage.removeItem(from)
  }
  return {
    names: () => below(prefix),
    read: name => localStorage.getItem(prefix + name),
    write: (name, text) => localStorage.setItem(prefix + name, text),
    remove: name => localStorage.removeItem(prefix + name),
    setProject(server, project, keyTag = '') {
      const page = encodeURIComponent(globalThis.location?.pathname ?? '/')
      // Until a token names the project, assume the one that this page had last time.
      const last = `laurel-page:${server}/${page}`
      if (!keyTag && (!project || localStorage.getItem(last) !== null)) localStorage.setItem(last, (project ||= localStorage.getItem(last) ?? ''))
      prefix = project ? `laurel:${server}/${encodeURIComponent(project)}/${owner}/` : `${unassigned}${page}/${keyTag}/`
      for (const name of below(legacy)) adopt(legacy + name, name)
      for (const path of below(unassigned)) {
        const [itsPage, itsTag, name] = path.split('/')
        // A game that has changed both its page and its key looks like another game, so its scores wait for a week.
        const isAbandoned = () => Date.parse(parse(localStorage.getItem(unassigned + path)?.split('\n')[1] ?? '')?.at) < Date.now() - WEEK_MS
        if (itsPage === page || (keyTag && itsTag && (itsTag === keyTag || (!project && isAbandoned())))) adopt(unassigned + path, name)
      }
    },
  }
}

/** @param {string} user @param {import('./laurel.js').TokenOptions} options */
export async function playerToken(user, { project, secret, keyId, seconds = 3600, leaderboards, issuer, audience }) {
  const key = fromBase64(secret ?? '')
  if (key.length < 32) throw new TypeError('secret must be at least 32 bytes, in base64')
  /** @param {Uint8Array} bytes */
  const part = bytes => base64(bytes).replace(/=/g, '').replace(/\+/g, '-').replace(/\//g, '_')
  const claims = { sub: user, prj: project, exp: Math.floor(Date.now() / 1000 + seconds), lb: leaderboards, iss: issuer, aud: audience }
  const signed = [{ alg: 'HS256', kid: keyId }, claims].map(json => part(utf8(JSON.stringify(json)))).join('.')
  return `${signed}.${part(new Uint8Array(await hmac(key, signed)))}`
}

/** @param {string} token @returns {string | undefined} */
function projectOf(token) {
  try {
    const { prj, iss } = JSON.parse(new TextDecoder().decode(fromBase64(token.split('.')[1])))
    return prj ?? iss
  } catch {
    return undefined
  }
}

/** @param {Fields} login */
function proofOf(login) {
  const name = ['transferCode', 'idToken', 'steamTicket'].find(name => typeof login[name] === 'string')
  // An empty proof would create a guest.
  if (!name) throw new TypeError('A login needs transferCode, idToken or steamTicket')
  return { [snakeCase(name)]: login[name] }
}

/** @param {string} leaderboard @param {string | null} user @param {Scores} score @param {Details} details */
function submission(leaderboard, user, score, { at, metadata, dimensions, build, attachment }) {
  const scores = [score].flat().map(String)
  return { leaderboard, user, scores, at: at?.toISOString(), metadata, dimensions, build, attachment: attachment && base64(attachment) }
}

/** @param {Laurel} laurel @param {unknown} body @param {RequestOptions} options */
async function send(laurel, body, options) {
  return placeOf(await laurel.request('POST', '/v1/scores/update', body, options))
}

/** @param {Response} [response] @returns {never} */
function badAnswer(response) {
  throw new LaurelError('bad_answer', "The answer isn't from Laurel.", response)
}

/** @param {Response} response @param {string} text */
function answerOf(response, text) {
  const type = response.headers.get('Content-Type') ?? ''
  if (response.status === 204) return null
  if (response.ok && /ndjson|csv/.test(type)) return text
  const json = parse(text)
  if (response.ok && json) return json
  if (type.includes('problem+json') && json?.code) throw new LaurelError(json.code, json.detail, response, json.errors)
  return badAnswer(response)
}

/** @param {any} json @returns {any} */
function convert(json) {
  if (!json || typeof json !== 'object') return json
  for (const name of ['score', 'previous_score']) {
    if (!(name in json || `${name}s` in json)) continue
    const texts = json[`${name}_strings`] ?? [json[`${name}_string`]]
    json[`${name}s`] = [json[`${name}s`] ?? json[name] ?? []].flat()
      .map((value, index) => (!Number.isSafeInteger(value) && /^-?\d+$/.test(texts[index]) ? BigInt(texts[index]) : Number(value)))
    json[name] = json[`${name}s`][0] ?? null
  }
  return camelCase(json, convert)
}

/** @param {any} json @param {(value: any) => any} inner @returns {any} */
function camelCase(json, inner = camelCase) {
  if (Array.isArray(json)) return json.map(value => inner(value))
  if (!json || typeof json !== 'object') return json
  return Object.fromEntries(Object.entries(json).map(([name, value]) =>
    [name.replace(/_(.)/g, (_, letter) => letter.toUpperCase()), VERBATIM.includes(name) ? value : inner(value)]))
}

/** @param {string} text */
function parse(text) {
  try {
    return JSON.parse(text)
  } catch {
    return null
  }
}

/** @param {string} secret @param {string} body */
async function sign(secret, body) {
  const [time, nonce] = [Math.floor(Date.now() / 1000), randomKey()]
  return `t=${time},n=${nonce},v1=${hex(await hmac(utf8(secret), `${time}.${nonce}.${body}`))}`
}

/** @param {BufferSource} secret @param {string} text */
async function hmac(secret, text) {
  const key = await crypto.subtle.importKey('raw', secret, { name: 'HMAC', hash: 'SHA-256' }, false, ['sign'])
  return crypto.subtle.sign('HMAC', key, utf8(text))
}

/** @param {ArrayBuffer | ArrayBufferView} data */
function base64(data) {
  const view = data instanceof ArrayBuffer ? new DataView(data) : data
  if (!ArrayBuffer.isView(view)) throw new TypeError('attachment must be an ArrayBuffer or a typed array')
  const bytes = new Uint8Array(view.buffer, view.byteOffset, view.byteLength)
  let text = ''
  for (let start = 0; start < bytes.length; start += 8192) text += String.fromCharCode(...bytes.subarray(start, start + 8192))
  return btoa(text)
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
const isPassing = error => [0, 429, 502, 503, 504].includes(error.status)
/** @param {LaurelError} error */
const isFinal = ({ status, code, isFromSignIn }) =>
  !isFromSignIn && status >= 400 && status < 500 && status !== 401 && status !== 429 && !WAITING.includes(code)
/** @param {LaurelError} error */
const nullIfAbsent = error => (['unknown_user', 'attachment_not_found'].includes(error.code) ? null : Promise.reject(error))
/** @param {Fields} json */
const placeOf = json => (json?.windows ? { replayed: false, ...convert(json) } : badAnswer())
/** @param {string} name */
const snakeCase = name => name.replace(/[A-Z]/g, '_$&').toLowerCase()
/** @param {Fields} query */
const search = query => new URLSearchParams(Object.entries(query).flatMap(([name, value]) => (value == null ? [] : [[snakeCase(name), value]])))
/** @param {string} text */
const utf8 = text => new TextEncoder().encode(text)
/** @param {string} text */
const fromBase64 = text => Uint8Array.from(atob(text.replace(/-/g, '+').replace(/_/g, '/')), letter => letter.charCodeAt(0))
// A day if the clock was set back.
/** @param {number} time */
const ageOf = time => String(time > Date.now() ? 86_400 : Math.ceil((Date.now() - time) / 1000))
// URLs would drop "." and "..".
/** @param {string} name */
const segment = name => encodeURIComponent(name).replace(/^\.(?=\.?$)/, '%1A2e')
/** @param {ArrayBuffer} bytes */
const hex = bytes => Array.from(new Uint8Array(bytes), byte => byte.toString(16).padStart(2, '0')).join('')
const randomKey = () => hex(crypto.getRandomValues(new Uint8Array(16)).buffer)
