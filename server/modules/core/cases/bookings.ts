/** Checks on cases that book a register entry, such as a hall, room or teacher, for a day. */
import { findSelectableEntry } from '#modules/directory/registers'
import type { Context, LocalizedText } from '#platform'
import { isChosen } from '#procedures'
import { dayOf } from '#rules'
import type { CaseDetail } from './caseDetail.ts'

/**
 * Creates a hook that warns of entries that end before the booked day. The case stays open, because the organiser may find a replacement.
 * @param dayField the field with the last booked day
 * @param registers the register of each field to check
 */
export const warnOfEndedEntries =
  (dayField: string, registers: Record<string, string>) =>
  async (ctx: Context, { life: { answers } }: CaseDetail): Promise<LocalizedText[]> => {
    const day = answers[dayField]
    if (typeof day !== 'string' || day < dayOf(ctx.now)) return []
    const warnings: LocalizedText[] = []
    for (const [field, register] of Object.entries(registers)) {
      const chosen = answers[field]
      if (!isChosen(chosen)) continue
      const entry = await findSelectableEntry(ctx, register, chosen.entryId)
      if (entry !== undefined && (entry.until ?? day) >= day) continue
      warnings.push({
        zh: `“${chosen.name}”届时已不在名册中，请核实安排。`,
        en: `“${chosen.name}” will no longer be in the register on the booked day; check the arrangements.`,
      })
    }
    return warnings
  }
