/** The question bank (题库): its list, a question with its versions, and imports. */
import { Button } from 'antd'
import type { ReactElement } from 'react'
import { type BankQuestion, listBankQuestions, listQuestionVersions, questionUsages } from '#contract/party-life/questionbank'
import { questionTypes } from '#contract/party-life/quiz'
import { formatDateTime } from '../../../shared/dates.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { formatKey, QuestionList } from '../../../shared/party-life/questionbank/QuestionView.tsx'
import { useOperation } from '../../../shared/query.ts'
import { ImportFlow } from '../../administration/imports/ImportFlow.tsx'
import type { Organisation } from '../../directory/organisations/organisation/organisation.ts'
import { newIdFor } from '../../../shared/form/draft.ts'
import { useFilters } from '../../ui/list/filters.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { useList } from '../../ui/list/useList.ts'
import { useUrlState } from '../../ui/urls.ts'
import { QuestionForm } from './QuestionForm.tsx'

const shorten = (text: string, length: number): string => (text.length > length ? `${text.slice(0, length)}…` : text)

export function QuestionBank({ organisation: { id: organisationId } }: { organisation: Organisation }): ReactElement {
  const t = useT()
  const address = useUrlState()
  const counts = useOperation(listBankQuestions, { params: { organisationId }, query: { limit: 1 } }).data?.counts ?? []
  const filters = useFilters({
    q: { type: 'text', label: t('bank.search') },
    type: { type: 'one of', label: t('bank.type'), none: t('bank.allTypes'), options: questionTypes },
    usage: { type: 'one of', label: t('bank.usage'), none: t('bank.allUsages'), options: questionUsages },
    topic: {
      type: 'one of',
      label: t('bank.topic'),
      none: t('bank.allTopics'),
      options: [...new Set(counts.flatMap(({ topic }) => topic || []))],
      nameOf: (topic: string) => topic,
    },
    retired: { type: 'yes', label: t('bank.retired'), is: 'true' },
  })
  const request = useList(listBankQuestions, { params: { organisationId }, query: { ...filters.chosen, limit: 100 } })
  const find = (id: string) => request.data?.items.find((each) => each.id === id)
  return (
    <ListPage
      label={t('bank.list')}
      filters={filters}
      totals={t('bank.total', { count: counts.reduce((sum, { count }) => sum + count, 0) })}
      request={request}
      empty={t('bank.empty')}
      idOf={(row) => row.id}
      columns={[
        {
          key: 'stem',
          title: t('bank.stem'),
          isBold: true,
          cell: (row) => shorten(row.stem, 32),
          value: (row) => row.stem,
        },
        { key: 'type', title: t('bank.type'), cell: (row) => t(questionTypes.words[row.type]) },
        {
          key: 'key',
          title: t('bank.key'),
          hideWhenNarrow: true,
          cell: (row) => shorten(formatKey(row), 10),
          value: formatKey,
        },
        { key: 'usage', title: t('bank.usage'), hideWhenNarrow: true, cell: (row) => t(questionUsages.words[row.usage]) },
        { key: 'topic', title: t('bank.topic'), hideWhenNarrow: true, cell: (row) => row.topic },
        { key: 'owner', title: t('bank.owner'), hideWhenNarrow: true, cell: (row) => placeName(row.organisationName) },
      ]}
      renderActions={(open) =>
        questionUsages.map((usage) => (
          <Button
            key={usage}
            onClick={() => {
              address.set({ import: undefined })
              open('importing', usage)
            }}
          >
            {t(`bank.import.${usage}`)}
          </Button>
        ))
      }
      adds={{ words: t('bank.new'), newId: () => newIdFor(`question.${organisationId}`) }}
      panes={{
        question(id, open) {
          const question = find(id)
          return (
            question && {
              title: t(questionUsages.words[question.usage]),
              body: (
                <QuestionRecord question={question} isOwn={question.organisationId === organisationId} onEdit={() => open('new', id)} />
              ),
            }
          )
        },
        new: (id, open) =>
          request.data && {
            title: t(find(id) ? 'bank.edit' : 'bank.new'),
            body: <QuestionForm params={{ organisationId, questionId: id }} stored={find(id)} onClose={() => open('question', id)} />,
          },
        importing(id) {
          const usage = questionUsages.find((each) => each === id)
          return (
            usage && {
              title: t(`bank.import.${usage}`),
              wide: true,
              body: <ImportFlow kind="questions" organisationId={organisationId} variant={usage} />,
            }
          )
        },
      }}
    />
  )
}

function QuestionRecord({ question, isOwn, onEdit }: { question: BankQuestion; isOwn: boolean; onEdit: () => void }): ReactElement {
  const t = useT()
  const language = useLanguage()
  const params = { organisationId: question.organisationId, questionId: question.id }
  const versions = useOperation(listQuestionVersions, { params }, { enabled: isOwn }).data?.items ?? []
  return (
    <div className="stack">
      <QuestionList questions={[question]} />
      {isOwn && (
        <div className="buttons">
          <Button onClick={onEdit}>{t('bank.edit')}</Button>
        </div>
      )}
      {versions.length > 1 && <h3>{t('bank.versions')}</h3>}
      {versions.length > 1 &&
        versions.map(({ version, authorName, savedAt, ...content }) => (
          <details key={version}>
            <summary>{t('bank.version', { version, name: authorName, time: formatDateTime(savedAt, language) })}</summary>
            <QuestionList questions={[{ ...content, id: question.id }]} />
          </details>
        ))}
    </div>
  )
}
