/** Shows a case's certificate and its validity, with buttons to download or reissue it. */
import { useState } from 'react'
import { certificateStates, getFollowedCertificate, getMyCertificate, reissueMyCertificate } from '#contract/core/certificates'
import type { CaseDetail } from '../../../shared/core/cases/caseAnswers.ts'
import { factsOf } from '../../../shared/core/certificates/translations.ts'
import { newId } from '../../../shared/device.ts'
import { dynamicKey, useLanguage, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { useFileDownload } from '../../../shared/download.ts'
import { Choice } from '../../ui/Choice.tsx'
import { Facts } from '../../ui/Facts.tsx'
import { ConfirmSheet } from '../../ui/ConfirmSheet.tsx'
import { ErrorMessage } from '../../ui/ErrorMessage.tsx'

interface CertificateCardProps {
  whole: CaseDetail
  /** The receipt code, if the case was opened with one. */
  secret: string | undefined
  paper: (entryId: string) => Promise<File>
}

/** Renders nothing when offline or for office staff. The document is also linked in the case history. */
export function CertificateCard({ whole: { id: caseId, number, personal, end }, secret, paper }: CertificateCardProps) {
  const t = useT()
  const language = useLanguage()
  const own = useOperation(getMyCertificate, { params: { caseId } }, { enabled: secret === undefined })
  const followed = useOperation(getFollowedCertificate, { params: { number }, secret: secret ?? '' }, { enabled: secret !== undefined })
  const download = useFileDownload(paper)
  const [isLost, setLost] = useState(false)
  const certificate = (own.data ?? followed.data)?.certificate
  if (certificate === undefined || certificate === null) return null
  const { entryId, title, state, may } = certificate
  return (
    <section className="card" aria-label={t('certificates.name')}>
      <h2>
        {t(title)} <span className={state === 'VALID' ? 'flag' : 'flag late'}>{t(certificateStates.words[state])}</span>
      </h2>
      <Facts rows={factsOf(certificate, language)} />
      {personal !== 'erased' && (
        <button type="button" className="button wide" disabled={download.taking !== undefined} onClick={() => download.take(entryId)}>
          {t(state === 'TAKEN_BACK' ? 'certificates.fetchDecision' : 'certificates.fetch')}
        </button>
      )}
      <ErrorMessage problem={download.problem} />
      {state === 'VALID' && <p className="note">{t('certificates.howChecked')}</p>}
      {state === 'TAKEN_BACK' && end !== 'refused' && <p className="note">{t('certificates.remedy')}</p>}
      {may.reissue && (
        <button type="button" className="text" onClick={() => setLost(true)}>
          {t('certificates.lost')}
        </button>
      )}
      {isLost && <ReissueDialog caseId={caseId} onClose={() => setLost(false)} />}
    </section>
  )
}

const reasons = ['LOST', 'DAMAGED', 'COPIED'] as const

function ReissueDialog({ caseId, onClose }: { caseId: string; onClose: () => void }) {
  const t = useT()
  const reissuing = useAction(reissueMyCertificate)
  const [actId] = useState(newId)
  const [why, setWhy] = useState<(typeof reasons)[number]>('LOST')
  const formatReason = (reason: string) => t(dynamicKey(`certificates.reasons.${reason}`))
  return (
    <ConfirmSheet
      title={t('certificates.reissue')}
      submitLabel={t('certificates.reissueSure')}
      back={t('certificates.keep')}
      busy={reissuing.busy}
      problem={reissuing.problem}
      onClose={onClose}
      onConfirm={() => void reissuing.run({ params: { caseId, actId }, body: { reason: formatReason(why) } }).then(onClose, () => {})}
    >
      <p>{t('certificates.reissueMeans')}</p>
      <Choice
        label={t('certificates.reissueWhy')}
        value={why}
        onChange={setWhy}
        options={reasons.map((value) => ({ value, name: formatReason(value) }))}
      />
    </ConfirmSheet>
  )
}
