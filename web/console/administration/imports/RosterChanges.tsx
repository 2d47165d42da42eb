/** The changes that a roster update has found. Before the commit they are selected and dated here; afterwards each shows its result. */
import { Alert, Checkbox, Pagination, Radio, Table, type TableColumnsType } from 'antd'
import { useState } from 'react'
import type { ImportDetail } from '#contract/administration/imports'
import {
  listRosterChanges,
  putRosterChanges,
  type RosterAction,
  rosterActions,
  type RosterChange,
  type RosterChangeKind,
  rosterChangeKinds,
} from '#contract/administration/rosterUpdates'
import type { BodyIn } from '#contract/operation'
import { useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { Failed } from '../../../shared/states.tsx'
import { DayField } from '../../ui/field/DayField.tsx'
import { FormError } from '../../ui/field/FormError.tsx'
import { NativeSelect } from '../../ui/field/NativeSelect.tsx'
import { SearchField } from '../../ui/field/SearchField.tsx'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'

const pageSize = 50
const tones = { applied: 'ok', failed: 'bad', undone: 'calm', none: 'calm' } as const

type Choose = (changes: readonly RosterChange[], choices: Omit<BodyIn<typeof putRosterChanges>, 'ids'>) => void

export function RosterChanges({ detail }: { detail: ImportDetail }) {
  const t = useT()
  const params = { importId: detail.id }
  const [{ kind, q, page }, setView] = useState<{ kind?: RosterChangeKind | undefined; q: string; page: number }>({ q: '', page: 1 })
  const query = { q, offset: (page - 1) * pageSize, limit: pageSize, ...(kind && { kind }) }
  const request = useOperation(listRosterChanges, { params, query }, { keep: true })
  const { items = [], total = 0, counts = [], omittedBranches = 0 } = request.data ?? {}
  const saving = useAction(putRosterChanges)
  const choose: Choose = (changes, choices) =>
    void saving.run({ params, body: { ids: changes.map(({ id }) => id), ...choices } }).catch(() => {})
  const isOpen = detail.state === 'READY' || detail.state === 'CHECKING'
  const columns = useColumns(isOpen, choose)
  if (request.error) return <Failed problem={request.error} retry={() => void request.refetch()} />
  const options = counts
    .filter((count) => count.total > 0)
    .map((count) => ({ value: count.kind, label: `${t(rosterChangeKinds.words[count.kind])} ${count.selected}/${count.total}` }))
  return (
    <>
      <h3>{t('imports.changes.title')}</h3>
      {isOpen && <p className="quiet">{t('imports.changes.hint')}</p>}
      {omittedBranches > 0 && <Alert type="info" showIcon title={t('imports.changes.omitted', { number: omittedBranches })} />}
      <div className="buttons">
        <Radio.Group
          aria-label={t('imports.changes.kind')}
          optionType="button"
          value={kind ?? ''}
          options={[{ value: '', label: t('imports.rows.all') }, ...options]}
          onChange={({ target }) => setView({ q, kind: rosterChangeKinds.find((each) => each === target.value), page: 1 })}
        />
        <SearchField label={t('imports.changes.search')} value={q} onSearch={(text) => setView({ kind, q: text, page: 1 })} />
      </div>
      {isOpen && items.length > 0 && <BulkChoices items={items} choose={choose} />}
      <FormError problem={saving.problem} />
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll a wide table */}
      <div className="import-rows import-changes" role="group" tabIndex={0} aria-label={t('imports.changes.title')}>
        <Table<RosterChange>
          size="small"
          rowKey="id"
          loading={request.isPending}
          pagination={false}
          locale={{ emptyText: t('imports.changes.empty') }}
          dataSource={items}
          columns={columns}
        />
      </div>
      <Pagination
        align="end"
        hideOnSinglePage
        showSizeChanger={false}
        current={page}
        pageSize={pageSize}
        total={total}
        onChange={(next) => setView({ kind, q, page: next })}
      />
    </>
  )
}

