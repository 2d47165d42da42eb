/** Activity passes (流动党员电子活动证): issued by the home committee, bound to a phone or printed, and verified offline. */
import { z } from 'zod'
import { floatingReaders, floatingWriters } from './floating.ts'
import { gatheringWriters } from './meetings.ts'
import { operation } from '../operation.ts'
import { EcKey } from '../portal/packages.ts'
import { County, Day, Id, idParams, line, Moment, page, PageQuery, Sentence, text } from '../schemas.ts'

export const copyKinds = ['PHONE', 'PAPER'] as const
const registrationParams = idParams('organisationId', 'registrationId')

/** One signed copy of a pass. Its bytes hold a masked name and the branch's name and nothing else about a person. */
export const PassCopy = z.object({
  id: Id,
  passId: Id,
  kind: z.enum(copyKinds),
  /** `YGL1:…`, to be shown as a QR code. */
  text: z.string(),
  /** The same as an SD-JWT VC, for other software. */
  twin: z.string(),
  validUntil: Day,
})

/** Binds the pass to this phone by a key that never leaves it; the copy on the phone before ends. */
export const bindPass = operation({
  id: 'floating.bindPass',
  method: 'PUT',
  path: '/me/pass-copies/:copyId',
  summary: { zh: '把活动证装进本机', en: 'Put my pass on this phone' },
  access: { self: true },
  params: idParams('copyId'),
  body: EcKey,
  returns: PassCopy,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'ID_TAKEN', 'KEY_MALFORMED'],
})

/** The issuers' keys and what was revoked, signed: what a verifier keeps. Answers with the bytes (docs/pass). */
export const getPassTrust = operation({
  id: 'floating.getPassTrust',
  method: 'GET',
  path: '/pass/trust',
  root: true,
  summary: { zh: '核验活动证要用的名单：发证机关公钥和吊销名单', en: 'What a verifier keeps: issuers and what was revoked' },
  access: { public: true },
  returns: z.unknown(),
})

/** The status list of a county as JWT, for verifiers of the SD-JWT VC twin (IETF Token Status List). Answers with the text. */
export const getPassStatuses = operation({
  id: 'floating.getPassStatuses',
  method: 'GET',
  path: '/pass/statuses/:county/:list',
  root: true,
  summary: { zh: '一个县的吊销名单（JWT，供其他软件）', en: "A county's status list as JWT, for other software" },
  access: { public: true },
  params: z.strictObject({ county: County, list: z.coerce.number().int().min(0).max(9999) }),
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})

/** Keys of issuers as JWT VC issuer metadata (SD-JWT VC §5): one issuer for the platform, every certified key that was not withdrawn. */
export const getPassIssuer = operation({
  id: 'floating.getPassIssuer',
  method: 'GET',
  path: '/.well-known/jwt-vc-issuer',
  root: true,
  summary: { zh: '发证密钥公钥（供其他软件核验 SD-JWT VC）', en: 'Public keys of issuers, for verifiers of SD-JWT VC' },
  access: { public: true },
  returns: z.object({
    issuer: z.string(),
    jwks: z.object({
      keys: z.array(z.object({ kty: z.string(), crv: z.string(), x: z.string(), y: z.string(), kid: z.string(), alg: z.string() })),
    }),
  }),
})

/** 信任名单: a key whose signature counts, for what and for how long. */
export const TrustedKey = z.object({
  /** `ISSUER` signs passes of a committee · `ROOT` certifies those of this province · `PARTNER` another province's root. */
  purpose: z.enum(['ISSUER', 'ROOT', 'PARTNER']),
  kid: z.string(),
  organisationId: Id.nullable(),
  /** Whose it is. */
  name: z.string(),
  areaCode: z.string(),
  validFrom: Day,
  validUntil: Day.nullable(),
  /** What it signed from this moment on is refused. */
  withdrawnAt: Moment.nullable(),
  withdrawnByName: z.string(),
  reason: z.string(),
  /** Good passes it has signed. */
  passes: z.int(),
})

const Trusted = z.object({ items: z.array(TrustedKey) })
const certifiers = { ORG_DEPARTMENT: ['own', 'child'] } as const

/** At the province its own roots and its partners too. */
export const listTrustedKeys = operation({
  id: 'floating.listTrustedKeys',
  method: 'GET',
  path: '/organisations/:organisationId/trusted-keys',
  summary: { zh: '信任名单：发证密钥，省级还有根密钥和互认的省份', en: 'Keys that are trusted: of issuers, and of provinces' },
  access: { may: 'read:floating', within: 'organisationId', expect: floatingReaders },
  params: idParams('organisationId'),
  returns: Trusted,
})

/** Another province whose signature counts: its passes are good here, and what its hosts recorded is taken in. Put again, only its name changes. */
export const putPartner = operation({
  id: 'floating.putPartner',
  method: 'PUT',
  path: '/organisations/:organisationId/partners/:kid',
  summary: { zh: '登记互认的省份（根公钥）', en: 'Register a province whose signature counts' },
  access: { may: 'certify:issuer', within: 'organisationId', fresh: true, expect: certifiers },
  params: z.strictObject({ organisationId: Id, kid: z.string().max(64) }),
  body: z.strictObject({
    name: line(40),
    areaCode: z.string().regex(/^\d{2}$/, '需要两位省级区划代码 / must be the two digits of a province'),
    key: EcKey,
    since: Day,
  }),
  returns: Trusted,
  fails: ['KIND_NOT_APPLICABLE', 'ID_TAKEN', 'KEY_MALFORMED'],
})

