/** Activity passes (流动党员电子活动证): issued by the home committee, bound to a phone or printed, and verified offline. */
import { z } from 'zod'
import { floatingReaders, floatingWriters } from './floating.ts'
import { gatheringWriters } from './meetings.ts'
import { operation } from '../operation.ts'
import { EcKey } from '../portal/packages.ts'
import { County, Day, Id, idParams, line, Moment, page, PageQuery, Sentence, text, optionalVersion, Version } from '../schemas.ts'

export const copyKinds = ['PHONE', 'PAPER'] as const
const registrationParams = idParams('organisationId', 'registrationId')

/** One signed copy of a pass. Its only personal data is the masked name and the branch's name. */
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

/** Binds the pass to this phone with a key that never leaves it, and revokes the copy on the previous phone. */
export const bindPass = operation({
  id: 'floating.bindPass',
  method: 'PUT',
  path: '/me/pass-copies/:copyId',
  summary: { zh: '将活动证绑定到本机', en: 'Bind my pass to this phone' },
  access: { self: true },
  params: idParams('copyId'),
  body: EcKey,
  returns: PassCopy,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'ID_TAKEN', 'KEY_MALFORMED'],
})

/** Returns the binary trust bundle that verifiers store: the signed issuer keys and revocation lists (docs/pass). */
export const getPassTrust = operation({
  id: 'floating.getPassTrust',
  method: 'GET',
  path: '/pass/trust',
  root: true,
  summary: { zh: '下载活动证核验用的发证公钥和吊销名单', en: 'Download the issuer keys and revocation lists for verifying passes' },
  access: { public: true },
  returns: z.unknown(),
})

/** Returns a county's IETF Token Status List as JWT text, for verifiers of the SD-JWT VC form of a pass. */
export const getPassStatuses = operation({
  id: 'floating.getPassStatuses',
  method: 'GET',
  path: '/pass/statuses/:county/:list',
  root: true,
  summary: { zh: '获取县级活动证吊销名单（JWT，供第三方软件）', en: "Get a county's pass status list (JWT, for third-party software)" },
  access: { public: true },
  params: z.strictObject({ county: County, list: z.coerce.number().int().min(0).max(9999) }),
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})

/** Returns JWT VC issuer metadata (SD-JWT VC §5). The platform is the single issuer, with every certified key that is not withdrawn. */
export const getPassIssuer = operation({
  id: 'floating.getPassIssuer',
  method: 'GET',
  path: '/.well-known/jwt-vc-issuer',
  root: true,
  summary: { zh: '获取发证公钥（供第三方软件核验 SD-JWT VC）', en: "Get the issuers' public keys for SD-JWT VC verifiers" },
  access: { public: true },
  returns: z.object({
    issuer: z.string(),
    jwks: z.object({
      keys: z.array(z.object({ kty: z.string(), crv: z.string(), x: z.string(), y: z.string(), kid: z.string(), alg: z.string() })),
    }),
  }),
})

/** An entry of the trust list (信任名单): a key with its purpose and validity period. */
export const TrustedKey = z.object({
  /** `ISSUER` signs a committee's passes. `ROOT` certifies this province's issuer keys. `PARTNER` is another province's root key. */
  purpose: z.enum(['ISSUER', 'ROOT', 'PARTNER']),
  kid: z.string(),
  organisationId: Id.nullable(),
  /** The key's owner. */
  name: z.string(),
  areaCode: z.string(),
  validFrom: Day,
  validUntil: Day.nullable(),
  /** Signatures dated from this time on are rejected. */
  withdrawnAt: Moment.nullable(),
  withdrawnByName: z.string(),
  reason: z.string(),
  /** Number of valid passes that the key has signed. */
  passes: z.int(),
  /** The version of the name, which `putPartner` replaces. */
  version: Version,
})

const TrustedKeyList = z.object({ items: z.array(TrustedKey) })
const certifiers = { ORG_DEPARTMENT: ['own', 'child'] } as const

/** At province level, the list also contains the root and partner keys. */
export const listTrustedKeys = operation({
  id: 'floating.listTrustedKeys',
  method: 'GET',
  path: '/organisations/:organisationId/trusted-keys',
  summary: { zh: '查询信任名单（省级含根密钥和互认省份）', en: 'List the trusted keys of issuers and provinces' },
  access: { may: 'read:floating', within: 'organisationId', expect: floatingReaders },
  params: idParams('organisationId'),
  returns: TrustedKeyList,
})

/**
 * Trusts another province's root key, so that its passes are valid here and its hosts' records can be imported. A repeated call changes
 * only the name.
 */
export const putPartner = operation({
  id: 'floating.putPartner',
  method: 'PUT',
  path: '/organisations/:organisationId/partners/:kid',
  summary: { zh: '登记互认的省份（根公钥）', en: "Register a partner province's root key" },
  access: { may: 'certify:issuer', within: 'organisationId', fresh: true, expect: certifiers },
  params: z.strictObject({ organisationId: Id, kid: z.string().max(64) }),
  body: z.strictObject({
    name: line(40),
    areaCode: z.string().regex(/^\d{2}$/, '需要两位省级区划代码 / must be the two digits of a province'),
    key: EcKey,
    since: Day,
    ...optionalVersion,
  }),
  returns: TrustedKeyList,
  fails: ['KIND_NOT_APPLICABLE', 'ID_TAKEN', 'KEY_MALFORMED', 'STALE_VERSION'],
})

