/** 证照: the paper of a case that is signed and verifies (docs/certificates.md). It is fetched as every paper of a case is (contract/core/cases.ts). */
import { z } from 'zod'
import { acting, reading } from './cases.ts'
import { operation } from '../operation.ts'
import { vocabulary } from '../vocabulary.ts'
import { County, Day, Id, idParams, line, Sentence } from '../schemas.ts'

export const certificateStates = vocabulary({
  VALID: { zh: '有效', en: 'Valid' },
  EXPIRED: { zh: '已过有效期', en: 'Expired' },
  REPLACED: { zh: '已补发，原证作废', en: 'Issued again; the earlier one is void' },
  TAKEN_BACK: { zh: '已撤销', en: 'Taken back' },
})

export const Certificate = z.object({
  /** The entry of the case whose paper it is; once it was taken back, that paper is the decision. */
  entryId: Id,
  title: Sentence,
  office: z.string(),
  state: z.enum(certificateStates).exclude(['REPLACED']),
  /** 1, and one more each time it was issued again. */
  edition: z.int(),
  validFrom: Day,
  /** The last day; null: it does not end. */
  validUntil: Day.nullable(),
  /** Each time it was issued again or taken back, the first first. `reason` is empty once the case was erased. */
  changes: z.array(z.object({ state: z.enum(certificateStates).extract(['REPLACED', 'TAKEN_BACK']), on: Day, reason: z.string() })),
  /** What the reader may do with it now. */
  may: z.object({ reissue: z.boolean(), takeBack: z.boolean() }),
})

/** Null while the case has given none. */
const OfCase = z.object({ certificate: Certificate.nullable() })
const Reason = z.strictObject({ reason: line(200) })
const refusals = ['NOT_FOUND', 'WRONG_STATE', 'ENDED', 'ID_TAKEN']

export const getMyCertificate = operation({
  id: 'certificates.getMyCertificate',
  method: 'GET',
  path: '/me/cases/:caseId/certificate',
  summary: { zh: '我的办件发的证照', en: 'The certificate of my case' },
  access: { self: true },
  params: idParams('caseId'),
  returns: OfCase,
  fails: ['NOT_FOUND'],
})

export const getFollowedCertificate = operation({
  id: 'certificates.getFollowedCertificate',
  method: 'GET',
  path: '/followed/:number/certificate',
  summary: { zh: '凭编号和查询码看证照是否有效', en: 'The certificate of a case, by number and secret' },
  access: { secret: true },
  params: z.strictObject({ number: z.string().regex(/^\d{17}$/, '办件编号是 17 位数字 / a case number has 17 digits') }),
  returns: OfCase,
  fails: ['NOT_FOUND'],
})

export const getCertificate = operation({
  id: 'certificates.getCertificate',
  method: 'GET',
  path: '/organisations/:organisationId/cases/:caseId/certificate',
  summary: { zh: '办件发的证照', en: 'The certificate of a case' },
  access: reading,
  params: idParams('organisationId', 'caseId'),
  returns: OfCase,
  fails: ['NOT_FOUND'],
})

export const reissueMyCertificate = operation({
  id: 'certificates.reissueMyCertificate',
  method: 'PUT',
  path: '/me/cases/:caseId/certificate/reissues/:actId',
  summary: { zh: '补发我的证照，原证作废', en: 'Have my certificate issued again; the earlier one is void' },
  access: { self: true },
  params: idParams('caseId', 'actId'),
  body: Reason,
  returns: OfCase,
  fails: refusals,
})

export const reissueCertificate = operation({
  id: 'certificates.reissueCertificate',
  method: 'PUT',
  path: '/organisations/:organisationId/cases/:caseId/certificate/reissues/:actId',
  summary: {
    zh: '补发证照：发证机关，或替持证人申请的窗口',
    en: 'Issue a certificate again: its office, or the counter that served its holder',
  },
  access: acting,
  params: idParams('organisationId', 'caseId', 'actId'),
  body: Reason,
  returns: OfCase,
  fails: refusals,
})

export const takeBackCertificate = operation({
  id: 'certificates.takeBackCertificate',
  method: 'PUT',
  path: '/organisations/:organisationId/cases/:caseId/certificate/revocations/:actId',
  summary: { zh: '撤销证照：发证机关的负责人', en: 'Take a certificate back: the head of the office that issued it' },
  access: {
    may: 'decide:case',
    within: 'organisationId',
    fresh: true,
    expect: { ORG_DEPARTMENT: ['own'], COMMITTEE_ADMIN: ['own'], BRANCH_SECRETARY: ['own'], AGENCY_HEAD: ['own'], PERSONNEL_HEAD: ['own'] },
  },
  params: idParams('organisationId', 'caseId', 'actId'),
  body: Reason,
  returns: OfCase,
  fails: [...refusals, 'SAME_PERSON'],
})

/** JWT VC issuer metadata (SD-JWT VC §5) of the issuer `<origin>/certificates`. */
export const getCertificateIssuer = operation({
  id: 'certificates.getCertificateIssuer',
  method: 'GET',
  path: '/.well-known/jwt-vc-issuer/certificates',
  root: true,
  anySite: true,
  summary: { zh: '核验证照用的公钥', en: 'Public keys that verify certificates' },
  access: { public: true },
  returns: z.object({
    issuer: z.string(),
    jwks: z.object({
      keys: z.array(z.object({ kty: z.string(), crv: z.string(), x: z.string(), y: z.string(), kid: z.string(), alg: z.string() })),
    }),
  }),
})

/** IETF Token Status List as JWT. Answers with the text. */
export const getCertificateStatuses = operation({
  id: 'certificates.getCertificateStatuses',
  method: 'GET',
  path: '/certificates/:county/:list',
  root: true,
  anySite: true,
  summary: { zh: '一个县作废和撤销的证照名单（JWT）', en: 'Which certificates of a county were replaced or taken back (JWT)' },
  access: { public: true },
  params: z.strictObject({ county: County, list: z.coerce.number().int().min(0).max(9999) }),
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})

export const apiTag = { name: 'certificates', description: '证照：核验、补发、撤销 / Certificates: verification, reissue and revocation' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'certificates.certificate.reissued': { zh: '补发证照', en: 'Issue a certificate again' },
  'certificates.certificate.takenBack': { zh: '撤销证照', en: 'Take a certificate back' },
}
