/** Payments by tranche. Each payment is a step of the application and records the total paid so far. */
import type { StepHooks } from '#modules/core/cases'
import { validationError } from '#platform'
import { formatDayWithYear } from '#rules'

export const trancheHooks: Partial<StepHooks> = {
  /** @throws DomainError INVALID for a zero amount or a voucher that was already recorded */
  async brings(_ctx, { rows }, step, { amount, voucher }) {
    if (step !== 'pay') return {}
    if (amount === 0)
      throw validationError('INVALID', 'body.answers.amount', '请写这一笔实际拨付的金额。', 'Give the amount that was paid.')
    const payments = rows.filter((row) => row.step === 'pay')
    const same = payments.find(({ answers }) => String(answers['voucher']).trim() === String(voucher).trim())
    if (same !== undefined)
      throw validationError(
        'INVALID',
        'body.answers.voucher',
        `这张凭证${formatDayWithYear(same.on).zh}已经登记过，请核对凭证号。`,
        `This voucher was noted on ${formatDayWithYear(same.on).en}; check its number.`,
      )
    return { paid: payments.reduce((sum, { answers }) => sum + Number(answers['amount']), Number(amount)) }
  },
}
