/**
 * Exchanges transfer letters and receipts as signed files between provinces that trust each other's root key, so that data is not retyped.
 */
import { randomUUID } from 'node:crypto'
import { z } from 'zod'
import { createCaseWithHistory, readOfficeCase, assertValidAnswers, performStep, type CaseDetail } from '#modules/core/cases'
import { Day, line } from '#contract/schemas'
import { verifyPartnerFile, signFile } from '#modules/party-life/floating'
import { getIntroductionDetails } from '#modules/directory/members'
import {
  domainError,
  type Context,
  parseJoseHeader,
  hashOf,
  uuidFromHash,
  advisoryLock,
  type Node,
  type Services,
  sql,
  validationError,
} from '#platform'
import { type Member, type Person, getCaseState } from '#procedures'
import { findProcedure } from '#procedures/definitions'
import { dayOf } from '#rules'
import { distanceAnswer, goesToOutsideArea, outsideAreaOf } from './areaChoices.ts'
import { validateLetter } from './inbound.ts'
import { requireTransferable } from './outbound.ts'
import { requireCommittee, textAnswer } from './row.ts'

const fileTypes = { letter: 'yigongli-transfer+jws', receipt: 'yigongli-transfer-receipt+jws' }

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
 * @throws DomainError EXCHANGE_UNTRUSTED, and the errors of `verifyPartnerFile`
 */
async function verifyTrustedFile<Content extends { madeOn: string }>(ctx: Context, file: string, type: string, schema: z.ZodType<Content>) {
  const opened = await verifyPartnerFile(ctx, file, type, schema)
  const { name, withdrawnAsOf } = opened.partner
  if (withdrawnAsOf === null || new Date(withdrawnAsOf) > ctx.now) return opened
  throw validationError(
    'EXCHANGE_UNTRUSTED',
    'body.file',
    `导入失败：${name}的密钥已停用。请对方使用新密钥重新签名，或凭纸质件登记。`,
    `Import failed: this key of ${name} was revoked. Request a newly signed file or register the paper copy.`,
  )
}

async function buildLetter(ctx: Context, { secrets }: Services, detail: CaseDetail): Promise<z.output<typeof Letter>> {
  const { member } = await requireTransferable(ctx, detail)
  const {
    identitySealed,
    phoneSealed,
    identityMasked: _masked,
    ...record
  } = await getIntroductionDetails(ctx, detail.county, member.memberId)
  ctx.audit({ operation: 'transfers.getTransferFile', county: detail.county, subjectId: member.memberId, rows: 1 })
  const { letterNo, issuer, addressee, days, duesUntil } = detail.life.answers
  const issuedOn = detail.rows.findLast(({ step }) => step === 'issue')?.on
  const numbers = { identityNumber: secrets.open(identitySealed), phone: phoneSealed === null ? '' : secrets.open(phoneSealed) }
  return { madeOn: dayOf(ctx.now), letterNo, issuer, addressee, issuedOn, days, duesUntil, ...record, ...numbers } as z.output<
    typeof Letter
  >
}

/**
 * Signs the valid letter of an outbound transfer, or the receipt of an inbound one. Transfers to the army have no file.
 * @throws DomainError NOT_FOUND, WRONG_STATE
 */
export async function exportSignedFile(
  ctx: Context,
  services: Services,
  node: Node,
  caseId: string,
): Promise<{ text: string; name: string }> {
  const { whole, reader } = await readOfficeCase(ctx, services, node, caseId)
  const { procedure, life, rows } = whole
  if (procedure === 'transfer' && getCaseState(life) === 'AWAY' && goesToOutsideArea(life.answers) && reader.sides.includes('sender')) {
    const letter = await buildLetter(ctx, services, whole)
    return { text: await signFile(services.secrets, fileTypes.letter, letter), name: `组织关系介绍信-${letter.name}.jws` }
  }
  const hasArrived = procedure === 'transfer-in' && ['ARRIVED', 'DONE'].includes(getCaseState(life)) && reader.sides.includes('receiver')
  const arrival = hasArrived ? rows.findLast(({ step }) => step === 'arrive') : undefined
  if (arrival === undefined)
    throw domainError(
      'WRONG_STATE',
      '仅可下载发往外地的有效介绍信或外地党员报到后的回执，且须由经办党委下载。',
      'Only the handling committee can download signed files: valid letters to places outside the platform, and receipts for members who have arrived from them.',
    )
  const { name } = life.answers['person'] as Person
  const receipt = {
    madeOn: dayOf(ctx.now),
    letterNo: textAnswer(life.answers, 'letterNo'),
    name,
    receiver: node.name,
    receivedOn: arrival.on,
  }
  return { text: await signFile(services.secrets, fileTypes.receipt, receipt), name: `介绍信回执-${name}.jws` }
}

