/**
 * Exchanges transfer letters and receipts as signed files between provinces that trust each other's root key, so that data is not retyped.
 */
import { randomUUID } from 'node:crypto'
import { z } from 'zod'
import { openWithPast, readAt, refuseAmiss, take, type CaseDetail } from '#modules/core/cases'
import { Day, line } from '#contract/schemas'
import { openSigned, signFile } from '#modules/party-life/floating'
import { introduced } from '#modules/directory/members'
import {
  domainError,
  type Context,
  findHeader,
  hashOf,
  idOf,
  advisoryLock,
  type Node,
  type Services,
  sql,
  validationError,
} from '#platform'
import { type Member, type Person, stateOf } from '#procedures'
import { findProcedure } from '#procedures/definitions'
import { dayOf } from '#rules'
import { readLetter } from './inbound.ts'
import { mustStand } from './outbound.ts'
import { mustBeCommittee, textOf } from './row.ts'

const types = { letter: 'yigongli-transfer+jws', receipt: 'yigongli-transfer-receipt+jws' }

const Letter = z.strictObject({
  madeOn: Day,
  letterNo: line(60),
  issuer: line(120),
  addressee: line(2000),
  issuedOn: Day,
  days: z.int(),
  duesUntil: Day,
  name: line(60),
  identityNumber: line(18),
  phone: z.string().max(11),
  gender: z.enum(['0', '1', '2', '9']),
  bornOn: Day,
  ethnicity: z.string(),
  education: z.string(),
  stage: z.string(),
  joinedOn: Day,
  fullMemberOn: Day.nullable(),
})
const Receipt = z.strictObject({ madeOn: Day, letterNo: line(60), name: line(60), receiver: line(120), receivedOn: Day })

/**
 * Verifies a signed file. A withdrawn key is rejected whatever the file's date, because a stolen key can sign any date.
 * @throws DomainError EXCHANGE_UNTRUSTED, and the errors of `openSigned`
 */
async function openTrusted<Content extends { madeOn: string }>(ctx: Context, file: string, type: string, shape: z.ZodType<Content>) {
  const opened = await openSigned(ctx, file, type, shape)
  const { name, withdrawnAsOf } = opened.partner
  if (withdrawnAsOf === null || new Date(withdrawnAsOf) > ctx.now) return opened
  throw validationError(
    'EXCHANGE_UNTRUSTED',
    'body.file',
    `${name}的这把密钥已经停用，没有导入。请对方用新的密钥重签，或凭纸质件登记。`,
    `This key of ${name} is withdrawn; nothing was taken in. Have it signed with the new one, or enter the paper.`,
  )
}

async function letterOf(ctx: Context, { secrets }: Services, whole: CaseDetail): Promise<z.output<typeof Letter>> {
  const { member } = await mustStand(ctx, whole)
  const { identitySealed, phoneSealed, identityMasked: _masked, ...record } = await introduced(ctx, whole.county, member.memberId)
  ctx.audit({ operation: 'transfers.getTransferFile', county: whole.county, subjectId: member.memberId, rows: 1 })
  const { letterNo, issuer, addressee, days, duesUntil } = whole.life.answers
  const issuedOn = whole.rows.findLast(({ step }) => step === 'issue')?.on
  const numbers = { identityNumber: secrets.open(identitySealed), phone: phoneSealed === null ? '' : secrets.open(phoneSealed) }
  return { madeOn: dayOf(ctx.now), letterNo, issuer, addressee, issuedOn, days, duesUntil, ...record, ...numbers } as z.output<
    typeof Letter
  >
}

/**
 * Signs the valid letter of an outbound transfer, or the receipt of an inbound one. Transfers to the army have no file.
 * @throws DomainError NOT_FOUND, WRONG_STATE
 */
export async function fileOf(ctx: Context, services: Services, node: Node, caseId: string): Promise<{ text: string; name: string }> {
  const { whole, reader } = await readAt(ctx, services, node, caseId)
  const { procedure, life, rows } = whole
  if (procedure === 'transfer' && stateOf(life) === 'AWAY' && life.answers['where'] === 'OUTSIDE' && reader.sides.includes('sender')) {
    const letter = await letterOf(ctx, services, whole)
    return { text: await signFile(services.secrets, types.letter, letter), name: `组织关系介绍信-${letter.name}.jws` }
  }
  const arrival = procedure === 'transfer-in' && reader.sides.includes('receiver') ? rows.find(({ step }) => step === 'arrive') : undefined
  if (arrival === undefined)
    throw domainError(
      'WRONG_STATE',
      '签名文件只有两种：开往外省、还有效的介绍信，和外省党员报到后的回执，都由经办的党委下载。',
      'There is a signed file of a valid letter to another province, and of the receipt once somebody from there has arrived; their committee takes it.',
    )
  const { name } = life.answers['person'] as Person
  const receipt = { madeOn: dayOf(ctx.now), letterNo: textOf(life.answers, 'letterNo'), name, receiver: node.name, receivedOn: arrival.on }
  return { text: await signFile(services.secrets, types.receipt, receipt), name: `介绍信回执-${name}.jws` }
}

