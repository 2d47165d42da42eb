/**
 * Step hooks for dues relief (党费减免, procedures/membership/duesRelief.ts). The months are fixed when relief is requested, and an
 * approval is stored with the assessments.
 */
import type { StepHooks } from '#modules/core/cases'
import { domainError, insert } from '#platform'
import { getMemberAnswers, getCaseState } from '#procedures'
import { addDays, dayOf, monthAfter } from '#rules'
import { findAccount, lockAccounts, thisMonth } from './accounts.ts'
import { collectsDues, noLedgerError } from './clerks.ts'

export const reliefHooks: Partial<StepHooks> = {
  isOffered: (_ctx, at) => Promise.resolve(collectsDues(at)),
  // Do not compare the proposed monthly amount with the assessed dues: the error would let the caller find out the dues by trial.
  async opens(ctx, _services, { organisation }, answers) {
    if (organisation !== null && !collectsDues(organisation)) throw noLedgerError(organisation)
    const { months = [], written = [] } = (await findAccount(ctx, getMemberAnswers(answers)[0]?.[1].memberId ?? null)) ?? {}
    const last = months.at(-1)?.month
    let first = months.find(({ due, paid }) => paid < due)?.month ?? (last === undefined ? thisMonth(ctx) : monthAfter(last))
    // The account ends at the prepayment limit, but an exemption can run beyond it.
    for (const { from, until, monthly } of written)
      if (monthly === 0 && until !== null && from <= first && first <= until) first = monthAfter(until)
    return { since: `${first}-01`, until: addDays(`${monthAfter(first, Number(answers.months))}-01`, -1) }
  },
  async moved(ctx, _services, { county, id, life }, added) {
    if (getCaseState(life) !== 'GRANTED' || added.length === 0) return
    const memberId = getMemberAnswers(life.answers)[0]?.[1].memberId ?? id
    await lockAccounts(ctx, [memberId])
    const account = await findAccount(ctx, memberId)
    if (account?.isAtHome !== true)
      throw domainError(
        'NOT_ON_ROSTER',
        '该党员已转出，请选择“不予批准”，由本人向现所在支部申请。',
        'This member has transferred. Reject the application so they can apply to their current branch.',
      )
    const { since, until, monthly = 0 } = life.answers as { since: string; until: string; monthly?: number }
    const months = { fromMonth: since.slice(0, 7), untilMonth: until.slice(0, 7), monthly }
    const by = { branchId: account.organisationId, byName: ctx.account.name, onDay: dayOf(ctx.now) }
    await ctx.query(insert('dues.assessment', { county, id, memberId, place: account.written.length + 1, ...months, ...by }))
  },
}
