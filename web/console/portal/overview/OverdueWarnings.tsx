import { CheckCircleOutlined } from '@ant-design/icons'
import { Result } from 'antd'
import { Link } from 'wouter'
import { useT } from '../../../shared/i18n.ts'
import { formatCount } from '../../../shared/portal/overview/figures.ts'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'
import { Panel } from './panels.tsx'

/** Lists the subjects and areas that have overdue work. */
export function OverdueWarnings({ rows }: { rows: readonly { name: string; late: number; href: string | undefined }[] }) {
  const t = useT()
  const overdue = rows.filter(({ late }) => late > 0)
  return (
    <Panel title={t('overview.cases.warnings')}>
      {overdue.length === 0 ? (
        <Result status="success" icon={<CheckCircleOutlined aria-hidden />} subTitle={t('overview.cases.noWarnings')} />
      ) : (
        <ul className="overview-rows overview-warnings">
          {overdue.map(({ name, late, href }) => (
            <li key={name}>
              {href === undefined ? name : <Link href={href}>{name}</Link>}
              <StatusBadge tone="late">{t('overview.cases.late', { value: formatCount(late) })}</StatusBadge>
            </li>
          ))}
        </ul>
      )}
    </Panel>
  )
}
