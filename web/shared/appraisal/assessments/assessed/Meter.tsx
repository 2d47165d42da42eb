import type { z } from 'zod'
import type { BurdenMeter } from '#contract/appraisal/schemes'
import { useT } from '../../../i18n.ts'
import './translations.ts'

/** How many fields are typed twice, and what that counts. */
export function Meter({ meter }: { meter: z.output<typeof BurdenMeter> }) {
  const t = useT()
  return (
    <p className="burden" data-tone={meter.twice === 0 ? 'ok' : 'bad'}>
      <b>{t('schemes.meter.twice', meter)}</b> <span className="quiet">{t('schemes.meter.why', meter)}</span>
    </p>
  )
}
