/**
 * Detail pane of a reviewed member: votes, encrypted texts (opened with a stated purpose), grade, opinion, feedback letter and amendments.
 */
import { Button } from 'antd'
import { useState } from 'react'
import { amendedFields, amendReview, grades, openPapers, putOpinion } from '#contract/party-life/reviews'
import { newId } from '../../../shared/device.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { type Draft, useDraft } from '../../../shared/form/draft.ts'
import { Form } from '../../ui/field/Form.tsx'
import { useUrlState } from '../../ui/urls.ts'
import { usePermission } from '../../ui/permissions.ts'
import { useToast } from '../../ui/toast.tsx'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { formatVotes, type Review, type ReviewedMember } from './review.ts'
import {
  type OpenedPapers,
  type OpinionValues,
  revealOpinion,
  toOpinionBody,
  toOpinionValues,
} from '../../../shared/party-life/reviews/opinionValues.ts'

export function PersonPane({ review, person }: { review: Review; person: ReviewedMember }) {
  const t = useT()
  const address = useUrlState()
  const may = usePermission()
  const isSelf = useSession().me.member?.memberId === person.memberId
  const [opened, setOpened] = useState<OpenedPapers | null>(null)
  // After any save the texts may be out of date, and opening them again needs a purpose.
  const papers = opened?.version === person.version ? opened : null
  const draft = useDraft(`opinion.${review.year}.${person.memberId}`, toOpinionValues(person, papers), ['opinion'])

  function showPapers(next: OpenedPapers) {
    setOpened(next)
    revealOpinion(draft, next)
  }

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
      {papers === null && may('decide:review') && <RevealTextsForm review={review} person={person} onOpened={showPapers} />}
      {isSelf && <p className="note">{t('shared.notOwnAssessment')}</p>}
      {review.may.includes('opine') && !isSelf && <OpinionForm review={review} person={person} draft={draft} />}
      {review.state === 'CLOSED' && may('decide:review') && (
        <div className="buttons">
          <Button onClick={() => address.set({ letter: person.memberId })}>{t('console.reviews.printLetter')}</Button>
        </div>
      )}
      {review.may.includes('amend') && !isSelf && <AmendmentForm key={person.version} review={review} person={person} />}
    </>
  )
}

interface RevealTextsFormProps {
  review: Review
  person: ReviewedMember
  onOpened: (papers: OpenedPapers) => void
}

function RevealTextsForm({ review: { organisationId, year, state }, person: { memberId, version }, onOpened }: RevealTextsFormProps) {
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
      onDone={(papers) => onOpened({ ...papers, version })}
      submitLabel={t('console.reviews.openPapers')}
    />
  )
}

interface OpinionFormProps {
  review: Review
  person: ReviewedMember
  draft: Draft<OpinionValues>
}

function OpinionForm({ review: { organisationId, year }, person: { memberId, probationary }, draft }: OpinionFormProps) {
  const t = useT()
  const toast = useToast()
  const writing = useAction(putOpinion)
  const isSealed = draft.value.opinion === null
  const label = t('console.reviews.opinion')
  return (
    <Form
      draft={draft}
      fields={{
        grade: !probationary && { type: 'one of', label: t('console.reviews.grade'), none: '—', options: grades },
        opinion: !isSealed && { type: 'text', longest: 4000, lines: 5, wide: true, label },
      }}
      conflictLabels={{ opinion: { label, format: (opinion) => opinion ?? t('console.reviews.sealedHint') } }}
      action={writing}
      onSend={(values) => writing.run({ params: { organisationId, year, memberId }, body: toOpinionBody(values) })}
      onDone={() => toast(t('console.reviews.saved'))}
      submitLabel={t('console.reviews.save')}
    >
      {isSealed && <p className="quiet">{t('console.reviews.sealedHint')}</p>}
    </Form>
  )
}

function AmendmentForm({ review: { organisationId, year, quota }, person: { memberId } }: { review: Review; person: ReviewedMember }) {
  const t = useT()
  const toast = useToast()
  const amending = useAction(amendReview)
  const [open, setOpen] = useState(false)
  const [amendmentId] = useState(newId)
  const initial = { field: 'opinion' as (typeof amendedFields)[number], new: '', reason: '', overReason: '' }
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
        overReason: draft.value.new === 'EXCELLENT' &&
          quota.excellent >= quota.most && { type: 'text', longest: 500, wide: true, label: t('console.reviews.overReason') },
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
