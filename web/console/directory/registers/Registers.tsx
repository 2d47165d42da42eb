/** Registers (名册) of an organisation and its subtree. Shows one register at a time, with a detail pane for an entry. */
import { Button } from 'antd'
import { Redirect, useSearch } from 'wouter'
import { isAgency } from '#contract/roles'
import { getRegisterBook, putRegisterExport } from '#contract/portal/papers'
import { listEntries, listRegisters } from '#contract/directory/registers'
import { formatCaseAnswer } from '../../../shared/core/cases/caseAnswers.ts'
import { call, callForFile } from '../../../shared/client.ts'
import { newId } from '../../../shared/device.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import { useOperation, usePagedOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { ExportStatus } from '../../portal/exports/ExportStatus.tsx'
import { useExport } from '../../portal/exports/useExport.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { pageTitle, pathOf } from '../../ui/navigation.ts'
import { useUrlState } from '../../ui/urls.ts'
import { useMenu } from '../../ui/useMenu.ts'
import { formatChoices, useChoiceFilters } from '../../ui/list/choiceFilters.ts'
import { usePermission } from '../../ui/permissions.ts'
import { useFilters } from '../../ui/list/filters.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import type { ListColumn } from '../../ui/list/DataTable.tsx'
import { moneyExport } from '../../ui/list/moneyExport.ts'
import { ImportButton } from '../../administration/imports/ImportButton.tsx'
import type { Organisation } from '../organisations/organisation/organisation.ts'
import { EntryForm, EntryRecord } from './EntryRecord.tsx'
import { type Entry, fieldsOf, type Register } from './register.ts'
import { registerPages } from './registerPages.ts'

interface RegistersProps {
  organisationId: string
  /** True for a government agency, false for a party organisation. */
  ofAgency: boolean
  /** True for the party committee of a province, prefecture or county, which can also read the stations in its area. */
  leadsArea?: boolean
}

/** Shows the registers of the selected organisation. */
export const RegistersPage = ({ organisation }: { organisation: Organisation }) => (
  <Registers organisationId={organisation.id} ofAgency={false} leadsArea={organisation.kind === 'LOCAL_COMMITTEE'} />
)

/** Shows the registers of the current post's agency or organisation. */
export function OwnRegisters() {
  const { post } = useSession()
  return post && <Registers organisationId={post.organisationId} ofAgency={isAgency({ kind: post.organisationKind })} />
}

/** Creates a page that shows one register, for the menu area that uses it. */
export const createRegisterPage = (register: string) => () => <SingleRegister register={register} />

function SingleRegister({ register }: { register: string }) {
  const { post } = useSession()
  const registers = useOperation(listRegisters, {}).data?.items.filter(({ code }) => code === register)
  return post && registers && <RegisterEntries organisationId={post.organisationId} registers={registers} />
}

function Registers({ organisationId, ofAgency, leadsArea = false }: RegistersProps) {
  const request = useOperation(listRegisters, {})
  const search = useSearch()
  // A register's own page shows the post's organisation, so a lower one has all its registers here.
  const isOwn = useSession().post?.organisationId === organisationId
  const menuPages = useMenu().groups.flatMap(({ entries }) => entries.flatMap(({ pages }) => pages))
  const findOwnPage = (code: string) => menuPages.find((page) => isOwn && page === registerPages[code])
  const linked = findOwnPage(new URLSearchParams(search).get('register') ?? '')
  if (linked !== undefined) return <Redirect to={`${pathOf(linked, organisationId)}?${search}`} replace />
  return (
    <QueryBoundary request={request}>
      {({ items }) => (
        <RegisterEntries
          organisationId={organisationId}
          registers={items
            .filter(({ code }) => findOwnPage(code) === undefined)
            .filter(({ keptBy, isPlace, regional }) =>
              regional ? leadsArea : keptBy === null || (keptBy === 'agencies') === ofAgency || (isPlace && leadsArea),
            )}
        />
      )}
    </QueryBoundary>
  )
}

