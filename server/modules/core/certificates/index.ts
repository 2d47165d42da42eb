/** Certificates 证照: the paper of a case that is signed, verifies without an account, can be issued again and taken back. */
import type { Module } from '#platform'
import { followCases } from './change.ts'
import { routes } from './routes.ts'
import { tables } from './tables.ts'

export { findCertificate, stateNow } from './certificate.ts'
export { reissue } from './change.ts'
export { type HandedOut, handOut } from './signing.ts'

export const certificates: Module = { name: 'certificates', tables, handlers: routes, projections: [followCases] }
