/**
 * Exchange files for members hosted in another province. One file introduces the member to the host; another brings back the participation
 * recorded there. Both are JWS (ES256, RFC 7515), signed with a province's root key.
 */
import { CompactSign, compactVerify, importJWK } from 'jose'
import { z } from 'zod'
import { segmentKinds } from '#contract/party-life/meetings'
import { participationStates } from '#contract/party-life/participations'
import { Day, Id, line } from '#contract/schemas'
import { namesOf } from '#modules/directory/organisations'
import {
  domainError,
  type Context,
  type Node,
  parseJoseHeader,
  readJson,
  type Secrets,
  type LocalizedText,
  sql,
  trustStatusAt,
  type TrustedKey,
  queryTrustedKeys,
  validationError,
} from '#platform'
import { formatDayWithYear, dayOf } from '#rules'
import { findPassByCopyId } from './arrive.ts'
import { insertParticipation } from './participations.ts'
import { recordRegistrationEvent, refreshDeadlines, selectRegistrations, type StoredRegistration } from './rows.ts'
import { keyPurposes } from './trust.ts'

const introductionType = 'yigongli-introduction+jws'
export const participationsType = 'yigongli-participations+jws'

/** The file returned by the host. It identifies a member only by the id of the pass copy. */
export const ParticipationFile = z.strictObject({
  fileId: Id,
  madeOn: Day,
  host: line(80),
  items: z
    .array(
      z.strictObject({
        id: Id,
        copyId: Id,
        on: Day,
        title: line(120),
        kinds: z.array(z.enum(segmentKinds)).min(1).max(7),
        attendance: z.enum(participationStates),
        recordedBy: line(40),
      }),
    )
    .min(1)
    .max(2000),
})

/**
 * Builds the signed introduction for a host in another province: member, home branch, absence and valid pass copies.
 * @throws DomainError WRONG_STATE if there is no valid pass copy
 */
export async function buildIntroductionFile(ctx: Context, secrets: Secrets, registration: StoredRegistration): Promise<string> {
  const copies = await ctx.query(sql<{ id: string; text: string }>`
    select c.id, c.text from floating.copy c join floating.pass p on p.county = c.county and p.id = c.pass_id
    where p.county = ${registration.county} and p.registration_id = ${registration.id} and p.state = 'ACTIVE' and c.status = 0 order by c.made_at desc`)
  if (copies.length === 0) {
    throw domainError(
      'WRONG_STATE',
      '请先发证，并由本人领取电子活动证或打印纸质证。',
      'Issue the pass first, then have the member activate or print it.',
    )
  }
  const names = await namesOf(ctx, [registration.homeId])
  const { name, reason, areaCode, place, unit, outOn, expectedBackOn } = registration
  const content = {
    madeAt: ctx.now.toISOString(),
    member: { name, home: names.get(registration.homeId) ?? '' },
    absence: { reason, areaCode, place, unit, outOn, expectedBackOn },
    passes: copies,
  }
  recordRegistrationEvent(ctx, registration, 'floating.registration.introduced')
  return signFile(secrets, introductionType, content)
}

/**
 * Signs content with this province's root key.
 * @throws Error if there is no root key
 */
export function signFile({ certifiers: [root] }: Secrets, type: string, content: object): Promise<string> {
  if (root === undefined) throw new Error('the key file holds no root key')
  return new CompactSign(new TextEncoder().encode(JSON.stringify(content)))
    .setProtectedHeader({ alg: 'ES256', kid: root.publicKey.kid, typ: type })
    .sign(root.privateKey)
}

const fileError = (code: string, zh: string, en: string) => validationError(code, 'body.file', zh, en)

/**
 * Verifies a file signed by a partner province, checks its type and schema, and returns the content.
 * @throws DomainError EXCHANGE_UNKNOWN, EXCHANGE_DAMAGED, EXCHANGE_CONTENT, EXCHANGE_UNTRUSTED
 */
export async function verifyPartnerFile<Content extends { madeOn: string }>(
  ctx: Context,
  file: string,
  type: string,
  schema: z.ZodType<Content>,
): Promise<{ partner: TrustedKey; content: Content }> {
  const header = parseJoseHeader(file.trim())
  if (header === undefined) {
    throw fileError('EXCHANGE_DAMAGED', '交换文件无效或不完整，请重新复制。', 'The exchange file is invalid or incomplete. Copy it again.')
  }
  const { kid, typ } = header
  const [partner] = await queryTrustedKeys(ctx, keyPurposes.PARTNER, sql`k.kid = ${typeof kid === 'string' ? kid : ''}`)
  if (partner === undefined || typ !== type) {
    throw fileError(
      'EXCHANGE_UNKNOWN',
      '导入失败：签发省份不在互认名单中或文件类型有误，请向对方核实。',
      'Import failed: unrecognised province or wrong file type. Check with the sender.',
    )
  }
  let payload: Uint8Array
  try {
    const key = await importJWK(partner.key, 'ES256')
    payload = (await compactVerify(file.trim(), key, { algorithms: ['ES256'] })).payload
  } catch {
    throw fileError(
      'EXCHANGE_DAMAGED',
      '导入失败：签名校验未通过，文件已被修改。',
      'Import failed: invalid signature. The file was altered.',
    )
  }
  let content: Content
  try {
    content = schema.parse(readJson(Buffer.from(payload)))
  } catch {
    throw fileError(
      'EXCHANGE_CONTENT',
      '导入失败：文件格式有误，请对方按约定格式重新提供。',
      'Import failed: invalid format. Ask the sender to use the agreed format.',
    )
  }
  assertSignerTrusted(ctx, partner, content.madeOn)
  return { partner, content }
}

