import { figureLabels } from '#contract/data/figures'
import { placeName } from '../../shared/directory/areas/placeName.ts'
import { useT } from '../../shared/i18n.ts'
import { ScreenLink } from '../steer/ScreenLink.tsx'
import { formatCount, formatGatherings } from '../../shared/portal/overview/figures.ts'
import { ScrollRegion } from '../ScrollRegion.tsx'
import type { Counted, Overview } from '../../shared/portal/overview/figures.ts'
import { contributionOf, labelOf } from './metrics.ts'

interface ChildTableProps {
  below: Overview['children']
  /** What the organisation counts beyond them. */
  remainder: Counted
  /** True for the current month. Member counts of other months are not stored. */
  now: boolean
  moved: ReadonlySet<string>
}

/** Compact table of organisations in area order. By design it is not sorted by value, so that it is not a ranking. */
export function ChildTable({ below, remainder, now, moved }: ChildTableProps) {
  const t = useT()
  return (
    <ScrollRegion className="rows below" label={t('screen.map.children')}>
      <table>
        <caption>{t('screen.opening.order')}</caption>
        <thead>
          <tr>
            <th scope="col">{t('screen.opening.organisation')}</th>
            {now && <th scope="col">{t('screen.column.members')}</th>}
            <th scope="col">{t('screen.figure.gatherings')}</th>
            <th scope="col">{t('screen.figure.attendance')}</th>
            <th scope="col">{t(labelOf('duties', now))}</th>
          </tr>
        </thead>
        <tbody>
          {below.map(({ organisationId, name, ended, ...counted }) => (
            <tr key={organisationId} className={moved.has(organisationId) ? 'moved' : undefined}>
              <th scope="row">
                <ScreenLink to={`/o/${organisationId}`} way={organisationId}>
                  {placeName(name)}
                </ScreenLink>
                {ended && <small> {t('screen.tile.ended')}</small>}
              </th>
              <MeasureCells counted={counted} now={now} />
            </tr>
          ))}
          {((now && remainder.measures.members > 0) ||
            remainder.measures.gatherings > 0 ||
            contributionOf('duties', remainder).value !== null) && (
            <tr>
              <th scope="row">{t(figureLabels.remainder)}</th>
              <MeasureCells counted={remainder} now={now} />
            </tr>
          )}
        </tbody>
      </table>
    </ScrollRegion>
  )
}

function MeasureCells({ counted, now }: { counted: Counted; now: boolean }) {
  const t = useT()
  const { measures } = counted
  return (
    <>
      {now && <td>{formatCount(measures.members)}</td>}
      <td>{formatGatherings(measures.gatherings)}</td>
      <td>{contributionOf('attendance', counted).value ?? '—'}</td>
      <td>
        {contributionOf('duties', counted).value ?? '—'}
        {measures.dutiesMissed > 0 && <small className="late"> ▲ {t('screen.column.missed', { count: measures.dutiesMissed })}</small>}
      </td>
    </>
  )
}
