// Serves a module as a host would, and prints the port:  node hosts.mjs HOST MODULE
import { createServer } from 'node:http'
import { PassThrough } from 'node:stream'
import { buffer } from 'node:stream/consumers'

const [host, file] = process.argv.slice(2)
const exported = await import(file)

/** @typedef {import('node:http').RequestListener} Listener */

/** @type {(call: (request: Request) => Promise<Response>) => Listener} */
const withFetch = call => async (request, response) => {
  const body = await buffer(request), { method, headers } = request
  const answer = await call(new Request('https://verifier.example/', { method, headers, body: body.length ? body : null }))
  response.writeHead(answer.status, Object.fromEntries(answer.headers)).end(await answer.text())
}

// "Create AWS Lambda proxy integrations for HTTP APIs", and aws/aws-lambda-go, events/testdata/apigw-request.json.
/** @type {(eventOf: (headers: object, body: Buffer) => object) => Listener} */
const withLambda = eventOf => async (request, response) => {
  const event = JSON.parse(JSON.stringify(eventOf(request.headers, await buffer(request))))
  const { statusCode, headers, body } = JSON.parse(JSON.stringify(await exported.handler(event, { awsRequestId: '1' }, () => {})))
  response.writeHead(statusCode, headers).end(body)
}

/** @type {(prepare: (request: any, body: Buffer) => void, listener: Listener) => Listener} */
const afterReading = (prepare, listener) => async (request, response) => {
  prepare(request, await buffer(request))
  listener(request, response)
}

// GoogleCloudPlatform/functions-framework-nodejs, src/server.ts. Firebase runs on it.
/** @param {any} request @param {Buffer} body */
function keepRawBody(request, body) {
  request.body = {}
  if (body.length) request.rawBody = body
}

// vercel/vercel, packages/node/src/serverless-functions/helpers.ts.
/** @param {any} request @param {Buffer} body */
function replayToListeners(request, body) {
  const copy = new PassThrough().end(body), listen = request.on.bind(request)
  request.on = request.addListener = (name, listener) => (['data', 'end'].includes(name) ? copy.on(name, listener) : listen(name, listener))
  request.read = size => copy.read(size)
  Object.defineProperty(request, 'body', { get: () => JSON.parse(body.toString()) })
}

/** @param {object} headers */
const capitalized = headers => Object.fromEntries(Object.entries(headers).map(([name, value]) => [name.replace(/\b\w/g, letter => letter.toUpperCase()), value]))

/** @type {Record<string, () => Listener>} */
const HOSTS = {
  workers: () => withFetch(request => exported.default.fetch(request, process.env, { waitUntil() {} })),
  vercel: () => withFetch(exported.POST),
  vercel_node: () => afterReading(replayToListeners, exported.default),
  function_url: () => withLambda((headers, body) => ({ version: '2.0', headers, body: body.toString() || undefined, isBase64Encoded: false })),
  api_gateway: () => withLambda((headers, body) => ({ headers: capitalized(headers), body: body.toString('base64') || null, isBase64Encoded: true })),
  firebase: () => afterReading(keepRawBody, exported.runs),
  cloud_run: () => afterReading(keepRawBody, exported.verify),
  node: () => exported.default,
  express_raw: () => afterReading((request, body) => { request.body = body }, exported.verify),
  express_json: () => afterReading((request, body) => { request.body = JSON.parse(body.toString()) }, exported.verify),
}

const server = createServer(HOSTS[host]()).listen(0, '127.0.0.1', () => console.log(server.address().port))
