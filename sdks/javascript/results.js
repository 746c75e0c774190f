// The client with results, claims, strikes and exports. A separate module keeps laurel.js small for games that only show rankings.
import * as core from './laurel.js'

export { LaurelError, browserStore } from './laurel.js'

/** @typedef {import('./results.js').ClaimOptions} ClaimOptions */

// Left out of the public types.
const { convert, segment, randomKey } = /** @type {any} */ (core)

export class Laurel extends core.Laurel {
  /** @param {string} id @returns {import('./results.js').Leaderboard} */
  leaderboard(id) {
    /** @type {(method: string, route: string, options?: Record<string, any>) => Promise<any>} */
    const call = (method, route, { signal, key, dryRun, ...query } = {}) => {
      const pairs = Object.entries({ ...query, dry_run: dryRun }).filter(([, value]) => value != null)
      return this.request(method, `/v1/leaderboards/${segment(id)}/${route}?${new URLSearchParams(pairs)}`, undefined, { signal, key })
    }
    /** @type {(action: string) => (user: string, options: ClaimOptions) => Promise<any>} */
    const pay = action => (user, options) =>
      call('POST', `rewards/${segment(user)}/${action}`, { ...options, key: options.key ?? randomKey() }).then(read)
    /** @type {import('./results.js').ResultCalls} */
    const calls = {
      result: query => call('GET', 'result', query).then(page('places')),
      confirm: season => call('POST', 'result/confirm', season).then(read),
      rewards: query => call('GET', 'rewards', query).then(page('winners')),
      claim: pay('claim'),
      upgrade: pay('upgrade'),
      scores: (user, query) => call('GET', `scores/${segment(user)}`, query).then(page('scores')),
      strikes: query => call('GET', 'strikes', query).then(page('strikes')),
      strike: (score, options) => call('PUT', `strikes/${segment(score)}`, options).then(read),
      restore: (score, options) => call('DELETE', `strikes/${segment(score)}`, options).then(read),
    }
    return Object.assign(super.leaderboard(id), calls)
  }

  /** @param {string} user @param {{signal?: AbortSignal}} [options] */
  exportUser(user, options) {
    return this.request('GET', `/v1/users/${segment(user)}/export`, undefined, options)
  }
}

/** @type {(list: string) => (json: any) => any} */
const page = list => ({ [list]: items, next, ...rest }) => ({ ...read(rest), [list]: items.map(read), nextCursor: next })

/**
 * Converts names and scores, except in the fields that hold the game's own data.
 * @param {any} json @returns {any}
 */
function read({ prize, rules, run_dimensions: runDimensions, claimed, replaces, ...rest }) {
  const kept = { prize, rules, runDimensions, claimed: claimed && read(claimed), replaces: replaces && read(replaces) }
  return { ...convert(rest), ...Object.fromEntries(Object.entries(kept).filter(([, value]) => value !== undefined)) }
}
