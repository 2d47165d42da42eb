import { AlertOutlined, CheckCircleOutlined, ClockCircleOutlined, InboxOutlined, WarningOutlined } from '@ant-design/icons'
import type { ReactElement } from 'react'
import { type getCommandDesk, incidentFigurePath } from '#contract/command/incidents'
import type { ReturnsOf } from '#contract/operation'
import '../../../shared/command/incidents/translations.ts'
import { useT } from '../../../shared/i18n.ts'
import { KeyFigures } from '../../ui/KeyFigures.tsx'

/** The cards of incidents, on the duty desk and on a duty office's workbench. */
export function DeskFigures({ figures, area }: Pick<ReturnsOf<typeof getCommandDesk>, 'figures' | 'area'>): ReactElement {
  const t = useT()
  const counted = { unit: t('incidents.desk.count'), note: t('incidents.desk.withoutDrills') }
  const timed = { unit: t('incidents.desk.minutes'), note: t('incidents.desk.median'), colour: 'service' } as const
  const closed = t('incidents.desk.closed', { count: figures.closedThisMonth })
  return (
    <KeyFigures
      figures={[
        {
          ...counted,
          title: t('incidents.desk.open'),
          icon: AlertOutlined,
          value: figures.open,
          href: incidentFigurePath('open', area.code),
        },
        {
          ...counted,
          title: t('incidents.desk.overdue'),
          icon: WarningOutlined,
          value: figures.overdue,
          href: incidentFigurePath('overdue', area.code),
          colour: 'late',
        },
        {
          ...counted,
          title: t('incidents.desk.received'),
          icon: InboxOutlined,
          value: figures.receivedThisMonth,
          note: closed,
          href: incidentFigurePath('receivedThisMonth', area.code),
          colour: 'service',
        },
        {
          ...timed,
          title: t('incidents.desk.toAcknowledge'),
          icon: ClockCircleOutlined,
          value: figures.minutesToAcknowledge,
          href: incidentFigurePath('minutesToAcknowledge', area.code),
        },
        {
          ...timed,
          title: t('incidents.desk.toClose'),
          icon: CheckCircleOutlined,
          value: figures.minutesToClose,
          href: incidentFigurePath('minutesToClose', area.code),
        },
      ]}
    />
  )
}
