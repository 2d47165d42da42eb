import { Button } from 'antd'
import { type ReactElement, useState } from 'react'
import { listMembers } from '#contract/directory/members'
import { enrolMembers } from '#contract/education/classes'
import { listNeeds, type NeedKind, needKinds } from '#contract/education/planning'
import { call } from '../../../shared/client.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../shared/i18n.ts'
import { usePagedOperation } from '../../../shared/query.ts'
import { NativeSelect } from '../../ui/field/NativeSelect.tsx'
import { SearchField } from '../../ui/field/SearchField.tsx'
import { QueryTable, type RowsQuery } from '../../ui/list/QueryTable.tsx'
import { usePermission } from '../../ui/permissions.ts'
import { type Person, useBatch, useSelection } from './batch.tsx'
import type { ClassTabProps } from './classProps.ts'

type Props = Omit<ClassTabProps, 'heading'>
type Candidate = Person & { organisationName: string }

/** Enrols several members at once, from the roster or from those who need training. */
export function AddLearners(props: Props): ReactElement {
  const t = useT()
  const hasNeeds = usePermission()('publish:study')
  const [kind, setKind] = useState<NeedKind>()
  const [q, setQ] = useState('')
  return (
    <div className="stack">
      <div className="toolbar">
        {hasNeeds && (
          <NativeSelect
            aria-label={t('classes.learners.source')}
            none={t('classes.learners.allMembers')}
            options={needKinds}
            value={kind ?? ''}
            onChoose={setKind}
          />
        )}
        {kind === undefined && <SearchField label={t('classes.learners.search')} value={q} onSearch={(text) => setQ(text ?? '')} />}
      </div>
      {kind === undefined ? <FromRoster {...props} q={q} /> : <FromNeeds {...props} kind={kind} />}
    </div>
  )
}

function FromRoster({ q, ...props }: Props & { q: string }): ReactElement {
  const request = usePagedOperation(listMembers, {
    params: { organisationId: props.params.organisationId },
    query: { q, stage: 'MEMBER', limit: 50 },
  })
  return <Candidates {...props} request={request} />
}

function FromNeeds({ kind, ...props }: Props & { kind: NeedKind }): ReactElement {
  const params = { organisationId: props.params.organisationId, year: props.detail.firstDay.slice(0, 4) }
  return <Candidates {...props} request={usePagedOperation(listNeeds, { params, query: { kind, limit: 100 } })} />
}

function Candidates({
  params,
  detail,
  request,
}: Props & { request: RowsQuery<{ id: string; name: string; organisationName: string }> }): ReactElement {
  const t = useT()
  const enrolled = new Set(detail.learners.map(({ memberId }) => memberId))
  const items = request.data?.items.flatMap(({ id, name, organisationName }) =>
    enrolled.has(id) ? [] : { memberId: id, name, organisationName },
  )
  const { selected, clear, column } = useSelection(items ?? [])
  const batch = useBatch()
  return (
    <>
      <div className="buttons">
        <Button
          type="primary"
          disabled={selected.length === 0}
          loading={batch.busy}
          onClick={() => void batch.run(selected, (memberIds) => call(enrolMembers, { params, body: { memberIds } })).then(clear)}
        >
          {t('classes.learners.enrol', { count: selected.length })}
        </Button>
      </div>
      {batch.report}
      <QueryTable<Candidate>
        embedded
        label={t('classes.learners.add')}
        request={{ ...request, data: items && { items } }}
        empty={t('classes.learners.nobody')}
        idOf={(row) => row.memberId}
        columns={[
          column,
          { key: 'name', title: t('classes.name'), cell: (row) => <b>{row.name}</b> },
          { key: 'unit', title: t('classes.unit'), cell: (row) => placeName(row.organisationName) },
        ]}
      />
    </>
  )
}
