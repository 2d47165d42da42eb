import { dutyName } from '../../shared/party-life/duties/ruleName.ts'
import { summariseDuties } from '#contract/party-life/duties'
import { useT } from '../../shared/i18n.ts'
import { periodNameWithYear } from '../../shared/period.ts'
import { useOperation } from '../../shared/query.ts'
import { monthEnd } from '../gathering/month.ts'
import { ScrollRegion } from '../ScrollRegion.tsx'
import { formatCount } from '../../shared/portal/overview/figures.ts'

/** Shows the progress of all branches on each duty of this month, quarter and year. */
export function DutyProgress({ organisationId, month }: { organisationId: string; month: string }) {
  const t = useT()
  const items = useOperation(summariseDuties, { params: { organisationId }, query: { on: monthEnd(month) } }).data?.items ?? []
  const rows = items.flatMap(({ ruleId, ruleName, kind, period, counts }) => {
    const { MET, MET_LATE_ENTRY, UPCOMING, DUE_SOON, MISSED } = counts
    const met = MET + MET_LATE_ENTRY
    const all = met + UPCOMING + DUE_SOON + MISSED
    return all === 0 ? [] : [{ ruleId, period, name: dutyName({ ruleName, kind }, t), met, all, missed: MISSED }]
  })
  return (
    <ScrollRegion className="rows" label={t('screen.rules.title')}>
      <h2>{t('screen.rules.title')}</h2>
      <table>
        <thead>
          <tr>
            <th scope="col">{t('screen.rules.what')}</th>
            <th scope="col">{t('screen.rules.period')}</th>
            <th scope="col">{t('screen.rules.met')}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ ruleId, period, name, met, all, missed }) => (
            <tr key={`${ruleId} ${period}`}>
              <th scope="row">{name}</th>
              <td>{periodNameWithYear(period, t)}</td>
              <td>
                {formatCount(met)} / {formatCount(all)}
                {missed > 0 && <small className="late"> ▲ {t('screen.column.missed', { count: missed })}</small>}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </ScrollRegion>
  )
}
