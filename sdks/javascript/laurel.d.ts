/** Whole numbers beyond ±2^53 are `bigint`, in both directions. */
export type Score = number | bigint
/** One score, or one for each column. */
export type Scores = Score | Score[]

export interface Options {
  /** Such as `https://scores.example`, without `/v1`. */
  url: string
  /** An API key, for servers. */
  key?: string
  /** The project's ID. Needed for tokens without a `prj` claim, and with `publishableKey` in a browser. */
  project?: string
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
  /** The pause between polls of a live board that gets no stream. Default 10,000. */
  pollMs?: number
  fetch?: typeof fetch
}

export interface RequestOptions extends Pick<Options, 'tries' | 'timeoutMs' | 'deadlineMs'> {
  /** The idempotency key, which also allows retries. Scores get a random one by default. */
  key?: string
  /** When a request with this key was first sent, as by `Date.now()`. */
  sentAt?: number
  headers?: Record<string, string>
  signal?: AbortSignal
}

export class Laurel<Given extends Options = Options> {
  constructor(options: Given)
  readonly queue: Given extends { queue: QueueOptions } ? Queue : Queue | undefined
  leaderboard(id: string): Leaderboard
  /** Calls any route. A string is sent as it is. Returns JSON as the server wrote it, the text of an export, or null. */
  request(method: string, path: string, body?: unknown, options?: RequestOptions): Promise<any>
  /** Follows any live route. Events are named `page`, `me` or `overtaken`. Returns a function that stops. */
  events(path: string, onEvent: (name: string, data: any) => void, onError?: OnError, onWaiting?: OnError): () => void
  /** Ends requests, live boards and the queue's work. Queued scores stay in their store. */
  close(): void
}

export type OnError = (error: Error) => void

export interface Leaderboard {
  readonly id: string
  /** Resolves when the score is durable. */
  submit(user: string, score: Scores, details?: Details & RequestOptions): Promise<Place>
  top(query?: Omit<Query, 'radius'>): Promise<Page>
  around(user: string, query?: Ranking & Pick<Query, 'radius'>): Promise<Page>
  /** Null if the user has no entry. */
  rank(user: string, query?: Ranking): Promise<(Entry & Pick<Page, 'ranking'> & { total: number; percentile: number }) | null>
  /** Up to 500 users, in the given order, or with `sorted` in that of their ranks. */
  ranks(users: string[], query?: Ranking & { sorted?: boolean }): Promise<{ entries: Entry[]; notFound: string[]; total: number }>
  /**
   * Calls `onPage` at once and after changes, from the client's one stream or by polling. Returns a function that stops.
   * An error that ends it goes to `onError`, or else becomes an unhandled rejection.
   * If polling fails too, the reason goes to `onWaiting`, by default `console.warn`.
   */
  live(query: LiveQuery, onPage: (page: Page) => void, onError?: OnError, onWaiting?: OnError): () => void
}

export interface Details {
  /** When the score was reached. By default now. */
  at?: Date
  /** At most 1 KiB as JSON. */
  metadata?: Record<string, unknown>
  dimensions?: Record<string, string>
  /** The version of the game, which a leaderboard can refuse. */
  build?: string
  /** The ticket from `startRun`. */
  run?: string
  /** Enters the score although `at` is before its level's last clear. Needs the `admin` scope. */
  despiteClear?: boolean
}

