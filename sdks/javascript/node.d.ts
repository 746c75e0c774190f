import type { Store } from './laurel.js'

export * from './runs.js'

/** One player's records as files in a directory, which is created if need be. */
export function directoryStore(directory: string): Store
