import type { Laurel } from './social.js'

/**
 * Shows a live ranking in a `<laurel-board>`, as the client's player sees it. Call it again after a sign-in or sign-out.
 * With a client from runs.js, it also shows the player's pending score.
 * It follows the attributes `leaderboard`, `ranking` (by default `main`), `level`, `tab`, `window`, `season`, `rows`, `circle` and `user`.
 */
export function showBoard(element: Element, laurel: Pick<Laurel, 'user' | 'leaderboard'>): void
