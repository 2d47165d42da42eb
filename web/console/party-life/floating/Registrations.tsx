/** List (名册) of members who are away and of guests, with filters by state and missed deadline, and a detail pane. */
import { FileExcelOutlined } from '@ant-design/icons'
import { Button } from 'antd'
import { listFloating } from '#contract/party-life/floating'
import { getFloatingList, putFloatingListExport } from '#contract/portal/papers'
import { floatClockRules, floatStates } from '#rules'
import { call, callForFile } from '../../../shared/client.ts'
import { dynamicKey, useT } from '../../../shared/i18n.ts'
import { usePagedOperation } from '../../../shared/query.ts'
import { newIdFor } from '../../../shared/form/draft.ts'
import { ExportStatus } from '../../portal/exports/ExportStatus.tsx'
import { useExport } from '../../portal/exports/useExport.ts'
import { usePermission } from '../../ui/permissions.ts'
import { useFilters } from '../../ui/list/filters.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { ImportButton } from '../../administration/imports/ImportButton.tsx'
import { isBranch, type Organisation } from '../../directory/organisations/organisation/organisation.ts'
import { AreaField } from './AreaField.tsx'
import { Chips } from './Chips.tsx'
import { useRegistrationColumns } from './columns.tsx'
import { DepartureForm } from './DepartureForm.tsx'
import { CrossProvinceImport } from './CrossProvinceImport.tsx'
import { RegistrationPane } from './RegistrationPane.tsx'
import { defaultSideOf, type Side, sides } from './sections.ts'
import { stateTones, useFloatingLabels } from './labels.ts'

export function Registrations({ organisation }: { organisation: Organisation }) {
  const t = useT()
  const may = usePermission()
  const labels = useFloatingLabels()
  const organisationId = organisation.id
  const filters = useFilters({
    side: {
      type: 'one of',
      label: t('console.floating.side'),
      options: sides,
      nameOf: (each) => t(dynamicKey(`console.floating.sides.${each}`)),
      usual: defaultSideOf(organisation),
      spread: true,
      clears: ['state', 'clock', 'overdue', 'fromCode', 'id'],
    },
    q: { type: 'text', label: t('console.floating.search') },
    all: { type: 'yes', is: 'yes', label: t('console.floating.closedToo') },
    // Tasks link here, also for deadlines that are only near.
    clock: { type: 'given', label: t('console.floating.dueSoon'), words: t('console.floating.dueSoon') },
    fromCode: { type: 'given', label: t('console.floating.flows.from'), words: t('console.floating.flows.from') },
  })
  const { address, chosen } = filters
  const { side, clock, fromCode, q = '' } = chosen
  const state = floatStates.find((each) => each === address.get('state'))
  const overdue = floatClockRules.find((each) => each === address.get('overdue'))
  const areaCode = address.get('area')
  const query = {
    side,
    q,
    fromCode,
    ...(state ? { state } : {}),
    ...(clock ? { clock } : {}),
    overdue,
    ...(areaCode ? { areaCode } : {}),
    ...(chosen.all ? { all: 'true' as const } : {}),
    limit: 100,
  }
  const request = usePagedOperation(listFloating, { params: { organisationId }, query })
  const { counts, late } = request.data?.pages[0] ?? {}
  const excel = useExport(
    (exportId, body, of: Side) => call(putFloatingListExport, { params: { organisationId, exportId }, query: { side: of }, body }),
    (of) => callForFile(getFloatingList, { params: { organisationId }, query: { side: of } }),
  )
  const columns = useRegistrationColumns(side, organisation.children > 0)
  const filtered = q !== '' || (state ?? clock ?? overdue ?? areaCode ?? fromCode) !== undefined
  // The workbook has the whole roster, so a filtered list is exported as it is shown.
  const isWhole = !filtered && chosen.all === undefined
  const canEdit = may('write:floating')
  const canRegister = side === 'OUT' && canEdit && isBranch(organisation)
  const empty = filtered ? 'noneFound' : side === 'IN' ? 'emptyIn' : canRegister ? 'emptyBranch' : 'emptyOut'
  return (
    <ListPage
      label={t(`console.floating.listOf.${side}`)}
      filters={filters}
      request={request}
      empty={t(`console.floating.${empty}`)}
      columns={columns}
      idOf={(row) => row.id}
      adds={canRegister && { words: t('console.floating.register'), newId: () => newIdFor('float') }}
      hasOwnExport={isWhole}
      renderActions={(open) => (
        <>
          <AreaField
            aria-label={t('console.floating.area')}
            placeholder={t('console.floating.anyArea')}
            code={areaCode ?? null}
            onArea={(area) => address.set({ area: area?.code })}
          />
          {canEdit && <Button onClick={() => open('exchange', 'yes')}>{t('console.floating.exchange.open')}</Button>}
          <ImportButton kind={side === 'OUT' ? 'floating' : 'floating-in'} organisationId={organisationId} />
          {isWhole && (
            <Button icon={<FileExcelOutlined aria-hidden />} loading={excel.taking !== undefined} onClick={() => excel.take(side)}>
              {t('console.floating.excel')}
            </Button>
          )}
        </>
      )}
      panes={{
        id: (id, open) => ({
          title: t('console.floating.record'),
          body: <RegistrationPane organisation={organisation} registrationId={id} side={side} onGone={() => open()} />,
        }),
        new: (id, open) => ({
          title: t('console.floating.registerTitle', { name: organisation.shortName }),
          body: (
            <DepartureForm
              key={id}
              organisationId={organisationId}
              registrationId={id}
              onDone={(saved) => (saved ? open('id', id) : open())}
            />
          ),
        }),
        exchange: () => ({ title: t('console.floating.exchange.title'), body: <CrossProvinceImport organisationId={organisationId} /> }),
      }}
    >
      <ExportStatus operations={[getFloatingList]} organisationId={organisationId} problem={excel.problem} />
      <Chips
        label={t('console.floating.byState')}
        chosen={state}
        chips={floatStates.map((each) => ({ key: each, name: labels.state(each), count: counts?.[each] ?? 0, tone: stateTones[each] }))}
        onChoose={(each) => address.set({ state: each, id: undefined })}
      />
      <Chips
        label={t('console.floating.byClock')}
        chosen={overdue}
        chips={floatClockRules.map((each) => ({ key: each, name: labels.clock(each), count: late?.[each] ?? 0, tone: 'late' }))}
        onChoose={(each) => address.set({ overdue: each, clock: undefined, id: undefined })}
      />
    </ListPage>
  )
}
