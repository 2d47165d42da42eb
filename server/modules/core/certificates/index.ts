/** Certificates (证照): signed documents produced by cases. They can be verified without an account, reissued and revoked. */
import type { Module } from '#platform'
import { followCases } from './change.ts'
import { routes } from './routes.ts'
import { tables } from './tables.ts'

export { findCertificate, stateNow } from './certificate.ts'
export { reissue } from './change.ts'
export { type HandedOut, handOut } from './signing.ts'

export const certificates: Module = { name: 'certificates', tables, handlers: routes, projections: [followCases] }
