/**
 * Corrects (更正) a wrongly entered status. It needs a reason, which is stored in the ledger, and approval by the superior, who sees the
 * old values.
 */
import { contacts, memberships, mobilities, putStanding, stages, standingItems } from '#contract/directory/members'
import type { BodyOf } from '#contract/operation'
import { type Context, DomainError, type Node, type LocalizedText, type Services, validationError } from '#platform'
import { dayOf } from '#rules'
import { carryOut, gainOf } from './change.ts'
import { readStanding, type StandingNow } from './currentStatus.ts'
import { superiorAgrees } from './standing.ts'

type Item = (typeof standingItems)[number]
type Said = Pick<BodyOf<typeof putStanding>, Item> & { reason?: string | undefined }

const items: Record<Item, [zh: string, en: string, values?: Readonly<Record<string, LocalizedText>>]> = {
  stage: ['人员类别', 'stage', stages.words],
  membership: ['党籍', 'membership', memberships.words],
  joinedOn: ['入党日期', 'joined on'],
  fullMemberOn: ['转正日期', 'full member since'],
  contact: ['联系情况', 'contact', contacts.words],
  lostContactSince: ['失去联系日期', 'out of contact since'],
  mobility: ['流动情况', 'mobility', mobilities.words],
}

function inWords(item: Item, before: StandingNow, after: StandingNow): LocalizedText {
  const [zh, en, values] = items[item]
  const said = ({ [item]: value }: StandingNow): LocalizedText => values?.[value ?? ''] ?? { zh: value ?? '空', en: value ?? 'empty' }
  const [was, is] = [said(before), said(after)]
  return { zh: `${zh}由“${was.zh}”改为“${is.zh}”`, en: `${en} from “${was.en}” to “${is.en}”` }
}

/**
 * Corrects status fields. Does nothing if the values are unchanged.
 * @throws DomainError NOT_FOUND, INVALID without a reason, DATES_DISAGREE, ASK_SUPERIOR, AGREEMENT_NEEDED
 */
export async function correct(ctx: Context, services: Services, branch: Node, memberId: string, said: Said): Promise<void> {
  const before = await readStanding(ctx, branch.county, memberId)
  if (before?.organisationId !== branch.id) throw new DomainError('NOT_FOUND')
  const differing = standingItems.filter((item) => said[item] !== undefined && said[item] !== before[item])
  if (differing.length === 0) return
  const right = Object.fromEntries(differing.map((item) => [item, said[item]]))
  const after = { ...before, ...right }
  const words = differing.map((item) => inWords(item, before, after))
  const [zh, en] = [words.map((one) => one.zh).join('，'), words.map((one) => one.en).join(', ')]
  const { reason = '' } = said
  if (reason === '')
    throw validationError(
      'INVALID',
      'body.reason',
      `${zh}：情况变了的，请点“登记变动”办理；原来录错了的，请写明更正原因。`,
      `You change ${en}. If something has happened, choose “Write down a change”; if it was entered wrongly, say why.`,
    )
  const gain = gainOf(before, after)
  const ends = gain < 0 ? { zh: '，岗位同时结束', en: ', and posts end with it' } : { zh: '', en: '' }
  const what = {
    zh: `更正录入错误，${zh}${ends.zh}。原因：${reason}`,
    en: `a wrong entry is corrected, ${en}${ends.en}. Reason: ${reason}`,
  }
  const kind = gain === 0 ? 'CORRECTED' : gain > 0 ? 'CORRECTED_IN' : 'CORRECTED_OUT'
  await carryOut(ctx, services, [before, after], { kind, on: dayOf(ctx.now), paper: reason }, ({ accounts }) =>
    superiorAgrees(ctx, services, branch, before, { operation: putStanding, memberId, body: { ...right, reason }, what, accounts }),
  )
}
