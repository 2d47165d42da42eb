/** Guides the secretary through the steps of the branch's annual review. */
import { useState } from 'react'
import { Link, useSearch } from 'wouter'
import {
  closeRatings,
  closeReview,
  getReview,
  openRatings,
  preparations,
  putPreparation,
  putReview,
  reviewStates,
} from '#contract/party-life/reviews'
import { useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { MissingReviewItems } from '../../../shared/party-life/reviews/MissingReviewItems.tsx'
import { useAction, useOperation, useIsSaving } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { Empty } from '../../../shared/states.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { formatShortDay, today } from '../../ui/days.ts'
import { Field } from '../../ui/Field.tsx'
import { Icon } from '../../ui/Icon.tsx'
import { Page } from '../../ui/Page.tsx'
import { Switch } from '../../ui/Switch.tsx'
import { RuleSheet } from '../../ui/RuleSheet.tsx'
import { ConfirmSheet } from '../../ui/ConfirmSheet.tsx'
import { ErrorMessage } from '../../ui/ErrorMessage.tsx'
import { postHasPermission } from '../meetings/meeting/gathering.ts'
import { type Review, useReviewYear } from './model.ts'
import { WithdrawReview } from './WithdrawReview.tsx'
import '../../../shared/party-life/reviews/sharedTranslations.ts'

type Step = Review['preparation'][number]['step']

export function BranchReviewPage() {
  const t = useT()
  const { post } = useSession()
  const organisationId = post?.organisationId ?? ''
  const canRunReview = postHasPermission(post, 'write:review')
  const { all, year, begun } = useReviewYear(post)
  // Links for a superior committee include the branch ID.
  const branchId = new URLSearchParams(useSearch()).get('of')
  const request = useOperation(getReview, { params: { organisationId, year } }, { enabled: canRunReview && begun })
  if (!canRunReview) {
    return (
      <Page title={t('mobile.reviews.branch.title')} back="/reviews">
        {branchId === null ? (
          <Empty text={t('mobile.reviews.branch.otherPost')} />
        ) : (
          <section className="card">
            <p>{t('mobile.home.desk')}</p>
            <a className="button small" href={`/console/o/${branchId}/reviews`}>
              {t('mobile.home.toConsole')}
            </a>
          </section>
        )}
      </Page>
    )
  }
  return (
    <Page title={t('mobile.reviews.branch.title')} back="/reviews">
      <QueryBoundary request={all}>
        {() =>
          begun ? (
            <QueryBoundary request={request}>{(review) => <ReviewSteps review={review} />}</QueryBoundary>
          ) : (
            <StartReviewCard organisationId={organisationId} year={year} />
          )
        }
      </QueryBoundary>
      <section aria-labelledby="beside">
        <h2 id="beside">{t('mobile.reviews.branch.beside')}</h2>
        <ul className="rows card">
          {(['talks', 'rectifications', 'promises'] as const).map((page) => (
            <li key={page}>
              <Link href={page === 'talks' ? '/reviews/branch/talks' : `/reviews/${page}`}>
                <span>{t(`mobile.reviews.branch.pages.${page}`)}</span>
                <Icon name="forward" />
              </Link>
            </li>
          ))}
        </ul>
      </section>
    </Page>
  )
}

function StartReviewCard({ organisationId, year }: { organisationId: string; year: string }) {
  const t = useT()
  const { run, busy, problem } = useAction(putReview)
  return (
    <section className="card">
      <p>{t('mobile.reviews.branch.notBegun', { year })}</p>
      <ErrorMessage problem={problem} />
      <button
        type="button"
        className="button wide"
        disabled={busy}
        onClick={() => void run({ params: { organisationId, year }, body: { version: 0 } }).catch(() => {})}
      >
        {t('mobile.reviews.branch.begin')}
      </button>
    </section>
  )
}

function ReviewSteps({ review }: { review: Review }) {
  const t = useT()
  const { state } = review
  return (
    <>
      <p className="quiet">
        {t('mobile.reviews.year', { year: review.year })}（{t(reviewStates.words[state])}）
      </p>
      <Preparation review={review} />
      {state === 'PREPARING' && <OpenRatingCard review={review} />}
      {state === 'RATING' && <RatingProgress review={review} />}
      {(state === 'OPINION' || state === 'CLOSED') && <Opinions review={review} />}
      {review.may.includes('withdraw') && <WithdrawReview review={review} />}
    </>
  )
}

function Preparation({ review }: { review: Review }) {
  const t = useT()
  const language = useLanguage()
  const { run, busy, problem } = useAction(putPreparation)
  const { organisationId, year, version } = review
  // Optimistic state, shown until the server responds.
  const [touched, setTouched] = useState<Partial<Record<Step, boolean>>>({})

  function tick(step: Step, done: boolean, note: string) {
    setTouched({ ...touched, [step]: done })
    const settle = () => setTouched({})
    run({ params: { organisationId, year }, body: { step, doneOn: done ? today() : null, note, version } }).then(settle, settle)
  }

  return (
    <section aria-labelledby="preparation">
      <h2 id="preparation">{t('mobile.reviews.branch.preparation')}</h2>
      <div className="card switches">
        {review.preparation.map(({ step, doneOn, note }) => (
          <Switch
            key={step}
            name={t(preparations.words[step])}
            hint={
              doneOn === null
                ? t(review.state === 'CLOSED' ? 'shared.review.neverDone' : 'mobile.reviews.branch.notDone')
                : `${formatShortDay(doneOn, language)}${note === '' ? '' : `，${note}`}`
            }
            on={touched[step] ?? doneOn !== null}
            disabled={busy || !review.may.includes('prepare')}
            onChange={(done) => tick(step, done, note)}
          />
        ))}
      </div>
      <MissingReviewItems review={review} />
      <ErrorMessage problem={problem} />
    </section>
  )
}

function OpenRatingCard({ review }: { review: Review }) {
  const t = useT()
  const { run, problem } = useAction(openRatings)
  const busy = useIsSaving()
  const { organisationId, year, version } = review
  return (
    <section className="card">
      <p>{t('mobile.reviews.branch.opening', { count: review.people.length })}</p>
      <ErrorMessage problem={problem} />
      {review.may.includes('open') ? (
        <button
          type="button"
          className="button wide"
          disabled={busy}
          onClick={() => void run({ params: { organisationId, year }, body: { version } }).catch(() => {})}
        >
          {t('mobile.reviews.branch.open')}
        </button>
      ) : (
        <p className="quiet">{t('mobile.reviews.branch.secretaryOnly')}</p>
      )}
    </section>
  )
}

function RatingProgress({ review }: { review: Review }) {
  const t = useT()
  const { run, problem } = useAction(closeRatings)
  const [pendingAction, setPendingAction] = useState<'count' | 'withoutPhones'>()
  const busy = useIsSaving()
  const { organisationId, year, version, tokens, ballots, people } = review
  const assessed = people.filter((person) => person.assessed).length
  return (
    <section className="card">
      <p>{t('mobile.reviews.branch.sofar', { assessed, tokens, ballots: ballots ?? '?', count: people.length })}</p>
      {ballots !== null && ballots < tokens && <p className="note">{t('mobile.reviews.branch.missing', { count: tokens - ballots })}</p>}
      <p className="quiet">{t('mobile.reviews.branch.paper')}</p>
      <ErrorMessage problem={problem} />
      {review.may.includes('count') ? (
        <div className="acts">
          <button type="button" className="button" disabled={busy} onClick={() => setPendingAction('count')}>
            {t('mobile.reviews.branch.count')}
          </button>
          {['TOO_FEW_BALLOTS', 'BALLOTS_FORGED', 'NOT_FOUND'].includes(problem?.code ?? '') && (
            <button type="button" className="button outline" disabled={busy} onClick={() => setPendingAction('withoutPhones')}>
              {t('mobile.reviews.branch.withoutPhones')}
            </button>
          )}
        </div>
      ) : (
        <p className="quiet">{t('mobile.reviews.branch.secretaryOnly')}</p>
      )}
      {pendingAction !== undefined && (
        <ConfirmSheet
          title={t(`mobile.reviews.branch.${pendingAction}`)}
          submitLabel={t(`mobile.reviews.branch.${pendingAction}`)}
          back={t('mobile.reviews.ballot.back')}
          busy={busy}
          problem={null}
          onConfirm={() => {
            setPendingAction(undefined)
            void run({ params: { organisationId, year }, body: { version, withoutPhones: pendingAction === 'withoutPhones' } }).catch(
              () => {},
            )
          }}
          onClose={() => setPendingAction(undefined)}
        >
          <p>{pendingAction === 'count' ? t('shared.review.closing', { tokens, count: people.length }) : t('shared.review.destroying')}</p>
        </ConfirmSheet>
      )}
    </section>
  )
}

function Opinions({ review }: { review: Review }) {
  const t = useT()
  const localize = useLocalize()
  const { run, problem } = useAction(closeReview)
  const busy = useIsSaving()
  const [isRuleOpen, setRuleOpen] = useState(false)
  const [closing, setClosing] = useState(false)
  const [overReason, setReason] = useState('')
  const { organisationId, year, version, quota } = review
  const written = review.people.filter((person) => person.hasOpinion).length
  const count = review.people.filter((person) => person.hasOpinion || !person.hasLeft).length
  const reasonError = problem?.of('body.overReason')
  return (
    <section aria-labelledby="opinions">
      <h2 id="opinions">{t('mobile.reviews.branch.opinions')}</h2>
      <div className={quota.met ? 'card' : 'card late-edge'}>
        <p>{localize(quota.sentence)}</p>
        <button type="button" className="text" onClick={() => setRuleOpen(true)}>
          {t('mobile.duty.why')}
        </button>
      </div>
      <ul className="rows card">
        <li>
          <Link href={`/reviews/branch/people?year=${review.year}`}>
            <span>{t('mobile.reviews.branch.people')}</span>
            <b>{t('mobile.reviews.branch.written', { written, count })}</b>
            <Icon name="forward" />
          </Link>
        </li>
      </ul>
      <p className="note">{localize(review.noDecision)}</p>
      {review.may.includes('close') && (
        <button type="button" className="button wide" disabled={busy} onClick={() => setClosing(true)}>
          {t('mobile.reviews.branch.close')}
        </button>
      )}
      {review.state === 'CLOSED' && <p className="quiet">{t('mobile.reviews.branch.closed', { name: review.closedByName })}</p>}
      {closing && (
        <ConfirmSheet
          title={t('mobile.reviews.branch.close')}
          submitLabel={t('mobile.reviews.branch.close')}
          back={t('mobile.reviews.ballot.back')}
          busy={busy}
          problem={reasonError === undefined ? problem : null}
          onConfirm={() =>
            run({ params: { organisationId, year }, body: { version, overReason } }).then(
              () => setClosing(false),
              () => {},
            )
          }
          onClose={() => setClosing(false)}
        >
          <p>{t('shared.review.ending')}</p>
          <MissingReviewItems review={review} />
          {!quota.met && (
            <Field label={t('mobile.reviews.branch.overReason')} hint={localize(quota.sentence)} error={reasonError}>
              {(attributes) => (
                <textarea {...attributes} rows={3} maxLength={500} value={overReason} onChange={({ target }) => setReason(target.value)} />
              )}
            </Field>
          )}
        </ConfirmSheet>
      )}
      {isRuleOpen && <RuleSheet ruleId={quota.ruleId} sentence={quota.sentence} onClose={() => setRuleOpen(false)} />}
    </section>
  )
}
