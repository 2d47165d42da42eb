/** Step hooks of an admission: validation before each step, and updates to the member record after it. */
import { type StepHooks, type EntryRow, letLook, type CaseDetail } from '#modules/core/cases'
import {
  changeStanding,
  correctStageEnd,
  enterApplicant,
  isHereSince,
  linkAccount,
  releaseApplicant,
  rosterOf,
  setStage,
} from '#modules/directory/members'
import { findNode } from '#modules/directory/organisations'
import { domainError, type Context, DomainError, type Services, sql, validationError } from '#platform'
import { type Answers, isPerson, membersIn } from '#procedures'
import { addMonths, approvalBy, dated, dayOf, examinationsBy, extendedTo, isTrained, monthsIn, rule, settlementBy, talkBy } from '#rules'
import { approves, issueBook, voidBook } from './booklets.ts'
import { mustBeAdult, mustBearCorrection, outOfTime } from './stepDates.ts'
import { admits, candidateOf, findOnFile, mustAdmit, wayOf } from './rows.ts'
import { extensionAmiss, mustStillHold, outcomeOf } from './votes.ts'
import { defined, missingIn, nextOf, probationOf, said } from './progress.ts'

/** @throws DomainError DATES_DISAGREE if an earlier membership had not ended by that day */
function mustComeAfter(formerUntil: string, day: string, path: string): void {
  if (day >= formerUntil) return
  const { zh, en } = dated(formerUntil)
  throw validationError(
    'DATES_DISAGREE',
    path,
    `此人的党籍到${zh}为止，重新申请要在这以后。`,
    `They were a member until ${en}, and apply again after that.`,
  )
}

const opens: StepHooks['opens'] = async (ctx, services, { organisation: branch }, answers) => {
  const { person } = answers
  if (branch === null || !isPerson(person)) throw new DomainError('NOT_ALLOWED')
  mustAdmit(branch)
  const appliedOn = said(answers, 'appliedOn')
  const bornOn = person.identityNumber.replace(/^\d{6}(\d{4})(\d\d)(\d\d).*$/, '$1-$2-$3')
  mustBeAdult(bornOn, appliedOn, branch.county, 'body.answers.appliedOn')
  const [ethnicity, education, work] = [said(answers, 'ethnicity'), said(answers, 'education'), said(answers, 'work')]
  const { memberId, formerUntil } = await enterApplicant(ctx, services, branch, {
    ...person,
    bornOn,
    ethnicity,
    education,
    work,
    branchSince: appliedOn,
  }).catch((error: unknown) => {
    if (!(error instanceof DomainError) || error.code !== 'IDENTITY_NUMBER_TAKEN') throw error
    throw validationError(
      'IDENTITY_NUMBER_TAKEN',
      'body.answers.person',
      '这个身份证号已经登记在册，一个人只能在一个支部申请。是本支部的，请在“发展党员”里接着办；不是的，请党委从原支部转来，材料随转。',
      'This identity number is on record, and a person applies in one branch only. If it is this branch, go on there; otherwise ask the committee to transfer them, with their papers.',
    )
  })
  mustComeAfter(formerUntil ?? '', appliedOn, 'body.answers.appliedOn')
  return {
    candidate: { memberId, name: person.name.trim() },
    dueOn: talkBy(appliedOn, branch.county).day,
    ...(formerUntil && { formerUntil }),
  }
}

/**
 * Checks that the caller may take this step for this candidate now.
 * @throws DomainError SAME_PERSON, NOT_ALLOWED, WRONG_STATE, KIND_NOT_APPLICABLE
 */
async function mustBeTheirs(ctx: Context, whole: CaseDetail, step: string): Promise<void> {
  const { memberId } = candidateOf(whole)
  if (ctx.account.subjectId === memberId)
    throw domainError('SAME_PERSON', '这是您本人的入党手续，须由另一个人办理。', 'This is your own admission; another person handles it.')
  if (defined.steps[step]?.by === 'committee' && !approves(ctx.post.node))
    throw domainError(
      'NOT_ALLOWED',
      '这一步由党委办理，党总支不能审批党员。',
      'This step is for the committee; a general branch approves nobody.',
    )
  // A full member's file is archived even if their status changes later.
  if (wayOf(whole).state === 'FULL') return
  const file = await findOnFile(ctx, memberId)
  if (file?.organisationId !== whole.organisationId || !['NONE', 'NORMAL'].includes(file.membership))
    throw domainError(
      'WRONG_STATE',
      '此人已经转走，或者党籍情况有变化，现在不能办。请打开党员信息核对。',
      'This person has moved, or their standing has changed. Open their record and check it.',
    )
  const branch = await findNode(ctx, file.organisationId)
  if (branch !== undefined && step !== 'leave') mustAdmit(branch)
}

