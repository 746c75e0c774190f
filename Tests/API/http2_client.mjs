// Sends the requests on standard input over HTTP/2 and HTTP/1.1, one connection each, and prints the pairs of responses.
import fs from 'node:fs'
import http2 from 'node:http2'
import https from 'node:https'
import { once } from 'node:events'
import { buffer } from 'node:stream/consumers'
import { setTimeout } from 'node:timers/promises'
import { gunzipSync } from 'node:zlib'

const [url, certificate] = process.argv.slice(2)
const ca = fs.readFileSync(certificate)
const session = http2.connect(url, { ca })
const agent = new https.Agent({ ca, keepAlive: true, maxSockets: 1 })

async function describe(status, { date, ...headers }, body) {
  let bytes = await buffer(body)
  if (headers['content-encoding'] && bytes.length > 0) bytes = gunzipSync(bytes)
  // Background work changes the position, and so tags and lengths. Node compares the length with the body.
  headers['content-length'] &&= 'present'
  headers.etag &&= headers.etag.split('.')[0]
  return { status, hasDate: Boolean(date), headers, body: bytes.toString().replace(/"position":"\d+"/, '') }
}

async function askHTTP2({ method, path, headers, body, pause }) {
  const stream = session.request({ ':method': method, ':path': path, ...headers }, { endStream: !body })
  const responded = once(stream, 'response')
  if (body) stream.end(await setTimeout(pause, body))
  const [{ ':status': status, ...fields }] = await responded
  return describe(status, fields, stream)
}

async function askHTTP1({ method, path, headers, body }) {
  const [response] = await once(https.request(url + path, { method, headers, agent }).end(body), 'response')
  return describe(response.statusCode, response.headers, response)
}

const requests = JSON.parse(await buffer(process.stdin))
const pairs = []
while (requests.length > 0) {
  pairs.push(...await Promise.all(requests.splice(0, 40).map((each) => Promise.all([askHTTP2(each), askHTTP1(each)]))))
}
console.log(JSON.stringify(pairs))
session.close()
agent.destroy()
