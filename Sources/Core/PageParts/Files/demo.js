// Press when it turns green. The time goes to Laurel's API like that of any game, and what comes back is shown.
'use strict'
{
  const $ = id => document.getElementById(id)
  const light = $('light')
  const number = new Intl.NumberFormat('en')
  const ordinal = n => `${number.format(n)}${n % 100 > 10 && n % 100 < 14 ? 'th' : ['th', 'st', 'nd', 'rd'][n % 10] ?? 'th'}`
  const strong = textContent => Object.assign(document.createElement('strong'), { textContent })
  const texts = {
    ready: ['Press when it turns green', 'Press anywhere, or any key, to begin.'],
    wait: ['Wait …', 'Not yet.'],
    go: ['Now!', 'Press.'],
    early: ['That was too early', 'Press to try again.']
  }
  let state, timer, green
  const cover = on => {
    light.hidden = !on
    for (const part of document.body.children) part.inert = on && part !== light
  }
  const turn = next => {
    state = next
    cover(true)
    light.dataset.state = next
    ;[$('word').textContent, $('more').textContent] = texts[next]
  }
  const wait = () => {
    turn('wait')
    timer = setTimeout(() => requestAnimationFrame(() => {
      turn('go')
      requestAnimationFrame(now => { green = now })     // by then it has been shown
    }), 1400 + Math.random() * 2600)
  }
  const press = now => {
    if (state === 'ready' || state === 'early') return wait()
    if (state === 'wait') { clearTimeout(timer); return turn('early') }
    if (state === 'go' && green) { play(Math.max(50, Math.round((now - green) * 10) / 10)); green = undefined }
  }

  // A name for this visit, and a token that may send its scores. A failed or expired one is replaced.
  let visitor
  const ask = async (path, options = {}) => {
    const headers = visitor && { Authorization: `Bearer ${visitor.token}`, 'Content-Type': 'application/json' }
    const answer = await fetch(path, { ...options, headers, signal: AbortSignal.timeout?.(15000) }).catch(() => undefined)
    const reply = await answer?.json().catch(() => undefined)
    if (answer?.status === 401) visitor = undefined
    if (!reply || !answer.ok) throw new Error(reply?.detail ?? 'The server can’t be reached. Try again in a moment.')
    return reply
  }

  const play = async ms => {
    state = 'done'
    cover(false)
    $('again').hidden = false
    $('again').focus()
    const hadToken = !!visitor
    try {
      const { user } = visitor ??= await ask('/demo/player')
      const body = JSON.stringify({ leaderboard: 'reaction', user, score: ms })
      const begun = performance.now()
      const reply = await ask('/v1/scores/update', { method: 'POST', body })
      const took = performance.now() - begun
      const { entries, total } = await ask(`/v1/leaderboards/reaction/around/${encodeURIComponent(user)}?radius=2`)
      show(ms, reply, total)
      neighbours(entries, user)
      $('took').textContent = `${took.toFixed(1)} ms`
      $('request').textContent = `POST /v1/scores/update\n${body}`
      $('answer').textContent = JSON.stringify(reply)
      $('what').hidden = false
    } catch (problem) {
      if (hadToken && !visitor) return play(ms)
      $('result').replaceChildren(strong('That didn’t work. '), problem.message)
    }
  }

  const show = (ms, { rank, previous_rank: before, score }, total) => {
    const verb = before === null ? 'are' : before === rank ? 'stay' : 'rise to'
    const slower = Math.floor(100 * (total - rank) / total)
    const proud = slower < 10 ? [] : [', faster than ', strong(`${slower}%`)]     // nobody wants to hear less
    $('result').replaceChildren(strong(`${Math.round(ms)} ms.`), ` You ${verb} `, strong(ordinal(rank)), ' of ', strong(number.format(total)), ...proud, '.')
    const chart = document.querySelector('[data-range]')
    if (!chart) return
    const [low, high] = chart.dataset.range.split(' ').map(Number)
    const x = `${Math.max(0, Math.min(100, 100 * (score - low) / (high - low)))}%`
    const line = chart.querySelector('.me') ?? chart.appendChild(document.createElementNS('http://www.w3.org/2000/svg', 'line'))
    for (const [name, value] of Object.entries({ class: 'me', x1: x, x2: x, y1: 18, y2: 124 })) line.setAttribute(name, value)
  }

  const neighbours = (entries, user) => {
    $('next').hidden = false
    $('next').tBodies[0].replaceChildren(...entries.map(entry => {
      const row = document.createElement('tr')
      const player = Object.assign(document.createElement('th'), { scope: 'row' })
      player.append(Object.assign(document.createElement('bdi'), { textContent: entry.user === user ? 'you' : entry.user }))
      const cell = (className, textContent) => Object.assign(document.createElement('td'), { className, textContent })
      row.className = entry.user === user ? 'own' : ''
      row.append(cell('place', number.format(entry.rank)), player, cell('num score', `${entry.score.toFixed(1)} ms`))
      return row
    }))
  }

  // What lies beneath must not get the rest of the same press.
  for (const kind of ['mousedown', 'touchstart']) light.addEventListener(kind, event => event.preventDefault(), { passive: false })
  light.addEventListener('pointerdown', event => { if (event.isPrimary) press(event.timeStamp) })
  light.addEventListener('click', event => { if (!event.detail) press(event.timeStamp) })   // pressed by a screen reader
  for (const kind of ['keydown', 'keyup']) {
    document.addEventListener(kind, event => {
      if (light.hidden || event.key === 'Tab' || event.ctrlKey || event.metaKey || event.altKey) return
      event.preventDefault()
      if (event.key === 'Escape') { clearTimeout(timer); $('again').hidden = false; return cover(false) }
      if (kind === 'keydown' && !event.repeat) press(event.timeStamp)
    })
  }
  $('again').addEventListener('click', () => { wait(); light.focus() })
  turn('ready')
}