/**
 * Checks that the signing key was trusted on the file's date, and that the date is not in the future.
 * @throws DomainError EXCHANGE_UNTRUSTED
 */
function assertSignerTrusted(ctx: Context, partner: TrustedKey, madeOn: string): void {
  const untrusted = (zh: string, en: string) =>
    fileError('EXCHANGE_UNTRUSTED', `${zh}，未导入任何记录。`, `${en}; no records were imported.`)
  if (madeOn > dayOf(ctx.now))
    throw untrusted(`文件日期${formatDayWithYear(madeOn).zh}晚于当前日期，请对方核对`, `The file date ${madeOn} is in the future`)
  const trustStatus = trustStatusAt(partner, endOfDay(madeOn))
  if (trustStatus === 'TRUSTED') return
  const { name, from, withdrawnAsOf } = partner
  throw trustStatus === 'NOT_YET'
    ? untrusted(
        `文件日期早于与${name}的互认起始日期${formatDayWithYear(dayOf(new Date(from))).zh}`,
        `The file predates recognition of ${name} on ${dayOf(new Date(from))}`,
      )
    : untrusted(
        `${name}的密钥已于${formatDayWithYear(dayOf(new Date(withdrawnAsOf ?? from))).zh}停用，请对方使用新密钥签名`,
        `The key of ${name} was withdrawn on ${dayOf(new Date(withdrawnAsOf ?? from))}. Request a file signed with the new key`,
      )
}

/** The last moment of a day in Asia/Shanghai. */
const endOfDay = (day: string) => new Date(`${day}T23:59:59+08:00`)

interface ImportResult {
  from: string
  added: number
  repeated: number
  left: { why: LocalizedText; n: number }[]
}

const skipReasons = {
  STRANGE: { zh: '非本组织流动党员，或活动证不存在', en: 'Not a floating member of this organisation' },
  AHEAD: { zh: '活动日期晚于文件日期', en: 'Dated after the file was made' },
  BEFORE_TRUST: { zh: '早于互认起始日期', en: 'Before mutual recognition began' },
  AT_HOME: { zh: '不在外出期间', en: 'Outside the period away' },
  BEFORE_PASS: { zh: '早于发证日期', en: 'Before the pass was issued' },
} satisfies Record<string, LocalizedText>

type SkipReason = keyof typeof skipReasons
type Item = z.output<typeof ParticipationFile>['items'][number]

/** Returns the reason to skip an item, or undefined if it is valid. */
function findSkipReason(
  { on }: Item,
  madeOn: string,
  partner: TrustedKey,
  { outOn, endedOn, passFrom }: StoredRegistration,
): SkipReason | undefined {
  if (on > madeOn) return 'AHEAD'
  if (on < dayOf(new Date(partner.from))) return 'BEFORE_TRUST'
  if (on < outOn || (endedOn !== null && on > endedOn)) return 'AT_HOME'
  return passFrom === null || on < passFrom ? 'BEFORE_PASS' : undefined
}

/** Imports the participation recorded by a host in another province. Items that were imported before are not added again. */
export async function importParticipationFile(ctx: Context, node: Node, file: string): Promise<ImportResult> {
  const { partner, content } = await verifyPartnerFile(ctx, file, participationsType, ParticipationFile)
  const skipped = new Map<SkipReason, number>()
  let [added, repeated] = [0, 0]
  for (const item of content.items) {
    const lookup = await findPassByCopyId(ctx, item.copyId)
    const [registration] =
      lookup === undefined ? [] : await selectRegistrations(ctx, sql`r.county = ${lookup.county} and r.id = ${lookup.registrationId}`)
    const why = registration?.path.startsWith(node.path) === true ? findSkipReason(item, content.madeOn, partner, registration) : 'STRANGE'
    if (registration === undefined || why !== undefined) {
      skipped.set(why ?? 'STRANGE', (skipped.get(why ?? 'STRANGE') ?? 0) + 1)
      continue
    }
    const { on, title, kinds, attendance, recordedBy } = item
    const outside = `${partner.kid} ${item.id}`
    const participation = { hostName: `${partner.name} ${content.host}`, outside, title, kinds, onDay: on, attendance, recordedBy }
    const rows = await ctx.query(
      sql`${insertParticipation(registration, participation)} on conflict (county, member_id, outside) where outside is not null do nothing returning id`,
    )
    if (rows.length === 0) {
      repeated += 1
      continue
    }
    added += 1
    if (attendance === 'PRESENT') {
      await ctx.query(sql`
        update floating.registration set last_took_part_on = greatest(last_took_part_on, ${on}::date)
        where county = ${registration.county} and id = ${registration.id}`)
    }
    await refreshDeadlines(ctx, registration)
    recordRegistrationEvent(ctx, registration, 'floating.registration.imported', { fileId: content.fileId })
  }
  return { from: `${partner.name} ${content.host}`, added, repeated, left: [...skipped].map(([why, n]) => ({ why: skipReasons[why], n })) }
}
