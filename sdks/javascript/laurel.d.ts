/** Whole numbers beyond ±2^53 are `bigint`, in both directions. */
export type Score = number | bigint
/** One score, or one for each column. */
export type Scores = Score | Score[]

export interface Options {
  /** Such as `https://scores.example`, without `/v1`. */
  url: string
  /** An API key, for servers. */
  key?: string
  /** A key that is safe in a game: it only reads rankings and allows `signIn`. */
  publishableKey?: string
  /** The project's ID. Needed for tokens without a `prj` claim, and with `publishableKey` in a browser. */
  project?: string
  /** Keeps the signed-in player. Default: `localStorage` in a browser, otherwise the queue's store. */
  store?: Store
  /** Fetches a player's token: for the first request, and whenever the server refuses the last one. */
  token?: () => string | Promise<string>
  /** The project's submit secret, if it wants scores signed. */
  secret?: string
  queue?: QueueOptions
  /** Default 3. */
  tries?: number
  /** The longest pause before the first retry, doubled for each further one. Default 200. */
  delayMs?: number
  /** For each try. Default 10,000. */
  timeoutMs?: number
  /** For all tries together. Default 30,000. */
  deadlineMs?: number
  fetch?: typeof fetch
}

export interface RequestOptions {
  /** The idempotency key, which also allows retries. Scores get a random one by default. */
  key?: string
  /** When a request with this key was first sent, as by `Date.now()`. */
  sentAt?: number
  /** Overrides the client's `tries`. */
  tries?: number
  headers?: Record<string, string>
  signal?: AbortSignal
}

export class Laurel<Given extends Options = Options> {
  constructor(options: Given)
  readonly queue: Given extends { queue: QueueOptions } ? Queue : Queue | undefined
  /** The signed-in player's ID, also offline. It is the default `user` of the calls below. */
  readonly user: string | null
  /** Without a login, resumes the stored player (also offline) or creates a guest. A login replaces the stored player. */
  signIn(login?: Login): Promise<Player>
  /** Forgets the player. A guest without a linked account or a second device is lost. */
  signOut(): void
  /** Lets the guest sign in with this account from now on. */
  link(login: AccountLogin): Promise<void>
  /** A single-use code that signs the guest in on another device. `expiresIn` is in seconds. */
  transferCode(): Promise<{ code: string; expiresIn: number }>
  profile(user?: string): Promise<Player>
  setName(name: string | null, user?: string): Promise<Player>
  /** Clears the player's own name. For another user it needs the admin scope, and blocks that name for them. */
  resetName(user?: string): Promise<void>
  /** Players whose names start with `prefix`. */
  findPlayers(prefix: string, query?: Abortable & { limit?: number }): Promise<Player[]>
  /** Everything that the project stores about a user, as the server wrote it. Other users need the `admin` scope. */
  exportUser(user?: string, options?: Abortable): Promise<Record<string, any>>
  /** Erases a user on the server, and their session and queued scores here. Other users need the `admin` scope. */
  eraseUser(user?: string): Promise<void>
  /** Up to 1000 scores, each of which succeeds or fails independently. */
  submitBatch(updates: Update[], options?: RequestOptions): Promise<(Place | LaurelError)[]>
  /** Up to 100 scores, all or none. */
  submitAtomic(updates: Update[], options?: RequestOptions): Promise<Place[]>
  leaderboard(id: string): Leaderboard
  /** Calls any route. A string is sent as it is. Returns JSON as the server wrote it, the text of an export, or null. */
  request(method: string, path: string, body?: unknown, options?: RequestOptions): Promise<any>
  /** Follows any live route. Events are named `page`, `me` or `overtaken`. Returns a function that stops. */
  events(path: string, onEvent: (name: string, data: any) => void, onError?: OnError, onWaiting?: OnError): () => void
  /** Ends requests, live boards and the queue's work. Queued scores stay in their store. */
  close(): void
}

export type OnError = (error: Error) => void

export interface Player {
  user: string
  name: string | null
}

export type AccountLogin = { idToken: string } | { steamTicket: string }
export type Login = AccountLogin | { transferCode: string }

/** Signs an HS256 player token. For servers only. */
export function playerToken(user: string, options: TokenOptions): Promise<string>

export interface TokenOptions {
  project: string
  /** The signing key's `material`, in base64. */
  secret: string
  keyId?: string
  /** The lifetime. Default 3600. */
  seconds?: number
  /** Restricts the token to these IDs, which may end in `*`. */
  leaderboards?: string[]
  issuer?: string
  audience?: string
}

export interface Update extends Omit<Details, 'attachment'> {
  leaderboard: string
  user: string
  score: Scores
}

