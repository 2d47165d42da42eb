import type { ReactElement } from 'react'
import { getMyAdmission } from '#contract/membership/admission'
import { useLocalize, useT } from '../../shared/i18n.ts'
import { useOperation } from '../../shared/query.ts'
import { LinkList } from '../ui/LinkList.tsx'
import { MyCases } from '../public-services/services/MyCases.tsx'

/** A resident's applications and their progress. */
export function Resident(): ReactElement {
  const t = useT()
  const localize = useLocalize()
  // An applicant for party membership signs in as a resident until admitted.
  const admission = useOperation(getMyAdmission, {}).data
  return (
    <>
      {admission && <LinkList rows={[{ href: '/me/admission', name: t('mobile.admission.mine'), note: localize(admission.stateWords) }]} />}
      <MyCases />
    </>
  )
}