/** Starts signing with a new key. Passes signed with the previous key stay valid until they expire. */
export const rotateIssuerKey = operation({
  id: 'floating.rotateIssuerKey',
  method: 'PUT',
  path: '/organisations/:organisationId/issuer-keys/:keyId',
  summary: { zh: '启用或轮换发证密钥（省级认证）', en: 'Create or rotate the key that signs passes' },
  access: { may: 'certify:issuer', within: 'organisationId', fresh: true, expect: certifiers },
  params: idParams('organisationId', 'keyId'),
  returns: TrustedKeyList,
  fails: ['ID_TAKEN', 'KIND_NOT_APPLICABLE'],
})

/**
 * Rejects everything that the key signed from `since` on. Other keys are unaffected. For a leaked key, use the start of its validity,
 * because an attacker can backdate; the committee's passes are then reissued. When a committee or agreement ends, use its end date. A
 * repeated call can only move `since` earlier.
 */
export const withdrawKey = operation({
  id: 'floating.withdrawKey',
  method: 'POST',
  path: '/organisations/:organisationId/key-withdrawals',
  summary: { zh: '停用发证机关、本省或互认省份的密钥', en: 'Withdraw an issuer, root or partner key' },
  access: { may: 'certify:issuer', within: 'organisationId', fresh: true, afterEnd: true, expect: certifiers },
  params: idParams('organisationId'),
  body: z.strictObject({ purpose: TrustedKey.shape.purpose.default('ISSUER'), kid: z.string().max(64), since: Moment, reason: line(200) }),
  returns: TrustedKeyList,
  fails: ['NOT_FOUND', 'DATES_DISAGREE', 'WRONG_STATE'],
})

/**
 * An entry check at a gathering: the pass shown and the decision. The software never denies entry; the host may admit the person with a
 * note.
 */
export const DoorCheck = z.object({
  id: Id,
  at: Moment,
  receivedAt: Moment,
  outcome: z.string(),
  sentence: Sentence,
  /** The masked name from the pass, or the name that the person gave if there is no pass. */
  name: z.string(),
  branch: z.string(),
  admitted: z.boolean(),
  note: z.string(),
  byName: z.string(),
  /** True if the same pass was shown elsewhere at nearly the same time. A reason to ask, not proof of misuse. */
  elsewhere: z.boolean(),
})

export const putDoorCheck = operation({
  id: 'floating.putDoorCheck',
  method: 'PUT',
  path: '/organisations/:organisationId/gatherings/:gatheringId/door-checks/:checkId',
  summary: { zh: '门口核验活动证并登记参加', en: 'Check a pass at the entrance and record participation if admitted' },
  offline: true,
  access: { may: 'write:gathering', within: 'organisationId', expect: gatheringWriters },
  params: idParams('organisationId', 'gatheringId', 'checkId'),
  body: z.strictObject({
    /** The code of a pass, or its number. */
    presented: z.string().min(1).max(1200),
    deviceAt: Moment,
    admitted: z.boolean(),
    /** The name that the person gave, if no pass supplies it. */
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
  summary: { zh: '查询门口核验记录', en: 'List entry checks' },
  access: { may: 'read:floating', within: 'organisationId', expect: floatingReaders },
  params: idParams('organisationId'),
  query: PageQuery.extend({ gatheringId: Id.optional() }),
  returns: page(DoorCheck),
})

/** Returns a signed file with the data that a host in another province needs about a guest. */
export const getExchangeFile = operation({
  id: 'floating.getExchangeFile',
  method: 'GET',
  path: '/organisations/:organisationId/floating/:registrationId/exchange-file',
  summary: { zh: '下载发往省外流入地的介绍文件（带签名）', en: 'Download the signed introduction file for a host in another province' },
  access: { may: 'write:floating', within: 'organisationId', side: 'HOME', expect: floatingWriters },
  params: registrationParams,
  returns: z.unknown(),
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

/** Imports participation records signed by a host in another province. Importing the same file again has no effect. */
export const importExchange = operation({
  id: 'floating.importExchange',
  method: 'POST',
  path: '/organisations/:organisationId/exchange-files',
  summary: { zh: '导入省外的参加记录', en: 'Import participation records from another province' },
  access: { may: 'write:floating', within: 'organisationId', expect: floatingWriters },
  params: idParams('organisationId'),
  body: z.strictObject({ file: z.string().min(1).max(900_000) }),
  returns: z.object({ from: z.string(), added: z.int(), repeated: z.int(), left: z.array(z.object({ why: Sentence, n: z.int() })) }),
  fails: ['EXCHANGE_DAMAGED', 'EXCHANGE_UNKNOWN', 'EXCHANGE_UNTRUSTED', 'EXCHANGE_CONTENT'],
})
