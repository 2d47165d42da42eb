/** Two-person approval (双人办理): requests waiting for the user, the user's own requests, and the user's past decisions. */
import { Button, Input } from 'antd'
import { useState } from 'react'
import { Link } from 'wouter'
import type { z } from 'zod'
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
import { Empty } from '../../../../shared/states.tsx'
import { type Issued, Slips } from '../../../administration/activation/Slips.tsx'
import { Field } from '../../../ui/field/Field.tsx'
import { FormError } from '../../../ui/field/FormError.tsx'
import { pathTo } from '../../../ui/urls.ts'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import { usePermission } from '../../../ui/permissions.ts'
import { StatusBadge } from '../../../ui/list/StatusBadge.tsx'
import '../../../../shared/portal/identity/approvalTranslations.ts'

type ApprovalRequest = z.output<typeof AgreementShape>

const tones = { ASKED: 'wait', AGREED: 'wait', DONE: 'ok', REFUSED: 'late', WITHDRAWN: 'calm' } as const

export function ApprovalsPage() {
  const t = useT()
  const request = useOperation(listAgreements, {})
  const [issued, setIssued] = useState<Issued>()
  if (issued !== undefined) return <Slips issued={issued} onClose={() => setIssued(undefined)} />
  return (
    <QueryBoundary request={request}>
      {({ others, mine, decided }) => (
        <>
          <section aria-label={t('shared.agreements.others')}>
            <h2>{t('shared.agreements.others')}</h2>
            {others.length === 0 ? (
              <Empty text={t('shared.agreements.othersNone')} />
            ) : (
              others.map((one) => <PendingRequest key={one.id} onIssued={setIssued} asked={one} />)
            )}
          </section>
          <section aria-label={t('shared.agreements.mine')}>
            <h2>{t('shared.agreements.mine')}</h2>
            {mine.length === 0 ? (
              <Empty text={t('shared.agreements.mineNone')} />
            ) : (
              mine.map((one) => <RequestStatus key={one.id} asked={one} />)
            )}
          </section>
          <section aria-label={t('shared.agreements.done')}>
            <h2>{t('shared.agreements.done')}</h2>
            {decided.length === 0 ? (
              <Empty text={t('shared.agreements.doneNone')} />
            ) : (
              decided.map((one) => <RequestStatus key={one.id} asked={one} isMine={false} />)
            )}
          </section>
        </>
      )}
    </QueryBoundary>
  )
}

function RequestSummary({ asked: { organisationId, organisationName, about, byName, madeAt, goodUntil } }: { asked: ApprovalRequest }) {
  const t = useT()
  const may = usePermission()
  const localize = useLocalize()
  const language = useLanguage()
  return (
    <>
      <b>{localize(about)}</b>
      <p className="quiet">
        {t('shared.agreements.by', { name: byName, time: formatDateTime(madeAt, language) })} ·{' '}
        {t('shared.agreements.until', { day: formatDate(goodUntil, language) })}
        {may('read:organisation') && (
          <>
            {' '}
            · <Link href={pathTo(organisationId)}>{organisationName}</Link>
          </>
        )}
      </p>
    </>
  )
}

function PendingRequest({ asked, onIssued }: { asked: ApprovalRequest; onIssued: (issued: Issued) => void }) {
  const t = useT()
  const deciding = useAction(decideAgreement)
  const [reason, setReason] = useState<string>()
  const decide = (agreed: boolean) =>
    void deciding.run({ params: { agreementId: asked.id }, body: { agreed, reason: reason ?? '' } }).then(
      ({ activation }) => activation && onIssued(activation),
      () => {},
    )
  return (
    <article className="card">
      <RequestSummary asked={asked} />
      {reason !== undefined && (
        <Field label={t('shared.agreements.why')} error={deciding.problem?.of('body.reason')}>
          <Input maxLength={200} value={reason} onChange={(event) => setReason(event.target.value)} />
        </Field>
      )}
      <FormError problem={deciding.problem} except={['body.reason']} />
      <div className="buttons">
        {reason === undefined && (
          <Button type="primary" loading={deciding.busy} onClick={() => decide(true)}>
            {t('shared.agreements.agree')}
          </Button>
        )}
        <Button
          danger={reason !== undefined}
          disabled={deciding.busy}
          onClick={() => (reason === undefined ? setReason('') : decide(false))}
        >
          {t('shared.agreements.refuse')}
        </Button>
      </div>
    </article>
  )
}

/**
 * Shows the status of a request.
 * @param isMine true if the user made the request, false if the user decided it
 */
function RequestStatus({ asked, isMine = true }: { asked: ApprovalRequest; isMine?: boolean }) {
  const t = useT()
  const withdrawing = useAction(withdrawAgreement)
  const state = !isMine && asked.state === 'AGREED' ? 'shared.agreements.fetching' : agreementStates.words[asked.state]
  return (
    <article className="card">
      <RequestSummary asked={asked} />
      <p>
        <StatusBadge tone={tones[asked.state]}>{t(state)}</StatusBadge>{' '}
        {asked.reason === '' ? asked.decidedByName : t('shared.agreements.decided', { name: asked.decidedByName, reason: asked.reason })}
      </p>
      <FormError problem={withdrawing.problem} />
      {isMine && asked.state === 'ASKED' && (
        <div className="buttons">
          <Button loading={withdrawing.busy} onClick={() => void withdrawing.run({ params: { agreementId: asked.id } }).catch(() => {})}>
            {t('shared.agreements.withdraw')}
          </Button>
        </div>
      )}
    </article>
  )
}
