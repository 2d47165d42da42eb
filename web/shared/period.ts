/** Formats periods for display: `2026-11` → 11月, `2026-Q4` → 第四季度, `2026` → 2026年. */
import { dynamicKey, type useT } from './i18n.ts'

export function periodName(period: string, t: ReturnType<typeof useT>): string {
  const quarter = /-Q([1-4])$/.exec(period)?.[1]
  if (quarter !== undefined) return t(dynamicKey(`shared.period.q${quarter}`))
  const month = /^\d{4}-(\d{2})$/.exec(period)?.[1]
  if (month !== undefined) return t(dynamicKey(`shared.period.m${month}`))
  return t('shared.period.year', { year: period.slice(0, 4) })
}

/** Formats a period with its year, such as 2026年第四季度, for lists that span several years. */
export function periodNameWithYear(period: string, t: ReturnType<typeof useT>): string {
  return period.length === 4 ? periodName(period, t) : t('shared.period.of', { year: period.slice(0, 4), name: periodName(period, t) })
}
