/** Formats a list of names as the first few and the total count. */
import { useT } from './i18n.ts'

/** @returns a formatter `(names, count)`. Pass `count` if `names` is incomplete. */
export function useNameSummary(maxNames = 2): (names: readonly string[], count?: number) => string {
  const t = useT()
  return (names, count = names.length) => {
    const few = names.slice(0, maxNames).join(t('shared.confirmers.and'))
    return count > Math.min(maxNames, names.length) ? t('shared.roll.few', { names: few, count }) : few
  }
}