/** Which ranking to read. By default the all-time one. */
export interface Ranking {
  window?: string
  /** Such as `2026-W47` or `previous`. */
  season?: string
  /**
   * `main`, `scores` (the default), `standings`, `clans`, `cohort`, or a dimension's value such as `track:alps` or `country:NO`.
   * In the standings, `scores` are a total, which can have a fraction, and a number of levels.
   */
  ranking?: string
  /** The older spelling of `ranking: 'track:alps'`. Don't pass both. */
  dimension?: string
  /** The older spelling of `ranking: 'standings'`. Don't pass both. */
  standings?: boolean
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

/** Players choose these, so escape them in HTML. */
export interface ProfileFields {
  /** Two letters, such as `NO`. */
  country?: string
  /** An ID that the game maps to a picture. */
  avatar?: string
  tag?: string
  /** Other players then see an alias as `user`, and the name "Anonymous". */
  anonymous?: boolean
}

export interface Entry extends ProfileFields {
  rank: number
  /** The rank among friends, in a circle, or among the users of `ranks` with `sorted`. */
  relativeRank?: number
  /** In a ranking of clans, the clan's name. */
  user: string
  /** Only a clan has it. */
  members?: number
  name?: string
  /** Such as `1:23.456`, if a column has a format or unit. */
  display?: string
  attachmentBytes?: number
  /** The seed with which the attachment was played. Absent while the recording is withheld. */
  seed?: string
  /** The build with which it was played, on a leaderboard with `runs`. */
  build?: string
  /** The first of `scores`. */
  score: Score
  scores: Score[]
  updatedAt: string | null
  metadata?: Record<string, unknown> | null
}

export interface Page {
  /** The name that the query's `ranking` stands for, such as `cohort:3` for `main`. Absent without that option, and among friends. */
  ranking?: string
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
  /** False if the entry was as good or better, or if the score is pending. */
  accepted: boolean
  /** The score waits for a verdict. `score` is then the submitted one, and all ranks are those that it would get. */
  pending?: boolean
  /** The ID of the pending run. */
  run?: string
  /** Whether an earlier try had entered the score. */
  replayed: boolean
  /** The error code if `metadata.name` wasn't stored as the player's name. */
  nameError?: string
  rank: number | null
  previousRank: number | null
  score: Score
  scores: Score[]
  previousScore: Score | null
  previousScores: Score[]
  windows: WindowPlace[]
  /** The outcome on each level that the score names. The other fields are about all levels mixed. */
  levels: LevelPlace[]
}

export interface LevelPlace extends Omit<Place, 'replayed' | 'nameError' | 'levels' | 'pending' | 'run'> {
  dimension: string
  value: string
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

export interface LiveQuery extends Omit<Query, 'cursor' | 'signal'> {
  /** Shows this many rows on each side of the player, instead of the top. The page is empty while they have no entry. */
  radius?: number
  /** Ranks only the player and those they follow, by default up to 100. */
  friends?: boolean
  /** Ranks only this circle's members. With an API key, pass a member as `user`, or the board can't poll. */
  circle?: string
  /** Called when someone passes the player. Only the stream reports it, not a poll. */
  onOvertaken?: (event: { leaderboard: string, rank: number, previousRank: number }) => void
}

/** A score stays in the queue until its handler has returned, so a handler may see it again after a crash. */
export interface QueueOptions {
  store: Store
  /** The score wasn't entered, and won't be. */
  onRefused(item: Queued, error: LaurelError): unknown
  /** The score was sent, and the server can no longer tell whether it arrived. Only for sums and counts. By default `onRefused` gets it. */
  onUncertain?(item: Queued): unknown
  onSent?(item: Queued, place: Place): unknown
  /** Why scores have to wait. */
  onWaiting?(error: Error): void
  /** If false, only `flush` sends. */
  automatic?: boolean
}

export interface Queue {
  readonly count: number
  /** Stores a score and returns its key. It is sent in the background. */
  submit(leaderboard: string, user: string, score: Scores, details?: Details): string
  /** Sends now. Resolves when the queue is empty, or rejects with the reason why it isn't. */
  flush(): Promise<void>
}

export interface Queued {
  key: string
  /** The body of the request; null if the record is damaged. */
  submission: ({ leaderboard: string; user: string; scores: string[]; at: string | null; attachment?: string; despite_clear?: boolean }
    & Omit<Details, 'at' | 'despiteClear'>) | null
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

/** One player's records in `localStorage`, separate for each server and project. Where that is blocked, they stay in memory. */
export function browserStore(player: string): Store & { readonly isPersistent: boolean }
