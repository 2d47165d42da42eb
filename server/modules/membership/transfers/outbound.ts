/** Outbound transfer of a member. The letter is filled from the records, and the home branch changes on arrival or on receipt. */
import { committeeOf, type StepHooks, type EntryRow, type CaseDetail } from '#modules/core/cases'
import { paidUntil } from '#modules/membership/dues'
import { atBranch, holdsMembers, introduced, type Known, memberOf, mustBeFreeToGo, transfer, transferOut } from '#modules/directory/members'
import { findNode, getOrganisation, listAlternateApprovers } from '#modules/directory/organisations'
import { domainError, type Context, advisoryLock, type Node, type Services, sql, notifyAll, validationError } from '#platform'
import type { Answers } from '#procedures'
import { lastReviewOf } from '#modules/party-life/reviews'
import { addMonths, dated, dayOf, endOfMonth, letterValidity, yearsOld } from '#rules'
import { awaitedAt, chosenOf, keepRow, memberIdOf, ownerOf, refuseExpired, textOf } from './row.ts'

interface Standing {
  committee: Node
  member: Known
  /** The member's current branch. After a merger or split it differs from the requesting branch. */
  branch: Node
}

/**
 * Loads the member's current affiliation, or returns why the letter is no longer valid: `STANDING` (membership status changed) or `MOVED`
 * (the member left the issuing committee, which is responsible only for its own members).
 */
export async function standingOf(ctx: Context, whole: CaseDetail): Promise<Standing | 'STANDING' | 'MOVED'> {
  const committee = await committeeOf(ctx, await ownerOf(ctx, whole))
  if (committee === undefined) return 'MOVED'
  const member = await atBranch(ctx, committee, (there) => memberOf(there, whole.county, memberIdOf(whole.life.answers) ?? ''))
  const branch = member?.path.startsWith(committee.path) === true ? await findNode(ctx, member.organisationId) : undefined
  if (member === undefined || branch === undefined) return 'MOVED'
  return member.attends ? { committee, member, branch } : 'STANDING'
}

/** Checks that the member can still be transferred. The error does not reveal the cause to the receiver. @throws DomainError WRONG_STATE */
export async function mustStand(ctx: Context, whole: CaseDetail): Promise<Standing> {
  const standing = await standingOf(ctx, whole)
  if (typeof standing !== 'string') {
    await mustBeFreeToGo(ctx, standing.committee, standing.member.memberId)
    return standing
  }
  throw domainError(
    'WRONG_STATE',
    '这位党员的情况有变化，这次转接不能再办，请联系转出党委。',
    'Something has changed for this member, and this transfer cannot go on. Ask the sending committee.',
  )
}

/** Allows one open transfer per member. The lock serializes concurrent requests. @throws DomainError WRONG_STATE */
async function refuseSecond(ctx: Context, memberId: string): Promise<void> {
  await advisoryLock(ctx, `transfer ${memberId}`)
  const other = await ctx.find(sql<{ end: string }>`
    select right(k.number, 4) as "end" from transfers.transfer t join cases.case k on k.county = t.county and k.id = t.id
    where t.member_id = ${memberId} and t.is_open`)
  if (other === undefined) return
  throw domainError(
    'WRONG_STATE',
    `这位党员已经有一件转接在办（尾号${other.end}）。要改去向，请先撤回那一件。`,
    `A transfer of this member is under way (…${other.end}). To go elsewhere, call that one off first.`,
  )
}

/** Returns the last day of the month up to which dues are paid (党费交至), or undefined if dues are recorded on paper. */
async function duesOnRecord(ctx: Context, branch: Node, memberId: string): Promise<string | undefined> {
  const month = await atBranch(ctx, branch, (there) => paidUntil(there, branch.county, memberId))
  return month === null ? undefined : endOfMonth(`${month}-01`)
}

const issuesOf = ({ rows }: CaseDetail): EntryRow[] => rows.filter(({ step }) => step === 'issue')

/** Builds the letter from today's records. Its number is the case number plus a sequence number within the case. */
async function letterFor(ctx: Context, whole: CaseDetail): Promise<Answers> {
  const { county, number, life, rows } = whole
  const { committee, member, branch } = await mustStand(ctx, whole)
  const today = dayOf(ctx.now)
  const { gender, ethnicity, stage, bornOn, identityMasked } = await atBranch(ctx, branch, (there) =>
    introduced(there, county, member.memberId),
  )
  const reviewed = await atBranch(ctx, committee, (there) => lastReviewOf(there, county, member.memberId))
  const { nameFull, particulars } = await getOrganisation(ctx, committee.id)
  const issuerContact = [particulars.postalAddress, particulars.contactPhone].filter(Boolean).join('，')
  const wanted = rows.at(-1)?.answers['wanted']
  const to = (await chosenOf(ctx, life.answers, 'committee'))?.county ?? null
  const { days, day, sentence } = letterValidity({
    issuedOn: today,
    from: county,
    to,
    wanted: typeof wanted === 'number' ? wanted : undefined,
  })
  return {
    letterNo: `${number}-${issuesOf(whole).length + 1}`,
    issuer: nameFull,
    ...(issuerContact !== '' && { issuerContact }),
    fromBranch: branch.name,
    ...(['1', '2'].includes(gender) && { gender }),
    age: yearsOld(bornOn, today),
    ethnicity,
    stage,
    identity: identityMasked,
    duesUntil: (await duesOnRecord(ctx, branch, member.memberId)) ?? textOf(life.answers, 'duesUntil'),
    review: reviewed?.year === today.slice(0, 4) ? 'DONE' : 'OPEN',
    ...(reviewed?.grade && { gradeYear: reviewed.year, grade: reviewed.grade }),
    days,
    validUntil: day,
    reckoning: sentence,
  }
}

