/** 待遇和缴费标准: the local premiums, benefits, periods and fees that guides show, and those that are still missing. */
import { type ReactElement, useState } from 'react'
import { listStandards, standardKinds, standardStates } from '#contract/public-services/standards'
import { addDays } from '#rules'
import { useT } from '../../../../shared/i18n.ts'
import { newId } from '../../../../shared/device.ts'
import { usePagedOperation } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { ImportButton } from '../../../administration/imports/ImportButton.tsx'
import { newIdFor } from '../../../../shared/form/draft.ts'
import { dateText } from '../../../ui/dates.ts'
import { useToday } from '../../../ui/field/today.ts'
import type { ListColumn } from '../../../ui/list/DataTable.tsx'
import { useFilters } from '../../../ui/list/filters.tsx'
import { ListPage } from '../../../ui/list/ListPage.tsx'
import { pageTitle } from '../../../ui/navigation.ts'
import { usePermission } from '../../../ui/permissions.ts'
import { StandardDetail, type StandardRow } from './StandardDetail.tsx'
import { type StandardFields, StandardForm } from './StandardForm.tsx'
import './translations.ts'

const tones = { EXPIRED: 'late', CURRENT: 'ok', AHEAD: 'wait', MISSING: 'wait', REPLACED: 'calm' } as const

/** The headings are those of the import, so an exported list can be filled in and imported. */
function useColumns(): ListColumn<StandardRow>[] {
  const t = useT()
  return [
    { key: 'name', title: t('standards.service'), isBold: true, cell: ({ name }) => t(name) },
    { key: 'kind', title: t('standards.kind'), cell: ({ kind }) => t(standardKinds.words[kind]) },
    { key: 'area', title: t('standards.area'), cell: ({ areaName }) => areaName },
    { key: 'text', title: t('standards.text'), cell: ({ text }) => text, hideWhenNarrow: true },
    { key: 'source', title: t('standards.source'), cell: ({ source }) => source, hideWhenNarrow: true },
    { key: 'from', title: t('standards.from'), cell: ({ from }) => dateText(from), hideWhenNarrow: true },
    { key: 'until', title: t('standards.until'), cell: ({ until }) => dateText(until), hideWhenNarrow: true },
    {
      key: 'state',
      title: t('standards.state'),
      cell: ({ state }) => t(standardStates.words[state]),
      tone: ({ state }) => tones[state],
    },
  ]
}

const toFields = ({ code, kind, areaCode, text, source, from, until, version }: StandardRow): StandardFields => ({
  code,
  kind,
  areaCode,
  text,
  source,
  from: from ?? '',
  until: until ?? '',
  version,
})

/** A form for a new standard that starts from a row of the list. */
function FollowingStandardForm(props: Omit<Parameters<typeof StandardForm>[0], 'standardId'>): ReactElement {
  const [standardId] = useState(newId)
  return <StandardForm {...props} standardId={standardId} />
}

export function StandardsPage(): ReactElement {
  const t = useT()
  const today = useToday()
  const { post } = useSession()
  const agencyId = post?.organisationId ?? ''
  const isHead = usePermission()('change:agency')
  const filters = useFilters({
    q: { type: 'text', label: t('standards.search') },
    kind: { type: 'one of', label: t('standards.kind'), none: t('standards.anyKind'), options: standardKinds },
    state: { type: 'one of', label: t('standards.state'), none: t('standards.anyState'), options: standardStates },
  })
  const request = usePagedOperation(listStandards, { params: { agencyId }, query: { ...filters.chosen, limit: 100 } })
  const { total = 0, services = [] } = request.data?.pages[0] ?? {}
  const mayEnter = isHead && services.length > 0
  const findRow = (id: string) => request.data?.items.find((row) => row.id === id)
  const blank = { text: '', source: '', from: today, until: '', version: undefined }
  function renewalPane(id: string, close: () => void) {
    const row = findRow(id)
    if (row === undefined || !mayEnter || !row.isEditable) return undefined
    const initial = { ...toFields(row), ...blank, from: row.until === null ? today : addDays(row.until, 1) }
    const body = <FollowingStandardForm key={id} agencyId={agencyId} initial={initial} services={services} onClose={close} />
    return { title: t('standards.add'), body }
  }
  return (
    <ListPage
      label={t(pageTitle('standards'))}
      filters={filters}
      totals={request.data && t('standards.total', { n: total })}
      request={request}
      empty={t('standards.empty')}
      columns={useColumns()}
      idOf={({ id }) => id}
      adds={mayEnter && { words: t('standards.add'), newId: () => newIdFor('standard') }}
      renderActions={() => mayEnter && <ImportButton kind="standards" organisationId={agencyId} />}
      panes={{
        standard(id, open) {
          const row = findRow(id)
          if (row === undefined) return undefined
          const isEditable = mayEnter && row.isEditable
          if (isEditable && row.state === 'MISSING') return renewalPane(id, () => open())
          const body = <StandardDetail agencyId={agencyId} row={row} isEditable={isEditable} onOpen={(pane) => open(pane, id)} />
          return { title: t(row.name), body }
        },
        renew: (id, open) => renewalPane(id, () => open()),
        edit(id, open) {
          const row = findRow(id)
          if (row === undefined || !mayEnter) return undefined
          const onClose = () => open('standard', id)
          const body = (
            <StandardForm key={id} agencyId={agencyId} standardId={id} initial={toFields(row)} services={services} onClose={onClose} />
          )
          return { title: t('standards.edit'), body }
        },
        new(id, open) {
          const initial = { ...blank, code: '', kind: 'BENEFIT' as const, areaCode: `${post?.county}000000` }
          const body = <StandardForm agencyId={agencyId} standardId={id} initial={initial} services={services} onClose={() => open()} />
          return mayEnter && { title: t('standards.add'), body }
        },
      }}
    />
  )
}
