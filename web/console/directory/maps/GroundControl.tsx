/** Input for a point or an outline on the map of the organisation's area. An outline can also be loaded from a file. */
import { getAgency } from '#contract/directory/agencies'
import { getOrganisation } from '#contract/directory/organisations'
import { boundariesIn } from '#procedures'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import { GroundField, type GroundProps } from '../../../shared/directory/maps/GroundField.tsx'
import { useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { usePermission } from '../../ui/permissions.ts'
import { FileText } from './FileText.tsx'
import './map.css'
import './translations.ts'

/** @param organisationId an empty string means the organisation of the current post */
export function GroundControl({ organisationId, ...field }: GroundProps & { organisationId: string }) {
  const t = useT()
  const localize = useLocalize()
  const { post } = useSession()
  const id = organisationId || (post?.organisationId ?? '')
  const isParty = usePermission()('read:organisation')
  const organisation = useOperation(getOrganisation, { params: { organisationId: id } }, { enabled: isParty }).data
  const agency = useOperation(getAgency, { params: { agencyId: id } }, { enabled: !isParty }).data
  function load(text: string) {
    const boundaries = boundariesIn(text)
    if ('zh' in boundaries) return localize(boundaries)
    const rings = boundaries.flatMap((boundary) => boundary.rings)
    return rings.length > 1 ? t('console.map.several') : field.onChange(rings[0])
  }
  return (
    <GroundField {...field} area={(organisation ?? agency)?.areaCode ?? undefined}>
      {field.type === 'outline' && <FileText onText={load} />}
    </GroundField>
  )
}
