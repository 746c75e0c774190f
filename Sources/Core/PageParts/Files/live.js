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

  const update = async () => {
    // Nothing moves away under somebody's hands.
    const isBusy = document.hidden || !isOn || document.activeElement?.closest('table, form, dialog, .toast, svg')
    const answer = isBusy ? undefined : await fetch(location.href, { credentials: 'same-origin' }).catch(() => undefined)
    if (answer?.ok && !answer.redirected) {
      const page = new DOMParser().parseFromString(await answer.text(), 'text/html')
      for (const part of document.querySelectorAll('[data-fresh]')) {
        const fresh = page.querySelector(`[data-fresh="${part.dataset.fresh}"]`)
        if (!fresh || fresh.innerHTML === part.innerHTML) continue
        if ('open' in part) fresh.open = part.open
        part.replaceWith(fresh)
      }
    }
    setTimeout(update, 5000)
  }
  setTimeout(update, 5000)
}