function RegisterEntries({ organisationId, registers }: { organisationId: string; registers: Register[] }) {
  const t = useT()
  const localize = useLocalize()
  const may = usePermission()
  const { post } = useSession()
  const address = useUrlState()
  const register = registers.find((each) => each.code === address.get('register')) ?? registers[0]
  const fields = Object.entries(register === undefined ? {} : fieldsOf(register))
  const choiceFilters = useChoiceFilters(Object.fromEntries(fields.filter(([, { listed }]) => listed === true)))
  const filters = useFilters({
    register: {
      type: 'one of',
      label: t(pageTitle('registers')),
      options: registers.map(({ code }) => code),
      nameOf: (code) => localize(registers.find((each) => each.code === code)?.words ?? { zh: '', en: '' }),
      usual: registers[0]?.code ?? '',
      spread: true,
      clears: ['entry', 'new', ...Object.keys(choiceFilters)],
    },
    q: { type: 'text', label: t('console.registers.search') },
    ...choiceFilters,
    ended: { type: 'yes', is: 'yes', label: t('console.registers.ended') },
  })
  const { register: code, q, ended } = filters.chosen
  const query = { q, ended, choices: formatChoices(filters) }
  const params = { organisationId, register: code }
  const request = usePagedOperation(listEntries, { params, query: { ...query, limit: 100 } })
  const columns = useColumns(register)
  const workbook = useExport<'book'>(
    (exportId, body) => call(putRegisterExport, { params: { ...params, exportId }, body }),
    () => callForFile(getRegisterBook, { params }),
  )
  if (register === undefined) return null
  const canManage = may(register.isPlace ? 'change:agency' : 'keep:register', organisationId)
  // Agencies above a station draw its grids on the map page (地图) instead.
  const canAdd = canManage && !register.isPlace && (code !== 'grids' || post?.organisationKind === 'STATION')
  // The workbook has the whole register, so a filtered list is exported as it is shown.
  const isWhole = !filters.narrowed
  return (
    <ListPage
      label={localize(register.words)}
      filters={filters}
      totals={request.data && t('console.registers.total', { count: request.data.pages[0]?.total ?? 0 })}
      request={request}
      empty={t(filters.narrowed ? 'console.registers.notFound' : 'console.registers.empty')}
      columns={columns}
      idOf={({ id }) => id}
      hasOwnExport={isWhole}
      renderActions={() => (
        <>
          {canManage && <ImportButton kind="registers" organisationId={organisationId} variant={register.code} />}
          {isWhole && (
            <Button loading={workbook.taking !== undefined} onClick={() => workbook.take('book')}>
              {t('console.registers.sheetOut')}
            </Button>
          )}
        </>
      )}
      adds={canAdd && { words: t('console.registers.add'), newId }}
      panes={{
        entry: (entryId) => ({
          title: localize(register.words),
          body: <EntryRecord organisationId={organisationId} register={register} entryId={entryId} />,
        }),
        new: (entryId, open) => ({
          title: t('console.registers.add'),
          body: (
            <EntryForm
              key={entryId}
              organisationId={organisationId}
              register={register}
              entryId={entryId}
              onDone={() => open('entry', entryId)}
            />
          ),
        }),
      }}
    >
      <p className="toolbar quiet">{localize(register.about)}</p>
      <ExportStatus operations={[getRegisterBook]} organisationId={organisationId} problem={workbook.problem} />
    </ListPage>
  )
}

function useColumns(register: Register | undefined): ListColumn<Entry>[] {
  const t = useT()
  const localize = useLocalize()
  const listed = Object.entries(register === undefined ? {} : fieldsOf(register)).filter(([, field]) => field.listed === true)
  return [
    ...listed.map(([key, field], n): ListColumn<Entry> => {
      const cell = ({ answers }: Entry) => (answers[key] === undefined ? '—' : formatCaseAnswer(field, answers[key], localize))
      return {
        key,
        title: localize(field.short ?? field.words),
        isBold: n === 0,
        cell,
        ...moneyExport(field, ({ answers }: Entry) => answers[key]),
        number: field.type === 'number',
        hideWhenNarrow: n > 3,
      }
    }),
    ...(register?.isPlace === true
      ? []
      : [{ key: 'whose', title: t('console.registers.whose'), cell: ({ organisationName }: Entry) => placeName(organisationName) }]),
  ]
}