async function importLetter(ctx: Context, services: Services, node: Node, file: string): Promise<string> {
  const { partner, content } = await verifyTrustedFile(ctx, file, fileTypes.letter, Letter)
  const { madeOn: _madeOn, addressee, name, identityNumber, phone, gender, bornOn, fullMemberOn, ...rest } = content
  const id = uuidFromHash(hashOf([node.id, partner.kid, content.letterNo, content.issuedOn]))
  await advisoryLock(ctx, `transfer ${id}`)
  if ((await ctx.find(sql`select from transfers.transfer where county = ${node.county} and id = ${id}`)) !== undefined) return id
  const input = { ...rest, person: { name, identityNumber, phone }, ...(fullMemberOn !== null && { fullMemberOn }) }
  const defined = findProcedure('transfer-in')
  const today = dayOf(ctx.now)
  if (defined !== undefined) assertValidAnswers(defined, 'receiver', defined.forms['letter'] ?? {}, input, today)
  const derived = await validateLetter(ctx, services, node, { ...input, bornOn, ...(['1', '2'].includes(gender) && { gender }) })
  const answers = { ...input, ...derived, ...distanceAnswer(node.county, partner.area), signedBy: `${partner.name}，开给${addressee}` }
  const { id: accountId, name: byName } = ctx.account
  const rows = [{ id: randomUUID(), step: 'open', side: 'receiver', nodeId: node.id, accountId, byName, on: today, answers }]
  await createCaseWithHistory(ctx, services, { id, organisation: node, procedure: 'transfer-in', rows })
  ctx.audit({ operation: 'cases.openCase', county: node.county, subjectId: id, rows: 1 })
  return id
}

/**
 * Imports a receipt, which the destination province must have signed. It may refer to any letter of the case, because the member may have
 * used a letter that was reported lost. It may also have the member's name from before a correction.
 */
async function importReceipt(ctx: Context, services: Services, node: Node, file: string): Promise<string> {
  const { partner, content } = await verifyTrustedFile(ctx, file, fileTypes.receipt, Receipt)
  const { letterNo, name, receivedOn } = content
  const found = await ctx.find(sql<{ id: string }>`
    select id from cases.case k where county = ${letterNo.slice(0, 6)} and number = ${letterNo.slice(0, 17)} and procedure = 'transfer'
      and exists (select from cases.turn t where t.county = k.county and t.case_id = k.id and t.node_id = ${node.id})`)
  const read = found && (await readOfficeCase(ctx, services, node, found.id, true))
  const isItsLetter = read?.whole.rows.some(({ answers }) => answers['letterNo'] === letterNo) === true
  const { member } = read?.whole.life.answers ?? {}
  if (
    read === undefined ||
    !isItsLetter ||
    ![(member as Member).name, ...(read.whole.formerNames ?? [])].includes(name) ||
    !goesToOutsideArea(read.whole.life.answers) ||
    outsideAreaOf(read.whole.life.answers)?.slice(0, 2) !== partner.area
  )
    throw validationError(
      'NOT_FOUND',
      'body.file',
      `${node.name}未曾为${name}向${partner.name}开具${letterNo}号介绍信，请与对方核对。`,
      `${node.name} did not issue letter ${letterNo} for ${name} to ${partner.name}. Check with the sender.`,
    )
  const { whole, reader } = read
  const state = getCaseState(whole.life)
  const step = { step: state === 'EXPIRED' ? 'lateReceipt' : 'receipt', answers: { receivedOn }, seen: whole.rows.length }
  if (state !== 'RECEIPTED') await performStep(ctx, services, whole, reader, randomUUID(), step, node)
  return whole.id
}

/**
 * Imports a signed letter or receipt.
 * @returns the id of the case that it opened or closed
 * @throws DomainError KIND_NOT_APPLICABLE unless the caller's post is at the committee itself
 */
export function importSignedFile(ctx: Context, services: Services, node: Node, file: string): Promise<string> {
  if (ctx.post.node.id !== node.id)
    throw domainError('KIND_NOT_APPLICABLE', `该文件须由${node.name}导入。`, `This file must be imported by ${node.name}.`)
  return (parseJoseHeader(file.trim())?.typ === fileTypes.receipt ? importReceipt : importLetter)(
    ctx,
    services,
    requireCommittee(node),
    file,
  )
}
