/**
 * What a counter took arrives, perhaps days later (docs/adr/0027). The person has gone home with a number and a secret, so whatever is found now, that paper
 * leads to their case: by the case's own number, or by a slip.
 */
import { isDeepStrictEqual } from 'node:util'
import { findPlaces } from '#modules/directory/agencies'
import type { openCase } from '#contract/core/cases'
import type { BodyOf } from '#contract/operation'
import { type Context, DomainError, advisoryLock, type Node, type Services, sql, validationError } from '#platform'
import { type Answers, belongsTo, given, peopleIn, timeOf } from '#procedures'
import { dayOf, nationalDefault } from '#rules'
import { withOneDot } from './list.ts'
import { itsKind } from './measures.ts'
import { isUnused, leasedAt, secretOf } from './numbers.ts'
import { definedIn, formOf, open, openedBefore } from './open.ts'
import { casesOfPerson } from './otherCases.ts'
import { letLook, readAt } from './workflow/takeStep.ts'
import { readShown, readCaseDetail, type CaseDetail } from './caseDetail.ts'

type Keys = Pick<Services, 'secrets'>
type Opening = BodyOf<typeof openCase>
type Taken = Omit<Parameters<typeof open>[2], 'at' | 'organisation' | 'opening'> & { opening: Opening }

/** The case of somebody who was served at this office: a new one, or the one they have already. @throws DomainError INVALID, NO_OFFICE, ID_TAKEN */
export async function receive(ctx: Context, services: Services, node: Node, taken: Taken): Promise<CaseDetail> {
  const { id, opening } = taken
  const { number, deviceAt, areaCode } = opening
  const before = await openedBefore(ctx, services, taken)
  if (before !== undefined) return before
  const opened = (on: Context, own?: string) => open(on, services, { ...taken, at: node, organisation: null, number: own })
  if (number === undefined && deviceAt === undefined) return opened(ctx)
  const [joined, since] = await Promise.all([caseMeant(ctx, node, id), number === undefined ? undefined : leasedAt(ctx, node, number)])
  if (joined !== id) return readCaseDetail(ctx, services, sql`k.id = ${joined}`)
  const arrive = async (then: Context) => {
    const first = await findSame(then, services, id, opening, node)
    if (first !== undefined) await letLook(then, first, node)
    const fits = first === undefined && number !== undefined && number.slice(0, 6) === areaCode?.slice(0, 6)
    const whole = first ?? (await opened(then, fits && (await isUnused(then, number)) ? number : undefined))
    if (first !== undefined || whole.number !== (number ?? whole.number)) await keepSlip(then, services, node, taken, whole)
    return whole
  }
  return ctx.as(ctx.caller, arrive, takenAt(ctx, deviceAt, since))
}

/** Joining lets one office into what another took, so it is among the counters of the county of the case alone. */
const isCounterOf = ({ county }: CaseDetail, office: Node | undefined): boolean =>
  office?.county === county && (office.kind === 'STATION' || office.kind === 'SERVICE_CENTRE')

/** When it was done by the device's word: not later than now, not before `since`, and no longer ago than a counter may be away. */
function takenAt({ now }: Context, deviceAt: string | undefined, since?: Date): Date {
  const away = timeOf('COUNTER-AWAY.away', { ...nationalDefault, on: dayOf(now) }).n * 86_400_000
  const said = deviceAt === undefined ? now.getTime() : Date.parse(deviceAt)
  return new Date(Math.min(now.getTime(), Math.max(said, now.getTime() - away, since?.getTime() ?? 0)))
}

/**
 * When a step counts. Only what was done on the spot has its own time: the first step, by whoever took the case, on that day. Any other counts when it
 * arrives, so that nobody dates back what is late.
 */
export function steppedAt(ctx: Context, { rows: [opening, ...later], openedOn }: CaseDetail, deviceAt: string | undefined): Date {
  if (opening?.at === undefined || opening.accountId !== ctx.account.id || later.some(({ accountId }) => accountId !== null)) return ctx.now
  const at = takenAt(ctx, deviceAt, new Date(later.at(-1)?.at ?? opening.at))
  return dayOf(at) === openedOn ? at : ctx.now
}

/** The case that this office sent under this id: that one, unless it was joined to another. */
async function caseMeant(ctx: Context, node: Pick<Node, 'id'>, id: string): Promise<string> {
  const slip = await ctx.find(sql<{ caseId: string }>`select case_id from cases.slip where id = ${id} and node_id = ${node.id}`)
  return slip?.caseId ?? id
}

/** `readAt`, also by the id under which this office sent a case that was joined to another. @throws DomainError NOT_FOUND */
export const readMeant: typeof readAt = (ctx, services, node, id, lock) =>
  readAt(ctx, services, node, id, lock).catch(async (error: unknown) => {
    const meant = error instanceof DomainError && error.code === 'NOT_FOUND' ? await caseMeant(ctx, node, id) : id
    if (meant === id) throw error
    return readAt(ctx, services, node, meant, lock)
  })

/** What was typed to find a case; for the number on a slip that no case bears, the number of the case it leads to. */
export async function numberMeant(ctx: Context, typed: string): Promise<string> {
  const number = typed.replaceAll(/[\s-]/g, '')
  if (!/^\d{10}9\d{6}$/.test(number)) return typed
  const found = await ctx.find(sql<{ number: string }>`
    select k.number from cases.slip s join cases.case k on k.id = s.case_id where s.county = ${number.slice(0, 6)} and s.number = ${number}
      and not exists (select from cases.case own where own.county = s.county and own.number = s.number)`)
  return found?.number ?? typed
}

