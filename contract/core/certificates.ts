/**
 * Certificates (证照): signed, verifiable case documents (docs/certificates.md). They are downloaded like other case documents
 * (contract/core/caseDocuments.ts).
 */
import { z } from 'zod'
import { acting, reading } from './cases.ts'
import { operation } from '../operation.ts'
import { vocabulary } from '../vocabulary.ts'
import { County, Day, Id, idParams, line, Sentence } from '../schemas.ts'

export const certificateStates = vocabulary({
  VALID: { zh: '有效', en: 'Valid' },
  EXPIRED: { zh: '已过有效期', en: 'Expired' },
  REPLACED: { zh: '已补发，原证作废', en: 'Reissued; original void' },
  TAKEN_BACK: { zh: '已撤销', en: 'Revoked' },
})

export const Certificate = z.object({
  /** The case entry that generated the certificate. After revocation, its document is the revocation decision. */
  entryId: Id,
  title: Sentence,
  office: z.string(),
  state: z.enum(certificateStates).exclude(['REPLACED']),
  /** Starts at 1 and increases with each reissue. */
  edition: z.int(),
  validFrom: Day,
  /** The last valid day; null if the certificate never expires. */
  validUntil: Day.nullable(),
  /** Reissues and revocation, oldest first. `reason` is empty after the case is erased. */
  changes: z.array(z.object({ state: z.enum(certificateStates).extract(['REPLACED', 'TAKEN_BACK']), on: Day, reason: z.string() })),
  /** The actions available to the caller. `takeBack` means revoke. */
  may: z.object({ reissue: z.boolean(), takeBack: z.boolean() }),
})

/** `certificate` is null until the case has issued one. */
const CaseCertificate = z.object({ certificate: Certificate.nullable() })
const Reason = z.strictObject({ reason: line(200) })
const changeErrors = ['NOT_FOUND', 'WRONG_STATE', 'ENDED', 'ID_TAKEN']

export const getMyCertificate = operation({
  id: 'certificates.getMyCertificate',
  method: 'GET',
  path: '/me/cases/:caseId/certificate',
  summary: { zh: '查询本人办件的证照', en: 'Get the certificate of my case' },
  access: { self: true },
  params: idParams('caseId'),
  returns: CaseCertificate,
  fails: ['NOT_FOUND'],
})

export const getFollowedCertificate = operation({
  id: 'certificates.getFollowedCertificate',
  method: 'GET',
  path: '/followed/:number/certificate',
  summary: { zh: '凭编号和查询码查询证照', en: 'Get a certificate by case number and receipt code' },
  access: { secret: true },
  params: z.strictObject({ number: z.string().regex(/^\d{17}$/, '办件编号应为 17 位数字 / must be a 17-digit case number') }),
  returns: CaseCertificate,
  fails: ['NOT_FOUND'],
})

export const getCertificate = operation({
  id: 'certificates.getCertificate',
  method: 'GET',
  path: '/organisations/:organisationId/cases/:caseId/certificate',
  summary: { zh: '查询办件的证照', en: 'Get the certificate of a case' },
  access: reading,
  params: idParams('organisationId', 'caseId'),
  returns: CaseCertificate,
  fails: ['NOT_FOUND'],
})

export const reissueMyCertificate = operation({
  id: 'certificates.reissueMyCertificate',
  method: 'PUT',
  path: '/me/cases/:caseId/certificate/reissues/:actId',
  summary: { zh: '补发本人证照（原证作废）', en: 'Reissue my certificate and void the previous one' },
  access: { self: true },
  params: idParams('caseId', 'actId'),
  body: Reason,
  returns: CaseCertificate,
  fails: changeErrors,
})

export const reissueCertificate = operation({
  id: 'certificates.reissueCertificate',
  method: 'PUT',
  path: '/organisations/:organisationId/cases/:caseId/certificate/reissues/:actId',
  summary: {
    zh: '补发证照（发证机关或代办窗口）',
    en: 'Reissue a certificate as the issuing office or the counter that served its holder',
  },
  access: acting,
  params: idParams('organisationId', 'caseId', 'actId'),
  body: Reason,
  returns: CaseCertificate,
  fails: changeErrors,
})

export const takeBackCertificate = operation({
  id: 'certificates.takeBackCertificate',
  method: 'PUT',
  path: '/organisations/:organisationId/cases/:caseId/certificate/revocations/:actId',
  summary: { zh: '撤销证照（发证机关负责人）', en: 'Revoke a certificate as head of the issuing office' },
  access: {
    may: 'decide:case',
    within: 'organisationId',
    fresh: true,
    expect: { ORG_DEPARTMENT: ['own'], COMMITTEE_ADMIN: ['own'], BRANCH_SECRETARY: ['own'], AGENCY_HEAD: ['own'], PERSONNEL_HEAD: ['own'] },
  },
  params: idParams('organisationId', 'caseId', 'actId'),
  body: Reason,
  returns: CaseCertificate,
  fails: [...changeErrors, 'SAME_PERSON'],
})

/** JWT VC issuer metadata (SD-JWT VC §5) of the issuer `<origin>/certificates`. */
export const getCertificateIssuer = operation({
  id: 'certificates.getCertificateIssuer',
  method: 'GET',
  path: '/.well-known/jwt-vc-issuer/certificates',
  root: true,
  anySite: true,
  summary: { zh: '获取证照核验公钥', en: 'Get the public keys that verify certificates' },
  access: { public: true },
  returns: z.object({
    issuer: z.string(),
    jwks: z.object({
      keys: z.array(z.object({ kty: z.string(), crv: z.string(), x: z.string(), y: z.string(), kid: z.string(), alg: z.string() })),
    }),
  }),
})

/** Returns an IETF Token Status List as JWT text. */
export const getCertificateStatuses = operation({
  id: 'certificates.getCertificateStatuses',
  method: 'GET',
  path: '/certificates/:county/:list',
  root: true,
  anySite: true,
  summary: { zh: '获取县级证照作废和撤销名单（JWT）', en: "Get a county's list of replaced and revoked certificates (JWT)" },
  access: { public: true },
  params: z.strictObject({ county: County, list: z.coerce.number().int().min(0).max(9999) }),
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})

export const apiTag = { name: 'certificates', description: '证照：核验、补发、撤销 / Certificates: verification, reissue and revocation' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'certificates.certificate.reissued': { zh: '补发证照', en: 'Reissue certificate' },
  'certificates.certificate.takenBack': { zh: '撤销证照', en: 'Revoke certificate' },
}
