// A ranking that moves: the server sends the whole page whenever it has changed.
// Without this file the page is complete, and loading it again brings it up to date.
'use strict'
for (const table of document.querySelectorAll('[data-board]')) {
  const body = table.tBodies[0]
  const still = matchMedia('(prefers-reduced-motion: reduce)')
  const whole = new Intl.NumberFormat('en')

  // Scores have as few decimals as tell them apart, by the rules of ScoreFormat.swift.
  const formats = []
  const significant = new Intl.NumberFormat('en', { maximumSignificantDigits: 12, useGrouping: false })
  const withoutNoise = value => Math.abs(value) < 999999999999.5 ? Number(significant.format(value)) : value
  const rounded = (value, decimals) => {
    const size = Math.abs(value)
    for (let places = Math.max(decimals, size < 1 ? 6 : 3); places <= 20 && size < 1e12; places++) {
      formats[places] ??= new Intl.NumberFormat('en', { minimumFractionDigits: 1, maximumFractionDigits: places })
      const text = formats[places].format(value)
      if (!value || /[1-9]/.test(text)) return text
    }
    return String(value)
  }
  const toTellApart = values => {
    const different = [...new Set(values.map(withoutNoise))]
    let decimals = 0
    while (decimals <= 20 && new Set(different.map(value => rounded(value, decimals))).size < different.length) decimals++
    return decimals
  }
  const fixedDecimals = table.dataset.decimals?.split(',').map(Number) ?? []
  const fixedFormat = (values, places) =>
    places && !values.every(Number.isInteger) && values.every(value => Number(value.toFixed(places)) === value)
      ? new Intl.NumberFormat('en', { minimumFractionDigits: places, maximumFractionDigits: places }) : undefined
  let decimals = [], fixed = [], shown = [], own
  const columns = entry => entry.scores ?? [entry.score]
  const number = (value, column = 0) =>
    fixed[column]?.format(value) ?? (Number.isInteger(value) ? whole.format(value) : rounded(withoutNoise(value), decimals[column]))
  const words = entry => entry.display ?? columns(entry).map(number).join(' · ')
  const firstColumn = entry => words(entry).split(' · ')[0]
  const make = (tag, className, textContent = '') => Object.assign(document.createElement(tag), { className, textContent })

  const fill = (row, entry) => {
    const [place, player, score] = row.cells
    player.firstChild.textContent = entry.name ?? entry.user.replace(/^_guest:(.{0,8}).*/, 'Guest $1')
    const labels = [entry.tag, entry.country].filter(Boolean).join(' · ')
    player.querySelector('.profile')?.remove()
    if (labels) player.append(Object.assign(make('small', 'profile', labels), { dir: 'auto' }))
    const rank = entry.rank > 3 ? [whole.format(entry.rank)] : [make('span', `medal m${entry.rank}`, entry.rank)]
    place.replaceChildren(...rank)
    const count = 'standings' in table.dataset ? columns(entry)[1] : undefined
    const levels = count === undefined ? '' : `${whole.format(count)} ${count === 1 ? 'level' : 'levels'}`
    const text = levels ? firstColumn(entry) : words(entry)
    if (score.textContent === text + levels) return
    score.replaceChildren(text, ...levels ? [make('small', 'levels', levels)] : [])
    row.animate([{ backgroundColor: 'color-mix(in srgb, var(--leaf) 22%, var(--paper))' }, {}], 1600)
  }
  const add = entry => {
    const row = document.createElement('tr')
    row.dataset.user = entry.user
    const player = make('th', '')
    player.scope = 'row'
    player.append(make('bdi', ''))
    row.append(make('td', 'place'), player, make('td', 'num score'))
    return row
  }

  // The visitor's own row, below the others, is part of the same list.
  const fillAll = () => {
    const scores = [...shown, ...own ? [own] : []].map(columns)
    decimals = scores[0]?.map((_, column) => toTellApart(scores.map(score => score[column]))) ?? []
    fixed = fixedDecimals.map((places, column) => fixedFormat(scores.map(score => score[column]), places))
    shown.forEach((entry, i) => fill(body.rows[i], entry))
    const row = table.tBodies[1]?.rows[0]
    if (own && row) fill(row, own)
  }

  const draw = ({ entries, total }) => {
    const rows = new Map([...body.rows].map(row => [row.dataset.user, row]))
    const tops = new Map([...body.rows].map(row => [row, row.getBoundingClientRect().top]))
    entries.forEach((entry, i) => {
      const row = rows.get(entry.user) ?? add(entry)
      rows.delete(entry.user)
      if (body.rows[i] !== row) body.insertBefore(row, body.rows[i] ?? null)
    })
    for (const row of rows.values()) row.remove()
    shown = entries
    fillAll()
    for (const place of document.querySelectorAll('[data-total]')) place.textContent = whole.format(total)
    grow(entries.slice(0, 10))
    if (still.matches) return
    for (const [row, top] of tops) {
      const way = row.isConnected && top - row.getBoundingClientRect().top
      if (way) row.animate([{ transform: `translateY(${way}px)` }, {}], { duration: 450, easing: 'cubic-bezier(.2, .7, .2, 1)' })
    }
  }

  // The sprouts stand as far apart as the scores.
  const grow = entries => {
    const scores = entries.map(entry => columns(entry)[0])
    const sprouts = table.dataset.chart && document.getElementById(table.dataset.chart)
    const [first, last] = [scores[0], scores.at(-1)]
    const lines = sprouts ? [...sprouts.querySelectorAll('line:not(.at)')].reverse() : []
    if (lines.length !== scores.length || first === last) return
    scores.forEach((score, i) => {
      const x = 100 * (score - last) / (first - last)
      for (const end of ['x1', 'x2']) lines[i].setAttribute(end, `${x}%`)
      body.rows[i].dataset.x = x
    })
    const texts = sprouts.querySelectorAll('text')
    texts[0].textContent = texts[0].textContent.replace(/ .*/, () => ` ${firstColumn(entries.at(-1))}`)
    texts[1].textContent = texts[1].textContent.replace(/ .*/, () => ` ${firstColumn(entries[0])}`)
  }

  // Rows hold still under the pointer, unless it has been left there. A page that nobody sees asks for nothing.
  let connection, latest, isStreaming, needsCheck = isOutdated(document), busyUntil = 0
  const isBusy = () => table.matches(':hover') && performance.now() < busyUntil
  const show = () => { if (latest && !isBusy()) { draw(latest); latest = undefined } }
  const setCurrent = staleNotice(notice => (document.querySelector('[data-live]') ?? table.parentNode).append(notice))

  // EventSource would hide the status, Retry-After and the heartbeat that comes every 15 s.
  const listen = async request => {
    let response, timer, retry = 0
    const expectData = () => { clearTimeout(timer); timer = setTimeout(() => request.abort(), 35000) }
    try {
      expectData()
      response = await fetch(table.dataset.board, { signal: request.signal, cache: 'no-store' })
      const reader = response.ok && /event-stream/.test(response.headers.get('Content-Type')) && response.body.getReader()
      const decoder = new TextDecoder()
      for (let rest = '', part; reader && !(part = await reader.read()).done; expectData()) {
        const lines = (rest + decoder.decode(part.value, { stream: true })).split('\n')
        rest = lines.pop()
        for (const line of lines) {
          if (line.startsWith('retry: ')) retry = +line.slice(7)
          const data = line.startsWith('data: ') ? JSON.parse(line.slice(6)) : {}
          if (data.entries) { isStreaming = true; latest = data; show() }
          else if ('me' in data) { own = data.me; fillAll() }
        }
        if (isStreaming) setCurrent(true)
      }
    } catch {}
    clearTimeout(timer)
    request.abort()
    return { response, retry }
  }
  const begin = async () => {
    for (let failures = 0; ; failures++) {
      const request = connection = new AbortController()
      const start = performance.now()
      const { response, retry } = await listen(request)
      if (connection !== request) return
      if (isStreaming && performance.now() - start > 60000) failures = 0
      isStreaming = false
      needsCheck = true
      await sleep(Math.max(retry, backoff(2000, failures, response)))
      if (connection !== request) return
    }
  }
  const end = () => { connection?.abort(); connection = isStreaming = undefined }

  // Polls while there is no stream, and once after each: the page or the server may have changed in between.
  repeat(6000, async () => {
    show()
    if (!connection || (isStreaming && !needsCheck)) return
    const { page, response } = await load()
    const index = [...document.querySelectorAll('[data-board]')].indexOf(table)
    const fresh = page?.querySelectorAll('[data-board]')[index]
    if (!connection) return
    if (!isStreaming) setCurrent(fresh)
    if (!fresh) return { response }
    // A reload would interrupt the demo's game.
    needsCheck = table.dataset.chart && !hasInput && isOutdated(page)
    if (needsCheck) await renew(page)
    if (isStreaming || isBusy()) return
    shown = []
    latest = own = undefined
    body.replaceChildren(...fresh.tBodies[0].rows)
    table.tBodies[1]?.remove()
    if (fresh.tBodies[1]) table.append(fresh.tBodies[1])
    for (const selector of ['header .also', `#${table.dataset.chart}`]) {
      const part = page.querySelector(selector)
      if (part) document.querySelector(selector)?.replaceChildren(...part.childNodes)
    }
  })

  const button = Object.assign(make('button', 'quiet live', 'Live'), { type: 'button' })
  let isOn = true
  const set = () => {
    button.classList.toggle('off', !isOn)
    button.setAttribute('aria-pressed', isOn)
    if (isOn && !document.hidden) connection ?? begin()
    else end()
  }
  button.addEventListener('click', () => { isOn = !isOn; set() })
  if (table.dataset.chart) document.querySelector('[data-live]')?.append(button)
  document.addEventListener('visibilitychange', set)
  table.addEventListener('pointerleave', show)
  table.addEventListener('pointermove', () => { busyUntil = performance.now() + 10000 })
  set()
}
