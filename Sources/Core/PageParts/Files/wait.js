// Reloads the page after the first score, or when a public page is available again.
'use strict'
{
  const waits = document.querySelector('[data-pulse]')
  const setCurrent = waits && staleNotice(notice => waits.after(notice))
  repeat(waits ? 1200 : 2000, async () => {
    let result = waits && await load(waits.dataset.pulse)
    if (result?.response?.status === 204) return setCurrent(true)
    const hasScore = result?.response?.ok && !/html/.test(result.response.headers.get('Content-Type'))
    if (!waits || hasScore) result = await load()
    if (result.page) await reload(result.page)
    else setCurrent?.(false)
    return result
  })
}
