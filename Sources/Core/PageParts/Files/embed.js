// <laurel-board src="https://scores.example/b/race" rows="5"></laurel-board> shows a public leaderboard on any page.
// It is a frame, so neither page can touch the other.
'use strict'
customElements.define('laurel-board', class extends HTMLElement {
  connectedCallback() {
    const address = new URL(this.getAttribute('src'), document.baseURI)
    address.searchParams.set('overlay', '')
    if (this.hasAttribute('rows')) address.searchParams.set('rows', this.getAttribute('rows'))
    const frame = Object.assign(document.createElement('iframe'), { src: address, title: this.title || 'Leaderboard' })
    Object.assign(frame.style, { width: '100%', border: 0, colorScheme: 'normal' })
    this.hear = event => {
      const height = event.source === frame.contentWindow && event.data?.laurelHeight
      if (Number.isFinite(height)) frame.style.height = `${height}px`
    }
    addEventListener('message', this.hear)
    this.replaceChildren(frame)
  }

  disconnectedCallback() { removeEventListener('message', this.hear) }
})
