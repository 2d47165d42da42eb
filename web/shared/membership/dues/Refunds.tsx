/** 退款: a committee's WeChat Pay refunds, and the forms that request one. */
import { type ReactElement, useState } from 'react'
import {
  type getReconciliation,
  previewRefund,
  refundableDifferenceKinds,
  refundStates,
  requestRefund,
} from '#contract/administration/payments'
import type { ReturnsOf } from '#contract/operation'
import { formatFenAsYuan, parseYuanToFen } from '#rules'
import { call } from '../../client.ts'
import { formatDate, formatDateTime } from '../../dates.ts'
import { useLanguage, useT } from '../../i18n.ts'
import { CollapsibleForm, DuesField, DuesForm } from './parts.tsx'
import { months, yuan } from './translations.ts'

type RefundsProps = Pick<ReturnsOf<typeof getReconciliation>, 'differences' | 'refunds'> & { organisationId: string }

type Request = ReturnsOf<typeof previewRefund> & { transactionId: string; fen: number; reason: string }

interface ConfirmationProps {
  request: Request
  send: () => Promise<void>
  onBack: () => void
  onDone: () => void
}

/** The confirmation is shorter than the form that it replaces, so a phone would show only its buttons. */
function focusInCentre(element: HTMLElement | null): void {
  element?.focus({ preventScroll: true })
  element?.scrollIntoView({ block: 'center' })
}

/** Names the payer before the refund, because the members of a branch often pay the same amount. */
function Confirmation({ request, send, onBack, onDone }: ConfirmationProps): ReactElement {
  const t = useT()
  const language = useLanguage()
  const { payer, paidOn, fen, reason } = request
  const [first] = payer?.months ?? []
  return (
    <DuesForm act={t('dues.refund.act')} send={send} onDone={onDone}>
      <p role="status" tabIndex={-1} ref={focusInCentre}>
        <b>
          {payer === null ? t('dues.refund.unknownPayer') : t('dues.refund.payer', { name: payer.name, branch: payer.organisationName })}
        </b>
        <br />
        {t('dues.refund.payment', { day: formatDate(paidOn, language), amount: yuan(fen) })}
        {first !== undefined && ` · ${months(first, payer?.months.at(-1))}`}
        <br />
        {t('dues.refund.because', { reason })}
      </p>
      <p className="quiet">{t('dues.refund.final')}</p>
      <button type="button" className="button outline" onClick={onBack}>
        {t('dues.refund.back')}
      </button>
    </DuesForm>
  )
}

export function Refunds({ organisationId, differences, refunds }: RefundsProps): ReactElement {
  const t = useT()
  const language = useLanguage()
  const [isRepeated, setRepeated] = useState(false)
  const [request, setRequest] = useState<Request>()
  /** The request that the clerk went back from, which fills the form again. */
  const [draft, setDraft] = useState<Request>()
  const requested = new Set(
    refunds.filter(({ state }) => state !== 'CLOSED' && state !== 'REFUSED').map(({ transactionId }) => transactionId),
  )
  async function send(transactionId: string, fen: number, reason: string): Promise<void> {
    setRepeated(false)
    await call(requestRefund, { params: { organisationId }, body: { transactionId, fen, reason } })
    setRepeated(requested.has(transactionId))
  }
  async function preview(transactionId: string, fen: number, reason: string): Promise<void> {
    setRequest({ ...(await call(previewRefund, { params: { organisationId }, body: { transactionId, fen } })), transactionId, fen, reason })
  }
  const unbooked = differences.filter(
    ({ kind, reference, resolvedAt }) => resolvedAt === null && refundableDifferenceKinds.includes(kind) && !requested.has(reference),
  )
  function closeConfirmation(kept?: Request): void {
    setDraft(kept)
    setRequest(undefined)
  }
  return (
    <section className="card">
      <h2>{t('dues.refund.title')}</h2>
      {unbooked.map(({ id, reference, fen }) => (
        <CollapsibleForm
          key={id}
          title={t('dues.refund.unbooked', { amount: yuan(fen), reference: reference.slice(-6) })}
          draftName={`refund.${reference}`}
          act={t('dues.refund.act')}
          send={(field) => send(reference, fen, field('reason'))}
        >
          <DuesField label={t('dues.refund.reason')} name="reason" />
        </CollapsibleForm>
      ))}
      {request === undefined ? (
        <CollapsibleForm
          title={t('dues.refund.request')}
          defaultOpen={draft !== undefined}
          act={t('dues.refund.check')}
          draftName={`refund.${organisationId}`}
          send={(field) => preview(field('transactionId'), parseYuanToFen(field('fen')) ?? 0, field('reason'))}
        >
          <p className="quiet">{t('dues.refund.hint')}</p>
          <DuesField
            label={t('dues.refund.transactionId')}
            name="transactionId"
            type="digits"
            value={draft?.transactionId ?? ''}
            takesFocus={draft !== undefined}
          />
          <DuesField
            label={t('dues.refund.amount')}
            name="fen"
            type="money"
            value={draft === undefined ? '' : formatFenAsYuan(draft.fen)}
          />
          <DuesField label={t('dues.refund.reason')} name="reason" value={draft?.reason ?? ''} />
        </CollapsibleForm>
      ) : (
        <Confirmation
          request={request}
          send={() => send(request.transactionId, request.fen, request.reason)}
          onBack={() => closeConfirmation(request)}
          onDone={() => closeConfirmation()}
        />
      )}
      {isRepeated && <p role="status">{t('dues.refund.repeated')}</p>}
      <ul className="dues-lines">
        {refunds.map(({ id, transactionId, fen, state, reason, requestedBy, requestedAt, failure }) => (
          <li key={id} className="dues-line">
            <span>
              {t(refundStates.words[state])}
              <small className="quiet dues-reference">
                {t('dues.reconcile.reference', { day: formatDateTime(requestedAt, language), reference: transactionId })}
              </small>
              <small>{t('dues.refund.requested', { name: requestedBy, reason })}</small>
              {failure !== null && <small className="late">{t(failure)}</small>}
            </span>
            <b>{yuan(fen)}</b>
          </li>
        ))}
      </ul>
    </section>
  )
}
