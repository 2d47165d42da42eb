/** 四议两公开 on the case pages of a matter and of its disclosures. */
import type { ReactElement } from 'react'
import { getCaseFile } from '#contract/core/caseDocuments'
import { callForFile } from '../../../shared/client.ts'
import { Attachments } from '../../../shared/core/cases/Attachments.tsx'
import { latestFormAnswers } from '../../../shared/core/cases/caseAnswers.ts'
import type { CasePanelProps } from '../../../shared/core/cases/casePanels.ts'
import { DecisionLinks } from '../../../shared/party-life/decisions/DecisionLinks.tsx'
import { DecisionStages } from '../../../shared/party-life/decisions/DecisionStages.tsx'
import { PlaceLink } from '../../ui/PlaceLink.tsx'

export const DecisionPanel = ({ organisationId, caseDetail }: CasePanelProps): ReactElement => (
  <>
    <DecisionStages organisationId={organisationId} caseDetail={caseDetail} PlaceLink={PlaceLink} />
    <Attachments
      answers={latestFormAnswers(caseDetail.entries, 'assembly')}
      fetch={(fileId) => callForFile(getCaseFile, { params: { organisationId, caseId: caseDetail.id, fileId } })}
    />
  </>
)

export const DisclosurePanel = ({ organisationId, caseDetail }: CasePanelProps): ReactElement => (
  <DecisionLinks record={{ id: caseDetail.id, organisationId: caseDetail.organisationId ?? organisationId }} PlaceLink={PlaceLink} />
)
