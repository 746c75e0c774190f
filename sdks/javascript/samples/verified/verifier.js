// Replays each run that Laurel sends. To serve it: http.createServer(verifier('whsec_…')).listen(9000)
import * as laurel from '../../node.js' // In your project: 'laurel-client/verifier'.
import { BUILD, replay } from './glide.js'

// The rules of each build, and of scores that name none. When they change, keep a copy of the old ones here.
const RULES = new Map([[undefined, replay], [BUILD, replay]])

/** @param {string} secret */
export const verifier = secret => laurel.verifier(secret, ({ build, seed, score, attachment }) => {
  const replay = RULES.get(build)
  // The game was released before this verifier. Its runs wait for the next one.
  if (!replay) return 'retry'
  // The seed comes from the ticket, so the player can't choose it.
  if (seed && replay(seed, attachment) === score) return 'accept'
  return { verdict: 'reject', reason: 'The recording doesn’t lead to this score.' }
})
