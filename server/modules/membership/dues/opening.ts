/** Imports members' monthly dues and 党费交至 from the paper ledger. No money is booked. */
import { randomUUID } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import type { RowProblem } from '#contract/administration/imports'
import { loadGoLiveDays } from '#modules/directory/organisations'
import { type Context, insert, type LocalizedText, type Node, type Secrets, sql } from '#platform'
import {
  dayOf,
  duesCategories,
  fixedDues,
  formatFenAsYuan,
  formatMonthRange,
  monthAfter,
  monthlyDues,
  rowError,
  rowWarning,
  type RuleContext,
  validateDuesDeclaration,
} from '#rules'
import {
  type Account,
  decryptOpening,
  isInUse,
  listAccounts,
  lockAccounts,
  type OpeningSecret,
  ruleContextAt,
  thisMonth,
} from './accounts.ts'
import { getEarliestMonth } from './assess.ts'
import { collectsDues } from './clerks.ts'

/** Null stands for an empty cell, which keeps an earlier imported value. */
export interface OpeningValues extends OpeningSecret {
  /** In 分. */
  monthly: number | null
  /** YYYY-MM. */
  paidUntil: string | null
}

interface OpeningInput {
  memberId: string
  branch: Node
  values: OpeningValues
}

/** Identifies an imported row for its undo. */
export type OpeningKey = Record<'id' | 'memberId', string>

interface OpeningPlan {
  outcome: 'added' | 'changed' | 'unchanged' | 'failed'
  problems: RowProblem[]
  /** The row to write. */
  row?: OpeningKey & OpeningValues & { branch: Node; place: number; fromMonth: string }
}

const failure = (field: keyof OpeningValues | null, zh: string, en: string): OpeningPlan => ({
  outcome: 'failed',
  problems: [rowError(field, zh, en)],
})

/** Calculates the amount that the rules give, if the row says enough for that. */
function calculateMonthly({ category, base }: OpeningValues, when: RuleContext): number | null {
  if (category === null || category === 'FARMER' || (duesCategories[category].base !== undefined && base === null)) return null
  return monthlyDues({ category, fen: base }, when).monthly
}

function findAmountError({ category, monthly }: OpeningValues, when: RuleContext): LocalizedText | undefined {
  if (monthly === null) return undefined
  const least = Math.min(fixedDues(when).least, fixedDues(when).withoutIncome)
  if (monthly >= least) return category === 'FARMER' ? validateDuesDeclaration({ category, fen: monthly }, when) : undefined
  return {
    zh: `每月党费不得低于${formatFenAsYuan(least)}元。少交或免交的，请填写应交金额，再申请党费减免。`,
    en: `Monthly dues are at least ${formatFenAsYuan(least)} yuan. For a reduction, enter the full amount and apply for dues relief.`,
  }
}

function listWarnings(values: OpeningValues, fromMonth: string, when: RuleContext): RowProblem[] {
  const [calculated, from] = [calculateMonthly(values, when), formatMonthRange(fromMonth)]
  const warnings: RowProblem[] = []
  if (calculated !== null && calculated !== values.monthly)
    warnings.push(
      rowWarning(
        'monthly',
        '每月党费与按类别和基数计算的金额不符，仍按所填金额导入，请核对。',
        'The amount differs from the one that the category and base give. It is imported as entered; check it.',
      ),
    )
  if (values.paidUntil === null)
    warnings.push(
      rowWarning(
        'paidUntil',
        `未填写党费交至，自${from.zh}起收缴。`,
        `No paid-until month is given, so dues are collected from ${from.en}.`,
      ),
    )
  else if (monthAfter(values.paidUntil) < fromMonth) {
    const gap = formatMonthRange(monthAfter(values.paidUntil), monthAfter(fromMonth, -1))
    warnings.push(
      rowWarning(
        'paidUntil',
        `平台自${from.zh}起收缴。${gap.zh}的党费不催交，如有欠交请按原方式补交。`,
        `The platform collects from ${from.en} and does not ask for ${gap.en}. Collect any arrears as before.`,
      ),
    )
  }
  return warnings
}

