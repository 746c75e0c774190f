// Updates the definition editor as its fields change. The server decides what applies and renders the preview:
// this script submits the draft in the background, without saving it, and merges the response into the page.
'use strict'
{
  const [form, preview, status] = ['editor', 'preview', 'editor-status'].map(id => document.getElementById(id))
  status.textContent = ''

  const key = node => node.nodeName + (node.nodeType === Node.ELEMENT_NODE
    ? node.id || node.name || node.querySelector('[id]:not(p)')?.id || '' : '')

  // Keeps existing elements, and with them the focus, typed text and open sections.
  const merge = (parent, fresh) => {
    const unused = new Map([...parent.childNodes].map(node => [node, key(node)]))
    const children = [...fresh.childNodes].map(next => {
      const wanted = key(next)
      const [old] = [...unused].find(([, own]) => own === wanted) ?? []
      unused.delete(old)
      if (old && old !== status) update(old, next)
      return old ?? next
    })
    for (const node of unused.keys()) node.remove()
    children.forEach((node, i) => { if (parent.childNodes[i] !== node) parent.insertBefore(node, parent.childNodes[i] ?? null) })
  }
  const update = (old, next) => {
    if (old.isEqualNode(next)) return
    if (old.nodeType !== Node.ELEMENT_NODE) { old.data = next.data; return }
    const chosen = old.value
    for (const name of new Set([...old.getAttributeNames(), ...next.getAttributeNames()])) {
      const isUsers = name === 'open' || (name === 'value' && old.matches('input:not([type=hidden])'))
      if (isUsers || (name === 'hidden' && old.contains(document.activeElement))) continue
      if (!next.hasAttribute(name)) old.removeAttribute(name)
      else if (old.getAttribute(name) !== next.getAttribute(name)) old.setAttribute(name, next.getAttribute(name))
    }
    merge(old, next)
    if (old.options) old.selectedIndex = Math.max(0, [...old.options].findIndex(option => option.value === chosen))
  }

  const reveal = element => {
    for (let parent = element; parent; parent = parent.parentElement) {
      parent.hidden = false
      if (parent.matches('details')) parent.open = true
    }
  }

  const send = async (action, focused) => {
    const body = new URLSearchParams(new FormData(form))
    // Once problems are marked, keep checking, so that each mark goes away when it is fixed.
    body.set('edit', action ?? (form.querySelector('.error') ? 'preview' : 'refresh'))
    const text = await fetch(form.action, { method: 'POST', body, signal: AbortSignal.timeout(15000) })
      .then(response => response.text()).catch(() => '')
    const page = new DOMParser().parseFromString(text, 'text/html')
    const fresh = page.getElementById('editor')
    status.textContent = fresh ? '' : 'Couldn’t update this page. Check your connection, or sign in again in another tab.'
    if (!fresh) return
    const focus = page.querySelector('[autofocus]')?.id
    for (const element of page.querySelectorAll('[autofocus]')) element.autofocus = false
    const card = document.activeElement.closest('.card')
    merge(form, fresh)
    merge(preview, page.getElementById('preview'))
    if (!action) return
    form.querySelectorAll('.error').forEach(reveal)
    // The user may be typing elsewhere by now.
    if ([focused, document.body].includes(document.activeElement)) document.getElementById(focus)?.focus()
    if (document.activeElement === document.body) card?.firstChild.focus({ preventScroll: true })
  }

  // One request at a time, because each one needs the rows that the previous one added or removed.
  let queue = Promise.resolve(), timer, pendingActions = 0, isRefreshQueued = false
  let isUnsaved = !!form.querySelector('.error')
  addEventListener('beforeunload', event => { if (isUnsaved) event.preventDefault() })
  const enqueue = work => { queue = queue.then(work).catch(reportError) }
  const refresh = () => {
    if (!isRefreshQueued) enqueue(() => { isRefreshQueued = false; return send() })
    isRefreshQueued = true
  }
  form.addEventListener('input', event => {
    isUnsaved = true
    clearTimeout(timer)
    timer = setTimeout(refresh, event.target.options ? 0 : 400)
  })
  form.addEventListener('submit', event => {
    clearTimeout(timer)
    const action = event.submitter?.value, focused = document.activeElement
    if (action !== 'preview') isUnsaved = !!action
    if (!action && !pendingActions) return
    event.preventDefault()
    if (!action) return enqueue(() => form.submit())
    pendingActions++
    enqueue(() => send(action, focused).finally(() => pendingActions--))
  })
  form.parentElement.addEventListener('click', event => {
    if (event.target.hash) reveal(document.getElementById(event.target.hash.slice(1)))
  })
}
