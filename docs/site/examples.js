// Examples in five languages: shows one language at a time, and sends the request of a curl example to this node.
const LANGUAGES = Object.entries({ bash: 'curl', javascript: 'JavaScript', python: 'Python', csharp: 'C#', swift: 'Swift' })
const SHOWN_LENGTH_MAX = 100_000
// Also behind a proxy that serves the node below a path.
const node = location.origin + location.pathname.slice(0, location.pathname.lastIndexOf('/docs/'))
/** @type {((language: string) => void)[]} */
const showers = []
// The key lives only in these fields.
/** @type {HTMLInputElement[]} */
const keys = []

/**
 * @template {keyof HTMLElementTagNameMap} Name
 * @param {Name} name @param {Partial<HTMLElementTagNameMap[Name]>} properties @param {(Node | string)[]} children
 */
function make(name, properties, ...children) {
  const element = Object.assign(document.createElement(name), properties)
  element.append(...children)
  return element
}

/** @param {Element} block @param {string} language @param {string} title */
function tab(block, language, title) {
  const button = make('button', {}, title)
  showers.push(chosen => {
    block.toggleAttribute('hidden', chosen !== language)
    button.setAttribute('aria-pressed', String(chosen === language))
  })
  button.onclick = () => {
    const { top } = button.getBoundingClientRect()
    for (const show of showers) show(language)
    scrollBy(0, button.getBoundingClientRect().top - top)
    history.replaceState(null, '', `?language=${language}${location.hash}`)
  }
  return button
}

// Indents JSON without parsing it, which would round large numbers.
/** @param {string} text */
function indented(text) {
  let depth = 0
  const line = () => '\n' + '  '.repeat(depth)
  return text.replace(/"(?:\\.|[^"\\])*"|\[]|{}|[{}[\],:]/g, token => {
    if (token.length > 1) return token
    if ('}]'.includes(token)) return depth--, line() + token
    if ('{['.includes(token)) depth++
    return token + (token === ':' ? ' ' : line())
  })
}

/** @param {string} url @param {RequestInit} request @param {HTMLElement} output */
async function send(url, request, output) {
  const response = await fetch(url, request)
  const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader()
  const isJSON = /[/+]json/.test(response.headers.get('Content-Type') ?? '')
  for (let text = ''; ; ) {
    output.textContent = `${response.status} ${response.statusText}\n\n${text}`
    const part = await reader?.read()
    if (!part || part.done) return isJSON && (output.textContent = `${response.status} ${response.statusText}\n\n${indented(text)}`)
    text += part.value
    if (text.length > SHOWN_LENGTH_MAX) return output.append(part.value, '\n… and more'), reader?.cancel()
  }
}

/** @param {string} command @param {string} target */
function trial(command, target) {
  const method = command.match(/-X (\w+)/)?.[1] ?? 'GET'
  const type = command.match(/Content-Type: ([^"]+)/)?.[1] ?? 'application/json'
  const example = command.match(/'([^']*)'/)?.[1]
  const key = make('input', { type: 'password', autocomplete: 'off' })
  const path = make('input', { value: target, required: true, pattern: '/.*', spellcheck: false })
  const body = example ? make('textarea', { value: example, rows: 3, spellcheck: false }) : undefined
  const output = make('pre', { hidden: true, tabIndex: 0, ariaLive: 'polite' })
  const form = make('form', {}, make('label', {}, 'Your key', key), make('label', {}, method, path))
  form.append(body ? make('label', {}, 'Body', body) : '', make('button', {}, 'Send to this node'), output)
  keys.push(key)
  key.oninput = () => keys.forEach(other => (other.value = key.value))
  let running = new AbortController()
  form.onsubmit = event => {
    event.preventDefault()
    if (method === 'DELETE' && !confirm(`DELETE ${path.value} in your real project?`)) return
    running.abort()
    const { signal } = (running = new AbortController())
    output.hidden = false
    send(node + path.value, { method, body: body?.value, signal, headers: { 'X-Api-Key': key.value.trim(), 'Content-Type': type } }, output)
      .catch(error => signal.aborted || (output.textContent = `No response: ${error.message}`))
  }
  const details = make('details', {}, make('summary', {}, 'Try it'), form)
  details.ontoggle = () => details.open || running.abort()
  return make('div', { className: 'trial' }, details)
}

for (const last of document.querySelectorAll('pre > .swift')) {
  const bar = make('div', { className: 'tabs' })
  /** @type {Element | null} */
  let block = last.parentElement
  for (const [language, title] of [...LANGUAGES].reverse()) {
    if (block?.firstElementChild?.className !== language) break
    const target = block.textContent?.match(/"\$LAUREL(\/[^"]*)"/)?.[1]
    if (target) last.parentElement?.after(trial(block.textContent ?? '', target))
    bar.prepend(tab(block, language, title))
    block.before(bar)
    block = bar.previousElementSibling
  }
}
const offered = LANGUAGES.map(([language]) => language).filter(language => document.querySelector(`pre > .${language}`))
const wanted = offered.find(language => language === new URLSearchParams(location.search).get('language'))
for (const show of showers) show(wanted ?? offered[0])
