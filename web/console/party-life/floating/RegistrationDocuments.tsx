/** Downloads for a registration: the printed pass, the letter for a short absence, and the file for a host in another province. */
import { useState } from 'react'
import { getLetter, printPass } from '#contract/portal/papers'
import { getExchangeFile } from '#contract/party-life/passes'
import { isAway } from '#rules'
import { callForFile } from '../../../shared/client.ts'
import { newId } from '../../../shared/device.ts'
import { useT } from '../../../shared/i18n.ts'
import { useFileDownload } from '../../../shared/download.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import type { Registration } from './labels.ts'

interface RegistrationDocumentsProps {
  organisationId: string
  registration: Registration
}

const documentKinds = ['PASS', 'CERTIFICATE', 'INTRODUCTION'] as const
type DocumentKind = (typeof documentKinds)[number]

/** Decides for each document whether it applies to the registration and is offered. */
const isAvailable: Record<DocumentKind, (registration: Registration) => boolean> = {
  PASS: ({ pass }) => pass?.state === 'ACTIVE',
  CERTIFICATE: ({ hasLetter, state }) => hasLetter && isAway(state),
  INTRODUCTION: () => true,
}

export function RegistrationDocuments({ organisationId, registration }: RegistrationDocumentsProps) {
  const t = useT()
  // Printing again from the same page reuses the copy id.
  const [copyId] = useState(newId)
  const params = { organisationId, registrationId: registration.id }
  const { take, taking, problem } = useFileDownload((kind: DocumentKind) => {
    if (kind === 'PASS') return callForFile(printPass, { params: { ...params, copyId } })
    if (kind === 'INTRODUCTION') return callForFile(getExchangeFile, { params })
    return callForFile(getLetter, { params })
  })
  return (
    <>
      {documentKinds
        .filter((kind) => isAvailable[kind](registration))
        .map((kind) => (
          <li key={kind}>
            <button type="button" className="link" disabled={taking !== undefined} onClick={() => take(kind)}>
              {t(`console.floating.paper.${kind}`)}
            </button>
            {kind === 'INTRODUCTION' && <p className="quiet">{t('console.floating.exchange.takeNote')}</p>}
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
