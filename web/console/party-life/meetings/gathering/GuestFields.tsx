import { Button, Input } from 'antd'
import { capacities } from '#contract/party-life/meetings'
import { useT } from '../../../../shared/i18n.ts'
import { type PlanValues, useGuests } from '../../../../shared/party-life/meetings/plan.ts'
import { Fields } from '../../../ui/form/Fields.tsx'
import '../../../../shared/party-life/meetings/sharedTranslations.ts'

interface GuestFieldsProps {
  branchId: string
  guests: PlanValues['guests']
  onGuests: (guests: PlanValues['guests']) => void
}

/** Edits the invited guests. */
export function GuestFields({ branchId, guests, onGuests }: GuestFieldsProps) {
  const t = useT()
  const { remove, addObserver, fields, value, change } = useGuests(branchId, guests, onGuests)
  const observer = (
    <Input
      value={value.observer}
      maxLength={fields.observer.longest}
      onChange={(event) => change({ observer: event.target.value })}
      onPressEnter={(event) => {
        event.preventDefault()
        addObserver?.()
      }}
      suffix={
        <Button size="small" type="text" disabled={addObserver === undefined} onClick={addObserver}>
          {t('shared.guests.add')}
        </Button>
      }
    />
  )
  return (
    <>
      <Fields
        fields={{ ...fields, observer: { ...fields.observer, type: 'own', field: observer } }}
        value={value}
        change={change}
        error={() => undefined}
      />
      {guests.length > 0 && (
        <ul className="chips" data-wide="" aria-label={t('shared.guests.title')}>
          {guests.map((guest) => (
            <li key={guest.id}>
              {guest.name} · {t(capacities.words[guest.capacity])}
              <button type="button" aria-label={t('shared.guests.remove', { name: guest.name })} onClick={() => remove(guest)}>
                ×
              </button>
            </li>
          ))}
        </ul>
      )}
    </>
  )
}
