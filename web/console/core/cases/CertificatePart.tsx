/** Shows the status of a case's certificate, with actions to print, reissue and revoke it. */
import { Button } from 'antd'
import { useState } from 'react'
import { getCasePaper } from '#contract/core/caseDocuments'
import { certificateStates, getCertificate, reissueCertificate, takeBackCertificate } from '#contract/core/certificates'
import type { CaseDetail } from '../../../shared/core/cases/caseAnswers.ts'
import { factsOf } from '../../../shared/core/certificates/translations.ts'
import { callForFile } from '../../../shared/client.ts'
import { newId } from '../../../shared/device.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { openFile, useFileDownload } from '../../../shared/download.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { Form } from '../../ui/field/Form.tsx'
import { useDraft } from '../../../shared/form/draft.ts'

const operations = { reissue: reissueCertificate, takeBack: takeBackCertificate }
type CertificateAction = keyof typeof operations

export function CertificatePart({ organisationId, whole }: { organisationId: string; whole: CaseDetail }) {
  const t = useT()
  const language = useLanguage()
  const params = { organisationId, caseId: whole.id }
  const request = useOperation(getCertificate, { params }, { staleTime: 0 })
  const [act, setAct] = useState<CertificateAction>()
  const paper = useFileDownload((entryId: string) => callForFile(getCasePaper, { params: { ...params, entryId } }), openFile)
  const certificate = request.data?.certificate
  if (certificate === undefined || certificate === null) return <FormError problem={request.error} />
  const { entryId, title, state, may } = certificate
  return (
    <section className="stack" aria-label={t('certificates.name')}>
      <h3>
        {title.zh === whole.words.zh ? t('certificates.name') : t(title)} ·{' '}
        <span className={state === 'VALID' ? undefined : 'late'}>{t(certificateStates.words[state])}</span>
      </h3>
      <DescriptionList facts={factsOf(certificate, language)} />
      {act === undefined ? (
        <div className="buttons">
          {whole.personal !== 'erased' && (
            <Button loading={paper.taking !== undefined} onClick={() => paper.take(entryId)}>
              {t(state === 'TAKEN_BACK' ? 'certificates.printDecision' : 'certificates.print')}
            </Button>
          )}
          {may.reissue && <Button onClick={() => setAct('reissue')}>{t('certificates.reissue')}</Button>}
          {may.takeBack && (
            <Button danger onClick={() => setAct('takeBack')}>
              {t('certificates.takeBack')}
            </Button>
          )}
        </div>
      ) : (
        <ReasonForm act={act} params={params} onClose={() => setAct(undefined)} />
      )}
      <FormError problem={paper.problem} />
    </section>
  )
}

const messageKeys = {
  reissue: { why: 'certificates.reissueWhy', means: 'certificates.reissueMeans', sure: 'certificates.reissueSure' },
  takeBack: { why: 'certificates.takeBackWhy', means: 'certificates.takeBackMeans', sure: 'certificates.takeBackSure' },
} as const

function ReasonForm({
  act,
  params,
  onClose,
}: {
  act: CertificateAction
  params: { organisationId: string; caseId: string }
  onClose: () => void
}) {
  const t = useT()
  const acting = useAction(operations[act])
  const [actId] = useState(newId)
  const draft = useDraft(`certificate.${act}.${params.caseId}`, { reason: '' })
  return (
    <Form
      layout="compact"
      draft={draft}
      intro={<p className="quiet">{t(messageKeys[act].means)}</p>}
      fields={{ reason: { type: 'text', label: t(messageKeys[act].why), longest: 200, wide: true } }}
      action={acting}
      submitLabel={t(messageKeys[act].sure)}
      danger={act === 'takeBack'}
      onSend={(body) => acting.run({ params: { ...params, actId }, body })}
      onDone={onClose}
      onLeave={onClose}
    />
  )
}
