/**
 * Entry point of the external audit witness, for the platform and for verifiers. The package imports only Node built-ins, so that its
 * operator can review all of its code.
 */
export { encodeRows, Entry, entryBytes, isSealed, mostRows, type Row } from './entry.ts'
export { isSigned, toSign } from './keys.ts'
export { openWitness, type RunningWitness } from './serve.ts'