/** @throws DomainError DATES_DISAGREE if the receipt is dated before the first letter */
function refuseBeforeLetter(whole: CaseDetail, receivedOn: string): void {
  const first = issuesOf(whole)[0]?.on ?? ''
  if (receivedOn >= first) return
  const { zh, en } = dated(first)
  throw validationError(
    'DATES_DISAGREE',
    'body.answers.receivedOn',
    `介绍信${zh}才开出，请核对回执上的日期。`,
    `The letter was issued on ${en}; check the day on the receipt.`,
  )
}

/** Changes the home branch as of today, whatever the receipt's date, because the sender has been responsible until now. */
async function changeHome(ctx: Context, services: Services, whole: CaseDetail, arrives: boolean): Promise<void> {
  const { answers } = whole.life
  const { committee, member, branch } = await mustStand(ctx, whole)
  const move = { on: dayOf(ctx.now), paper: `组织关系介绍信${textOf(answers, 'letterNo')}`, settles: true } as const
  const to = arrives ? await awaitedAt(ctx, whole) : undefined
  if (to?.id === branch.id) return
  const hasMoved =
    to === undefined
      ? await transferOut(ctx, services, branch, member.memberId, textOf(answers, 'addressee'), move)
      : (await transfer(ctx, branch, to, [member.memberId], move)) === 1
  if (!hasMoved)
    throw domainError('WRONG_STATE', '这位党员刚刚换了支部，请再点一次。', 'This member has just changed their branch. Try again.')
  ctx.audit({ operation: 'members.transferMember', county: branch.county, subjectId: member.memberId, rows: 1 })
  ctx.after(() => services.forget())
  if (to === undefined) return
  const senders = (await listAlternateApprovers(ctx, committee, 'decide:case', { accounts: [] })).filter(
    ({ organisationId }) => organisationId === committee.id,
  )
  await notifyAll(ctx, senders, {
    kind: 'transfers.receipt',
    title: { zh: `回执：${member.name}已到${to.name}报到`, en: `Receipt: ${member.name} has arrived at ${to.name}` },
    body: {
      zh: '组织关系已经转达。点开可以打印回执，贴在存根后面。',
      en: 'The transfer is done. Open it to print the receipt for the stub.',
    },
    because: { zh: `介绍信是${committee.name}开出的。`, en: `${committee.name} wrote the letter.` },
    href: `/cases/${whole.id}?of=${committee.id}`,
    once: `transfers.receipt:${whole.id}`,
  })
}

const receipts: readonly string[] = ['receipt', 'lateReceipt']

export const ofGoing: Partial<StepHooks> = {
  isOffered: (_ctx, { kind }) => Promise.resolve(holdsMembers(kind)),
  async opens(ctx, _services, { organisation, atOffice }, said) {
    if (organisation === null || !holdsMembers(organisation.kind))
      throw domainError(
        'KIND_NOT_APPLICABLE',
        '转接从党员所在的支部提出，请先选到那个支部。',
        'A transfer begins at the member’s own branch; choose that first.',
      )
    const memberId = memberIdOf(said) ?? ''
    await refuseSecond(ctx, memberId)
    const duesUntil = await duesOnRecord(ctx, organisation, memberId)
    return { byBranch: atOffice, duesKnown: duesUntil !== undefined, ...(duesUntil !== undefined && { duesUntil }) }
  },
  async brings(ctx, whole, step, said) {
    if (step === 'issue') return letterFor(ctx, whole)
    if (['accept', 'arrive'].includes(step)) refuseExpired(ctx, whole)
    if (step === 'accept') await mustStand(ctx, whole)
    if (receipts.includes(step)) refuseBeforeLetter(whole, textOf(said, 'receivedOn'))
    if (step !== 'confirmDues') return {}
    return { duesUntil: endOfMonth(textOf(said, 'paidDay') || addMonths(dayOf(ctx.now), said['paid'] === 'LAST' ? -1 : 0)) }
  },
  async moved(ctx, services, whole, added) {
    await keepRow(ctx, whole)
    for (const { step } of added)
      if (step === 'arrive' || receipts.includes(step)) await changeHome(ctx, services, whole, step === 'arrive')
  },
}
