import { Button } from 'antd'
import type { z } from 'zod'
import { type Seat, seatRoles, seatSources } from '#contract/directory/organisations'
import { useT } from '../../../../shared/i18n.ts'
import { NativeSelect } from '../../../ui/field/NativeSelect.tsx'
import { DayField } from '../../../ui/field/DayField.tsx'
import { Field } from '../../../ui/field/Field.tsx'
import { NumberField } from '../../../ui/field/NumberField.tsx'
import { PersonField } from '../../../ui/field/PersonField.tsx'
import type { KindFieldsProps } from './document.ts'

type SeatInput = z.output<typeof Seat>

/** Renders the fields for a term of office and its seat holders. */
export function TermFields({ organisation, typed: { term, effectiveOn }, change, error }: KindFieldsProps) {
  const t = useT()
  const set = (part: Partial<typeof term>) => change({ term: { ...term, ...part } })
  const setSeat = (at: number, part: Partial<SeatInput>) =>
    set({ seats: term.seats.map((seat, n) => (n === at ? { ...seat, ...part } : seat)) })
  return (
    <fieldset>
      <legend>{t('console.term.title')}</legend>
      <Field label={t('console.term.seq')} error={error('change.term.seq')}>
        <NumberField min={1} max={999} value={term.seq} onChange={(seq) => set({ seq: seq ?? 1 })} />
      </Field>
      <Field label={t('console.term.startOn')} error={error('change.term.startOn')}>
        <DayField value={term.startOn} onDay={(day) => day !== null && set({ startOn: day })} />
      </Field>
      <Field label={t('console.term.endOn')} error={error('change.term.nominalEndOn')}>
        <DayField value={term.nominalEndOn === '' ? null : term.nominalEndOn} onDay={(day) => set({ nominalEndOn: day ?? '' })} />
      </Field>
      <Field label={t('console.term.extendedTo')} error={error('change.term.extendedTo')}>
        <DayField value={term.extendedTo} onDay={(extendedTo) => set({ extendedTo })} />
      </Field>
      {term.seats.map((seat, at) => (
        // Unsaved seats have no id.
        // oxlint-disable-next-line react/no-array-index-key
        <div className="line seat-line" key={at} data-wide="" role="group" aria-label={t('console.term.seatNumber', { number: at + 1 })}>
          <NativeSelect
            aria-label={t('console.term.role')}
            value={seat.role}
            options={seatRoles}
            onChoose={(role) => role && setSeat(at, { role, from: effectiveOn })}
          />
          <PersonField
            aria-label={t('console.term.name')}
            organisationId={organisation.id}
            value={seat.memberId === '' ? null : { id: seat.memberId, name: seat.name }}
            none={t('console.term.nobody', { name: organisation.shortName })}
            onPerson={(person) => setSeat(at, { memberId: person?.id ?? '', name: person?.name ?? '' })}
          />
          <DayField aria-label={t('console.term.from')} value={seat.from} onDay={(from) => from !== null && setSeat(at, { from })} />
          <NativeSelect
            aria-label={t('console.term.source')}
            value={seat.source}
            options={seatSources}
            onChoose={(source) => source && setSeat(at, { source })}
          />
          <Button
            aria-label={t('console.removeNamed', { name: seat.name })}
            onClick={() => set({ seats: term.seats.filter((_, n) => n !== at) })}
          >
            {t('console.remove')}
          </Button>
        </div>
      ))}
      <div data-wide="">
        <Button
          type="dashed"
          onClick={() =>
            set({
              seats: [
                ...term.seats,
                {
                  role: (term.seats.length === 0 ? seatRoles[0] : seatRoles.at(-1)) ?? seatRoles[0],
                  memberId: '',
                  name: '',
                  from: effectiveOn,
                  until: null,
                  source: 'ELECTED',
                },
              ],
            })
          }
        >
          {t('console.term.addSeat')}
        </Button>
      </div>
    </fieldset>
  )
}
