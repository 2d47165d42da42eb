/** The unit's walls: pairing, steering and unpairing. */
import { Button } from 'antd'
import { type ReactElement, useState } from 'react'
import { listWalls, steerWall, unpairWall, type Wall } from '#contract/command/walls'
import { containsText } from '#search'
import {
  describeBoard,
  pairAndName,
  pairingFields,
  steeringConflictLabels,
  toSettings,
  toSteeringValues,
  useSteeringFields,
  wallAddress,
} from '../../../shared/command/boards/wallForms.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAction, useAsyncAction, useOperation } from '../../../shared/query.ts'
import { dateTimeText } from '../../ui/dates.ts'
import { CheckboxChips } from '../../ui/field/CheckboxChips.tsx'
import { ConfirmPanel } from '../../ui/field/ConfirmPanel.tsx'
import { useDraft } from '../../../shared/form/draft.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { Form } from '../../ui/field/Form.tsx'
import { useFilters } from '../../ui/list/filters.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { useToast } from '../../ui/toast.tsx'

export function WallList(): ReactElement {
  const t = useT()
  const filters = useFilters({ q: { type: 'text', label: t('walls.search') } })
  const request = useOperation(listWalls, {}, { refetchInterval: 10_000 })
  const walls = request.data?.items
  return (
    <ListPage
      label={t('walls.title')}
      filters={filters}
      request={{ ...request, data: walls && { items: walls.filter(({ name }) => containsText(name, filters.chosen.q ?? '')) } }}
      empty={filters.narrowed ? t('walls.noMatch') : t('walls.empty', { address: wallAddress() })}
      columns={[
        { key: 'name', title: t('walls.name'), cell: ({ name }) => name, namesRow: true },
        {
          key: 'state',
          title: t('walls.state'),
          cell: ({ isOnline }) => t(isOnline ? 'walls.online' : 'walls.offline'),
          tone: ({ isOnline }) => (isOnline ? 'ok' : 'calm'),
        },
        { key: 'board', title: t('walls.board'), cell: describeBoard },
        { key: 'area', title: t('walls.area'), cell: (row) => placeName(row.placeName) },
        { key: 'seenAt', title: t('walls.seenAt'), cell: ({ seenAt }) => dateTimeText(seenAt), hideWhenNarrow: true },
      ]}
      idOf={({ id }) => id}
      adds={{ words: t('walls.pair') }}
      panes={{
        wall(id) {
          const wall = walls?.find((each) => each.id === id)
          return wall && { title: wall.name, body: <SteeringForm key={id} wall={wall} /> }
        },
        new: (_id, open) => ({
          title: t('walls.pair'),
          body: <PairingForm onClose={(id) => (id === undefined ? open() : open('wall', id))} />,
        }),
      }}
    />
  )
}

function PairingForm({ onClose }: { onClose: (wallId?: string) => void }): ReactElement {
  const t = useT()
  const toast = useToast()
  const action = useAsyncAction(pairAndName)
  const draft = useDraft('wall.new', { code: '', name: t('walls.defaultName') }, ['code'])
  return (
    <Form
      draft={draft}
      action={action}
      fields={pairingFields()}
      submitLabel={t('walls.pair')}
      onSend={(values) => action.run(values)}
      onDone={({ id }) => {
        toast(t('walls.paired'))
        onClose(id)
      }}
      onLeave={() => onClose()}
    />
  )
}

function SteeringForm({ wall }: { wall: Wall }): ReactElement {
  const t = useT()
  const toast = useToast()
  const [isUnpairing, setUnpairing] = useState(false)
  const [steer, unpair] = [useAction(steerWall), useAction(unpairWall)]
  const params = { wallId: wall.id }
  const draft = useDraft(`wall.${wall.id}`, toSteeringValues(wall))
  const fields = useSteeringFields(draft, (props) => <CheckboxChips {...props} />)
  if (isUnpairing)
    return (
      <ConfirmPanel
        label={t('walls.unpair')}
        submitLabel={t('walls.unpair')}
        cancelLabel={t('walls.cancel')}
        busy={unpair.busy}
        onConfirm={() => void unpair.run({ params }).catch(() => {})}
        onCancel={() => setUnpairing(false)}
      >
        <p>{t('walls.unpairEffect')}</p>
        <FormError problem={unpair.problem} />
      </ConfirmPanel>
    )
  return (
    <Form
      draft={draft}
      action={steer}
      fields={fields}
      conflictLabels={steeringConflictLabels()}
      submitLabel={t('walls.apply')}
      onSend={(values) => steer.run({ params, body: toSettings(values) })}
      onDone={() => toast(t('walls.applied'))}
      renderMore={() => <Button onClick={() => setUnpairing(true)}>{t('walls.unpair')}</Button>}
    />
  )
}
