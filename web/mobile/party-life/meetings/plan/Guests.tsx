import { capacities } from '#contract/party-life/meetings'
import { useT } from '../../../../shared/i18n.ts'
import { type PlanValues, useGuests } from '../../../../shared/party-life/meetings/plan.ts'
import { Fields } from '../../../ui/form/Fields.tsx'
import { Icon } from '../../../ui/Icon.tsx'
import { useGuestsHint } from '../../../../shared/party-life/decisions/useGuestsHint.ts'
import '../../../../shared/party-life/meetings/sharedTranslations.ts'

interface GuestsProps {
  organisationId: string
  guests: PlanValues['guests']
  onGuests: (guests: PlanValues['guests']) => void
}

/** Fields for inviting guests to a gathering. */
export function GuestFields({ organisationId, guests, onGuests }: GuestsProps) {
  const t = useT()
  const hint = useGuestsHint()
  const { remove, addObserver, ...fields } = useGuests(organisationId, guests, onGuests)
  return (
    <details className="card" open={guests.length > 0 || hint !== undefined}>
      <summary>{t('shared.guests.title')}</summary>
      {guests.length > 0 && (
        <ul>
          {guests.map((guest) => (
            <li key={guest.id}>
              {guest.name}（{t(capacities.words[guest.capacity])}）
              <button
                type="button"
                className="plain"
                aria-label={t('shared.guests.remove', { name: guest.name })}
                onClick={() => remove(guest)}
              >
                <Icon name="close" />
              </button>
            </li>
          ))}
        </ul>
      )}
      <Fields {...fields} />
      <button type="button" className="text more" disabled={addObserver === undefined} onClick={addObserver}>
        <Icon name="plus" />
        {t('shared.guests.add')}
      </button>
    </details>
  )
}
