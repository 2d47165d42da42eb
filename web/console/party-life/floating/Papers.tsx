/** Downloads for a registration: the printed pass, the letter for a short absence, and the file for a host in another province. */
import { useState } from 'react'
import { getLetter, printPass } from '#contract/portal/papers'
import { getExchangeFile } from '#contract/party-life/passes'
import { isAway } from '#rules'
import { callForFile } from '../../../shared/client.ts'
import { newId } from '../../../shared/device.ts'
import { useT } from '../../../shared/i18n.ts'
import { useFile } from '../../../shared/download.ts'
import { FormError } from '../../ui/field/Field.tsx'
import type { Registration } from './words.ts'

interface PapersProps {
  organisationId: string
  registration: Registration
}

const papers = ['PASS', 'CERTIFICATE', 'INTRODUCTION'] as const
type Paper = (typeof papers)[number]

/** Decides for each document whether it applies to the registration and is offered. */
const isThere: Record<Paper, (registration: Registration) => boolean> = {
  PASS: ({ pass }) => pass?.state === 'ACTIVE',
  CERTIFICATE: ({ hasLetter, state }) => hasLetter && isAway(state),
  INTRODUCTION: () => true,
}

export function Papers({ organisationId, registration }: PapersProps) {
  const t = useT()
  // Printing again from the same page reuses the copy id.
  const [copyId] = useState(newId)
  const params = { organisationId, registrationId: registration.id }
  const { take, taking, problem } = useFile((paper: Paper) => {
    if (paper === 'PASS') return callForFile(printPass, { params: { ...params, copyId } })
    if (paper === 'INTRODUCTION') return callForFile(getExchangeFile, { params })
    return callForFile(getLetter, { params })
  })
  return (
    <>
      {papers
        .filter((paper) => isThere[paper](registration))
        .map((paper) => (
          <li key={paper}>
            <button type="button" className="link" disabled={taking !== undefined} onClick={() => take(paper)}>
              {t(`console.floating.paper.${paper}`)}
            </button>
            {paper === 'INTRODUCTION' && <p className="quiet">{t('console.floating.exchange.takeNote')}</p>}
          </li>
        ))}
      {problem && (
        <li>
          <FormError problem={problem} />
        </li>
      )}
    </>
  )
}
