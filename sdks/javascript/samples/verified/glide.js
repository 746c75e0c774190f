// The rules of Glide. The browser and the verifier both run this file.
// It uses only integers, and no clock or Math.random, so the same seed and inputs give the same score everywhere.

// Change it whenever the rules change.
export const BUILD = '1'
export const TICKS_PER_SECOND = 60, TICKS_MAX = 60 * TICKS_PER_SECOND
export const HEIGHT = 4000, LEAF_RADIUS = 110, HEDGE_RADIUS = 260
const SPEED = 30, SPACING = 2700, BERRY_REACH = 260

export class Glide {
  x = 0
  y = HEIGHT / 2
  fall = -40
  score = 0
  isOver = false

  /** @param {string} seed 32 hex digits */
  constructor(seed) {
    let state = [...seed].reduce((hash, digit) => Math.imul(hash, 31) + parseInt(digit, 16) | 0, 0)
    /** @param {number} count */
    const random = count => ((state = Math.imul(state, 1664525) + 1013904223 | 0) >>> 8) % count
    this.hedges = Array.from({ length: TICKS_MAX * SPEED / SPACING - 2 }, (_, index) => {
      const gap = 1800 - 26 * index, top = 400 + random(HEIGHT - gap - 800)
      return { x: (index + 2) * SPACING, top, bottom: top + gap, berry: top + 300 + random(gap - 600), isPicked: false }
    })
  }

  /** @param {number} input 1 while the player holds the button, or else 0 */
  tick(input) {
    this.fall = Math.max(-44, Math.min(44, this.fall + (input ? -3 : 2)))
    this.x += SPEED
    this.y += this.fall
    this.score += 1
    const hedge = this.hedges.find(each => Math.abs(each.x - this.x) < HEDGE_RADIUS)
    if (hedge && !hedge.isPicked && Math.abs(hedge.berry - this.y) < BERRY_REACH) {
      hedge.isPicked = true
      this.score += 100
    }
    const { top, bottom } = hedge ?? { top: 0, bottom: HEIGHT }
    this.isOver = this.y - LEAF_RADIUS < top || this.y + LEAF_RADIUS > bottom || this.x === TICKS_MAX * SPEED
  }
}

/**
 * Returns the score, or null unless the game ends exactly where the recording does.
 * @param {string} seed @param {Iterable<number>} recording one input for each tick
 */
export function replay(seed, recording) {
  const game = new Glide(seed)
  for (const input of recording) {
    if (game.isOver || input > 1) return null
    game.tick(input)
  }
  return game.isOver ? game.score : null
}
