import { segmentKinds } from '#contract/party-life/meetings'
import { useT } from '../../shared/i18n.ts'
import { formatCount } from '../../shared/portal/overview/figures.ts'
import { ScrollRegion } from '../ScrollRegion.tsx'
import type { Measures } from '../../shared/portal/overview/figures.ts'

/** The month's gatherings by kind. A gathering can have several kinds, so the sum may exceed the total. */
export function GatheringsByKind({ measures }: { measures: Measures }) {
  const t = useT()
  const maxCount = Math.max(1, ...segmentKinds.map((kind) => measures[`held.${kind}`]))
  return (
    <ScrollRegion className="rows kinds" label={t('screen.kinds.title')}>
      <h2>{t('screen.kinds.title')}</h2>
      <dl>
        {segmentKinds.map((kind) => (
          <div key={kind}>
            <dt>{t(segmentKinds.words[kind])}</dt>
            <dd>{formatCount(measures[`held.${kind}`])}</dd>
            <dd aria-hidden="true">
              <i style={{ width: `${(measures[`held.${kind}`] / maxCount) * 100}%` }} />
            </dd>
          </div>
        ))}
      </dl>
      <p className="quiet">{t('screen.kinds.note')}</p>
    </ScrollRegion>
  )
}
