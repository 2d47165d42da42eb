/** Payments by tranche. Each payment is a step of the application and records the total paid so far. */
import type { StepHooks } from '#modules/core/cases'
import { validationError } from '#platform'
import { formatDayWithYear } from '#rules'

export const trancheHooks: Partial<StepHooks> = {
  /** @throws DomainError INVALID for a zero amount or a voucher that was already recorded */
  async brings(_ctx, { rows }, step, { amount, voucher }) {
    if (step !== 'pay') return {}
    if (amount === 0) throw validationError('INVALID', 'body.answers.amount', '请输入本次实际拨付金额。', 'Enter the amount paid.')
    const payments = rows.filter((row) => row.step === 'pay')
    const same = payments.find(({ answers }) => String(answers['voucher']).trim() === String(voucher).trim())
    if (same !== undefined)
      throw validationError(
        'INVALID',
        'body.answers.voucher',
        `该凭证已于${formatDayWithYear(same.on).zh}登记，请核对凭证号。`,
        `This voucher was recorded on ${formatDayWithYear(same.on).en}. Check the number.`,
      )
    return { paid: payments.reduce((sum, { answers }) => sum + Number(answers['amount']), Number(amount)) }
  },
}
