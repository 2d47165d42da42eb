/** The period and place of an overview page. The place is the post's own node or a lower one. Offices are not in the tree under `/o/`, so they use `?at=`. */
import { FundProjectionScreenOutlined } from '@ant-design/icons'
import { Breadcrumb, Button, Segmented } from 'antd'
import { Link, useLocation } from 'wouter'
import { type DashboardPeriod, dashboardPeriods, defaultPeriod, relativePeriods } from '#contract/data/periods'
import { getGovernance } from '#contract/portal/overview'
import { formatTime } from '../../../shared/dates.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { useToday } from '../../ui/field/today.ts'
import { useUrlState } from '../../ui/urls.ts'

export function useScope(): { organisationId: string; period: DashboardPeriod; pathAt: (id: string) => string } {
  const { post } = useSession()
  const [path] = useLocation()
  const address = useUrlState()
  const today = useToday()
  const chosen = dashboardPeriods.find((each) => each === address.get('period'))
  const period = chosen ?? defaultPeriod(today)
  const keepPeriod = (separator: string) => (chosen === undefined ? '' : `${separator}period=${chosen}`)
  const selected = /^\/o\/([^/]+)/.exec(path)?.[1]
  if (selected !== undefined) return { organisationId: selected, period, pathAt: (id) => path.replace(selected, id) + keepPeriod('?') }
  return { organisationId: address.get('at') ?? post?.organisationId ?? '', period, pathAt: (id) => `${path}?at=${id}${keepPeriod('&')}` }
}

interface ScopeBarProps {
  shown: { shortName: string; trail: readonly { id: string; name: string }[]; asOf: { at: string } }
  board: 'party' | 'governance' | 'services'
}

/** Returns the address of the place's board in the chosen period. A place without a board has only its monthly page. */
function useBoardPath(board: ScopeBarProps['board']): string {
  const { organisationId, period } = useScope()
  const isOwnPartyBoard = useSession().post?.organisationId === organisationId && board === 'party'
  const area = useOperation(getGovernance, { params: { organisationId }, query: { period } }, { enabled: !isOwnPartyBoard }).data?.area
  if (isOwnPartyBoard) return `/screen/boards/party?period=${period}`
  if (area) return `/screen/boards/${board}/${area.code}?period=${period}`
  return `/screen${board === 'party' ? '' : '/governance'}/o/${organisationId}`
}

export function ScopeBar({ shown: { shortName, trail, asOf }, board }: ScopeBarProps) {
  const t = useT()
  const language = useLanguage()
  const address = useUrlState()
  const { period, pathAt } = useScope()
  const boardPath = useBoardPath(board)
  const above = trail.map(({ id, name }) => ({ title: <Link href={pathAt(id)}>{placeName(name)}</Link> }))
  return (
    <div className="overview-scope">
      <Breadcrumb aria-label={t('overview.scope')} items={[...above, { title: <b>{placeName(shortName)}</b> }]} />
      <span className="quiet">{t('overview.updated', { time: formatTime(asOf.at, language) })}</span>
      <Segmented
        aria-label={t('overview.period')}
        value={period}
        options={dashboardPeriods.map((value) => ({ value, label: t(relativePeriods.words[value]) }))}
        onChange={(chosen) => address.set({ period: chosen })}
      />
      <Button href={boardPath} target="_blank" icon={<FundProjectionScreenOutlined aria-hidden />}>
        {t('overview.screen')}
      </Button>
    </div>
  )
}
