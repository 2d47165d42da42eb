/** Two-person approvals (双人办理): requests for the user to decide, and the user's own requests, which can be withdrawn while pending. */
import { useState } from 'react'
import type { z } from 'zod'
import type { IssuedCodes } from '#contract/administration/activation'
import {
  type Agreement as AgreementShape,
  agreementStates,
  decideAgreement,
  listAgreements,
  withdrawAgreement,
} from '#contract/portal/agreements'
import { formatDate, formatDateTime } from '../../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../../shared/query.ts'
import { Failed, Loading } from '../../../../shared/states.tsx'
import { Page } from '../../../ui/Page.tsx'
import { BottomSheet } from '../../../ui/BottomSheet.tsx'
import { ErrorMessage } from '../../../ui/ErrorMessage.tsx'
import { Form } from '../../../ui/form/Form.tsx'
import { useDraft } from '../../../../shared/form/draft.ts'
import '../../../../shared/administration/activation/slipTranslations.ts'
import '../../../../shared/portal/identity/approvalTranslations.ts'

type ApprovalRequest = z.output<typeof AgreementShape>
type Slip = IssuedCodes['slips'][number]

export function ApprovalsPage() {
  const t = useT()
  const request = useOperation(listAgreements, {})
  const [slip, setSlip] = useState<Slip>()
  return (
    <Page title={t('shared.agreements.title')} back="/">
      {request.data === undefined &&
        (request.error ? <Failed problem={request.error} retry={() => void request.refetch()} /> : <Loading />)}
      {request.data !== undefined && (
        <>
          <section aria-labelledby="others">
            <h2 id="others">{t('shared.agreements.others')}</h2>
            {request.data.others.length === 0 && <p className="nothing">{t('shared.agreements.othersNone')}</p>}
            {request.data.others.map((one) => (
              <PendingRequestCard key={one.id} onIssued={setSlip} asked={one} />
            ))}
          </section>
          {request.data.mine.length > 0 && (
            <section aria-labelledby="own">
              <h2 id="own">{t('shared.agreements.mine')}</h2>
              {request.data.mine.map((one) => (
                <OwnRequestCard key={one.id} asked={one} />
              ))}
            </section>
          )}
        </>
      )}
      {slip !== undefined && (
        <BottomSheet title={t('activation.slip.code')} onClose={() => setSlip(undefined)}>
          <p>
            {slip.name} {slip.phoneMasked}
          </p>
          <h3>{slip.code.replaceAll(/\d{4}(?=\d)/g, '$& ')}</h3>
          <p className="quiet">{t('activation.handOver')}</p>
        </BottomSheet>
      )}
    </Page>
  )
}

function RequestSummary({ asked: { about, byName, madeAt, goodUntil, state } }: { asked: ApprovalRequest }) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  return (
    <>
      <h3>{localize(about)}</h3>
      <p className="quiet">
        {t('shared.agreements.by', { name: byName, time: formatDateTime(madeAt, language) })}
        {state === 'ASKED' && <> · {t('shared.agreements.until', { day: formatDate(goodUntil, language) })}</>}
      </p>
    </>
  )
}

function PendingRequestCard({ asked, onIssued }: { asked: ApprovalRequest; onIssued: (slip: Slip | undefined) => void }) {
  const t = useT()
  const { run, busy, problem } = useAction(decideAgreement)
  const [isRejecting, setRejecting] = useState(false)
  const draft = useDraft(`approval.${asked.id}`, { reason: '' })
  async function decide(agreed: boolean): Promise<void> {
    const { activation } = await run({ params: { agreementId: asked.id }, body: { agreed, reason: agreed ? '' : draft.value.reason } })
    draft.clear()
    if (activation) onIssued(activation.slips[0])
  }
  return (
    <article className="card">
      <RequestSummary asked={asked} />
      {!isRejecting && <ErrorMessage problem={problem} />}
      <div className="card-acts">
        <button type="button" className="button small" disabled={busy} onClick={() => void decide(true).catch(() => {})}>
          {t('shared.agreements.agree')}
        </button>
        <button type="button" className="text" disabled={busy} onClick={() => setRejecting(true)}>
          {t('shared.agreements.refuse')}
        </button>
      </div>
      {isRejecting && (
        <BottomSheet title={t('shared.agreements.refuse')} onClose={() => setRejecting(false)}>
          <Form
            fields={{ reason: { type: 'text', label: t('shared.agreements.why'), longest: 200, lines: 3 } }}
            answers={draft}
            action={{ busy, problem }}
            submitLabel={t('shared.agreements.refuse')}
            onSend={() => decide(false)}
          />
        </BottomSheet>
      )}
    </article>
  )
}

function OwnRequestCard({ asked }: { asked: ApprovalRequest }) {
  const t = useT()
  const { run, busy, problem } = useAction(withdrawAgreement)
  const { id, state, reason, decidedByName } = asked
  return (
    <article className="card">
      <RequestSummary asked={asked} />
      <p>
        {t(agreementStates.words[state])}
        {decidedByName && <> · {reason === '' ? decidedByName : t('shared.agreements.decided', { name: decidedByName, reason })}</>}
      </p>
      <ErrorMessage problem={problem} />
      {state === 'ASKED' && (
        <div className="card-acts">
          <button
            type="button"
            className="button outline small"
            disabled={busy}
            onClick={() => void run({ params: { agreementId: id } }).catch(() => {})}
          >
            {t('shared.agreements.withdraw')}
          </button>
        </div>
      )}
    </article>
  )
}
