/** Operations on activity passes and issuer keys as release 0.1.0 published them. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { floatingReaders, Registration } from '../party-life/floating.ts'
import { Day, Id, idParams, line, Moment } from '../schemas.ts'

const committees = { COMMITTEE_ADMIN: ['own', 'child'] } as const

export const Partner = z.object({ kid: z.string(), name: z.string(), areaCode: z.string(), since: Day }).meta({ id: 'PartnerProvince' })

export const issuePass = operation({
  id: 'floating.issuePass',
  replacedBy: 'floating.takeStep',
  method: 'PUT',
  path: '/organisations/:organisationId/floating/:registrationId/passes/:passId',
  summary: { zh: '发放活动证（流出地基层党委）', en: 'Issue the pass, by the home committee' },
  access: { may: 'issue:pass', within: 'organisationId', side: 'HOME', expect: committees },
  params: idParams('organisationId', 'registrationId', 'passId'),
  body: z.strictObject({ issuedOn: Day }),
  returns: Registration,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'ID_TAKEN', 'ISSUER_KEY_NEEDED', 'DATES_DISAGREE'],
})

export const setPassState = operation({
  id: 'floating.setPassState',
  replacedBy: 'floating.takeStep',
  method: 'PUT',
  path: '/organisations/:organisationId/floating/:registrationId/passes/:passId/state',
  summary: { zh: '暂停、恢复或收回活动证', en: 'Suspend, resume or revoke the pass' },
  access: { may: 'issue:pass', within: 'organisationId', side: 'HOME', expect: committees },
  params: idParams('organisationId', 'registrationId', 'passId'),
  body: z.strictObject({ state: z.enum(['ACTIVE', 'SUSPENDED', 'REVOKED']), reason: line(200) }),
  returns: Registration,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

export const IssuerKey = z.object({
  kid: z.string(),
  organisationId: Id,
  organisationName: z.string(),
  validFrom: Day,
  validUntil: Day,
  withdrawnAt: Moment.nullable(),
  reason: z.string(),
  /** Number of valid passes that the key has signed. */
  passes: z.int(),
})

export const listIssuerKeys = operation({
  id: 'floating.listIssuerKeys',
  replacedBy: 'floating.listTrustedKeys',
  method: 'GET',
  path: '/organisations/:organisationId/issuer-keys',
  summary: { zh: '发证密钥', en: 'Keys that sign passes' },
  access: { may: 'read:floating', within: 'organisationId', expect: floatingReaders },
  params: idParams('organisationId'),
  returns: z.object({ items: z.array(IssuerKey) }),
})

export const withdrawIssuerKey = operation({
  id: 'floating.withdrawIssuerKey',
  replacedBy: 'floating.withdrawKey',
  method: 'POST',
  path: '/organisations/:organisationId/issuer-key-withdrawals',
  summary: { zh: '撤销泄露的发证密钥', en: 'Withdraw an issuer key that got out' },
  access: { may: 'certify:issuer', within: 'organisationId', fresh: true, afterEnd: true, expect: { ORG_DEPARTMENT: ['own', 'child'] } },
  params: idParams('organisationId'),
  body: z.strictObject({ kid: z.string().max(20), since: Moment, reason: line(200) }),
  returns: z.object({ items: z.array(IssuerKey) }),
  fails: ['NOT_FOUND', 'DATES_DISAGREE'],
})