export interface Leaderboard extends StatisticsCalls, ContestCalls, ResultCalls {
  readonly id: string
  describe(options?: Abortable): Promise<Definition>
  /** Null if the user has no entry, or the entry has no attachment. */
  attachment(user: string, query?: Omit<Selection, 'maxAgeMs'>): Promise<Uint8Array | null>
  /** Resolves when the score is durable. */
  submit(user: string, score: Scores, details?: Details & RequestOptions): Promise<Place>
  top(query?: Omit<Query, 'radius'>): Promise<Page>
  around(user: string, query?: Ranking & Pick<Query, 'radius'>): Promise<Page>
  /** Null if the user has no entry. */
  rank(user: string, query?: Ranking): Promise<(Entry & { total: number; percentile: number }) | null>
  /** Up to 500 users, in the given order, or with `sorted` in that of their ranks. */
  ranks(users: string[], query?: Ranking & { sorted?: boolean }): Promise<{ entries: Entry[]; notFound: string[]; total: number }>
  /**
   * Calls `onPage` at once and after changes, and reconnects by itself. Returns a function that stops.
   * An error that ends it goes to `onError`, or else becomes an unhandled rejection.
   * The reason for each reconnection goes to `onWaiting`, by default `console.warn`.
   */
  live(query: Omit<Query, 'radius' | 'cursor' | 'signal'>, onPage: (page: Page) => void, onError?: OnError, onWaiting?: OnError): () => void
}

export interface Details {
  /** When the score was reached. By default now. */
  at?: Date
  /** At most 1 KiB as JSON. */
  metadata?: Record<string, unknown>
  dimensions?: Record<string, string>
  /** The version of the game, which a leaderboard can refuse. */
  build?: string
  /** Up to 1 MiB, such as a ghost. Kept with the entries that this score sets. */
  attachment?: ArrayBuffer | ArrayBufferView
}

/** Which ranking to read. By default the all-time one. */
export interface Ranking {
  window?: string
  /** Such as `2026-W47` or `previous`. */
  season?: string
  /** Such as `country:NO`. */
  dimension?: string
  /** Whether entries carry their metadata. */
  metadata?: boolean
  /** How old the answer may be. */
  maxAgeMs?: number
  signal?: AbortSignal
}

export interface Query extends Ranking {
  /** 1 to 1000, or to 100 if live. Default 10. */
  limit?: number
  fromRank?: number
  cursor?: string
  /** Whose entry is `me`. */
  user?: string
  /** Rows on each side. Default 5. */
  radius?: number
}

export interface Entry {
  rank: number
  /** The rank among the given users. Only `ranks` with `sorted` gives it. */
  relativeRank?: number
  user: string
  name?: string
  /** Such as `1:23.456`, if a column has a format or unit. */
  display?: string
  attachmentBytes?: number
  /** The first of `scores`. */
  score: Score
  scores: Score[]
  updatedAt: string | null
  metadata?: Record<string, unknown> | null
}

export interface Page {
  entries: Entry[]
  me: Entry | null
  total: number
  season: string | null
  nextReset: string | null
  /** Null after the last page. */
  next(): Promise<Page | null>
  prev(): Promise<Page | null>
}

/** The user's entry after a submission. */
export interface Place {
  /** False if the entry was as good or better. */
  accepted: boolean
  /** Whether an earlier try had entered the score. */
  replayed: boolean
  rank: number | null
  previousRank: number | null
  score: Score
  scores: Score[]
  previousScore: Score | null
  previousScores: Score[]
  windows: WindowPlace[]
}

export interface WindowPlace {
  window: string
  season: string
  accepted: boolean
  /** The season had ended. */
  late?: boolean
  rank: number | null
  previousRank: number | null
  scores?: Score[]
}

export interface FieldError {
  field: string
  code: string
  message: string
}

export class LaurelError extends Error {
  private constructor()
  /** One of docs/reference/errors.md, or `network`, `timeout`, `no_token`, `not_signed_in`, `bad_answer`, `queue_full`. */
  readonly code: string
  /** 0 without an answer. */
  readonly status: number
  readonly detail: string
  /** What is wrong with single fields of the request. Often empty. */
  readonly errors: FieldError[]
  readonly requestId: string | null
  /** In seconds. */
  readonly retryAfter: number | null
  /** Of a submission or claim: with this `key` it can be sent again. */
  readonly idempotencyKey?: string
}

/** A score stays in the queue until its handler has returned, so a handler may see it again after a crash. */
export interface QueueOptions {
  store: Store
  /** The score wasn't entered, and won't be. */
  onRefused(item: Queued, error: LaurelError): unknown
  /** The score was sent, and the server can no longer tell whether it arrived. */
  onUncertain(item: Queued): unknown
  onSent?(item: Queued, place: Place): unknown
  /** Why scores have to wait. */
  onWaiting?(error: Error): void
  /** If false, only `flush` sends. */
  automatic?: boolean
}

