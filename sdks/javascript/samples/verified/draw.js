// Drawing never changes the game, so it may use floating point.
import { HEDGE_RADIUS, HEIGHT } from './glide.js'

const WIDTH = 6400, LEAF_X = 1300
const LEAF = new Path2D('M-210 0Q0 -230 230 0Q0 230 -210 0')

/** @param {HTMLCanvasElement} canvas @param {import('./glide.js').Glide} game */
export function draw(canvas, game) {
  const pen = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d'))
  /** @param {string} colour @param {() => void} trace */
  const fill = (colour, trace) => {
    pen.fillStyle = colour
    pen.beginPath()
    trace()
    pen.fill()
  }
  /** @param {number} height @param {number} distance */
  const hills = (height, distance) => {
    pen.moveTo(WIDTH, HEIGHT)
    pen.lineTo(0, HEIGHT)
    for (let x = 0; x <= WIDTH; x += 50) pen.lineTo(x, HEIGHT - height + 280 * Math.sin((x + game.x / distance) / 800 + distance))
  }
  pen.setTransform(canvas.width / WIDTH, 0, 0, canvas.height / HEIGHT, 0, 0)
  fill('#0f3d2e', () => pen.rect(0, 0, WIDTH, HEIGHT))
  fill('#134735', () => hills(1500, 6))
  fill('#17503d', () => hills(800, 3))
  for (const { x: place, top, bottom, berry, isPicked } of game.hedges) {
    const x = place - game.x + LEAF_X
    for (const y of [top - HEIGHT, bottom]) fill('#3f9a6d', () => pen.roundRect(x - HEDGE_RADIUS, y, 2 * HEDGE_RADIUS, HEIGHT, [40, 200]))
    if (!isPicked) fill('#ff9f85', () => pen.arc(x, berry, 90, 0, 2 * Math.PI))
  }
  pen.font = '700 280px system-ui, sans-serif'
  pen.fillStyle = '#f4f8f4'
  pen.fillText(game.score.toLocaleString('en'), 220, 420)
  pen.translate(LEAF_X, game.y)
  pen.rotate(game.fall / 80)
  pen.fillStyle = '#ece45f'
  pen.fill(LEAF)
  fill('#a39c2c', () => pen.rect(-290, -9, 420, 18))
}
