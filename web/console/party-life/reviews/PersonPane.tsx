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
import { useAddress } from '../../ui/address.ts'
import { usePermission } from '../../ui/permissions.ts'
import { useUndo } from '../../ui/undo.tsx'
import { Facts } from '../../ui/list/Facts.tsx'
import { inOrder, type Review, type Reviewed } from './review.ts'

type Papers = ReturnsOf<typeof openPapers>

export function PersonPane({ review, person }: { review: Review; person: Reviewed }) {
  const t = useT()
  const address = useAddress()
  const may = usePermission()
  const own = useSession().me.member?.memberId === person.memberId
  const [papers, setPapers] = useState<Papers | null>(null)
  return (
    <>
      <Facts
        facts={[
          [t('console.reviews.peers'), inOrder(person.peers)],
          [t('console.reviews.masses'), inOrder(person.masses)],
          [t('console.reviews.grade'), person.grade === null ? null : t(grades.words[person.grade])],
          papers !== null && [
            t('console.reviews.assessment'),
            papers.assessment === '' ? t('console.reviews.noAssessment') : papers.assessment,
          ],
          papers !== null && papers.ownGrade !== null && [t('console.reviews.ownGrade'), t(grades.words[papers.ownGrade])],
          papers !== null && review.state === 'CLOSED' && [t('console.reviews.opinion'), papers.opinion],
        ]}
      />
      {papers === null && may('decide:review') && <Open review={review} person={person} onOpened={setPapers} />}
      {own && <p className="note">{t('shared.notOwnAssessment')}</p>}
      {review.may.includes('opine') && !own && <Opinion key={String(papers === null)} review={review} person={person} papers={papers} />}
      {review.state === 'CLOSED' && may('decide:review') && (
        <div className="buttons">
          <Button onClick={() => address.set({ letter: person.memberId })}>{t('console.reviews.printLetter')}</Button>
        </div>
      )}
      {review.may.includes('amend') && !own && <Amend review={review} person={person} />}
    </>
  )
}

interface OpenProps {
  review: Review
  person: Reviewed
  onOpened: (papers: Papers) => void
}

function Open({ review: { organisationId, year, state }, person: { memberId }, onOpened }: OpenProps) {
  const t = useT()
  const opening = useAction(openPapers)
  const draft = useDraft(`papers.${year}.${memberId}`, { purpose: state === 'OPINION' ? t('console.reviews.purposeWrite') : '' })
  return (
    <Form
      draft={draft}
      asks={{ purpose: { type: 'text', longest: 100, label: t('console.reviews.purpose'), hint: t('console.reviews.purposeHint') } }}
      ready={draft.value.purpose.trim() !== ''}
      action={opening}
      onSend={({ purpose }) => opening.run({ params: { organisationId, year, memberId }, purpose: purpose.trim() })}
      onDone={onOpened}
      act={t('console.reviews.openPapers')}
    />
  )
}

function Opinion({ review: { organisationId, year }, person, papers }: { review: Review; person: Reviewed; papers: Papers | null }) {
  const t = useT()
  const toast = useUndo()
  const writing = useAction(putOpinion)
  const { memberId, version, probationary, hasOpinion } = person
  const isSealed = papers === null && hasOpinion
  const draft = useDraft(`opinion.${year}.${memberId}`, { grade: person.grade ?? '', opinion: papers?.opinion ?? '' }, ['opinion'])
  return (
    <Form
      draft={draft}
      asks={{
        grade: !probationary && { type: 'one of', label: t('console.reviews.grade'), none: '—', options: grades },
        opinion: !isSealed && { type: 'text', longest: 4000, lines: 5, wide: true, label: t('console.reviews.opinion') },
      }}
      action={writing}
      onSend={({ grade, opinion }) => {
        const body = { grade: grades.find((one) => one === grade) ?? null, version, ...(isSealed ? {} : { opinion }) }
        return writing.run({ params: { organisationId, year, memberId }, body })
      }}
      onDone={() => toast(t('console.reviews.saved'))}
      act={t('console.reviews.save')}
    >
      {isSealed && <p className="quiet">{t('console.reviews.sealedHint')}</p>}
    </Form>
  )
}

function Amend({ review: { organisationId, year }, person: { memberId } }: { review: Review; person: Reviewed }) {
  const t = useT()
  const toast = useUndo()
  const amending = useAction(amendReview)
  const [open, setOpen] = useState(false)
  const [amendmentId] = useState(newId)
  const nothing = { field: 'opinion' as (typeof amendedFields)[number], new: '', reason: '' }
  const draft = useDraft(`amendment.${year}.${memberId}`, nothing, ['new', 'reason'])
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
      asks={{
        field: { type: 'one of', label: t('console.reviews.amendWhat'), options: amendedFields, also: () => ({ new: '' }) },
        new:
          draft.value.field === 'grade'
            ? { type: 'one of', label, none: '—', options: grades }
            : { type: 'text', longest: 4000, lines: 4, wide: true, label },
        reason: { type: 'text', longest: 200, wide: true, label: t('console.reviews.amendReason'), hint: t('console.reviews.amendHint') },
      }}
      ready={draft.value.new.trim() !== '' && draft.value.reason.trim() !== ''}
      action={amending}
      onSend={(said) => amending.run({ params: { organisationId, year, amendmentId }, body: { memberId, ...said } })}
      onDone={() => toast(t('console.reviews.saved'))}
      act={t('console.reviews.amend')}
      onLeave={() => setOpen(false)}
    />
  )
}