/** The case to which a slip leads, if the secret is its own. @param acts a step is to be taken: a slip that was joined to another's case only reads it */
export async function findBySlip(ctx: Context, services: Keys, number: string, secret: string, acts: boolean): Promise<string | undefined> {
  const slip = await ctx.find(sql<{ caseId: string }>`
    select case_id from cases.slip where county = ${number.slice(0, 6)} and number = ${number}
      and secret_hash = any(${secretOf(services, number, secret)}::bytea[]) and (id = case_id or not ${acts})`)
  if (slip !== undefined) return slip.caseId
  // The parts of one thing in life have numbers of their own, and are read by every slip that leads to the whole.
  const ofWhole = await ctx.query(sql<{ id: string; number: string; hash: Buffer | null }>`
    select k.id, s.number, s.secret_hash as hash from cases.case k join cases.slip s on s.case_id = k.about_id
    where k.county = ${number.slice(0, 6)} and k.number = ${number} and ${itsKind} = 'service' and not ${acts}`)
  return ofWhole.find((one) => secretOf(services, one.number, secret).some((hash) => one.hash?.equals(hash)))?.id
}

async function keepSlip(ctx: Context, services: Keys, node: Node, { id, opening }: Taken, whole: CaseDetail): Promise<void> {
  const { number = whole.number, secret } = opening
  const [hash = null] = secret === undefined ? [] : secretOf(services, number, secret)
  const kept = await ctx.query(sql`
    insert into cases.slip (county, id, number, case_id, node_id, taken_on, secret_sealed, secret_hash)
    values (${number.slice(0, 6)}, ${id}, ${number}, ${whole.id}, ${node.id}, ${dayOf(ctx.now)},
      ${hash === null ? null : services.secrets.seal(`${number} ${secret}`)}, ${hash}) on conflict do nothing returning id`)
  if (kept.length === 0) throw new DomainError('ID_TAKEN')
  if (whole.id !== id) ctx.audit({ operation: 'cases.openCase', county: whole.county, subjectId: whole.id, rows: 1 })
}

/**
 * The open case of the same person for the same thing with the same answers, wherever they said they live. Only one that is known to be theirs: a counter saw
 * their card, or it came from the account of the telephone that stands in it. Anybody can type an identity number, and what a stranger opened is never joined.
 */
async function findSame(ctx: Context, services: Keys, id: string, opening: Opening, at?: Node): Promise<CaseDetail | undefined> {
  const defined = definedIn(opening)
  const [[, person] = []] = peopleIn(given(formOf(opening).form, opening.answers))
  if (person === undefined || belongsTo(defined) !== 'place') return undefined
  const hashes = services.secrets.lookups('identity', person.identityNumber)
  const [, alike] = await Promise.all([
    advisoryLock(ctx, `same ${defined.code} ${hashes[0]?.toString('hex')}`),
    casesOfPerson(ctx, sql`${hashes}::bytea[]`, sql`k.procedure = ${defined.code} and k.id <> ${id} and k.closed_on is null`),
  ])
  const form = defined.forms[defined.opens.form] ?? {}
  const now = given(form, opening.answers)
  // Papers that were sent the first time need not be brought again.
  const asked = (answers: Answers) =>
    plainly(Object.fromEntries(Object.entries(given(form, answers)).filter(([key]) => form[key]?.type !== 'files' || key in now)))
  for (const other of alike) {
    const whole = await readShown(ctx, services, other)
    const [first] = whole.rows
    if (first === undefined || !isDeepStrictEqual(asked(whole.life.answers), asked(now))) continue
    if (first.nodeId === at?.id) return whole
    if (at !== undefined && !isCounterOf(whole, at)) continue
    const [took] = first.nodeId === null ? [] : await findPlaces(ctx, [first.nodeId])
    if (took === undefined ? await holdsPhone(ctx, services, first.accountId, person.phone) : isCounterOf(whole, took)) return whole
  }
  return undefined
}

/** Answers without what two clerks type differently: blanks, dots, the order of what is ticked, and saying what goes without saying. */
function plainly(said: unknown): unknown {
  if (typeof said === 'string') return withOneDot(said)
  if (Array.isArray(said)) return said.map((one) => JSON.stringify(plainly(one))).toSorted()
  if (typeof said !== 'object' || said === null) return said
  return Object.fromEntries(Object.entries(said).flatMap(([key, one]) => (key === 'by' && one === 'SELF' ? [] : [[key, plainly(one)]])))
}

/** Is this the telephone of that account? */
export async function holdsPhone(ctx: Context, { secrets }: Keys, accountId: string | null, phone: string): Promise<boolean> {
  if (phone === '') return false
  const found = await ctx.query(sql`
    select from platform.account where id = ${accountId} and phone_hash = any(${secrets.lookups('phone', phone)}::bytea[])`)
  return found.length > 0
}

/** Somebody sends from their own telephone what is running already. A stranger is told nothing, and stops nobody. @throws DomainError INVALID */
export async function refuseSame(ctx: Context, services: Keys, id: string, opening: Opening): Promise<void> {
  const [[field, person] = []] = peopleIn(given(formOf(opening).form, opening.answers))
  if (person === undefined || !(await holdsPhone(ctx, services, ctx.account.id, person.phone))) return
  const end = (await findSame(ctx, services, id, opening))?.number.slice(-4)
  if (end === undefined) return
  throw validationError(
    'INVALID',
    `body.answers.${field}`,
    `同样的申请已经在办（尾号${end}），不用再交。在“我的办件”里，或凭窗口回执上的编号和查询码查看。`,
    `The same application is running already (…${end}). Find it among your cases, or by the number and code on the counter's receipt.`,
  )
}
