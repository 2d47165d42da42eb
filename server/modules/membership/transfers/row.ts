/** Code shared by the transfer procedures: the `transfers.transfer` index row, and the checks before a member is received. */
import { canTransferMembers, type CaseDetail } from '#modules/core/cases'
import { findNode } from '#modules/directory/organisations'
import { domainError, type Context, DomainError, type Node, put, sql } from '#platform'
import { type Answers, getEarliestDueDate, isChosen, isMember, getReminderDays, getCaseState } from '#procedures'
import { addDays, formatDayWithYear, dayOf } from '#rules'

/** Returns a text or date answer, or an empty string if it is missing. */
export const textAnswer = (answers: Answers, key: string): string => (typeof answers[key] === 'string' ? answers[key] : '')

export const findChosenNode = (ctx: Context, answers: Answers, key: string): Promise<Node | undefined> =>
  isChosen(answers[key]) ? findNode(ctx, answers[key].entryId) : Promise.resolve(undefined)

export const memberIdOf = (answers: Answers): string | null => (isMember(answers['member']) ? answers['member'].memberId : null)

/** Returns the organisation that owns the case. */
export async function ownerOf(ctx: Context, { organisationId }: CaseDetail): Promise<Node> {
  const node = organisationId === null ? undefined : await findNode(ctx, organisationId)
  if (node === undefined) throw new DomainError('NOT_FOUND')
  return node
}

/** The procedures whose case belongs to the receiving committee. */
export const inboundProcedures: readonly string[] = ['transfer-in', 'transfer-whole-in']

/** States in which a letter is in transit and can expire. */
export const inTransitStates: readonly string[] = ['SENT', 'PLACING', 'ACCEPTED', 'AWAY']
/** States in which the transfer stops until the sender acts. */
export const stalledStates: readonly string[] = ['RETURNED', 'EXPIRED']

/** Updates the index row from the case. @param letterHash identifies an inbound letter */
export async function saveTransferRow(ctx: Context, detail: CaseDetail, letterHash: Buffer | null = null): Promise<void> {
  const { county, id, defined, life, closedOn, procedure, rows, offices } = detail
  const state = getCaseState(life)
  const { path } = await ownerOf(ctx, detail)
  const isOpen = closedOn === null
  const validUntil = inTransitStates.includes(state) ? textAnswer(life.answers, 'validUntil') : ''
  const due = getEarliestDueDate(defined, life)?.day
  const [warningDays = 0] = getReminderDays('TRF-TIMES.daysBefore', { on: detail.openedOn, at: county })
  const days = [due && addDays(due, 1), validUntil && addDays(validUntil, -warningDays), stalledStates.includes(state) && dayOf(ctx.now)]
  const isSent = state !== 'RETURNED' && rows.some((row) => row.state === 'SENT')
  const isInbound = inboundProcedures.includes(procedure)
  await ctx.query(
    put('transfers.transfer', ['county', 'id'], {
      county,
      id,
      isOpen,
      memberId: isOpen ? memberIdOf(life.answers) : null,
      fromPath: isInbound ? null : path,
      toPath: isInbound ? path : isSent ? (offices.get('receiver')?.path ?? null) : null,
      branchId: state === 'ACCEPTED' ? (offices.get('home')?.id ?? null) : null,
      stuckOn: days.filter((day): day is string => typeof day === 'string' && day !== '').toSorted()[0] ?? null,
      // An organisation's case has no automatic steps; it only becomes overdue.
      lookOn: validUntil === '' || !('expire' in defined.steps) ? null : addDays(validUntil, 1),
      letterHash,
    }),
  )
}

/** Moves the day on which a transfer becomes stuck along with its deadline. A stalled one is stuck already. */
export async function refreshStuckDay(ctx: Context, detail: CaseDetail): Promise<void> {
  if (stalledStates.includes(getCaseState(detail.life))) return
  const row = await ctx.find(sql<{ letterHash: Buffer | null }>`
    select letter_hash from transfers.transfer where county = ${detail.county} and id = ${detail.id}`)
  if (row !== undefined) await saveTransferRow(ctx, detail, row.letterHash)
}

/** Checks the expiry date directly, because the nightly job may not have run yet. @throws DomainError WRONG_STATE */
export function assertLetterNotExpired(ctx: Context, { life }: CaseDetail): void {
  const until = textAnswer(life.answers, 'validUntil')
  if (until >= dayOf(ctx.now)) return
  const { zh, en } = formatDayWithYear(until)
  throw domainError(
    'WRONG_STATE',
    `介绍信已过期（有效期至${zh}），请转出党委重开。`,
    `The letter was valid until ${en}. Ask the sending committee for a new one.`,
  )
}

/** Returns the receiving branch. @throws DomainError WRONG_STATE if it has ended or now belongs to another committee */
export async function getReceivingBranch(ctx: Context, { life, offices }: CaseDetail): Promise<Node> {
  const branch = await findChosenNode(ctx, life.answers, 'newBranch')
  if (branch?.ended === false && branch.path.startsWith(offices.get('receiver')?.path ?? '-')) return branch
  throw domainError(
    'WRONG_STATE',
    '接收支部已撤销或调整，请接收党委“变更接收支部”。',
    'The receiving branch was dissolved or moved. Ask the receiving committee to select another.',
  )
}

/** @throws DomainError KIND_NOT_APPLICABLE unless the organisation is a committee that handles transfers */
export function requireCommittee(node: Node | null): Node {
  if (node !== null && canTransferMembers(node)) return node
  throw domainError(
    'KIND_NOT_APPLICABLE',
    '该事项须由基层党委办理，请移交上级党委。',
    'A committee must handle this. Refer it to your superior committee.',
  )
}