export interface Queue {
  readonly count: number
  /** Stores a score and returns its key. It is sent in the background. A null user is the signed-in player, or a new guest. */
  submit(leaderboard: string, user: string | null, score: Scores, details?: Details): string
  /** Sends now. Resolves when the queue is empty, or rejects with the reason why it isn't. */
  flush(): Promise<void>
}

export interface Queued {
  key: string
  /** The body of the request; null if the record is damaged. */
  submission: ({ leaderboard: string; user: string; scores: string[]; at: string | null; attachment?: string }
    & Omit<Details, 'at' | 'attachment'>) | null
}

/** Named texts. `write` replaces one as a whole, and returns when it is stored. */
export interface Store {
  names(): string[]
  read(name: string): string | null
  write(name: string, text: string): void
  remove(name: string): void
  /** Lets a store that several games share keep them apart. Called again when a token names the project. */
  setProject?(server: string, project?: string, keyTag?: string): void
}

/** One player's records in `localStorage`, separate for each server and project. */
export function browserStore(player: string): Store

export interface Definition {
  id: string
  title?: string
  columns: { name: string; type: 'integer' | 'decimal'; order: 'asc' | 'desc'; operator: string; format?: string; unit?: string }[]
  windows: { name: string }[]
  entryCount: number
  [field: string]: unknown
}

export type Selection = Omit<Ranking, 'metadata'>
export type Totals = Pick<Page, 'total' | 'season' | 'nextReset'>

/** Inclusive bounds on the first column. */
export interface Bounds {
  minScore?: Score
  maxScore?: Score
}

export interface StatisticsCalls {
  /** The rank that a new user would have with this score. */
  place(score: Scores, query?: Ranking & Pick<Query, 'radius'>): Promise<ScorePlace>
  /** `count` covers all pages. */
  range(query?: Ranking & Bounds & Pick<Query, 'limit' | 'cursor'>): Promise<Totals & Paged & { entries: Entry[]; count: number }>
  /** Each bucket starts at its score. */
  histogram(query?: Selection & Bounds & { buckets?: number }): Promise<Totals & { buckets: (Scored & { count: number })[] }>
  tiers(query: Selection & { user?: string } & ({ ranks: number[] } | { percents: number[] } | { scores: Score[] })): Promise<Tiers>
  /** The scores that reach the top 1%, 5%, 10% and so on. */
  distribution(query?: Selection): Promise<Totals & { marks: (Scored & { percent: number; rank: number })[] }>
}

export interface ScorePlace extends Totals {
  rank: number
  percentile: number
  better: number
  equal: number
  above: Entry[]
  below: Entry[]
}

export interface Tiers extends Totals {
  tiers: { tier: number; count: number; last: Entry | null }[]
  me?: (Entry & { tier: number; toNextTier: (Partial<Scored> & { places: number }) | null }) | null
}

export interface ContestCalls {
  /** Newest first. */
  seasons(query?: Paging & { window?: string }): Promise<Paged & { seasons: (Season & { entries: number; final: boolean })[] }>
  /** Upcoming seasons, soonest first. */
  resets(query?: Abortable & { window?: string; limit?: number }): Promise<{ seasons: Season[] }>
  /** The current season. `me` is about `user`, by default the token's player. */
  tournament(query?: Abortable & { user?: string }): Promise<Tournament>
  join(user: string, options?: Abortable & { match?: string }): Promise<Required<Tournament>>
  groups(query?: GroupQuery): Promise<GroupTotals & { groups: Group[] }>
  /** A group's rank and a page of its members. */
  group(group: string, query?: GroupQuery): Promise<GroupTotals & Group & { contributions: (Entry & { counts: boolean })[] }>
  joinGroup(user: string, group: string, options?: Pick<GroupQuery, 'by' | 'signal'>): Promise<void>
  leaveGroup(user: string, options?: Pick<GroupQuery, 'by' | 'signal'>): Promise<void>
}

export interface Season {
  window: string
  season: string
  begin: string
  end: string | null
}

export interface Tournament extends Omit<Season, 'end'> {
  joinUntil: string
  playUntil: string
  players: number
  cohorts: number
  /** `attemptsLeft` is null if attempts are unlimited. */
  me?: { joinedAt: string | null; league: string | null; cohort: number | null; attemptsUsed: number; attemptsLeft: number | null }
}

export interface GroupQuery extends Pick<Query, 'window' | 'season' | 'limit' | 'fromRank' | 'signal'> {
  /** The dimension. Default: the first in the definition's `groups`. */
  by?: string
}

export interface GroupTotals {
  by: string
  total: number
  season: string | null
}

export interface Group extends Scored {
  rank: number
  group: string
  members: number
}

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
  name?: string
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
  name?: string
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
