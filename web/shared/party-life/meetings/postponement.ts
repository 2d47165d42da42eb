/** When a gathering that was put off was first to be, and why it is not. */
import type { z } from 'zod'
import type { Gathering } from '#contract/party-life/meetings'
import { showMoment } from '../../dates.ts'
import { useLanguage, useT } from '../../i18n.ts'

/** `原定12月22日 19:30，因为活动室漏雨`; empty when it was not put off. */
export function usePutOff({ putOff }: Pick<z.output<typeof Gathering>, 'putOff'>): string {
  const t = useT()
  const language = useLanguage()
  return putOff === null ? '' : t('shared.putOffFrom', { time: showMoment(putOff.from, language), reason: putOff.reason })
}
