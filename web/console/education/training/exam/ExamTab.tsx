import { Alert, Button } from 'antd'
import type { ReactElement } from 'react'
import { admittedStates, type Learner } from '#contract/education/classes'
import { type AttemptRow, getExam } from '#contract/education/exams'
import { formatPeriod } from '../../../../shared/education/training/lessons.ts'
import { placeName } from '../../../../shared/directory/areas/placeName.ts'
import { translate, useLanguage, useT } from '../../../../shared/i18n.ts'
import { useOperation } from '../../../../shared/query.ts'
import { ListPage } from '../../../ui/list/ListPage.tsx'
import { StatusBadge } from '../../../ui/list/StatusBadge.tsx'
import { type Status, statusCell } from '../../../ui/list/renderCell.tsx'
import type { ClassTabProps } from '../classProps.ts'
import { PaperButtons } from '../PaperButtons.tsx'
import { Analysis } from './Analysis.tsx'
import { ExamForm } from './ExamForm.tsx'
import { Marking } from './Marking.tsx'

function describeOutcome(attempts: readonly AttemptRow[]): Status {
  if (attempts.some(({ hasLateAnswers }) => hasLateAnswers)) return ['late', translate('classes.exam.late')]
  if (attempts.some(({ submittedAt, mark }) => submittedAt !== null && mark === null)) return ['late', translate('classes.exam.toMark')]
  if (attempts.some(({ isPassed }) => isPassed)) return ['ok', translate('classes.exam.passed')]
  if (attempts.some(({ submittedAt }) => submittedAt === null)) return ['wait', translate('classes.exam.running')]
  return ['calm', translate(attempts.length === 0 ? 'classes.exam.notTaken' : 'classes.exam.failed')]
}

/** The exam and its marks, in roster order. */
export function ExamTab({ params, detail, heading }: ClassTabProps): ReactElement {
  const t = useT()
  const language = useLanguage()
  const request = useOperation(getExam, { params })
  const { exam = null, warning = null, attempts = [], analysis = [] } = request.data ?? {}
  const isClosed = request.data?.isClosed === true
  const byMember = Map.groupBy(attempts, ({ memberId }) => memberId)
  const attemptsOf = ({ memberId }: Learner) => byMember.get(memberId) ?? []
  const learners = exam === null ? [] : detail.learners.filter(({ state }) => admittedStates.includes(state))
  const bestMark = (learner: Learner) =>
    attemptsOf(learner)
      .flatMap(({ mark }) => mark ?? [])
      .toSorted((a, b) => b - a)[0]
  return (
    <ListPage<Learner, 'paper' | 'setup' | 'resit' | 'analysis'>
      above={heading}
      label={t('classes.exam.views.marks')}
      request={{ ...request, data: request.data && { items: learners } }}
      empty={t(exam === null ? 'classes.exam.none' : 'classes.learners.empty')}
      idOf={(row) => row.memberId}
      columns={[
        { key: 'name', title: t('classes.name'), isBold: true, cell: (row) => row.name },
        { key: 'unit', title: t('classes.unit'), hideWhenNarrow: true, cell: (row) => placeName(row.organisationName) },
        { key: 'attempts', title: t('classes.exam.attempts'), number: true, hideWhenNarrow: true, cell: (row) => attemptsOf(row).length },
        { key: 'mark', title: t('classes.exam.mark'), number: true, cell: (row) => bestMark(row) ?? '—' },
        { key: 'state', title: t('classes.state'), ...statusCell((row) => describeOutcome(attemptsOf(row))) },
      ]}
      renderActions={(open) => (
        <>
          <Button type={exam === null ? 'primary' : 'default'} onClick={() => open('setup', 'yes')}>
            {t(exam === null ? 'classes.exam.new' : 'classes.exam.edit')}
          </Button>
          {isClosed && <Button onClick={() => open('resit', 'yes')}>{t('classes.exam.newResit')}</Button>}
          {exam !== null && <Button onClick={() => open('analysis', 'yes')}>{t('classes.exam.views.analysis')}</Button>}
          {exam !== null && <PaperButtons params={params} kinds={['EXAM_PAPER']} />}
        </>
      )}
      panes={{
        paper(memberId) {
          const learner = learners.find((each) => each.memberId === memberId)
          return learner && { title: learner.name, wide: true, body: <Marking params={params} memberId={memberId} /> }
        },
        setup: (_id, open) =>
          request.data && {
            title: t(exam === null ? 'classes.exam.new' : 'classes.exam.edit'),
            wide: true,
            body: (
              <>
                {isClosed && <p className="quiet">{t('classes.exam.extendHint')}</p>}
                <ExamForm key="setup" params={params} detail={detail} stored={exam} onClose={() => open()} />
              </>
            ),
          },
        resit: (_id, open) =>
          request.data && {
            title: t('classes.exam.newResit'),
            wide: true,
            body: (
              <>
                <p className="quiet">{t('classes.exam.resitHint')}</p>
                <ExamForm key="resit" params={params} detail={detail} stored={exam} isResit onClose={() => open()} />
              </>
            ),
          },
        analysis: () => ({ title: t('classes.exam.views.analysis'), wide: true, body: <Analysis params={params} rows={analysis} /> }),
      }}
    >
      {warning && <Alert showIcon type="warning" role="note" title={t(warning)} />}
      {exam && (
        <p>
          {exam.isResit && <StatusBadge tone="wait">{t('classes.exam.resit')}</StatusBadge>}{' '}
          {t('classes.exam.summary', { ...exam, period: formatPeriod({ startsAt: exam.opensAt, endsAt: exam.closesAt }, language) })}
        </p>
      )}
    </ListPage>
  )
}
