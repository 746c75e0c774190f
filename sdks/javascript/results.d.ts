import { Laurel as CoreLaurel, Leaderboard as CoreLeaderboard, Options, Score } from './laurel.js'

export * from './laurel.js'

export class Laurel<Given extends Options = Options> extends CoreLaurel<Given> {
  leaderboard(id: string): Leaderboard
  /** Everything that the project stores about a user, as the server wrote it. Needs the `admin` scope. */
  exportUser(user: string, options?: Abortable): Promise<Record<string, any>>
}

export interface Leaderboard extends CoreLeaderboard, ResultCalls {}

/** `rewards` and `claim` also work with a player token. The others need the `admin` scope. */
export interface ResultCalls {
  /** A season's state and a page of its places. */
  result(query: SeasonQuery): Promise<SeasonResult & Paged & { places: Placing[] }>
  /** Settles a held result, which allows claims. */
  confirm(season: SeasonName): Promise<SeasonResult>
  /** A page of a season's winners. They can claim once it is `final`. */
  rewards(query: SeasonQuery): Promise<Paged & { season: string | null; final: boolean; winners: Winner[] }>
  /** Succeeds for one idempotency key. Any other fails with `already_claimed`. */
  claim(user: string, options: ClaimOptions): Promise<Winner>
  /** Replaces a claim with the better reward that the user's place has earned since. */
  upgrade(user: string, options: ClaimOptions): Promise<Winner & { replaces: Award }>
  /** A user's submitted scores, newest first. */
  scores(user: string, query?: Paging): Promise<Paged & { scores: RecordedScore[] }>
  strikes(query?: Paging & { user?: string }): Promise<Paged & { strikes: RecordedScore[] }>
  /** Takes a score out of every ranking. */
  strike(scoreId: string, options?: StrikeOptions): Promise<StrikeOutcome>
  /** Undoes a strike. */
  restore(scoreId: string, options?: StrikeOptions): Promise<StrikeOutcome>
}

export interface Abortable {
  signal?: AbortSignal
}

export interface Paging extends Abortable {
  /** 1 to 1000. Default 100. */
  limit?: number
  cursor?: string
}

export interface Paged {
  /** The `cursor` of the next page, or null on the last one. */
  nextCursor: string | null
}

export interface SeasonQuery extends Paging {
  window: string
  /** Default `previous`. */
  season?: string
  /** Returns only this user. */
  user?: string
}

export interface SeasonName extends Abortable {
  window: string
  /** An ID such as `2026-W47`, not `previous`. */
  season: string
}

export interface ClaimOptions extends SeasonName {
  /** The idempotency key, by default a random one. Store your own first, so that you can retry after a crash. */
  key?: string
}

export interface SeasonResult {
  window: string
  season: string | null
  state: 'open' | 'held' | 'settled'
  closedAt: string | null
  settledAt: string | null
  settledBy: 'closing' | 'reviews' | 'moderator' | null
  openReviews: number
  players: number
  /** This window's seasons whose claims are held. */
  heldSeasons: string[]
  /** The `rewards`, `leagues` and `hold_claims` that apply, as in a definition. */
  rules: Record<string, unknown>
}

export interface Scored {
  /** The first of `scores`. */
  score: Score
  scores: Score[]
}

export interface Placing extends Scored {
  /** Within the cohort, if there is one. */
  rank: number
  user: string
  cohort: number | null
  league: string | null
  nextLeague: string | null
  /** What the place earns now, which can differ from what was `claimed`. */
  reward: string | null
  prize: Record<string, unknown> | null
  claimed: Award | null
  upgradable: boolean
}

export interface Award {
  reward: string
  rank: number
  prize: Record<string, unknown> | null
  claimedAt: string | null
}

export interface Winner extends Award {
  user: string
}

export interface RecordedScore extends Scored {
  id: string
  user: string
  reachedAt: string
  receivedAt: string
  metadata?: Record<string, unknown>
  build?: string
  operator?: string
  runDimensions?: Record<string, string>
  struck: boolean
  struckAt: string | null
}

export interface StrikeOptions extends Abortable {
  /** The score's user. Needed to find an old score. */
  user?: string
  /** Proceeds even if the history lacks some of the user's scores. */
  force?: boolean
  /** Returns the outcome without changing anything. */
  dryRun?: boolean
}

export interface StrikeOutcome extends RecordedScore {
  changed: boolean
  /** If false, `warnings` says what the history lacked. */
  exact: boolean
  warnings: { code: string; message: string }[]
  /** The user's entries that changed. */
  rankings: { window: string | null; season: string | null; dimension: string | null; before: Scored | null; after: Scored | null }[]
}
