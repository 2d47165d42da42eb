/** A branch's or a member's changes (变动记录), with the form that voids one or corrects its day. */
import { Alert, Button } from 'antd'
import { type ReactElement, useState } from 'react'
import { listMemberChanges } from '#contract/directory/memberChanges'
import { memberChanges } from '#contract/directory/members'
import {
  type Change,
  type Correction,
  listActions,
  newCorrectionValues,
  useChangeNotes,
  useCorrectionForm,
} from '../../../shared/directory/members/corrections.ts'
import { useT } from '../../../shared/i18n.ts'
import { usePagedOperation } from '../../../shared/query.ts'
import { Empty } from '../../../shared/states.tsx'
import { useDraft } from '../../../shared/form/draft.ts'
import { Form } from '../../ui/field/Form.tsx'
import { DataTable } from '../../ui/list/DataTable.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { useToast } from '../../ui/toast.tsx'
import { SearchField } from '../../ui/field/SearchField.tsx'

interface ChangeListProps {
  organisationId: string
  query: { q?: string; memberId?: string; changeId?: string }
  onCorrected?: (correction: Correction) => void
}

export function ChangeList({ organisationId, query, onCorrected }: ChangeListProps): ReactElement {
  const t = useT()
  const notesOf = useChangeNotes()
  const request = usePagedOperation(listMemberChanges, { params: { organisationId }, query: { ...query, limit: 50 } })
  const [correction, setCorrection] = useState<Correction>()
  if (correction !== undefined)
    return (
      <CorrectionForm
        organisationId={organisationId}
        correction={correction}
        onCorrected={onCorrected}
        onClose={() => setCorrection(undefined)}
      />
    )
  const titleOf = ({ on, name, kind }: Change) => `${on} ${query.memberId === undefined ? `${name} ` : ''}${t(memberChanges.words[kind])}`
  const renderChange = (change: Change) => (
    <>
      {change.voided === null ? titleOf(change) : <s>{titleOf(change)}</s>}
      {notesOf(change).map((line) => (
        <div key={line} className="quiet">
          {line}
        </div>
      ))}
    </>
  )
  const renderActions = (change: Change) =>
    listActions(change).map((action) => (
      <Button key={action} type="link" size="small" onClick={() => setCorrection({ change, action })}>
        {t(`memberChanges.${action}`)}
      </Button>
    ))
  return (
    <QueryBoundary request={request}>
      {({ items }) =>
        items.length === 0 ? (
          query.memberId === undefined && <Empty text={t('memberChanges.empty')} />
        ) : (
          <DataTable
            embedded
            label={t('memberChanges.title')}
            rows={items}
            idOf={({ id }) => id}
            more={request.hasNextPage ? { busy: request.isFetching, fetch: request.fetchNextPage } : undefined}
            columns={[
              { key: 'kind', title: t('lists.change'), namesRow: true, cell: renderChange },
              { key: 'actions', title: t('memberChanges.actions'), cell: renderActions },
            ]}
          />
        )
      }
    </QueryBoundary>
  )
}

/** The pane of the members page. @param changeId shows the history of this entry's member, for a data quality finding */
export function BranchChanges({ branchId, changeId }: { branchId: string; changeId: string | undefined }): ReactElement {
  const t = useT()
  const [q, setQ] = useState('')
  return (
    <div className="stack">
      <p className="quiet">{t('memberChanges.hint')}</p>
      {changeId === undefined && <SearchField label={t('memberChanges.search')} value={q} onSearch={setQ} />}
      <ChangeList organisationId={branchId} query={changeId === undefined ? { q } : { changeId }} />
    </div>
  )
}

interface CorrectionFormProps extends Omit<ChangeListProps, 'query' | 'onCorrected'> {
  correction: Correction
  onCorrected: ChangeListProps['onCorrected']
  onClose: () => void
}

function CorrectionForm({ organisationId, correction, onCorrected, onClose }: CorrectionFormProps): ReactElement {
  const toast = useToast()
  const draft = useDraft(`${correction.action}.${correction.change.id}`, newCorrectionValues(correction), [
    'identityNumber',
    'phone',
    'address',
  ])
  const { title, fields, effects, obstacle, ready, submitLabel, doneText, send, ...action } = useCorrectionForm(
    organisationId,
    correction,
    draft.value,
  )
  return (
    <Form
      label={title}
      draft={draft}
      fields={[{ title, fields }]}
      follows={effects}
      ready={ready}
      action={action}
      onSend={send}
      onDone={() => {
        toast(doneText)
        onClose()
        onCorrected?.(correction)
      }}
      submitLabel={submitLabel}
      onLeave={onClose}
    >
      {obstacle !== undefined && <Alert showIcon type="warning" title={obstacle} />}
    </Form>
  )
}
