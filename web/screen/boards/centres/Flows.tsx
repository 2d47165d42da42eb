/** Floating members as a flow diagram: from their home regions, through the total, to their destinations. */
import type { ReactElement } from 'react'
import type { CentreOf } from '#contract/command/boardCentres'
import { figureLabels, formatValue } from '#contract/data/figures'
import type { Figure } from '#contract/data/question'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../shared/i18n.ts'

type MemberFlows = NonNullable<CentreOf<'party'>['flows']>
type Groups = MemberFlows['origins']

/** In percent of the diagram's height: all bands together, and the band of a hidden figure. */
const [totalWidth, hiddenWidth] = [36, 0.8]

const formatMembers = ({ value }: Figure): string => (value === null ? '*' : formatValue(value, 'count'))

/** Returns an SVG path for each group in a square of 100, from the total at the left to the group's row at the right. */
function drawBands(groups: Groups, total: number): string[] {
  const widths = groups.map(({ members: { value } }) => Math.max(hiddenWidth, (totalWidth * (value ?? 0)) / total))
  const sumBefore = (end: number) => widths.slice(0, end).reduce((sum, width) => sum + width, 0)
  const rowHeight = 100 / groups.length
  // The widest band must fit its row.
  const scale = Math.min(1, (0.9 * rowHeight) / Math.max(...widths))
  return widths.map((unscaled, n) => {
    const width = unscaled * scale
    const from = 50 + (sumBefore(n) - sumBefore(widths.length) / 2) * scale
    const to = (n + 0.5) * rowHeight - width / 2
    return `M0 ${from}C55 ${from} 45 ${to} 100 ${to}v${width}C45 ${to + width} 55 ${from + width} 0 ${from + width}z`
  })
}

function FlowSide({ side, groups, total }: { side: 'origins' | 'destinations'; groups: Groups; total: number }): ReactElement {
  const t = useT()
  return (
    <div className="flow-side" data-side={side}>
      <h3>{t(`boards.flows.${side}`)}</h3>
      <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden>
        {drawBands(groups, total).map((path, n) => (
          <path key={n} d={path} opacity={groups[n]?.name === null ? 0.3 : 0.75} />
        ))}
      </svg>
      <ul>
        {groups.map(({ name, members }, n) => (
          <li key={n}>
            <span>{name === null ? t(groups.length > 1 ? figureLabels.other : 'boards.flows.anywhere') : placeName(t(name), 'short')}</span>
            <b>{formatMembers(members)}</b>
          </li>
        ))}
      </ul>
    </div>
  )
}

export function Flows({ flows }: { flows: MemberFlows }): ReactElement {
  const t = useT()
  const { total, origins, destinations } = flows
  const hasHidden = [origins, destinations].some((groups) => groups.length === 0 || groups.some(({ members }) => members.isHidden))
  const drawSide = (side: 'origins' | 'destinations') => (
    <FlowSide side={side} groups={flows[side].length > 0 ? flows[side] : [{ name: null, members: total }]} total={total.value ?? 1} />
  )
  return (
    <section className="board-panel flow-panel" aria-label={t('boards.flows.title')}>
      <header>
        <h2>{t('boards.flows.title')}</h2>
        {total.isRounded && <small>{t('boards.flows.rounded')}</small>}
        {hasHidden && <small>{t('boards.someHidden')}</small>}
      </header>
      <div className="flow-diagram">
        {drawSide('origins')}
        <p className="flow-total">
          <b>{formatMembers(total)}</b> {t('boards.flows.total')}
        </p>
        {drawSide('destinations')}
      </div>
    </section>
  )
}
