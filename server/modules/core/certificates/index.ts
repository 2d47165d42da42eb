/** Certificates (证照): signed documents produced by cases. They can be verified without an account, reissued and revoked. */
import type { Module } from '#platform'
import { revocationProjection } from './reissueAndRevoke.ts'
import { routes } from './routes.ts'
import { voidedCertificateHook } from './voiding.ts'
import { tables } from './tables.ts'
import { cancelledCertificatesHook, holderReference, applyDeathJob } from './deaths.ts'

export { findCertificate, currentCertificateState } from './certificate.ts'
export { reissueEdition } from './reissueAndRevoke.ts'
export { type SignedCertificate, signCaseCertificate } from './signing.ts'

export const certificates: Module = {
  name: 'certificates',
  tables,
  references: [{ table: 'cases.case', references: { applicant_id: holderReference } }],
  handlers: routes,
  hooks: [cancelledCertificatesHook, voidedCertificateHook],
  jobs: (services) => [applyDeathJob(services)],
  projections: [revocationProjection],
}
export * from './deprecated.ts'
