import type { RecordedRun, RunVerdict } from './runs.js'

/**
 * Returns a request handler for a webhook that subscribes to `run.pending`. It authenticates each request with the webhook's
 * `secret`, and responds with the verdict of `check`. Without a valid secret, all requests fail.
 */
export function verifier(secret: string | undefined, check: Check): Verifier

/** If it throws or returns anything else, the error is logged and Laurel sends the run again. */
export type Check = (run: PendingRun) => CheckResult | Promise<CheckResult>

/** `retry` keeps the run pending, for example while its build is unknown. The player can read a verdict's reason, which is cut to 500 bytes. */
export type CheckResult = RunVerdict | 'retry' | { verdict: RunVerdict | 'retry'; reason?: string }

export interface PendingRun extends RecordedRun {
  /** The recording. Empty if the score had no attachment. */
  attachment: Uint8Array
}

export interface Verifier {
  /** Node's `http`, Express, Vercel's Node functions, Firebase and Cloud Run functions. */
  (request: NodeRequest, response: NodeResponse): Promise<void>
  /** AWS Lambda, behind a function URL or API Gateway. */
  (event: LambdaEvent): Promise<{ statusCode: number; headers: Record<string, string>; body: string }>
  /** Cloudflare Workers, Vercel and other hosts with Fetch handlers. */
  (request: Request): Promise<Response>
}

export interface LambdaEvent {
  headers?: Record<string, string | undefined> | null
  body?: string | null
  isBase64Encoded?: boolean
}

export interface NodeRequest {
  headers: Record<string, string | string[] | undefined>
  on(name: string, listener: (...values: any[]) => void): unknown
}

export interface NodeResponse {
  writeHead(status: number, headers: Record<string, string>): { end(body: string): unknown }
}
