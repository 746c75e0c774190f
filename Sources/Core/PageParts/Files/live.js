// The page brings itself up to date, and can be told to rest. Without this file, loading it again does the same.
'use strict'
{
  const button = Object.assign(document.createElement('button'), { type: 'button', className: 'quiet live', textContent: 'Live' })
  let isOn = true
  const set = value => {
    isOn = value
    button.classList.toggle('off', !isOn)
    button.setAttribute('aria-pressed', isOn)
  }
  set(true)
  button.addEventListener('click', () => set(!isOn))
  document.querySelector('[data-live]').append(' ', button)

  const setCurrent = staleNotice(notice => button.after(notice))
  // Nothing moves away under somebody's hands.
  const isPaused = () => document.hidden || !isOn || !!document.activeElement?.closest('table, form, dialog, .toast, svg')
  repeat(6000, async () => {
    if (button.classList.toggle('off', isPaused())) return
    const { page, response } = await load()
    const isSignedOut = response?.redirected && response.url.includes('/sign-in')
    setCurrent(page, isSignedOut ? 'Signed out. Reload to sign in.' : undefined)
    if (!page) return { response }
    if (isPaused()) return
    for (const part of document.querySelectorAll('[data-fresh]')) {
      const fresh = page.querySelector(`[data-fresh="${part.dataset.fresh}"]`)
      if (!fresh || fresh.innerHTML === part.innerHTML) continue
      if ('open' in part) fresh.open = part.open
      part.replaceWith(fresh)
    }
    await renew(page)
  })
}
