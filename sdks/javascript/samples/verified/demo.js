// Runs a node with Glide's page and verifier, until the node stops:  node demo.js LAURELD [FLAG…]
// GLIDE_PORT is the port of the page. By default, it is a free one.
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { createInterface } from 'node:readline'
import { TICKS_MAX } from './glide.js'
import { verifier } from './verifier.js'

const PROJECT = '/projects/glide'
const LEADERBOARD = {
  id: 'glide', title: 'Glide', columns: [{ name: 'points', type: 'integer' }], windows: [{ name: 'weekly', every: 'week' }],
  max_attachment_bytes: TICKS_MAX, runs: { required: true, seed: 'fresh', verify: { by: 'server', top: 'all' } },
}
// The node must reach the verifier on loopback. That is safe only while nobody else can create a webhook endpoint,
// so no listener or database may be shared. The page has no TLS.
const REQUIRED = { admin: 'off', dashboard: 'off', cluster: 'off', control: 'sqlite', 'sign-up': 'closed', 'webhook-allow': 'none', 'tls-certificate': 'off' }

const [laureld, ...flags] = process.argv.slice(2)
const listing = spawnSync(laureld, ['settings', ...flags], { encoding: 'utf8' }).stdout ?? ''
const settings = Object.fromEntries(listing.split('\n').map(line => line.split(/ {2,}/)))
const conflict = Object.entries(REQUIRED).find(([name, value]) => settings[name] !== value)
if (!conflict) flags.push('--set=admin=127.0.0.1:0', '--set=webhook-allow=127.0.0.1')

const node = spawn(laureld, flags, { stdio: ['ignore', 'pipe', 'inherit'] })
node.on('close', status => process.exit(status ?? 1))
for (const event of ['SIGINT', 'SIGTERM', 'SIGHUP', 'exit']) process.on(event, () => node.kill())

let apiURL = '', adminURL = ''
createInterface(node.stdout).on('line', line => {
  console.log(line)
  apiURL ||= line.match(/^Laurel listens on (\S+),/)?.[1] ?? ''
  adminURL ||= line.match(/^Laurel is administered on (\S+)/)?.[1] ?? ''
  if (line === 'Laurel is ready.') start().then(console.log, error => console.log(`Glide is off: ${error.message}`))
})

async function start() {
  if (conflict) throw new Error(`it needs the setting ${conflict.join('=')}.`)
  const admin = client(`${adminURL}/admin/v1`, readFileSync(`${settings['data-dir']}/operator.key`, 'utf8').trim())
  await admin('POST', '/tenants/default/projects', { id: 'glide', name: 'Glide' })
  await admin('PATCH', `${PROJECT}/settings`, { cors_origins: ['*'], address_rate: { requests: 20, seconds: 1, burst: 200 } })
  // Secrets are shown only once, so those of the last start are replaced.
  for (const { id, types } of (await admin('GET', `${PROJECT}/endpoints`)).items) {
    if (types.includes('run.pending')) await admin('DELETE', `${PROJECT}/endpoints/${id}`)
  }
  for (const { id, name } of (await admin('GET', `${PROJECT}/keys?limit=1000`)).items) {
    if (name === 'demo') await admin('POST', `/keys/${id}/revoke`)
  }
  /** @param {string} scope */
  const createKey = async scope => (await admin('POST', `${PROJECT}/keys`, { name: 'demo', scopes: [scope] })).key
  await client(apiURL, await createKey('admin'))('POST', '/v1/leaderboards', LEADERBOARD)

  const server = createServer()
  const url = `http://127.0.0.1:${await listen(server, '127.0.0.1', 0)}/`
  server.on('request', verifier((await admin('POST', `${PROJECT}/endpoints`, { url, types: ['run.pending'] })).secret))

  const { hostname, port } = new URL(apiURL)
  const page = site(`export const port = ${port || 80}, project = 'glide', publishableKey = '${await createKey('publishable')}'`)
  const pagePort = await listen(page, hostname.replace(/[[\]]/g, ''), Number(process.env.GLIDE_PORT ?? 0))
  return `Glide is at http://${['0.0.0.0', '[::]'].includes(hostname) ? 'localhost' : hostname}:${pagePort}/`
}

/** @type {(base: string, key: string) => (method: string, path: string, body?: object) => Promise<any>} */
const client = (base, key) => async (method, path, body) => {
  const headers = { Authorization: `Bearer ${key}`, 'Content-Type': 'application/json' }
  const response = await fetch(base + path, { method, headers, body: JSON.stringify(body) })
  const json = JSON.parse(await response.text() || '{}')
  if (response.ok || ['exists', 'leaderboard_exists'].includes(json.code)) return json
  throw new Error(`${method} ${path} failed. ${json.detail}`)
}

/** @param {import('node:http').Server} server @param {string} host @param {number} port */
async function listen(server, host, port) {
  await once(server.listen(port, host), 'listening')
  return /** @type {import('node:net').AddressInfo} */ (server.address()).port
}

/** @param {string} settingsModule */
function site(settingsModule) {
  /** @param {string} name */
  const read = name => readFileSync(new URL(name, import.meta.url), 'utf8')
  const files = new Map([['/', read('index.html')], ['/settings.js', settingsModule]])
  for (const name of ['glide.js', 'draw.js', 'play.js']) files.set(`/${name}`, read(name))
  return createServer(({ url = '' }, response) => {
    const [path] = url.split('?')
    const headers = { 'Content-Type': `text/${path.endsWith('.js') ? 'javascript' : 'html'}; charset=utf-8`, 'Cache-Control': 'no-store' }
    response.writeHead(files.has(path) ? 200 : 404, headers).end(files.get(path))
  })
}
