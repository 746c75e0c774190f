// <laurel-board src="https://scores.example/b/race" rows="5"></laurel-board> shows a public leaderboard on any page.
// It is a frame, so neither page can touch the other. A frame that doesn't report its height has failed, and is replaced.
'use strict'
customElements.define('laurel-board', class extends HTMLElement {
  connectedCallback() {
    // Without a public page, /sdk/board.js draws it.
    if (!this.hasAttribute('src')) return
    const address = new URL(this.getAttribute('src'), document.baseURI)
    address.searchParams.set('overlay', ['ranking', 'level'].some(name => address.searchParams.has(name)) ? '' : 'picker')
    if (this.hasAttribute('rows')) address.searchParams.set('rows', this.getAttribute('rows'))
    const notice = Object.assign(document.createElement('p'), { textContent: 'Leaderboard unavailable. Reconnecting…' })
    notice.setAttribute('role', 'status')
    let frame, hasReported, failures = 0
    const after = (ms, action) => {
      clearTimeout(this.timer)
      this.timer = setTimeout(action, ms)
    }
    const fail = () => {
      frame.style.visibility = 'hidden'
      if (!notice.isConnected) this.prepend(notice)
      after(Math.min(2000 * 2 ** failures++, 30000) * (1 - Math.random() / 2), open)
    }
    const open = () => {
      frame?.remove()
      frame = Object.assign(document.createElement('iframe'), { src: address, title: this.title || 'Leaderboard' })
      Object.assign(frame.style, { width: '100%', border: 0, colorScheme: 'normal', visibility: failures ? 'hidden' : '' })
      hasReported = false
      let loads = 0
      frame.addEventListener('load', () => {
        // Older releases report once, unasked. Later loads are the page's own reloads, which can fail too.
        if (!loads++ && hasReported) return
        after(2000, fail)
        frame.contentWindow.postMessage('laurelHeight', '*')
      })
      after(30000, fail)
      this.append(frame)
    }
    this.hear = event => {
      const height = event.source === frame.contentWindow && event.data?.laurelHeight
      if (!Number.isFinite(height)) return
      clearTimeout(this.timer)
      hasReported = true
      failures = 0
      notice.remove()
      Object.assign(frame.style, { height: `${height}px`, visibility: '' })
    }
    addEventListener('message', this.hear)
    this.replaceChildren()
    open()
  }

  disconnectedCallback() {
    clearTimeout(this.timer)
    removeEventListener('message', this.hear)
  }
})
