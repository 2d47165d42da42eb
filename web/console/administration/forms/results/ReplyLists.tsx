/** The replies to a form, and the units that still owe one. */
import { Button } from 'antd'
import type { ReactElement } from 'react'
import { listMissingUnits, listReplies, replyStates } from '#contract/administration/forms'
import { remindMissingUnits } from '#contract/administration/formFollowUp'
import type { ReturnsOf } from '#contract/operation'
import { compileDesign, type DesignField, type FormDesign, wordingOf } from '#procedures'
import { formatReplyAnswer, ReplyAnswers } from '../../../../shared/administration/forms/ReplyView.tsx'
import { placeName } from '../../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../../shared/i18n.ts'
import { useAction, usePagedOperation } from '../../../../shared/query.ts'
import { dateText, dateTimeText } from '../../../ui/dates.ts'
import { FormError } from '../../../ui/field/FormError.tsx'
import type { ListColumn } from '../../../ui/list/DataTable.tsx'
import { ExportListButton } from '../../../ui/list/ExportListButton.tsx'
import { useFilters } from '../../../ui/list/filters.tsx'
import { ListPage, ListToolbar } from '../../../ui/list/ListPage.tsx'
import { QueryTable } from '../../../ui/list/QueryTable.tsx'
import { statusCell } from '../../../ui/list/renderCell.tsx'
import { useToast } from '../../../ui/toast.tsx'
import { type OfficeForm, useFormParams } from '../officeForm.ts'
import { periodColumns } from '../periodColumns.ts'
import { ReplyPane } from '../ReplyPanes.tsx'
import { describeReplyState } from '../statuses.ts'

type ReplyRow = ReturnsOf<typeof listReplies>['items'][number]
type Unit = ReturnsOf<typeof listMissingUnits>['items'][number]

interface ListProps {
  form: OfficeForm
  period: string | undefined
}

/** The pane and the export have every answer. */
const maxAnswerColumns = 4

export function ReplyList({ form, period, isWithheld }: ListProps & { isWithheld: boolean }): ReactElement {
  const t = useT()
  const filters = useFilters({
    name: { type: 'text', label: t('formDesigner.searchReplies') },
    status: { type: 'one of', label: t('formDesigner.state'), none: t('formDesigner.anyState'), options: replyStates },
  })
  const request = usePagedOperation(listReplies, {
    params: useFormParams(form.id),
    query: { period, q: filters.chosen.name, state: filters.chosen.status },
  })
  const designOf = (number: number | null): FormDesign => form.versions.find(({ version }) => version === number)?.design ?? form.design
  const compiled = new Map(form.versions.map(({ version, design }) => [version, compileDesign(design)]))
  const senderColumns: ListColumn<ReplyRow>[] = [
    { key: 'unit', title: t('formDesigner.unit'), cell: ({ organisationName }) => placeName(organisationName ?? '—') },
    ...(period === undefined ? periodColumns(request.data?.items) : []),
    { key: 'sender', title: t('formDesigner.sender'), cell: ({ senderName }) => senderName },
    { key: 'state', title: t('formDesigner.state'), ...statusCell(describeReplyState) },
    { key: 'at', title: t('formDesigner.submittedAt'), cell: ({ submittedAt }) => dateTimeText(submittedAt) },
  ]
  const fieldIn = (version: number, key: string): DesignField | undefined => designOf(version).fields.find((field) => field.key === key)
  function formatCell({ version, answers, earlierMeaningKeys }: ReplyRow, key: string): string {
    const answer = formatReplyAnswer(compiled.get(version)?.[key], answers[key])
    const field = fieldIn(version, key)
    if (field === undefined || (answers[key] ?? '') === '' || !earlierMeaningKeys.includes(key)) return answer
    return t('formDesigner.earlierAnswer', { answer, wording: wordingOf(field) })
  }
  /** A hint can be long, so a heading has it only if it has changed. */
  const headingOf = (field: DesignField): string =>
    form.versions.some(({ version }) => (fieldIn(version, field.key) ?? field).hint !== field.hint) ? wordingOf(field) : field.label
  const answerColumns = designOf(form.liveVersion)
    .fields.filter(({ prefill }) => prefill !== 'NAME' && prefill !== 'ORGANISATION')
    .slice(0, maxAnswerColumns)
    .map((field): ListColumn<ReplyRow> => ({
      key: `answer ${field.key}`,
      title: headingOf(field),
      number: field.type === 'NUMBER',
      hideWhenNarrow: !form.anonymous,
      cell: (row) => formatCell(row, field.key),
    }))
  return (
    <ListPage
      {...(!form.anonymous && { filters })}
      label={t('formDesigner.tabs.replies')}
      request={request}
      hasOwnExport
      empty={t(isWithheld ? 'formDesigner.withheld' : filters.narrowed ? 'formDesigner.noMatch' : 'officeForms.noReplies')}
      idOf={({ id }) => id}
      columns={form.anonymous ? answerColumns : [...senderColumns, ...answerColumns]}
      panes={{
        reply(replyId) {
          const row = request.data?.items.find(({ id }) => id === replyId)
          const body = form.anonymous ? (
            row && <ReplyAnswers design={designOf(row.version)} answers={row.answers} />
          ) : (
            <ReplyPane key={replyId} replyId={replyId} isPublisher />
          )
          return { title: t('officeForms.reply'), body }
        },
      }}
    />
  )
}

export function MissingUnits({ form, period, mayRemind }: ListProps & { mayRemind: boolean }): ReactElement {
  const t = useT()
  const filters = useFilters({ name: { type: 'text', label: t('formDesigner.searchUnits') } })
  const params = useFormParams(form.id)
  const toast = useToast()
  const reminding = useAction(remindMissingUnits)
  async function remind(): Promise<void> {
    const { reminded, unreachable } = await reminding.run({ params })
    const outcome = reminded > 0 ? t('formDesigner.reminded', { reminded }) : t('formDesigner.noneReminded')
    toast(outcome + (unreachable > 0 ? t('formDesigner.unreachable', { unreachable }) : ''))
  }
  const request = usePagedOperation(listMissingUnits, { params, query: { period, q: filters.chosen.name } })
  const columns: ListColumn<Unit>[] = [
    { key: 'name', title: t('formDesigner.unit'), cell: ({ name }) => name },
    ...(period === undefined
      ? []
      : [{ key: 'period', title: t('formDesigner.period'), cell: () => t('formDesigner.periodOf', { day: dateText(period) }) }]),
    {
      key: 'account',
      title: t('formDesigner.account'),
      cell: ({ hasAccount, canSignIn }) =>
        t(canSignIn ? 'formDesigner.hasAccount' : hasAccount ? 'formDesigner.notActivated' : 'formDesigner.noAccount'),
    },
    { key: 'reminded', title: t('formDesigner.remindedOn'), cell: ({ remindedOn }) => dateText(remindedOn) },
  ]
  const list = { label: t('formDesigner.tabs.missing'), request, columns, idOf: ({ id }: Unit) => id }
  return (
    <div className="page">
      <ListToolbar
        request={request}
        filters={filters}
        acts={
          <>
            <ExportListButton {...list} />
            {mayRemind && (
              <Button disabled={filters.narrowed} loading={reminding.busy} onClick={() => void remind().catch(() => {})}>
                {t('formDesigner.remind')}
              </Button>
            )}
          </>
        }
      />
      <FormError problem={reminding.problem} />
      <QueryTable {...list} empty={t(filters.narrowed ? 'formDesigner.noMatch' : 'formDesigner.noneMissing')} />
    </div>
  )
}
