// Gets a ticket, records the player's inputs, and submits them with the score.
import { draw } from './draw.js'
import { BUILD, Glide, TICKS_PER_SECOND } from './glide.js'
import { port, project, publishableKey } from './settings.js'

const url = `http://${location.hostname}:${port}`
const [{ Laurel }, { showBoard }] = await Promise.all([import(`${url}/sdk/runs.js`), import(`${url}/sdk/board.js`)])
export const laurel = new Laurel({ url, project, publishableKey })
const board = laurel.leaderboard('glide')

/** @type {(id: string) => any} */
const element = id => document.getElementById(id)
/** @param {string} text */
const say = text => { element('status').textContent = text }
/** @param {Error & {detail?: string}} error */
const complain = error => say(`That didn’t work. ${error.detail ?? error.message}`)
let input = 0, round = 0

async function play() {
  const { ticket, seed } = await board.startRun(laurel.user, { build: BUILD })
  const game = new Glide(seed)
  const attachment = await record(game)
  const score = game.score + (element('cheat').checked ? 10_000 : 0)
  return board.submit(laurel.user, score, { run: ticket, build: BUILD, attachment })
}

/** @param {Glide} game */
async function record(game) {
  const inputs = [], tickMs = 1000 / TICKS_PER_SECOND
  for (let time = performance.now(); !game.isOver; draw(element('sky'), game)) {
    const now = await new Promise(requestAnimationFrame)
    // Ticks have a fixed length at any frame rate. A hidden tab pauses the game.
    for (time = Math.max(time, now - 250); time + tickMs <= now && !game.isOver; time += tickMs) {
      inputs.push(input)
      game.tick(input)
    }
  }
  return Uint8Array.from(inputs)
}

/** @param {{run?: string, accepted: boolean}} result */
async function report({ run, accepted }) {
  if (!run) return say(accepted ? 'Your score is on the board.' : 'That didn’t beat your best.')
  say('The verifier is replaying your run…')
  for (let own = round, waitMs = 250; ; waitMs = Math.min(2 * waitMs, 5000)) {
    await new Promise(resume => setTimeout(resume, waitMs))
    const { state, score, reason } = await board.run(run)
    if (own !== round) return
    if (state === 'accepted') return say(`Verified: ${score} points.`)
    if (state === 'rejected') return say(`Rejected. ${reason ?? ''}`)
    if (state === 'expired') return say('Your run wasn’t verified in time.')
  }
}

function offer() {
  element('play').hidden = false
  element('play').focus({ preventScroll: true })
}

element('play').onclick = () => {
  element('play').hidden = true
  round++
  say('Go!')
  play().finally(offer).then(report).catch(complain)
}
element('sky').onpointerdown = () => { input = 1 }
onpointerup = onpointercancel = onblur = () => { input = 0 }
onkeydown = onkeyup = event => {
  // A key that is still held at the crash must not start the next round.
  if (event.code !== 'Space' || !(element('play').hidden || input)) return
  event.preventDefault()
  input = Number(event.type === 'keydown')
}

draw(element('sky'), Object.assign(new Glide('5eed'), { x: 3600 }))
await laurel.signIn().then(offer, complain)
showBoard(element('board'), laurel)
