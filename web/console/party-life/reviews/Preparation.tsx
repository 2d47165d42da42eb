/** The review's preparation checklist, and the meeting that the review is linked to. */
import { Link } from 'wouter'
import { listGatherings } from '#contract/party-life/meetings'
import { preparations, putPreparation, putReview } from '#contract/party-life/reviews'
import { isGatheringConfirmed } from '#rules'
import { formatDate } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { NativeSelect } from '../../ui/field/NativeSelect.tsx'
import { FormError } from '../../ui/field/FormError.tsx'
import { useToday } from '../../ui/field/today.ts'
import { pathToGathering } from '../../ui/urls.ts'
import type { Review } from './review.ts'
import '../../../shared/party-life/reviews/sharedTranslations.ts'

export function Preparation({ review }: { review: Review }) {
  const t = useT()
  const language = useLanguage()
  const today = useToday()
  const { run, busy, problem } = useAction(putPreparation)
  const { organisationId, year, version } = review
  const canEdit = review.may.includes('prepare')
  return (
    <section aria-label={t('console.reviews.preparation')}>
      <h3>{t('console.reviews.preparation')}</h3>
      <ul className="review-steps card">
        {review.preparation.map(({ step, doneOn, note }) => (
          <li key={step}>
            <label>
              <input
                type="checkbox"
                checked={doneOn !== null}
                disabled={!canEdit || busy}
                onChange={(event) =>
                  void run({
                    params: { organisationId, year },
                    body: { step, doneOn: event.target.checked ? today : null, note, version },
                  }).catch(() => {})
                }
              />
              <b>{t(preparations.words[step])}</b>
            </label>
            <small>
              {doneOn === null
                ? t(review.state === 'CLOSED' ? 'shared.review.neverDone' : 'console.reviews.notDone')
                : t('console.reviews.doneOn', { day: formatDate(doneOn, language) })}{' '}
              {note}
            </small>
          </li>
        ))}
        <li>
          <b>{t('console.reviews.meeting')}</b>
          {review.gathering === null ? (
            canEdit ? (
              <MeetingSelect review={review} />
            ) : (
              <small>—</small>
            )
          ) : (
            <small>
              <Link href={pathToGathering(organisationId, { organisationId, id: review.gathering.id })}>{review.gathering.title}</Link>{' '}
              {review.gathering.heldOn !== null && formatDate(review.gathering.heldOn, language)}
            </small>
          )}
        </li>
      </ul>
      <FormError problem={problem} />
    </section>
  )
}

/** Links the review to a confirmed meeting held in or after its year. */
function MeetingSelect({ review: { organisationId, year, version } }: { review: Review }) {
  const t = useT()
  const { run, problem } = useAction(putReview)
  const gatherings = useOperation(listGatherings, {
    params: { organisationId },
    query: { reach: 'own', from: `${year}-01-01`, kind: 'ORG_LIFE_MEETING', limit: 20 },
  })
  const options = (gatherings.data?.items ?? []).filter(
    ({ state, forYear }) => isGatheringConfirmed(state) && String(forYear ?? year) === year,
  )
  if (options.length === 0) return <small>{t('console.reviews.noMeeting')}</small>
  return (
    <>
      <NativeSelect
        aria-label={t('console.reviews.chooseMeeting')}
        none={t('console.reviews.chooseMeeting')}
        value=""
        options={options.map(({ id }) => id)}
        nameOf={(id) => options.find((one) => one.id === id)?.title ?? ''}
        onChoose={(gatheringId) => {
          if (gatheringId !== undefined) void run({ params: { organisationId, year }, body: { gatheringId, version } }).catch(() => {})
        }}
      />
      <FormError problem={problem} />
    </>
  )
}
