/** Opens a gathering to floating members (向流动党员开放), so that members who are not assigned here can find and attend it. */
import { Switch } from 'antd'
import { useState } from 'react'
import { getOpening, openToGuests } from '#contract/party-life/hosts'
import { useT } from '../../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../../shared/query.ts'
import { FormError } from '../../../ui/field/FormError.tsx'
import { useToast } from '../../../ui/toast.tsx'
import type { Gathering } from '../../../../shared/party-life/meetings/gathering.ts'

export function OpenToGuestsSwitch({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const toast = useToast()
  const { organisationId, id: gatheringId } = gathering
  const request = useOperation(getOpening, { params: { organisationId, gatheringId } })
  const { run, busy, problem } = useAction(openToGuests)
  const [savedOpen, setSavedOpen] = useState<boolean>()
  const open = savedOpen ?? request.data?.open ?? false

  function set(to: boolean) {
    const finish = (response: { open: boolean }) => {
      setSavedOpen(response.open)
      toast(t(response.open ? 'console.opening.opened' : 'console.opening.shut'), () => set(!to))
    }
    run({ params: { organisationId, gatheringId }, body: { open: to } }).then(finish, () => {})
  }

  return (
    <section className="opening" aria-labelledby="opening">
      <h3 id="opening">{t('console.opening.title')}</h3>
      <label>
        <Switch aria-label={t('console.opening.title')} checked={open} loading={busy} onChange={set} />{' '}
        {t(open ? 'console.opening.isOpen' : 'console.opening.isShut')}
      </label>
      <p className="quiet">{t('console.opening.note')}</p>
      <FormError problem={problem} />
    </section>
  )
}
