import type { z } from 'zod'
import type { listToHelp } from '#contract/party-life/duties'
import { useT } from '../../../shared/i18n.ts'
import { usePhoneOf } from '../../../shared/directory/members/phoneOf.ts'
import { FormError } from '../../ui/field/Field.tsx'
import { usePermission } from '../../ui/permissions.ts'

export type Helped = z.output<typeof listToHelp.returns>['items'][number]

/** Shows the secretary to call, with a button that reveals the phone number. */
export function Ring({ secretary: { organisationId, organisationName, memberId, name } }: { secretary: NonNullable<Helped['secretary']> }) {
  const t = useT()
  const may = usePermission()
  const { phone, look, busy, problem } = usePhoneOf(organisationId, memberId, t('console.duties.ringPurpose'))
  return (
    <span>
      {t('shared.lacking.secretary', { organisation: organisationName, name })}{' '}
      {phone === undefined && may('reveal:member') && (
        <button type="button" className="link" disabled={busy} aria-label={t('console.duties.ringOf', { name })} onClick={look}>
          {t('console.duties.ring')}
        </button>
      )}
      {phone === null && t('console.duties.noNumber')}
      {typeof phone === 'string' && <a href={`tel:${phone}`}>{phone}</a>}
      <FormError problem={problem} />
    </span>
  )
}