/** Checks that mentors and introducers are full members with voting rights, and that none is named twice. @throws DomainError INVALID */
async function mustBeFull(ctx: Context, whole: CaseDetail, answers: Answers): Promise<void> {
  const named = membersIn(answers)
  const branch = named.length === 0 ? undefined : await findNode(ctx, whole.organisationId ?? '')
  const roster = branch === undefined ? [] : await rosterOf(ctx, branch)
  for (const [n, [key, { memberId, name }]] of named.entries()) {
    const path = `body.answers.${key}`
    if (n > 0 && named[0]?.[1].memberId === memberId) throw validationError('INVALID', path, '请选另一名党员。', 'Choose another member.')
    if (roster.some((one) => one.memberId === memberId && one.hasVote)) continue
    throw validationError(
      'INVALID',
      path,
      `${name}不是有表决权的正式党员，请另选一人。`,
      `${name} is no full member with a vote; choose another.`,
    )
  }
}

type Bring = (ctx: Context, whole: CaseDetail, answers: Answers) => Answers | Promise<Answers>

const ofMeeting: Bring = async (ctx, whole) => {
  const { decided, amiss } = await outcomeOf(ctx, whole)
  if (decided === undefined)
    throw domainError(
      'WRONG_STATE',
      amiss?.zh ?? '还没有这项决议。请列入会议议程；记录确认后，这一步自动办好。',
      amiss?.en ?? 'Nothing is resolved yet. Put it on an agenda; once the record is confirmed, this step is taken by itself.',
    )
  const { motion, heldOn, answers } = decided
  if (motion === 'REVIEW') return { ...answers, reviewedOn: heldOn }
  if (motion === 'ADMIT') return { ...answers, admittedOn: heldOn, dueOn: approvalBy(heldOn, whole.county).day }
  return { ...answers, motion, decidedOn: heldOn, dueOn: settlementBy(heldOn, whole.county).day }
}

/** Counts an examination. A late examination also counts for the missed ones. */
const counting =
  (key: string, since: string, on: string): Bring =>
  (_ctx, { life, county }, answers) => ({
    [key]: Math.max(Number(life.answers[key] ?? 0) + 1, examinationsBy(said(life.answers, since), said(answers, on), county)),
  })

const issuing: Bring = async (ctx, whole, answers) => {
  const bookNumber = said(answers, 'bookNumber').trim()
  await issueBook(ctx, bookNumber, candidateOf(whole).memberId)
  return { bookNumber }
}

const settling: Bring = async (ctx, whole) => {
  await mustStillHold(ctx, whole)
  return {}
}

function discussBy(whole: CaseDetail, requestedOn: string): string {
  const [, from = ''] = [probationOf(wayOf(whole)).day, requestedOn].toSorted()
  const { months } = rule('DEV-TIMES', { on: from, at: whole.county }).params['discuss'] as { months: number }
  return addMonths(from, months)
}

/** Validates a date correction and returns the new date and deadline. The wrong date stays in the file. */
const correcting =
  (step: string): Bring =>
  async (ctx, whole, answers) => {
    const [key, day, { state, county }] = [said(answers, 'which'), said(answers, 'day'), wayOf(whole)]
    const file = await findOnFile(ctx, candidateOf(whole).memberId)
    if (file !== undefined) mustBeAdult(file.bornOn, day, county, 'body.answers.day')
    mustComeAfter(said(whole.life.answers, 'formerUntil'), day, 'body.answers.day')
    mustBearCorrection(whole, step, answers)
    return {
      [key]: day,
      was: whole.life.answers[key],
      ...(key === 'appliedOn' && state === 'APPLIED' && { dueOn: talkBy(day, county).day }),
      ...(key === 'requestedOn' && state === 'REQUESTED' && { dueOn: discussBy(whole, day) }),
    }
  }

const bringing: Readonly<Record<string, Bring>> = {
  examine: counting('examined', 'activistOn', 'examinedOn'),
  observe: counting('observed', 'admittedOn', 'observedOn'),
  train(_ctx, { county }, answers) {
    const { met, sentence } = isTrained(Number(answers['days']), Number(answers['hours']), { on: said(answers, 'trainedOn'), at: county })
    if (!met) throw validationError('INVALID', 'body.answers.hours', sentence.zh, sentence.en)
    return {}
  },
  review: ofMeeting,
  admit: ofMeeting,
  decide: ofMeeting,
  cancel: ofMeeting,
  async preview(ctx, whole, answers) {
    await mustStillHold(ctx, whole)
    return issuing(ctx, whole, answers)
  },
  reissue: issuing,
  approve: settling,
  request: (_ctx, whole, answers) => ({ dueOn: discussBy(whole, said(answers, 'requestedOn')) }),
  amend: correcting('amend'),
  rectify: correcting('rectify'),
  makeFull: settling,
  disqualify: settling,
  async extend(ctx, whole) {
    await mustStillHold(ctx, whole)
    const months = monthsIn(said(whole.life.answers, 'resolved')) ?? 0
    const amiss = extensionAmiss(wayOf(whole), months)
    if (amiss !== undefined) throw domainError('WRONG_STATE', `请退回支部复议。${amiss.zh}`, `Send it back. ${amiss.en}`)
    return { months, extendedUntil: extendedTo(said(whole.life.answers, 'admittedOn'), months, whole.county).day }
  },
  hold: (_ctx, { life }, answers) => ({ held: [...new Set([life.answers['held'] ?? [], answers['held']].flat())] }),
  archive(ctx, whole) {
    const missing = missingIn(wayOf(whole), dayOf(ctx.now))
    if (missing.length === 0) return {}
    throw domainError(
      'WRONG_STATE',
      `还缺${missing.map(({ zh }) => zh).join('、')}。找到原件后点“登记纸质材料”，再归档。`,
      `Still missing: ${missing.map(({ en }) => en).join(', ')}. Note them once they are found.`,
    )
  },
}

