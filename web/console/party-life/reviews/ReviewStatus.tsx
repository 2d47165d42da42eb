/** The review's state, its check of the one-third limit on excellent grades, and the button for the next step. */
import { Button, Input } from 'antd'
import { useState } from 'react'
import { closeRatings, closeReview, openRatings, reviewStates } from '#contract/party-life/reviews'
import { formatDate } from '../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { MissingReviewItems } from '../../../shared/party-life/reviews/MissingReviewItems.tsx'
import { useAction } from '../../../shared/query.ts'
import { ConfirmPanel } from '../../ui/field/ConfirmPanel.tsx'
import { Field } from '../../ui/field/Field.tsx'
import { FormError } from '../../ui/field/FormError.tsx'
import { usePermission } from '../../ui/permissions.ts'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'
import { RuleExplanation } from '../../ui/list/RuleExplanation.tsx'
import type { Review } from './review.ts'
import { WithdrawReview } from './WithdrawReview.tsx'
import '../../../shared/party-life/reviews/sharedTranslations.ts'

export function ReviewStatus({ review }: { review: Review }) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const canEdit = usePermission()('write:review')
  const { state, quota, may } = review
  return (
    <div className="review-running">
      <p>
        <StatusBadge tone={state === 'CLOSED' ? 'ok' : state === 'PREPARING' ? 'calm' : 'accent'}>
          {t(reviewStates.words[state])}
        </StatusBadge>{' '}
        {review.closedOn !== null && t('console.reviews.closed', { day: formatDate(review.closedOn, language), name: review.closedByName })}
      </p>
      <MissingReviewItems review={review} />
      {may.includes('open') && <OpenVoting review={review} />}
      {state === 'PREPARING' && canEdit && !may.includes('open') && <p className="quiet">{t('console.reviews.secretaryOnly')}</p>}
      {state === 'RATING' && <BallotCount review={review} />}
      {may.includes('count') && <CloseVoting review={review} />}
      {(state === 'OPINION' || state === 'CLOSED') && (
        <>
          <p>
            <StatusBadge tone={quota.met ? 'ok' : 'late'}>{localize(quota.sentence)}</StatusBadge>
          </p>
          <RuleExplanation ruleId={quota.ruleId} />
          {review.overReason !== '' && <p>{t('console.reviews.over', { reason: review.overReason })}</p>}
          <p className="quiet">{localize(review.noDecision)}</p>
        </>
      )}
      {may.includes('close') && <CloseReviewForm review={review} />}
      {may.includes('withdraw') && <WithdrawReview review={review} />}
    </div>
  )
}

function OpenVoting({ review: { organisationId, year, version, people } }: { review: Review }) {
  const t = useT()
  const { run, busy, problem } = useAction(openRatings)
  return (
    <>
      <p className="quiet">{t('console.reviews.opening', { count: people.length })}</p>
      <FormError problem={problem} />
      <div className="buttons">
        <Button
          type="primary"
          loading={busy}
          onClick={() => void run({ params: { organisationId, year }, body: { version } }).catch(() => {})}
        >
          {t('console.reviews.open')}
        </Button>
      </div>
    </>
  )
}

/** Shows the number of ballots received and still missing. */
function BallotCount({ review: { tokens, ballots } }: { review: Review }) {
  const t = useT()
  return (
    <>
      <p>{t('console.reviews.ballots', { tokens, ballots: ballots ?? '?' })}</p>
      {ballots !== null && ballots < tokens && <p className="quiet">{t('console.reviews.missing', { count: tokens - ballots })}</p>}
    </>
  )
}

function CloseVoting({ review: { organisationId, year, version, tokens, people } }: { review: Review }) {
  const t = useT()
  const [confirming, setConfirming] = useState<'count' | 'withoutPhones'>()
  const { run, busy, problem } = useAction(closeRatings)
  if (confirming !== undefined) {
    return (
      <ConfirmPanel
        label={t(`console.reviews.${confirming}`)}
        submitLabel={t(confirming === 'count' ? 'console.reviews.count' : 'console.reviews.destroy')}
        cancelLabel={t('console.reviews.wait')}
        busy={busy}
        onConfirm={() => {
          setConfirming(undefined)
          void run({ params: { organisationId, year }, body: { version, withoutPhones: confirming === 'withoutPhones' } }).catch(() => {})
        }}
        onCancel={() => setConfirming(undefined)}
      >
        <p>{confirming === 'count' ? t('shared.review.closing', { tokens, count: people.length }) : t('shared.review.destroying')}</p>
      </ConfirmPanel>
    )
  }
  return (
    <>
      <FormError problem={problem} />
      <div className="buttons">
        <Button type="primary" loading={busy} onClick={() => setConfirming('count')}>
          {t('console.reviews.count')}
        </Button>
        {['TOO_FEW_BALLOTS', 'BALLOTS_FORGED', 'NOT_FOUND'].includes(problem?.code ?? '') && (
          <Button loading={busy} onClick={() => setConfirming('withoutPhones')}>
            {t('console.reviews.withoutPhones')}
          </Button>
        )}
      </div>
    </>
  )
}

function CloseReviewForm({ review }: { review: Review }) {
  const { organisationId, year, version, quota } = review
  const t = useT()
  const [closing, setClosing] = useState(false)
  const { run, busy, problem } = useAction(closeReview)
  const [overReason, setReason] = useState('')
  return (
    <>
      {!quota.met && (
        <Field label={t('console.reviews.overReason')} error={problem?.of('body.overReason')}>
          <Input value={overReason} maxLength={500} onChange={(event) => setReason(event.target.value)} />
        </Field>
      )}
      <FormError problem={problem} except={['body.overReason']} />
      {closing ? (
        <ConfirmPanel
          label={t('console.reviews.close')}
          submitLabel={t('console.reviews.close')}
          cancelLabel={t('console.change.lookAgain')}
          busy={busy}
          onConfirm={() => void run({ params: { organisationId, year }, body: { version, overReason } }).catch(() => setClosing(false))}
          onCancel={() => setClosing(false)}
        >
          <p>{t('shared.review.ending')}</p>
          <MissingReviewItems review={review} />
        </ConfirmPanel>
      ) : (
        <div className="buttons">
          <Button type="primary" onClick={() => setClosing(true)}>
            {t('console.reviews.close')}
          </Button>
        </div>
      )}
    </>
  )
}
