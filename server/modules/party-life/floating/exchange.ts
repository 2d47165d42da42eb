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
  findHeader,
  readJson,
  type Secrets,
  type LocalizedText,
  sql,
  standingAt,
  type TrustedKey,
  trustedKeys,
  validationError,
} from '#platform'
import { dayOf } from '#rules'
import { shownBy } from './arrive.ts'
import { partOf } from './participations.ts'
import { happened, keepClocks, select, type Stored } from './rows.ts'
import { purposes } from './trust.ts'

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
export async function introduction(ctx: Context, secrets: Secrets, stored: Stored): Promise<string> {
  const copies = await ctx.query(sql<{ id: string; text: string }>`
    select c.id, c.text from floating.copy c join floating.pass p on p.county = c.county and p.id = c.pass_id
    where p.county = ${stored.county} and p.registration_id = ${stored.id} and p.state = 'ACTIVE' and c.status = 0 order by c.made_at desc`)
  if (copies.length === 0) {
    throw domainError(
      'WRONG_STATE',
      '请先发证，并由本人装进手机或打印纸质证。',
      'Issue the pass first, and have it put on a phone or printed.',
    )
  }
  const names = await namesOf(ctx, [stored.homeId])
  const { name, reason, areaCode, place, unit, outOn, expectedBackOn } = stored
  const content = {
    madeAt: ctx.now.toISOString(),
    member: { name, home: names.get(stored.homeId) ?? '' },
    absence: { reason, areaCode, place, unit, outOn, expectedBackOn },
    passes: copies,
  }
  happened(ctx, stored, 'floating.registration.introduced')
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

const refusal = (code: string, zh: string, en: string) => validationError(code, 'body.file', zh, en)

/**
 * Verifies a file signed by a partner province, checks its type and schema, and returns the content.
 * @throws DomainError EXCHANGE_UNKNOWN, EXCHANGE_DAMAGED, EXCHANGE_CONTENT, EXCHANGE_UNTRUSTED
 */
export async function openSigned<Content extends { madeOn: string }>(
  ctx: Context,
  file: string,
  type: string,
  shape: z.ZodType<Content>,
): Promise<{ partner: TrustedKey; content: Content }> {
  const header = findHeader(file.trim())
  if (header === undefined) {
    throw refusal(
      'EXCHANGE_DAMAGED',
      '这不是交换文件，或没有拷贝完整，请重新拷贝。',
      'Not an exchange file, or not all of it; copy it again.',
    )
  }
  const { kid, typ } = header
  const [partner] = await trustedKeys(ctx, purposes.PARTNER, sql`k.kid = ${typeof kid === 'string' ? kid : ''}`)
  if (partner === undefined || typ !== type) {
    throw refusal(
      'EXCHANGE_UNKNOWN',
      '签名的省份不在互认名单里，或这是另一种文件，一条也没有导入；请向对方核对。',
      'The province that signed is not among the partners, or this is another kind of file; nothing was taken in.',
    )
  }
  let payload: Uint8Array
  try {
    const key = await importJWK(partner.key, 'ES256')
    payload = (await compactVerify(file.trim(), key, { algorithms: ['ES256'] })).payload
  } catch {
    throw refusal(
      'EXCHANGE_DAMAGED',
      '签名对不上：文件在路上被改动了，一条也没有导入。',
      'The signature does not fit: the file was altered; nothing was taken in.',
    )
  }
  let content: Content
  try {
    content = shape.parse(readJson(Buffer.from(payload)))
  } catch {
    throw refusal(
      'EXCHANGE_CONTENT',
      '文件里的写法这里不认识，一条也没有导入，请对方用约定的格式。',
      'The content is not what was agreed; nothing was taken in.',
    )
  }
  mayHaveSigned(ctx, partner, content.madeOn)
  return { partner, content }
}

/**
 * Checks that the signing key was trusted on the file's date, and that the date is not in the future.
 * @throws DomainError EXCHANGE_UNTRUSTED
 */
function mayHaveSigned(ctx: Context, partner: TrustedKey, madeOn: string): void {
  const untrusted = (zh: string, en: string) => refusal('EXCHANGE_UNTRUSTED', `${zh}，一条也没有导入。`, `${en}; nothing was taken in.`)
  if (madeOn > dayOf(ctx.now)) throw untrusted(`文件写的日期${madeOn}还没有到，请对方核对`, `It is dated ${madeOn}, a day to come`)
  const standing = standingAt(partner, endOf(madeOn))
  if (standing === 'TRUSTED') return
  const { name, from, withdrawnAsOf } = partner
  throw standing === 'NOT_YET'
    ? untrusted(`与${name}的互认从${dayOf(new Date(from))}开始，文件早于这一天`, `${name} is a partner since ${dayOf(new Date(from))} only`)
    : untrusted(
        `${name}的这把密钥从${dayOf(new Date(withdrawnAsOf ?? from))}起停用，请对方用新的密钥签`,
        `This key of ${name} is withdrawn from ${dayOf(new Date(withdrawnAsOf ?? from))} on; have it signed with the new one`,
      )
}

/** The last moment of a day in Asia/Shanghai. */
const endOf = (day: string) => new Date(`${day}T23:59:59+08:00`)

interface Imported {
  from: string
  added: number
  repeated: number
  left: { why: LocalizedText; n: number }[]
}

const reasons = {
  STRANGE: { zh: '不是本组织的流动党员，或证已不存在', en: 'Not a floating member of this organisation' },
  AHEAD: { zh: '活动日期晚于文件日期', en: 'Dated after the file was made' },
  BEFORE_TRUST: { zh: '那时还没有与该省互认', en: 'From before that province was a partner' },
  AT_HOME: { zh: '不在外出期间', en: 'Outside the absence' },
  BEFORE_PASS: { zh: '早于发证日期', en: 'Before the pass was issued' },
} satisfies Record<string, LocalizedText>

type Left = keyof typeof reasons
type Item = z.output<typeof ParticipationFile>['items'][number]

/** Returns the reason to skip an item, or undefined if it is valid. */
function amiss({ on }: Item, madeOn: string, partner: TrustedKey, { outOn, endedOn, passFrom }: Stored): Left | undefined {
  if (on > madeOn) return 'AHEAD'
  if (on < dayOf(new Date(partner.from))) return 'BEFORE_TRUST'
  if (on < outOn || (endedOn !== null && on > endedOn)) return 'AT_HOME'
  return passFrom === null || on < passFrom ? 'BEFORE_PASS' : undefined
}

/** Imports the participation recorded by a host in another province. Items that were imported before are not added again. */
export async function importFile(ctx: Context, node: Node, file: string): Promise<Imported> {
  const { partner, content } = await openSigned(ctx, file, participationsType, ParticipationFile)
  const left = new Map<Left, number>()
  let [added, repeated] = [0, 0]
  for (const item of content.items) {
    const shown = await shownBy(ctx, item.copyId)
    const [stored] = shown === undefined ? [] : await select(ctx, sql`r.county = ${shown.county} and r.id = ${shown.registrationId}`)
    const why = stored?.path.startsWith(node.path) === true ? amiss(item, content.madeOn, partner, stored) : 'STRANGE'
    if (stored === undefined || why !== undefined) {
      left.set(why ?? 'STRANGE', (left.get(why ?? 'STRANGE') ?? 0) + 1)
      continue
    }
    const { on, title, kinds, attendance, recordedBy } = item
    const outside = `${partner.kid} ${item.id}`
    const part = { hostName: `${partner.name} ${content.host}`, outside, title, kinds, onDay: on, attendance, recordedBy }
    const rows = await ctx.query(
      sql`${partOf(stored, part)} on conflict (county, member_id, outside) where outside is not null do nothing returning id`,
    )
    if (rows.length === 0) {
      repeated += 1
      continue
    }
    added += 1
    if (attendance === 'PRESENT') {
      await ctx.query(sql`
        update floating.registration set last_took_part_on = greatest(last_took_part_on, ${on}::date)
        where county = ${stored.county} and id = ${stored.id}`)
    }
    await keepClocks(ctx, stored)
    happened(ctx, stored, 'floating.registration.imported', { fileId: content.fileId })
  }
  return { from: `${partner.name} ${content.host}`, added, repeated, left: [...left].map(([why, n]) => ({ why: reasons[why], n })) }
}
