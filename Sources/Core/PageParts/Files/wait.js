// Notices the first score. Without this file the page reloads every few seconds.
'use strict'
{
  const { pulse } = document.querySelector('.waits').dataset
  const look = async () => {
    const answer = await fetch(pulse, { credentials: 'same-origin' }).catch(() => undefined)
    if (answer?.status === 200) location.reload()
    else setTimeout(look, 1000)
  }
  setTimeout(look, 1000)
}