async function brings(ctx: Context, whole: CaseDetail, step: string, answers: Answers): Promise<Answers> {
  if (ctx.caller.account !== null) await mustBeTheirs(ctx, whole, step)
  const amiss = outOfTime(step, wayOf(whole), answers)
  if (amiss !== undefined)
    throw validationError(
      amiss.key === 'delay' ? 'INVALID' : 'DATES_DISAGREE',
      `body.answers.${amiss.key}`,
      amiss.sentence.zh,
      amiss.sentence.en,
    )
  await mustBeFull(ctx, whole, answers)
  return (await bringing[step]?.(ctx, whole, answers)) ?? {}
}

/**
 * Applies a step to the member record. Membership starts at the admission meeting and full membership at the end of probation, regardless
 * of the approval date.
 */
async function carryOut(ctx: Context, services: Services, whole: CaseDetail, { step, answers }: EntryRow): Promise<void> {
  const { county, number, life } = whole
  const { memberId } = candidateOf(whole)
  const change = (kind: 'ADMITTED' | 'MADE_FULL' | 'DISQUALIFIED', on: string) =>
    changeStanding(ctx, services, county, memberId, {
      kind,
      on,
      ...(kind === 'MADE_FULL' && { approvedOn: said(life.answers, 'settledOn') }),
      paper: `发展党员审批意见 ${number}`,
    })
  if (step === 'file') await setStage(ctx, county, memberId, 'ACTIVIST', said(life.answers, 'activistOn'))
  if (step === 'confirm') await setStage(ctx, county, memberId, 'DEVELOPMENT_TARGET', said(life.answers, 'targetOn'))
  const [which, day] = [said(answers, 'which'), said(answers, 'day')]
  if (which === 'activistOn') await correctStageEnd(ctx, county, memberId, 'APPLICANT', day)
  if (which === 'targetOn') await correctStageEnd(ctx, county, memberId, 'ACTIVIST', day)
  // A candidate who has transferred belongs to this branch from the transfer date, not the application date.
  if (which === 'appliedOn' && !('formerBranch' in life.answers)) await isHereSince(ctx, county, memberId, whole.organisationId ?? '', day)
  if (step === 'approve') {
    await linkAccount(ctx, county, memberId)
    await change('ADMITTED', said(life.answers, 'admittedOn'))
    await ctx.query(
      sql`update admission.way set admitted_on = ${said(life.answers, 'admittedOn')} where county = ${county} and id = ${whole.id}`,
    )
  }
  if (step === 'makeFull') await change('MADE_FULL', probationOf(wayOf(whole)).day)
  if (step === 'disqualify') await change('DISQUALIFIED', said(life.answers, 'settledOn'))
  const isUnused = step === 'end' && life.answers['approvedOn'] === undefined
  if (['spoil', 'redo', 'refuse', 'leave'].includes(step) || isUnused) await voidBook(ctx, memberId)
  if (step === 'leave' || step === 'refuse') await releaseApplicant(ctx, services, county, memberId)
}

async function moved(ctx: Context, services: Services, whole: CaseDetail, added: readonly EntryRow[]): Promise<void> {
  const { county, id, organisationId, closedOn, offices } = whole
  const way = wayOf(whole)
  await ctx.query(sql`
    insert into admission.way (county, id, member_id, organisation_id, path, state, ask_on, closed_on)
    values (${county}, ${id}, ${candidateOf(whole).memberId}, ${organisationId}, ${offices.get('branch')?.path}, ${way.state},
      ${nextOf(way, dayOf(ctx.now))?.askOn ?? null}, ${closedOn})
    on conflict (county, id) do update set state = excluded.state, ask_on = excluded.ask_on, closed_on = excluded.closed_on`)
  // The committee corrects dates that came with the candidate, so it needs access before its first step.
  const committee = offices.get('committee')
  if (added.length === 0 && whole.rows.length > 1 && committee !== undefined) await letLook(ctx, whole, committee)
  for (const entry of added) await carryOut(ctx, services, whole, entry)
}

export const ofAdmissions: Partial<StepHooks> = { isOffered: (_ctx, at) => Promise.resolve(admits(at)), opens, brings, moved }
