import { Button } from 'antd'
import { type ReactElement, useState } from 'react'
import { type getExam, regradeQuestion } from '#contract/education/exams'
import type { ReturnsOf } from '#contract/operation'
import { optionLetters } from '#contract/party-life/quiz'
import { useT } from '../../../../shared/i18n.ts'
import { formatKey } from '../../../../shared/party-life/questionbank/QuestionView.tsx'
import { useAction } from '../../../../shared/query.ts'
import { Empty } from '../../../../shared/states.tsx'
import { FormError } from '../../../ui/field/FormError.tsx'
import { DataTable } from '../../../ui/list/DataTable.tsx'
import type { ClassTabProps } from '../classProps.ts'

/** How each question was answered. A question whose key has changed can be regraded. */
export function Analysis({ params, rows }: Pick<ClassTabProps, 'params'> & { rows: ReturnsOf<typeof getExam>['analysis'] }): ReactElement {
  const t = useT()
  const regrading = useAction(regradeQuestion)
  const [result, setResult] = useState<ReturnsOf<typeof regradeQuestion>>()
  if (rows.length === 0) return <Empty text={t('classes.exam.noAnalysis')} />
  return (
    <div className="stack">
      <p role="status">{result === undefined ? t('classes.exam.regradeHint') : t('classes.exam.regraded', result)}</p>
      <FormError problem={regrading.problem} />
      <DataTable
        embedded
        label={t('classes.exam.views.analysis')}
        rows={rows}
        idOf={(row) => `${row.questionId} ${row.version}`}
        columns={[
          {
            key: 'stem',
            title: t('classes.exam.stem'),
            cell: ({ stem, hasNewKey, questionId }) => (
              <>
                <p>{stem}</p>
                {hasNewKey && (
                  <Button
                    loading={regrading.busy}
                    onClick={() => void regrading.run({ params, body: { questionId } }).then(setResult, () => {})}
                  >
                    {t('classes.exam.regrade')}
                  </Button>
                )}
              </>
            ),
          },
          { key: 'key', title: t('classes.exam.key'), cell: (row) => (row.type === 'ESSAY' ? '—' : formatKey(row)) },
          { key: 'answered', title: t('classes.exam.answered'), number: true, cell: (row) => row.attemptCount },
          {
            key: 'right',
            title: t('classes.exam.rightPercent'),
            number: true,
            cell: ({ rightPercent }) => (rightPercent === null ? '—' : `${rightPercent}%`),
          },
          {
            key: 'choices',
            title: t('classes.exam.choices'),
            cell: ({ type, optionCounts }) =>
              optionCounts.map((count, n) => `${formatKey({ type, key: [optionLetters.charAt(n)] })} ${count}`).join(' · '),
          },
        ]}
      />
    </div>
  )
}
