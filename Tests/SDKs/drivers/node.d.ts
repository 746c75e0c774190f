// What the SDK and its driver use of Node, whose own types not every installation has.
declare module 'node:crypto' {
  export const webcrypto: Crypto
}
declare module 'node:fs' {
  export function closeSync(file: number): void
  export function fsyncSync(file: number): void
  export function mkdirSync(path: string, options: { recursive: boolean }): void
  export function openSync(path: string, mode: string): number
  export function readdirSync(path: string): string[]
  export function readFileSync(path: string, encoding: 'utf8'): string
  export function renameSync(from: string, to: string): void
  export function rmSync(path: string, options: { force: boolean }): void
  export function writeFileSync(path: string, text: string, options: { mode: number }): void
}
declare module 'node:readline' {
  export function createInterface(options: { input: unknown }): AsyncIterable<string>
}
declare const process: { platform: string; stdin: unknown; argv: string[] }
