/** The weekly schedule of an organisation, with the slots of its superiors. */
import { Button, Select } from 'antd'
import { type ReactElement, useState } from 'react'
import { deleteSlot, listSchedulableFilms, listSlots, putSlot, slotStates } from '#contract/media/terminals'
import type { ReturnsOf } from '#contract/operation'
import { newId } from '../../../shared/device.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { currentLanguage, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { useDraft } from '../../../shared/form/draft.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { Form } from '../../ui/field/Form.tsx'
import type { ListColumn } from '../../ui/list/DataTable.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { useToast } from '../../ui/toast.tsx'

type Slot = ReturnsOf<typeof listSlots>['items'][number]

const tones = { ACTIVE: 'ok', OVERRIDDEN: 'calm', UNAVAILABLE: 'late' } as const

/** 1 January 2024 was a Monday. */
const formatWeekday = (weekday: number | string): string =>
  new Date(2024, 0, Number(weekday)).toLocaleDateString(currentLanguage(), { weekday: 'long' })

export function Schedule({ organisation }: { organisation: { id: string } }): ReactElement {
  const organisationId = organisation.id
  const t = useT()
  const request = useOperation(listSlots, { params: { organisationId } })
  const columns: ListColumn<Slot>[] = [
    { key: 'weekday', title: t('terminals.schedule.weekday'), cell: (slot) => formatWeekday(slot.weekday) },
    { key: 'time', title: t('terminals.schedule.time'), cell: (slot) => slot.time },
    { key: 'film', title: t('terminals.schedule.film'), cell: (slot) => slot.title, namesRow: true },
    {
      key: 'minutes',
      title: t('terminals.schedule.minutes'),
      cell: (slot) => Math.ceil(slot.durationSeconds / 60),
      number: true,
      hideWhenNarrow: true,
    },
    { key: 'by', title: t('terminals.schedule.by'), cell: (slot) => placeName(slot.organisationName), hideWhenNarrow: true },
    {
      key: 'state',
      title: t('terminals.state'),
      cell: ({ state }) => t(slotStates.words[state]),
      tone: ({ state }) => tones[state],
    },
  ]
  return (
    <ListPage
      label={t('terminals.schedule.title')}
      note={t('terminals.schedule.about')}
      request={request}
      empty={t('terminals.schedule.empty')}
      columns={columns}
      idOf={({ id }) => id}
      adds={{ words: t('terminals.schedule.add'), newId }}
      panes={{
        slot(slotId, open) {
          const slot = request.data?.items.find(({ id }) => id === slotId)
          if (slot === undefined) return undefined
          const form = <SlotForm params={{ organisationId, slotId }} slot={slot} onDone={() => open()} />
          const inherited = <p>{t('terminals.schedule.inherited', { name: slot.organisationName })}</p>
          return { title: slot.title, body: slot.organisationId === organisationId ? form : inherited }
        },
        new: (slotId, open) => ({
          title: t('terminals.schedule.add'),
          body: <SlotForm params={{ organisationId, slotId }} onDone={() => open()} />,
        }),
      }}
    />
  )
}

interface SlotFormProps {
  params: { organisationId: string; slotId: string }
  /** Absent for a new slot. */
  slot?: Slot
  onDone: () => void
}

function SlotForm({ params, slot, onDone }: SlotFormProps): ReactElement {
  const t = useT()
  const toast = useToast()
  const [saving, removal] = [useAction(putSlot), useAction(deleteSlot)]
  const saved = {
    film: { filmId: slot?.filmId ?? '', title: slot?.title ?? '' },
    weekday: String(slot?.weekday ?? 1),
    time: slot?.time ?? '19:30',
    version: slot?.version,
  }
  const draft = useDraft(`slot.${params.slotId}`, saved)
  const save = ({ film: { filmId }, weekday, time, version }: typeof saved) =>
    saving.run({ params, body: { filmId, weekday: Number(weekday), time, version } })
  async function remove(): Promise<void> {
    await removal.run({ params })
    toast(
      t('terminals.schedule.deleted'),
      () => void save({ ...saved, version: undefined }).catch((error: unknown) => toast((error as Error).message)),
    )
    onDone()
  }
  const filmField = <FilmField organisationId={params.organisationId} film={draft.value.film} onFilm={(film) => draft.change({ film })} />
  return (
    <Form
      draft={draft}
      action={saving}
      fields={{
        film: { type: 'own', wide: true, label: t('terminals.schedule.film'), field: filmField, sentAs: 'filmId' },
        weekday: {
          type: 'one of',
          label: t('terminals.schedule.weekday'),
          options: ['1', '2', '3', '4', '5', '6', '7'],
          nameOf: formatWeekday,
        },
        time: { type: 'time', label: t('terminals.schedule.time') },
      }}
      submitLabel={t('terminals.save')}
      onSend={save}
      onDone={onDone}
      onLeave={onDone}
      renderMore={() =>
        slot && (
          <Button loading={removal.busy} onClick={() => void remove().catch(() => {})}>
            {t('terminals.schedule.delete')}
          </Button>
        )
      }
    >
      <FormError problem={removal.problem} />
    </Form>
  )
}

type ChosenFilm = Pick<Slot, 'filmId' | 'title'>

/** The other props are those that the form gives each control, such as its id. */
function FilmField({
  organisationId,
  film,
  onFilm,
  ...rest
}: {
  organisationId: string
  film: ChosenFilm
  onFilm: (film: ChosenFilm) => void
}): ReactElement {
  const t = useT()
  const [q, setQ] = useState('')
  const found = useOperation(listSchedulableFilms, { params: { organisationId }, query: { q: q.trim() } }, { keep: true })
  return (
    <Select
      {...rest}
      labelInValue
      showSearch={{ filterOption: false, onSearch: setQ }}
      value={film.filmId === '' ? null : { value: film.filmId, label: film.title }}
      placeholder={t('terminals.schedule.searchFilm')}
      notFoundContent={found.error?.message ?? t('terminals.schedule.noFilm')}
      options={(found.data?.items ?? []).map(({ id, title }) => ({ value: id, label: title }))}
      onChange={({ value, label }) => onFilm({ filmId: value, title: label })}
    />
  )
}