/** Selects the page, and fills in what its selected changes lack. */
function BulkChoices({ items, choose }: { items: RosterChange[]; choose: Choose }) {
  const t = useT()
  const selected = items.filter((change) => change.selected)
  const undated = selected.filter(({ isDateAssumed }) => isDateAssumed)
  const undecided = selected.filter(({ action }) => action === null)
  return (
    <div className="buttons">
      <Checkbox checked={selected.length === items.length} onChange={({ target }) => choose(items, { selected: target.checked })}>
        {t('imports.changes.selectPage')}
      </Checkbox>
      {undecided.length > 0 && (
        <NativeSelect<RosterAction>
          aria-label={t('imports.changes.fillActions')}
          none={t('imports.changes.fillActions')}
          value=""
          options={rosterActions.filter((action) => undecided.every(({ actions }) => actions.includes(action)))}
          nameOf={(action) => t(rosterActions.words[action])}
          onChoose={(action) => action && choose(undecided, { action })}
        />
      )}
      {undated.length > 0 && (
        <DayField
          aria-label={t('imports.changes.fillDates')}
          placeholder={t('imports.changes.fillDates')}
          value={null}
          onDay={(on) => on && choose(undated, { on })}
        />
      )}
    </div>
  )
}

function useColumns(isOpen: boolean, choose: Choose): TableColumnsType<RosterChange> {
  const t = useT()
  const nameOf = (action: RosterAction) => t(rosterActions.words[action])
  const renderName = (change: RosterChange) => (
    <>
      <Checkbox disabled={!isOpen} checked={change.selected} onChange={({ target }) => choose([change], { selected: target.checked })}>
        {change.name}
      </Checkbox>
      <div className="quiet">{change.identityMasked}</div>
    </>
  )
  const renderAction = (change: RosterChange) =>
    isOpen && change.actions.length > 1 ? (
      <NativeSelect<RosterAction>
        aria-label={`${change.name} ${t('imports.changes.action')}`}
        {...(change.action === null && { none: t('imports.choose') })}
        value={change.action ?? ''}
        options={change.actions}
        nameOf={nameOf}
        onChoose={(action) => action && choose([change], { action, selected: true })}
      />
    ) : (
      change.action && nameOf(change.action)
    )
  const renderDate = (change: RosterChange) =>
    isOpen && change.on !== null ? (
      <>
        <DayField
          aria-label={`${change.name} ${t('imports.changes.date')}`}
          value={change.on}
          onDay={(on) => on && choose([change], { on })}
        />
        {change.isDateAssumed && <div className="quiet">{t('imports.changes.assumed')}</div>}
      </>
    ) : (
      change.selected && change.on
    )
  const renderNotes = ({ notes, problem }: RosterChange) => (
    <ul className="import-problems">
      {problem && <li data-severity="error">{t(problem)}</li>}
      {notes.map((note) => (
        <li key={note.zh}>{t(note)}</li>
      ))}
    </ul>
  )
  const renderOutcome = ({ outcome }: RosterChange) => (
    <StatusBadge tone={tones[outcome ?? 'none']}>{t(`imports.changes.outcome.${outcome ?? 'none'}`)}</StatusBadge>
  )
  return [
    { title: t('imports.changes.name'), render: (_, change) => renderName(change) },
    { title: t('imports.changes.branch'), dataIndex: 'branchName', className: 'import-wrapped' },
    { title: t('imports.changes.kind'), className: 'import-wrapped', render: (_, { kind }) => t(rosterChangeKinds.words[kind]) },
    { title: t('imports.changes.action'), render: (_, change) => renderAction(change) },
    { title: t('imports.changes.date'), render: (_, change) => renderDate(change) },
    { title: t('imports.rows.outcome'), hidden: isOpen, render: (_, change) => renderOutcome(change) },
    { title: t('imports.changes.notes'), render: (_, change) => renderNotes(change) },
  ]
}
