// Decide with one key. The buttons do the same without this file.
// K and H count only while the focus is in a case, so that they get in nobody's way.
'use strict'
document.addEventListener('keydown', event => {
  if (event.ctrlKey || event.metaKey || event.altKey) return
  const button = event.target.closest('.case, .toast')?.querySelector(`[aria-keyshortcuts="${CSS.escape(event.key)}"]`)
  if (button) { event.preventDefault(); button.click() }
})
