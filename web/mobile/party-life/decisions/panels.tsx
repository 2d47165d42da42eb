/** 四议两公开 on the case pages of a matter and of its disclosures. */
import type { ReactElement } from 'react'
import type { CasePanelProps } from '../../../shared/core/cases/casePanels.ts'
import { DecisionLinks } from '../../../shared/party-life/decisions/DecisionLinks.tsx'
import { DecisionStages } from '../../../shared/party-life/decisions/DecisionStages.tsx'
import { PlaceLink } from '../../ui/PlaceLink.tsx'

export const DecisionPanel = (props: CasePanelProps): ReactElement => <DecisionStages {...props} PlaceLink={PlaceLink} />

export const DisclosurePanel = ({ organisationId, caseDetail }: CasePanelProps): ReactElement => (
  <DecisionLinks record={{ id: caseDetail.id, organisationId: caseDetail.organisationId ?? organisationId }} PlaceLink={PlaceLink} />
)
