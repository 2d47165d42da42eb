/**
 * Staffing page (编制职数): lists each position with its authorised headcount and holders. The side pane edits a position or unit, or
 * simulates moves.
 */
import { Button } from 'antd'
import { getEstablishment } from '#contract/intranet/appointments'
import type { ReturnsOf } from '#contract/operation'
import { levels } from '#contract/intranet/personnel'
import { useFilters } from '../../console/ui/list/filters.tsx'
import { ListPage } from '../../console/ui/list/ListPage.tsx'
import type { ListColumn } from '../../console/ui/list/DataTable.tsx'
import { statusCell } from '../../console/ui/list/renderCell.tsx'
import { newId } from '../../shared/device.ts'
import { useLocalize, useT } from '../../shared/i18n.ts'
import { useOperation } from '../../shared/query.ts'
import { useSession } from '../../shared/session.tsx'
import { PositionForm, UnitForm } from './forms.tsx'
import { MoveSimulation } from './MoveSimulation.tsx'

type PositionRow = ReturnsOf<typeof getEstablishment>['items'][number]

const countVacancies = ({ places, holders, abolishedOn }: PositionRow) => (abolishedOn === null ? places - holders.length : 0)

export function EstablishmentPage() {
  const t = useT()
  const localize = useLocalize()
  const organisationId = useSession().post?.organisationId ?? ''
  const asOf = { on: { type: 'day', label: t('dossier.asOf') } } as const
  const request = useOperation(getEstablishment, { params: { organisationId }, query: useFilters(asOf).chosen }, { keep: true })
  const { units = [], items: all = [], kin = [] } = request.data ?? {}
  const filters = useFilters({
    of: {
      type: 'one of',
      label: t('appointments.unit'),
      none: t('appointments.allUnits'),
      options: units.map(({ id }) => id),
      nameOf: (id) => units.find((unit) => unit.id === id)?.name ?? '',
    },
    vacant: { type: 'yes', is: 'yes', label: t('appointments.onlyVacant') },
    ...asOf,
  })
  const { of, vacant } = filters.chosen
  const items = all.filter((one) => (of ?? one.unitId) === one.unitId && (vacant === undefined || countVacancies(one) > 0))
  const chosen = units.filter(({ id }) => (of ?? id) === id)
  const totals = {
    authorised: chosen.reduce((sum, unit) => sum + unit.establishment, 0),
    filled: chosen.reduce((sum, unit) => sum + unit.filled, 0),
    vacant: items.reduce((sum, one) => sum + Math.max(0, countVacancies(one)), 0),
  }
  const positionPane = (id: string, open: () => void) => ({
    title: all.find((one) => one.id === id)?.title ?? t('appointments.addPosition'),
    body: <PositionForm organisationId={organisationId} id={id} unitId={of} units={units} positions={all} onDone={() => open()} />,
  })
  const columns = useColumns(all)
  return (
    <ListPage
      label={t('appointments.establishment')}
      filters={filters}
      request={{ ...request, data: request.data && { items } }}
      empty={t(units.length === 0 ? 'appointments.noUnits' : 'appointments.noPositions')}
      totals={t('appointments.totals', totals)}
      idOf={({ id }) => id}
      renderActions={(open) => (
        <>
          <Button onClick={() => open('moves', 'yes')}>{t('appointments.simulate')}</Button>
          <Button onClick={() => open('unit', of ?? newId())}>
            {t(of === undefined ? 'appointments.addUnit' : 'appointments.changeUnit')}
          </Button>
        </>
      )}
      adds={{ words: t('appointments.addPosition'), newId, disabled: units.length === 0 }}
      columns={columns}
      panes={{
        position: (id, open) => request.data && positionPane(id, open),
        new: (id, open) => request.data && positionPane(id, open),
        unit: (id, open) =>
          request.data && {
            title: t('appointments.unit'),
            body: <UnitForm organisationId={organisationId} id={id} unit={units.find((unit) => unit.id === id)} onDone={() => open()} />,
          },
        moves: () => ({ title: t('appointments.simulate'), body: <MoveSimulation organisationId={organisationId} /> }),
      }}
    >
      {kin.map((sentence) => (
        <p key={sentence.zh} className="note">
          {localize(sentence)}
        </p>
      ))}
    </ListPage>
  )
}

function useColumns(all: readonly PositionRow[]): ListColumn<PositionRow>[] {
  const t = useT()
  return [
    { key: 'title', title: t('appointments.position'), isBold: true, cell: ({ title }) => title },
    { key: 'level', title: t('appointments.level'), cell: ({ level }) => t(levels.words[level]), hideWhenNarrow: true },
    {
      key: 'above',
      title: t('appointments.reportsTo'),
      cell: ({ reportsTo }) => all.find(({ id }) => id === reportsTo)?.name ?? '—',
      hideWhenNarrow: true,
    },
    { key: 'places', title: t('appointments.places'), cell: ({ places }) => places, number: true },
    { key: 'holders', title: t('appointments.holders'), cell: ({ holders }) => holders.join('、') || '—' },
    {
      key: 'vacant',
      title: t('appointments.standing'),
      ...statusCell((row) => {
        const count = countVacancies(row)
        if (row.abolishedOn !== null) return ['calm', t('appointments.abolished')]
        if (count === 0) return ['ok', t('appointments.full')]
        return count > 0 ? ['wait', t('appointments.vacant', { count })] : ['bad', t('appointments.over', { count: -count })]
      }),
    },
  ]
}
