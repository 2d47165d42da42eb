/** The names that these exports had in earlier releases, for code outside this repository. */
/** @deprecated Use `currentCertificateState`. */
export { currentCertificateState as stateNow } from './certificate.ts'
/** @deprecated Use `reissueEdition`. */
export { reissueEdition as reissue } from './reissueAndRevoke.ts'
/** @deprecated Use `SignedCertificate`. */
export type { SignedCertificate as HandedOut } from './signing.ts'
/** @deprecated Use `signCaseCertificate`. */
export { signCaseCertificate as handOut } from './signing.ts'
