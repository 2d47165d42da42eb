/**
 * Detail pane of a reviewed member: votes, encrypted texts (opened with a stated purpose), grade, opinion, feedback letter and amendments.
 */
import { Button } from 'antd'
import { useState } from 'react'
import { amendedFields, amendReview, grades, openPapers, putOpinion } from '#contract/party-life/reviews'
import type { ReturnsOf } from '#contract/operation'
import { newId } from '../../../shared/device.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { useDraft } from '../../ui/field/draft.ts'
import { Form } from '../../ui/field/Form.tsx'
import { useUrlState } from '../../ui/urls.ts'
import { usePermission } from '../../ui/permissions.ts'
import { useToast } from '../../ui/toast.tsx'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { formatVotes, type Review, type ReviewedMember } from './review.ts'

type ReviewTexts = ReturnsOf<typeof openPapers>

export function PersonPane({ review, person }: { review: Review; person: ReviewedMember }) {
  const t = useT()
  const address = useUrlState()
  const may = usePermission()
  const isSelf = useSession().me.member?.memberId === person.memberId
  const [papers, setPapers] = useState<ReviewTexts | null>(null)
  return (
    <>
      <DescriptionList
        facts={[
          [t('console.reviews.peers'), formatVotes(person.peers)],
          [t('console.reviews.masses'), formatVotes(person.masses)],
          [t('console.reviews.grade'), person.grade === null ? null : t(grades.words[person.grade])],
          papers !== null && [
            t('console.reviews.assessment'),
            papers.assessment === '' ? t('console.reviews.noAssessment') : papers.assessment,
          ],
          papers !== null && papers.ownGrade !== null && [t('console.reviews.ownGrade'), t(grades.words[papers.ownGrade])],
          papers !== null && review.state === 'CLOSED' && [t('console.reviews.opinion'), papers.opinion],
        ]}
      />
      {papers === null && may('decide:review') && <RevealTextsForm review={review} person={person} onOpened={setPapers} />}
      {isSelf && <p className="note">{t('shared.notOwnAssessment')}</p>}
      {review.may.includes('opine') && !isSelf && (
        <OpinionForm key={String(papers === null)} review={review} person={person} papers={papers} />
      )}
      {review.state === 'CLOSED' && may('decide:review') && (
        <div className="buttons">
          <Button onClick={() => address.set({ letter: person.memberId })}>{t('console.reviews.printLetter')}</Button>
        </div>
      )}
      {review.may.includes('amend') && !isSelf && <AmendmentForm review={review} person={person} />}
    </>
  )
}

interface RevealTextsFormProps {
  review: Review
  person: ReviewedMember
  onOpened: (papers: ReviewTexts) => void
}

function RevealTextsForm({ review: { organisationId, year, state }, person: { memberId }, onOpened }: RevealTextsFormProps) {
  const t = useT()
  const opening = useAction(openPapers)
  const draft = useDraft(`papers.${year}.${memberId}`, { purpose: state === 'OPINION' ? t('console.reviews.purposeWrite') : '' })
  return (
    <Form
      draft={draft}
      fields={{ purpose: { type: 'text', longest: 100, label: t('console.reviews.purpose'), hint: t('console.reviews.purposeHint') } }}
      ready={draft.value.purpose.trim() !== ''}
      action={opening}
      onSend={({ purpose }) => opening.run({ params: { organisationId, year, memberId }, purpose: purpose.trim() })}
      onDone={onOpened}
      submitLabel={t('console.reviews.openPapers')}
    />
  )
}

function OpinionForm({
  review: { organisationId, year },
  person,
  papers,
}: {
  review: Review
  person: ReviewedMember
  papers: ReviewTexts | null
}) {
  const t = useT()
  const toast = useToast()
  const writing = useAction(putOpinion)
  const { memberId, version, probationary, hasOpinion } = person
  const isSealed = papers === null && hasOpinion
  const draft = useDraft(`opinion.${year}.${memberId}`, { grade: person.grade ?? '', opinion: papers?.opinion ?? '' }, ['opinion'])
  return (
    <Form
      draft={draft}
      fields={{
        grade: !probationary && { type: 'one of', label: t('console.reviews.grade'), none: '—', options: grades },
        opinion: !isSealed && { type: 'text', longest: 4000, lines: 5, wide: true, label: t('console.reviews.opinion') },
      }}
      action={writing}
      onSend={({ grade, opinion }) => {
        const body = { grade: grades.find((one) => one === grade) ?? null, version, ...(isSealed ? {} : { opinion }) }
        return writing.run({ params: { organisationId, year, memberId }, body })
      }}
      onDone={() => toast(t('console.reviews.saved'))}
      submitLabel={t('console.reviews.save')}
    >
      {isSealed && <p className="quiet">{t('console.reviews.sealedHint')}</p>}
    </Form>
  )
}

function AmendmentForm({ review: { organisationId, year }, person: { memberId } }: { review: Review; person: ReviewedMember }) {
  const t = useT()
  const toast = useToast()
  const amending = useAction(amendReview)
  const [open, setOpen] = useState(false)
  const [amendmentId] = useState(newId)
  const initial = { field: 'opinion' as (typeof amendedFields)[number], new: '', reason: '' }
  const draft = useDraft(`amendment.${year}.${memberId}`, initial, ['new', 'reason'])
  const label = t('console.reviews.amendNew')
  if (!open) {
    return (
      <div className="buttons">
        <Button onClick={() => setOpen(true)}>{t('console.reviews.amend')}</Button>
      </div>
    )
  }
  return (
    <Form
      draft={draft}
      fields={{
        field: { type: 'one of', label: t('console.reviews.amendWhat'), options: amendedFields, also: () => ({ new: '' }) },
        new:
          draft.value.field === 'grade'
            ? { type: 'one of', label, none: '—', options: grades }
            : { type: 'text', longest: 4000, lines: 4, wide: true, label },
        reason: { type: 'text', longest: 200, wide: true, label: t('console.reviews.amendReason'), hint: t('console.reviews.amendHint') },
      }}
      ready={draft.value.new.trim() !== '' && draft.value.reason.trim() !== ''}
      action={amending}
      onSend={(values) => amending.run({ params: { organisationId, year, amendmentId }, body: { memberId, ...values } })}
      onDone={() => toast(t('console.reviews.saved'))}
      submitLabel={t('console.reviews.amend')}
      onLeave={() => setOpen(false)}
    />
  )
}
