import type { z } from 'zod'
import type { listToHelp } from '#contract/party-life/duties'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../shared/i18n.ts'
import { useRevealPhone } from '../../../shared/directory/members/useRevealPhone.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { usePermission } from '../../ui/permissions.ts'
import './translations.ts'

export type OrganisationToHelp = z.output<typeof listToHelp.returns>['items'][number]

/** Shows the secretary to call, with a button that reveals the phone number. */
export function SecretaryPhone({
  secretary: { organisationId, organisationName, memberId, name },
}: {
  secretary: NonNullable<OrganisationToHelp['secretary']>
}) {
  const t = useT()
  const may = usePermission()
  const { phone, look, busy, problem } = useRevealPhone(organisationId, memberId, t('console.duties.ringPurpose'))
  return (
    <span>
      {t('shared.lacking.secretary', { organisation: placeName(organisationName), name })}{' '}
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