function planOpening(ctx: Context, secrets: Secrets, input: OpeningInput, account: Account | undefined, goLiveMonth: string): OpeningPlan {
  const { memberId, branch, values: cells } = input
  if (account?.isAtHome !== true || !collectsDues(branch))
    return failure(
      null,
      '该人员不是在册党员，或所在支部不收缴党费，请跳过本行。',
      'This person is not a member, or their branch collects no dues. Skip the row.',
    )
  const [when, { opening }] = [ruleContextAt(ctx, branch), account]
  const stored = opening && { ...decryptOpening(secrets, opening), monthly: opening.monthly, paidUntil: opening.paidUntil }
  const values: OpeningValues = {
    category: cells.category ?? stored?.category ?? null,
    base: cells.base ?? stored?.base ?? null,
    monthly: cells.monthly ?? calculateMonthly(cells, when) ?? stored?.monthly ?? null,
    paidUntil: cells.paidUntil ?? stored?.paidUntil ?? null,
  }
  if (values.monthly === null && values.paidUntil === null)
    return failure('monthly', '请填写每月党费或党费交至，或跳过本行。', 'Enter the monthly dues or the paid-until month, or skip the row.')
  if (isDeepStrictEqual(values, stored)) return { outcome: 'unchanged', problems: [] }
  if (isInUse(account))
    return failure(
      null,
      '该党员已在平台核定或交纳党费，如需调整请由支部党费管理员重新核定。',
      'This member has an assessment or a payment on the platform. Ask the branch’s dues clerk to reassess.',
    )
  const amountError = findAmountError(values, when)
  if (amountError !== undefined) return failure('monthly', amountError.zh, amountError.en)
  if (values.paidUntil !== null && monthAfter(values.paidUntil) < account.joinedOn.slice(0, 7))
    return failure(
      'paidUntil',
      `党费交至早于入党日期（${account.joinedOn}），请核对。`,
      `The month is before the member joined (${account.joinedOn}). Check it.`,
    )
  const paidUntil = values.paidUntil ?? account.letterPaidUntil
  const firstUnpaid = paidUntil === null ? (opening?.from ?? thisMonth(ctx)) : monthAfter(paidUntil)
  const fromMonth = [firstUnpaid, goLiveMonth, getEarliestMonth(account, when)].toSorted().at(-1) ?? firstUnpaid
  return {
    outcome: opening === undefined ? 'added' : 'changed',
    problems: listWarnings(values, fromMonth, when),
    row: { ...values, id: randomUUID(), memberId, branch, place: (opening?.place ?? 0) + 1, fromMonth },
  }
}

/**
 * Decides what each row does, and stores it if `writes` is set. Collection starts after 党费交至, and never before the go-live month.
 * @param inputs at most one per member
 * @returns the plans by member id
 */
export async function importOpenings(
  ctx: Context,
  secrets: Secrets,
  inputs: readonly OpeningInput[],
  writes: boolean,
): Promise<Map<string, OpeningPlan>> {
  const ids = inputs.map(({ memberId }) => memberId)
  if (writes) await lockAccounts(ctx, ids)
  const accounts = await listAccounts(ctx, ids)
  const goLiveDayOf = await loadGoLiveDays(ctx)
  const plans = new Map(
    inputs.map((input) => [
      input.memberId,
      planOpening(ctx, secrets, input, accounts.get(input.memberId), goLiveDayOf(input.branch)?.slice(0, 7) ?? ''),
    ]),
  )
  if (!writes) return plans
  const planned = [...plans.values()].flatMap(({ row }) => row ?? [])
  const rows = planned.map(({ branch, category, base, ...columns }) => ({
    ...columns,
    county: branch.county,
    sealed: secrets.seal(JSON.stringify({ category, base } satisfies OpeningSecret)),
    byName: ctx.account.name,
    onDay: dayOf(ctx.now),
  }))
  await ctx.query(insert('dues.opening', rows))
  for (const { branch, id, memberId } of planned) ctx.happened('dues.assessment.set', branch, id, { person: memberId })
  return plans
}

/** Deletes imported rows. @returns per row null, or why it stays */
export async function undoOpenings(ctx: Context, keys: readonly OpeningKey[]): Promise<(LocalizedText | null)[]> {
  const memberIds = keys.map(({ memberId }) => memberId)
  await lockAccounts(ctx, memberIds)
  const accounts = await listAccounts(ctx, memberIds)
  const reasons = keys.map(({ id, memberId }) => {
    const account = accounts.get(memberId)
    if (account === undefined) return { zh: '该党员已不在本范围内，无法撤销。', en: 'This member is no longer in your scope.' }
    if (isInUse(account))
      return { zh: '该党员已在平台核定或交纳党费，已保留。', en: 'Dues have been assessed or paid since, so the row is kept.' }
    return account.opening?.id === id
      ? null
      : { zh: '此后又导入过该党员的党费，请先撤销后一次导入。', en: 'A later import changed these dues. Undo that one first.' }
  })
  const ids = keys.filter((_, index) => reasons[index] === null).map(({ id }) => id)
  await ctx.query(sql`delete from dues.opening where member_id = any(${memberIds}::uuid[]) and id = any(${ids}::uuid[])`)
  return reasons
}
