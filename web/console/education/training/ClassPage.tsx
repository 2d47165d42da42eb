import { Alert } from 'antd'
import type { ReactElement } from 'react'
import { Link } from 'wouter'
import { getClass } from '#contract/education/classes'
import { formatClassDays } from '../../../shared/education/training/lessons.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { TabLinks } from '../../ui/TabLinks.tsx'
import { useUrlState, workPath } from '../../ui/urls.ts'
import { AttendanceTab } from './AttendanceTab.tsx'
import { CertificatesTab } from './CertificatesTab.tsx'
import type { ClassTabProps } from './classProps.ts'
import { ExamTab } from './exam/ExamTab.tsx'
import { FeedbackTab } from './FeedbackTab.tsx'
import { LearnersTab } from './LearnersTab.tsx'
import { TimetableTab } from './TimetableTab.tsx'
import './classes.css'

const tabs = {
  learners: LearnersTab,
  timetable: TimetableTab,
  attendance: AttendanceTab,
  exam: ExamTab,
  certificates: CertificatesTab,
  feedback: FeedbackTab,
}
const tabNames = Object.keys(tabs) as (keyof typeof tabs)[]

/** One class. Organisations that only send learners see the first tab. */
export function ClassPage({ params }: Pick<ClassTabProps, 'params'>): ReactElement {
  const t = useT()
  const language = useLanguage()
  const address = useUrlState()
  const request = useOperation(getClass, { params })
  return (
    <QueryBoundary request={request}>
      {(detail) => {
        const offered = detail.isOrganiser ? tabNames : tabNames.slice(0, 1)
        const current = offered.find((name) => name === address.get('tab')) ?? 'learners'
        const Tab = tabs[current]
        const links = offered.map((key) => ({
          key,
          href: `/training?class=${detail.id}&tab=${key}`,
          name: t(`classes.tabs.${key}`),
          current: key === current,
        }))
        const heading = (
          <header className="class-heading">
            <p className="apart">
              <Link href="/training">{t('classes.back')}</Link>
              {detail.isOrganiser && (
                <Link href={`${workPath('education', 'training-class')}&case=${detail.id}`}>{t('classes.editCase')}</Link>
              )}
            </p>
            <h2>{detail.title}</h2>
            <p className="quiet">{`${t(detail.stateName)} · ${t('classes.summary', { ...detail, days: formatClassDays(detail, language) })}`}</p>
            {detail.warnings.map((warning) => (
              <Alert key={warning.zh} showIcon type="warning" role="note" title={t(warning)} />
            ))}
            <TabLinks label={t('classes.parts')} links={links} />
          </header>
        )
        return <Tab params={params} detail={detail} heading={heading} />
      }}
    </QueryBoundary>
  )
}