async function takeLetter(ctx: Context, services: Services, node: Node, file: string): Promise<string> {
  const { partner, content } = await openTrusted(ctx, file, types.letter, Letter)
  const { madeOn: _madeOn, addressee, name, identityNumber, phone, gender, bornOn, fullMemberOn, ...rest } = content
  const id = idOf(hashOf([node.id, partner.kid, content.letterNo, content.issuedOn]))
  await advisoryLock(ctx, `transfer ${id}`)
  if ((await ctx.find(sql`select from transfers.transfer where county = ${node.county} and id = ${id}`)) !== undefined) return id
  const said = { ...rest, person: { name, identityNumber, phone }, ...(fullMemberOn !== null && { fullMemberOn }) }
  const defined = findProcedure('transfer-in')
  const today = dayOf(ctx.now)
  if (defined !== undefined) refuseAmiss(defined, 'receiver', defined.forms['letter'] ?? {}, said, today)
  const brought = await readLetter(ctx, services, node, { ...said, bornOn, ...(['1', '2'].includes(gender) && { gender }) })
  const answers = { ...said, ...brought, signedBy: `${partner.name}，开给${addressee}` }
  const { id: accountId, name: byName } = ctx.account
  const rows = [{ id: randomUUID(), step: 'open', side: 'receiver', nodeId: node.id, accountId, byName, on: today, answers }]
  await openWithPast(ctx, services, { id, organisation: node, procedure: 'transfer-in', rows })
  ctx.audit({ operation: 'cases.openCase', county: node.county, subjectId: id, rows: 1 })
  return id
}

/**
 * Imports a receipt, which the destination province must have signed. It may refer to any letter of the case, because the member may have
 * used a letter that was reported lost.
 */
async function takeReceipt(ctx: Context, services: Services, node: Node, file: string): Promise<string> {
  const { partner, content } = await openTrusted(ctx, file, types.receipt, Receipt)
  const { letterNo, name, receivedOn } = content
  const found = await ctx.find(sql<{ id: string }>`
    select id from cases.case k where county = ${letterNo.slice(0, 6)} and number = ${letterNo.slice(0, 17)} and procedure = 'transfer'
      and exists (select from cases.turn t where t.county = k.county and t.case_id = k.id and t.node_id = ${node.id})`)
  const read = found && (await readAt(ctx, services, node, found.id, true))
  const isItsLetter = read?.whole.rows.some(({ answers }) => answers['letterNo'] === letterNo) === true
  const { member, province } = read?.whole.life.answers ?? {}
  if (read === undefined || !isItsLetter || (member as Member).name !== name || province !== partner.area)
    throw validationError(
      'NOT_FOUND',
      'body.file',
      `${node.name}没有为${name}向${partner.name}开过${letterNo}号介绍信，请向对方核对。`,
      `${node.name} wrote no letter ${letterNo} for ${name} to ${partner.name}; ask whoever sent this.`,
    )
  const { whole, reader } = read
  const state = stateOf(whole.life)
  const step = { step: state === 'EXPIRED' ? 'lateReceipt' : 'receipt', answers: { receivedOn }, seen: whole.rows.length }
  if (state !== 'RECEIPTED') await take(ctx, services, whole, reader, randomUUID(), step, node)
  return whole.id
}

/**
 * Imports a signed letter or receipt.
 * @returns the id of the case that it opened or closed
 * @throws DomainError KIND_NOT_APPLICABLE unless the caller's post is at the committee itself
 */
export function takeFile(ctx: Context, services: Services, node: Node, file: string): Promise<string> {
  if (ctx.post.node.id !== node.id)
    throw domainError(
      'KIND_NOT_APPLICABLE',
      `这个文件请交给${node.name}自己导入。`,
      `Give this file to ${node.name}; it takes it in itself.`,
    )
  return (findHeader(file.trim())?.typ === types.receipt ? takeReceipt : takeLetter)(ctx, services, mustBeCommittee(node), file)
}
