/** Required courses (学习任务) and learning paths, with who has completed them. */
import { Button, Checkbox, Select } from 'antd'
import { type ReactElement, useState } from 'react'
import type { ReturnsOf } from '#contract/operation'
import { type Assignment, assignmentAudiences, listAssignments, listCompletions, putAssignment } from '#contract/party-life/courses'
import { containsText } from '#search'
import { formatDate } from '../../../shared/dates.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useAction, usePagedOperation } from '../../../shared/query.ts'
import type { Organisation } from '../../directory/organisations/organisation/organisation.ts'
import { newIdFor, useDraft } from '../../../shared/form/draft.ts'
import { Form } from '../../ui/field/Form.tsx'
import type { ListColumn } from '../../ui/list/DataTable.tsx'
import { ExportListButton } from '../../ui/list/ExportListButton.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { QueryTable } from '../../ui/list/QueryTable.tsx'
import { useList } from '../../ui/list/useList.ts'
import { statusCell } from '../../ui/list/renderCell.tsx'
import { usePermission } from '../../ui/permissions.ts'
import { useCourseOptions } from './useCourseOptions.ts'

export function Assignments({ organisation: { id: organisationId } }: { organisation: Organisation }): ReactElement {
  const t = useT()
  const language = useLanguage()
  const mayAssign = usePermission()('publish:study')
  const request = useList(listAssignments, { params: { organisationId }, query: { limit: 100 } })
  const find = (id: string) => request.data?.items.find((each) => each.id === id)
  return (
    <ListPage
      label={t('console.assignments.list')}
      note={t('console.assignments.note')}
      request={request}
      empty={t('console.assignments.empty')}
      idOf={(row) => row.id}
      columns={[
        { key: 'title', title: t('console.assignments.title'), isBold: true, cell: (row) => row.title },
        { key: 'audience', title: t('console.assignments.audience'), cell: (row) => t(assignmentAudiences.words[row.audience]) },
        { key: 'courses', title: t('console.assignments.courses'), number: true, cell: (row) => row.courses.length },
        { key: 'by', title: t('console.assignments.by'), hideWhenNarrow: true, cell: (row) => placeName(row.organisationName) },
        {
          key: 'dueOn',
          title: t('console.assignments.dueOn'),
          hideWhenNarrow: true,
          cell: ({ dueOn }) => (dueOn === null ? t('console.study.noEnd') : formatDate(dueOn, language)),
        },
        {
          key: 'state',
          title: t('console.study.state'),
          cell: ({ isEnded }) => t(isEnded ? 'console.assignments.ended' : 'console.assignments.running'),
          tone: ({ isEnded }) => (isEnded ? 'calm' : 'ok'),
        },
      ]}
      adds={mayAssign && { words: t('console.assignments.new'), newId: () => newIdFor(`assignment.${organisationId}`) }}
      panes={{
        assignment(id, open) {
          const assignment = find(id)
          const onEdit = mayAssign && assignment?.organisationId === organisationId ? () => open('new', id) : undefined
          return (
            assignment && {
              title: assignment.title,
              wide: true,
              body: <Completions organisationId={organisationId} assignment={assignment} onEdit={onEdit} />,
            }
          )
        },
        new: (id, open) =>
          request.data && {
            title: t(find(id) ? 'console.assignments.edit' : 'console.assignments.new'),
            body: <AssignmentForm params={{ organisationId, assignmentId: id }} stored={find(id)} onClose={() => open('assignment', id)} />,
          },
      }}
    />
  )
}

interface AssignmentFormProps {
  params: { organisationId: string; assignmentId: string }
  stored: Assignment | undefined
  onClose: () => void
}

function AssignmentForm({ params, stored, onClose }: AssignmentFormProps): ReactElement {
  const t = useT()
  const saving = useAction(putAssignment)
  const options = useCourseOptions(params.organisationId)
  const draft = useDraft(`assignment.${params.assignmentId}`, {
    title: stored?.title ?? '',
    audience: stored?.audience ?? 'ALL_MEMBERS',
    packIds: stored?.courses.map(({ packId }) => packId) ?? [],
    dueOn: stored?.dueOn ?? null,
    isEnded: stored?.isEnded ?? false,
    version: stored?.version,
  })
  const courses = (
    <Select
      mode="multiple"
      showSearch={{ filterOption: (search, option) => containsText(option?.label ?? '', search) }}
      options={options}
      value={draft.value.packIds}
      onChange={(packIds) => draft.change({ packIds })}
    />
  )
  return (
    <Form
      draft={draft}
      fields={{
        title: { type: 'text', label: t('console.assignments.title'), longest: 80, wide: true },
        audience: {
          type: 'one of',
          label: t('console.assignments.audience'),
          hint: t('console.assignments.audienceHint'),
          options: assignmentAudiences,
          wide: true,
        },
        packIds: {
          type: 'own',
          label: t('console.assignments.courses'),
          hint: t('console.assignments.coursesHint'),
          field: courses,
          wide: true,
        },
        dueOn: { type: 'day', label: t('console.assignments.dueOn') },
        isEnded: stored !== undefined && { type: 'yes/no', label: t('console.assignments.end') },
      }}
      conflictLabels={{
        packIds: {
          label: t('console.assignments.courses'),
          format: (ids) =>
            ids
              .map((id) => options.find(({ value }) => value === id)?.label ?? stored?.courses.find(({ packId }) => packId === id)?.title)
              .join('\n'),
        },
      }}
      action={saving}
      onSend={(body) => saving.run({ params, body })}
      onDone={onClose}
      onLeave={onClose}
      submitLabel={t('console.assignments.save')}
    />
  )
}

function Completions({
  organisationId,
  assignment,
  onEdit,
}: {
  organisationId: string
  assignment: Assignment
  onEdit: (() => void) | undefined
}): ReactElement {
  const t = useT()
  const [isFiltered, setFiltered] = useState(false)
  const request = usePagedOperation(listCompletions, {
    params: { organisationId, assignmentId: assignment.id },
    query: { limit: 100, ...(isFiltered && { incomplete: 'true' as const }) },
  })
  const totals = request.data?.pages[0]
  const columns: ListColumn<ReturnsOf<typeof listCompletions>['items'][number]>[] = [
    { key: 'name', title: t('console.study.person'), isBold: true, cell: (row) => row.name },
    { key: 'branch', title: t('console.assignments.branch'), cell: (row) => placeName(row.organisationName) },
    ...assignment.courses.map(({ packId, title }) => ({
      key: packId,
      title,
      ...statusCell(({ completedPackIds }: { completedPackIds: string[] }) =>
        completedPackIds.includes(packId) ? ['ok', t('console.assignments.done')] : [undefined, t('console.assignments.open')],
      ),
    })),
  ]
  return (
    <div className="stack">
      <div className="toolbar">
        <span role="status">{totals && t('console.assignments.totals', { ...totals })}</span>
        <Checkbox checked={isFiltered} onChange={({ target }) => setFiltered(target.checked)}>
          {t('console.assignments.incompleteOnly')}
        </Checkbox>
        <ExportListButton label={assignment.title} request={request} columns={columns} idOf={(row) => row.memberId} />
        {onEdit && <Button onClick={onEdit}>{t('console.assignments.edit')}</Button>}
      </div>
      <QueryTable
        embedded
        label={t('console.assignments.completions')}
        request={request}
        empty={t('console.assignments.nobody')}
        idOf={(row) => row.memberId}
        columns={columns}
      />
    </div>
  )
}
