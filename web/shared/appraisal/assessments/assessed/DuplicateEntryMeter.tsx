import type { z } from 'zod'
import type { BurdenMeter } from '#contract/appraisal/schemes'
import { useT } from '../../../i18n.ts'
import './translations.ts'

/** Shows how many fields a unit must enter twice, and explains the count. */
export function DuplicateEntryMeter({ meter }: { meter: z.output<typeof BurdenMeter> }) {
  const t = useT()
  return (
    <p className="burden" data-tone={meter.twice === 0 ? 'ok' : 'bad'}>
      <b>{t('schemes.meter.twice', meter)}</b> <span className="quiet">{t('schemes.meter.why', meter)}</span>
    </p>
  )
}
