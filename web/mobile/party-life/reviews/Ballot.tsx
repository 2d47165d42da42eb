/** Peer review ballot (党员互评): one grade for each other member. A cast ballot cannot be withdrawn, and no user can read it. */
import { useState } from 'react'
import { useLocation } from 'wouter'
import { getMyLife } from '#contract/party-life/anniversaries'
import { grades } from '#contract/party-life/reviews'
import { useT } from '../../../shared/i18n.ts'
import { useAsyncAction, useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { Empty } from '../../../shared/states.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { Choice } from '../../ui/Choice.tsx'
import { Page } from '../../ui/Page.tsx'
import { ConfirmSheet } from '../../ui/ConfirmSheet.tsx'
import { castBallot } from './ballot.ts'
import type { MemberYear } from './model.ts'
import { buildBallotRows, getOwnGrade } from './ownLine.ts'
import { type Grade, gradeOptions } from './gradeLabels.ts'

export function Ballot() {
  const t = useT()
  const request = useOperation(getMyLife, {})
  return (
    <QueryBoundary request={request}>
      {({ organisationId, review }) =>
        review?.may.includes('cast') !== true ? (
          <Page title={t('mobile.reviews.ballot.title')} back="/reviews">
            <Empty text={t(`mobile.reviews.step.${review?.cast ? 'inBox' : review?.destroyed ? 'destroyed' : 'notYet'}`)} />
          </Page>
        ) : (
          <BallotForm organisationId={organisationId ?? ''} review={review} />
        )
      }
    </QueryBoundary>
  )
}

type BallotChoice = Grade | 'ABSTAIN'

/** Unsent choices by account and year. They are in memory only, so they survive navigation but not an app restart. */
const draftChoices = new Map<string, Record<string, BallotChoice>>()

interface BallotFormProps {
  organisationId: string
  review: NonNullable<MemberYear['review']>
}

function BallotForm({ organisationId, review }: BallotFormProps) {
  const t = useT()
  const [, navigate] = useLocation()
  const { accountId, member } = useSession().me
  const { run, busy, problem } = useAsyncAction(castBallot)
  const draftKey = `${accountId} ${review.year}`
  const [chosen, setChosen] = useState(draftChoices.get(draftKey) ?? {})
  const [isConfirming, setConfirming] = useState(false)
  const left = review.others.filter(({ memberId }) => chosen[memberId] === undefined).length
  const lines = review.others.map(({ memberId }) => {
    const grade = chosen[memberId] ?? 'ABSTAIN'
    return { memberId, grade: grade === 'ABSTAIN' ? null : grade }
  })
  const ownGrade = getOwnGrade(lines)

  function mark(memberId: string, grade: BallotChoice) {
    const all = { ...chosen, [memberId]: grade }
    draftChoices.set(draftKey, all)
    setChosen(all)
  }

  function cast() {
    run({
      accountId,
      organisationId,
      year: review.year,
      rows: buildBallotRows(lines, member?.memberId ?? ''),
      people: lines.length + 1,
    }).then(
      () => {
        draftChoices.delete(draftKey)
        return navigate('/reviews', { replace: true })
      },
      () => {},
    )
  }

  return (
    <Page
      title={t('mobile.reviews.ballot.title')}
      back="/reviews"
      foot={
        <button type="button" className="button wide" disabled={busy} onClick={() => setConfirming(true)}>
          {left === 0 ? t('mobile.reviews.ballot.cast') : t('mobile.reviews.ballot.castLeft', { count: left })}
        </button>
      }
    >
      <p className="note">{t('mobile.reviews.ballot.secret')}</p>
      {review.others.map(({ memberId, name: person }) => (
        <section className="card" key={memberId}>
          <Choice
            label={person}
            value={chosen[memberId] ?? ('' as BallotChoice)}
            options={[...gradeOptions(t), { value: 'ABSTAIN' as const, name: t('mobile.reviews.ballot.abstain') }]}
            onChange={(grade) => mark(memberId, grade)}
          />
        </section>
      ))}
      <section className="card">
        <p>
          <b>{t('mobile.reviews.ballot.own')}</b> {ownGrade === null ? t('mobile.reviews.ballot.abstain') : t(grades.words[ownGrade])}
        </p>
        <p className="note">{t('mobile.reviews.ballot.ownWhy')}</p>
      </section>
      {isConfirming && (
        <ConfirmSheet
          title={t('mobile.reviews.ballot.sure')}
          submitLabel={t(busy ? 'mobile.reviews.ballot.casting' : 'mobile.reviews.ballot.cast')}
          back={t('mobile.reviews.ballot.back')}
          busy={busy}
          problem={problem}
          onConfirm={cast}
          onClose={() => setConfirming(false)}
        >
          <p>{t('mobile.reviews.ballot.final')}</p>
        </ConfirmSheet>
      )}
    </Page>
  )
}
