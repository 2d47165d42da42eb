import { type ComponentType, Fragment, type ReactNode } from 'react'
import { decisionStages, listLinkedDecisions } from '#contract/party-life/decisions'
import { holds } from '#contract/roles'
import type { CrossAppLinkProps } from '../../CrossAppLink.tsx'
import { useT } from '../../i18n.ts'
import { useOperation } from '../../query.ts'
import { useSession } from '../../session.tsx'
import './decisions.css'
import './translations.ts'

interface DecisionLinksProps {
  /** A meeting or a disclosure. */
  record: { id: string; organisationId: string }
  /** Forms omit it, and show only the warnings. */
  PlaceLink?: ComponentType<CrossAppLinkProps>
}

/** Links back to the 四议两公开 matters that a record belongs to, and warns of what it lacks for them. */
export function DecisionLinks({ record: { id, organisationId }, PlaceLink }: DecisionLinksProps): ReactNode {
  const t = useT()
  const { post } = useSession()
  const enabled = post !== null && holds(post.role, 'take:case')
  const request = useOperation(listLinkedDecisions, { params: { organisationId, recordId: id } }, { enabled })
  return request.data?.items.map(({ title, stage, href, warning }) => (
    <Fragment key={href}>
      {warning !== null && <p className="wait">{t(warning)}</p>}
      {PlaceLink && (
        <PlaceLink href={href} className="card decision-link">
          {t('decisions.link', { title, stage: t(decisionStages.words[stage]) })}
        </PlaceLink>
      )}
    </Fragment>
  ))
}
