import { segmentKinds } from '#contract/party-life/meetings'
import { useT } from '../../shared/i18n.ts'
import { count } from './figures.ts'
import { Region } from '../Region.tsx'
import type { Measures } from './figures.ts'

/** The month's gatherings by kind. A gathering can have several kinds, so the sum may exceed the total. */
export function Kinds({ measures }: { measures: Measures }) {
  const t = useT()
  const most = Math.max(1, ...segmentKinds.map((kind) => measures[`held.${kind}`]))
  return (
    <Region className="rows kinds" label={t('screen.kinds.title')}>
      <h2>{t('screen.kinds.title')}</h2>
      <dl>
        {segmentKinds.map((kind) => (
          <div key={kind}>
            <dt>{t(segmentKinds.words[kind])}</dt>
            <dd>{count(measures[`held.${kind}`])}</dd>
            <dd aria-hidden="true">
              <i style={{ width: `${(measures[`held.${kind}`] / most) * 100}%` }} />
            </dd>
          </div>
        ))}
      </dl>
      <p className="quiet">{t('screen.kinds.note')}</p>
    </Region>
  )
}
