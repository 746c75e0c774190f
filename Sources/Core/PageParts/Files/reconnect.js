// Retries for pages that are left open. PageFile.swift puts this file in front of the scripts that use it.
'use strict'
const sleep = ms => new Promise(resolve => setTimeout(resolve, ms))

// Doubles up to 30 s. Retry-After is capped, because it may come from any proxy.
const backoff = (ms, failures, response) =>
  Math.min(ms * 2 ** failures, 30000) * (1 - Math.random() / 2) + 1000 * Math.min(+response?.headers.get('Retry-After') || 0, 120)

// Never throws. `page` is set only for one of Laurel's pages, which excludes a captive portal's.
const load = async (address = location.href) => {
  const request = new AbortController()
  const timer = setTimeout(() => request.abort(), 15000)
  try {
    const response = await fetch(address, { signal: request.signal })
    const text = await response.text()
    const isOwn = response.ok && !response.redirected && /<html [^>]*data-now=/.test(text)
    return { response, page: isOwn ? new DOMParser().parseFromString(text, 'text/html') : undefined }
  } catch {
    return {}
  } finally {
    clearTimeout(timer)
  }
}

// Runs `step` for ever, less often while it returns a failed load.
const repeat = async (ms, step) => {
  for (let failures = 0, failure; ; failures = failure ? failures + 1 : 0) {
    await sleep(backoff(ms, failures, failure?.response))
    failure = await step().catch(() => ({}))
  }
}

const assetsOf = page => [...page.querySelectorAll('script[src^="/"], [rel=stylesheet][href^="/"]')].map(file => file.getAttribute('src') ?? file.getAttribute('href'))

// A page that loses its script can't retry, so the files go into the cache first.
const reload = async page => {
  const files = await Promise.all(assetsOf(page).map(load))
  if (files.every(({ response }) => response?.ok && !/html/.test(response.headers.get('Content-Type')))) location.reload()
}

// Reloads after an upgrade, a change of settings or a failed style sheet. Nodes may disagree, so once a minute at most.
const versionOf = page => JSON.stringify([page.title, assetsOf(page), page.querySelector('[data-board]')?.dataset])
const loadedVersion = versionOf(document)
const isOutdated = page => versionOf(page) !== loadedVersion || !getComputedStyle(document.body).getPropertyValue('--leaf')
let hasInput
addEventListener('input', () => { hasInput = true })
const renew = page => performance.now() > 60000 && !hasInput && isOutdated(page) && reload(page)

// `insert` places the notice. Returns a function that takes whether the data is current, and otherwise the reason.
const staleNotice = insert => {
  const notice = Object.assign(document.createElement('span'), { className: 'stale' })
  notice.setAttribute('role', 'status')
  let updated = new Date()
  return (isCurrent, reason = 'Reconnecting…') => {
    if (isCurrent) updated = new Date()
    const text = `${reason} Last updated ${updated.toLocaleString('en', { dateStyle: 'medium', timeStyle: 'short' })}`
    if (isCurrent) notice.remove()
    else if (!notice.isConnected) insert(notice)
    if (notice.textContent !== text) notice.textContent = text
    document.querySelector('.live')?.classList.toggle('down', !isCurrent)
  }
}

// embed.js learns the page's height, and thus that it has loaded.
if (parent !== window) {
  const report = () => parent.postMessage({ laurelHeight: document.body.scrollHeight }, '*')
  new ResizeObserver(report).observe(document.body)
  addEventListener('message', event => { if (event.data === 'laurelHeight') report() })
}
