/** Describes a postponed gathering's original time and the reason. */
import type { z } from 'zod'
import type { Gathering } from '#contract/party-life/meetings'
import { formatDateTime } from '../../dates.ts'
import { useLanguage, useT } from '../../i18n.ts'

/** Returns a text such as `原定12月22日 19:30，因为活动室漏雨`, or an empty string if the gathering was not postponed. */
export function usePostponementNote({ putOff }: Pick<z.output<typeof Gathering>, 'putOff'>): string {
  const t = useT()
  const language = useLanguage()
  return putOff === null ? '' : t('shared.putOffFrom', { time: formatDateTime(putOff.from, language), reason: putOff.reason })
}
