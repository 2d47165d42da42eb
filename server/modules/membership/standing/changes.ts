/**
 * Step hooks for membership status changes (党籍和状态变动): checks waiting periods, and applies the change once it is recorded or
 * approved.
 */
import type { StepHooks } from '#modules/core/cases'
import { lastAttended } from '#modules/party-life/meetings'
import { canHappen, changeStanding, type Decision, letRightsRest, type StandingNow } from '#modules/directory/members'
import { type Context, validationError } from '#platform'
import { type Answers, stateOf } from '#procedures'
import { abroadSuspensionFrom, addMonths, type Deadline, formatDay, dayOf, droppedOutFrom, removalFrom, suspensionFrom } from '#rules'
import { isOffered, memberIn, monthsBack, mustStillHold, paperOf, subjectOf, subjectOfNew, voteOn } from './about.ts'

/** Removes the reason from the answer: `SUSPENDED_LOST` becomes `SUSPENDED`. */
const kindOf = (what: string) => what.replace(/^(SUSPENDED|REMOVED)_.*/, '$1') as Decision['kind'] | 'RIGHTS_REST'

const refusal = (zh: string, en: string) => validationError('WRONG_STATE', 'body.answers.what', zh, en)

function must<T>(known: T | null | false, zh: string, en: string): T {
  if (known === null || known === false) throw refusal(zh, en)
  return known
}

/**
 * Calculates the earliest decision date of a change with a waiting period. @throws DomainError WRONG_STATE if the period has not started
 */
function firstDay(member: StandingNow, said: Answers, county: string): Deadline | undefined {
  const lost = () =>
    must(member.lostContactSince, '还没有登记失去联系，请先登记。', 'Lost contact is not on record; write that down first.')
  const abroad = () =>
    must(member.mobility === 'ABROAD' && member.abroadOn, '还没有登记哪天出国（境），请先登记。', 'Write down first when they went abroad.')
  switch (said['what']) {
    case 'SUSPENDED_LOST':
      return suspensionFrom(lost(), county)
    case 'SUSPENDED_STUDY':
      return abroadSuspensionFrom(abroad(), county)
    case 'SUSPENDED_SETTLED':
      must(member.mobility === 'ABROAD', '还没有登记出国（境），请先登记。', 'Write down first that they went abroad.')
      return undefined
    case 'REMOVED_LOST':
      lost()
      return removalFrom(
        must(
          member.suspendedOn,
          '还没有停止党籍：失联的先停止党籍，再除名。',
          'Whoever is out of contact is suspended first, and removed later.',
        ),
        county,
      )
    case 'REMOVED_IDLE':
      must(
        member.contact === 'IN_CONTACT',
        '失联不是自行脱党：请先办理停止党籍。',
        'Being out of contact is not dropping out: suspend the membership first.',
      )
      return droppedOutFrom(String(said['idleSince']), county)
    default:
      return undefined
  }
}

/**
 * Validates a change. It runs on opening and again on approval, because a lost member may be found in between.
 * @throws DomainError WRONG_STATE
 */
function judge(member: StandingNow, said: Answers, county: string, today: string): Deadline | undefined {
  const kind = kindOf(String(said['what']))
  const { name } = memberIn(said)
  if (!canHappen(kind, member))
    throw refusal(
      `${name}现在的情况不能这样变动，请打开党员信息核对。`,
      `This does not fit how ${name} stands now. Open the record and check it.`,
    )
  if (member.mobility === 'FLOW_OUT' && (kind === 'LOST_CONTACT' || kind === 'FOUND'))
    throw refusal(
      `${name}是流动党员，联系情况请在“流动党员”里登记。`,
      `${name} works away: contact is written down under “Floating members”.`,
    )
  if (typeof said['on'] === 'string' && said['on'] < (member.joinedOn ?? ''))
    throw validationError(
      'DATES_DISAGREE',
      'body.answers.on',
      '这一天在入党之前，请核对年份。',
      'That is before they joined; check the year.',
    )
  const first = firstDay(member, said, county)
  if (first !== undefined && today < first.day) throw refusal(`还没有到时候：${first.sentence.zh}。`, `Not yet. ${first.sentence.en}.`)
  return first
}

/**
 * Rejects a lost-contact date before the member's last attended meeting, because attendance counts as contact.
 * @throws DomainError DATES_DISAGREE
 */
async function mustBeLost(ctx: Context, county: string, { memberId, name, lostContactSince }: StandingNow, said: Answers): Promise<void> {
  const since = said['what'] === 'LOST_CONTACT' ? String(said['on']) : said['what'] === 'SUSPENDED_LOST' ? lostContactSince : null
  const seen = since === null ? null : await lastAttended(ctx, county, memberId)
  if (since === null || seen === null || seen <= since) return
  const { zh, en } = formatDay(seen, '-')
  throw validationError(
    'DATES_DISAGREE',
    said['what'] === 'LOST_CONTACT' ? 'body.answers.on' : 'body.answers.what',
    `${name}${zh}还参加了组织生活，失去联系不能早于这一天。已经登记错了的，先登记恢复联系。`,
    `${name} came to a meeting on ${en}, so contact was not lost before. If that is on record wrongly, first write down that they are in contact.`,
  )
}

export const ofChanges: Partial<StepHooks> = {
  isOffered,
  async opens(ctx, _services, { organisation, on }, said) {
    const [member, county] = [await subjectOfNew(ctx, organisation, 'standing', said), organisation?.county ?? '']
    const first = judge(member, said, county, on)
    await mustBeLost(ctx, county, member, said)
    return first === undefined ? {} : { sum: first.sentence }
  },
  async brings(ctx, whole, step) {
    if (step === 'approve') await mustStillHold(ctx, whole)
    if (step !== 'voted') return {}
    const { answers } = whole.life
    const first = judge(await subjectOf(ctx, whole), answers, whole.county, dayOf(ctx.now))
    const back = addMonths(whole.openedOn, -monthsBack)
    const since = first !== undefined && first.day > back ? first.day : back
    return { vote: await voteOn(ctx, whole, answers['what'] === 'RESIGNED' ? 'RESIGN' : 'REMOVE', since) }
  },
  async moved(ctx, services, whole, added) {
    if (added.length === 0 || !['NOTED', 'APPROVED'].includes(stateOf(whole.life))) return
    const { county, life } = whole
    const today = dayOf(ctx.now)
    const { what, on = today, until, document } = life.answers as Record<string, string | undefined>
    judge(await subjectOf(ctx, whole), life.answers, county, today)
    const [kind, { memberId }, paper] = [kindOf(what ?? ''), memberIn(life.answers), document ?? paperOf(whole)]
    if (kind === 'RIGHTS_REST') await letRightsRest(ctx, county, memberId, on, until ?? on)
    else await changeStanding(ctx, services, county, memberId, { kind, on, paper })
  },
}