/** A new key signs from now on; what the one before signed stays good until it ends. */
export const rotateIssuerKey = operation({
  id: 'floating.rotateIssuerKey',
  method: 'PUT',
  path: '/organisations/:organisationId/issuer-keys/:keyId',
  summary: { zh: '启用或轮换发证密钥（省级认证）', en: 'Open or rotate the key that signs passes' },
  access: { may: 'certify:issuer', within: 'organisationId', fresh: true, expect: certifiers },
  params: idParams('organisationId', 'keyId'),
  returns: Trusted,
  fails: ['ID_TAKEN', 'KIND_NOT_APPLICABLE'],
})

/**
 * What a key signed from a moment on is refused, and nobody else's is touched. For a key that got out that moment is the beginning of its time, since a
 * thief writes any date, and a committee's passes are issued anew; for a committee or an agreement that ends it is the day it ends. Said again, the
 * moment only moves earlier.
 */
export const withdrawKey = operation({
  id: 'floating.withdrawKey',
  method: 'POST',
  path: '/organisations/:organisationId/key-withdrawals',
  summary: { zh: '停用一把密钥：发证机关的、本省的或互认省份的', en: 'Withdraw a key: of an issuer, of this province or of a partner' },
  access: { may: 'certify:issuer', within: 'organisationId', fresh: true, afterEnd: true, expect: certifiers },
  params: idParams('organisationId'),
  body: z.strictObject({ purpose: TrustedKey.shape.purpose.default('ISSUER'), kid: z.string().max(64), since: Moment, reason: line(200) }),
  returns: Trusted,
  fails: ['NOT_FOUND', 'DATES_DISAGREE', 'WRONG_STATE'],
})

/** What was shown at the door and what was decided there. Nobody is turned away by a machine: the host may admit and note. */
export const DoorCheck = z.object({
  id: Id,
  at: Moment,
  receivedAt: Moment,
  outcome: z.string(),
  sentence: Sentence,
  /** Masked, as the pass says it; without one as the person did. */
  name: z.string(),
  branch: z.string(),
  admitted: z.boolean(),
  note: z.string(),
  byName: z.string(),
  /** The same pass was shown at another place at nearly the same time; for a talk, not an accusation. */
  elsewhere: z.boolean(),
})

export const putDoorCheck = operation({
  id: 'floating.putDoorCheck',
  method: 'PUT',
  path: '/organisations/:organisationId/gatherings/:gatheringId/door-checks/:checkId',
  summary: { zh: '门口核验活动证，放行的记为参加', en: 'Check a pass at the door; whoever is admitted takes part' },
  offline: true,
  access: { may: 'write:gathering', within: 'organisationId', expect: gatheringWriters },
  params: idParams('organisationId', 'gatheringId', 'checkId'),
  body: z.strictObject({
    /** The code of a pass, or its number. */
    presented: z.string().min(1).max(1200),
    deviceAt: Moment,
    admitted: z.boolean(),
    /** As the person said it, where no pass says it. */
    name: text(60).default(''),
    note: text(200).default(''),
  }),
  returns: DoorCheck,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'ID_TAKEN', 'NAME_NEEDED', 'TOO_MANY_ATTEMPTS'],
})

export const listDoorChecks = operation({
  id: 'floating.listDoorChecks',
  method: 'GET',
  path: '/organisations/:organisationId/door-checks',
  summary: { zh: '门口核验记录', en: 'Checks at the door' },
  access: { may: 'read:floating', within: 'organisationId', expect: floatingReaders },
  params: idParams('organisationId'),
  query: PageQuery.extend({ gatheringId: Id.optional() }),
  returns: page(DoorCheck),
})

/** For hosts outside the province: what they need to know of a guest, signed. */
export const getExchangeFile = operation({
  id: 'floating.getExchangeFile',
  method: 'GET',
  path: '/organisations/:organisationId/floating/:registrationId/exchange-file',
  summary: { zh: '给省外流入地的介绍文件（签名）', en: 'The signed file for a host outside the province' },
  access: { may: 'write:floating', within: 'organisationId', side: 'HOME', expect: floatingWriters },
  params: registrationParams,
  returns: z.unknown(),
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

/** What a host outside the province recorded, signed by it; the same file twice counts once. */
export const importExchange = operation({
  id: 'floating.importExchange',
  method: 'POST',
  path: '/organisations/:organisationId/exchange-files',
  summary: { zh: '导入省外的参加记录', en: 'Import what a host outside the province recorded' },
  access: { may: 'write:floating', within: 'organisationId', expect: floatingWriters },
  params: idParams('organisationId'),
  body: z.strictObject({ file: z.string().min(1).max(900_000) }),
  returns: z.object({ from: z.string(), added: z.int(), repeated: z.int(), left: z.array(z.object({ why: Sentence, n: z.int() })) }),
  fails: ['EXCHANGE_DAMAGED', 'EXCHANGE_UNKNOWN', 'EXCHANGE_UNTRUSTED', 'EXCHANGE_CONTENT'],
})
