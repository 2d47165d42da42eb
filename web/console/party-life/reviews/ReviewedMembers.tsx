/** Table of the reviewed members: progress, votes from peers and the public, and grade. Paper votes are entered here. */
import { Button } from 'antd'
import { useState } from 'react'
import { getReview, grades, putTallies } from '#contract/party-life/reviews'
import { call } from '../../../shared/client.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAsyncAction } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { usePermission } from '../../ui/permissions.ts'
import { useToast } from '../../ui/toast.tsx'
import { DataTable } from '../../ui/list/DataTable.tsx'
import { useReviewedColumns } from './columns.tsx'
import { type Grade, noVotes, type Review, type ReviewedMember, type Votes } from './review.ts'
import { versionToSend } from '../../../shared/form/mergeEdits.ts'
import { Form } from '../../ui/field/Form.tsx'
import { useDraft } from '../../../shared/form/draft.ts'

interface ReviewedMembersProps {
  review: Review
  openId: string | undefined
  onOpen: (memberId: string) => void
}

export function ReviewedMembers({ review, openId, onOpen }: ReviewedMembersProps) {
  const t = useT()
  const may = usePermission()
  const [entering, setEntering] = useState(false)
  const canTally = review.may.includes('tally')
  const showsVotes = may('write:review') && review.state !== 'PREPARING'
  const columns = useReviewedColumns(review.state, showsVotes)
  return (
    <section aria-label={t('console.reviews.people')}>
      <header>
        <h3>{t('console.reviews.people')}</h3>
        {showsVotes && <span className="quiet">{t('console.reviews.order')}</span>}
        {canTally && !entering && <Button onClick={() => setEntering(true)}>{t('console.reviews.paper')}</Button>}
      </header>
      {entering && canTally ? (
        <TallyForm review={review} onClose={() => setEntering(false)} />
      ) : (
        <DataTable
          label={t('console.reviews.people')}
          columns={columns}
          rows={review.people}
          idOf={(row) => row.memberId}
          openId={openId}
          {...(may('assess:member') ? { onOpen: (row: ReviewedMember) => onOpen(row.memberId) } : {})}
        />
      )}
    </section>
  )
}

const voteKinds = ['paper', 'masses'] as const
type VoteKind = (typeof voteKinds)[number]

/** One value for each member and kind of vote, so that the entries of two officers merge. */
type TallyValues = { massVoters: number; version: number } & Record<`${VoteKind}.${string}`, Votes>

const toTallyValues = ({ massVoters, version, people }: Review): TallyValues => ({
  ...Object.fromEntries(people.flatMap((row) => voteKinds.map((kind) => [`${kind}.${row.memberId}`, row[kind] ?? noVotes()]))),
  massVoters,
  version,
})

/** Edits vote counts by keyboard: Tab moves to the next field and Enter saves. */
function TallyForm({ review, onClose }: { review: Review; onClose: () => void }) {
  const t = useT()
  const toast = useToast()
  const saving = useAsyncAction((send: () => Promise<Review>) => send())
  const { organisationId, year } = review
  const edit = useDraft(`tallies.${organisationId}.${year}`, toTallyValues(review))
  const { massVoters } = edit.value
  // Users cannot enter the votes about themselves.
  const ownMemberId = useSession().me.member?.memberId
  const people = review.people.filter(({ memberId }) => memberId !== ownMemberId)
  const isCounted = review.state === 'OPINION' && (review.ballots ?? 0) > 0
  const votesOf = (memberId: string, kind: VoteKind): Votes => edit.value[`${kind}.${memberId}`] ?? noVotes()
  const format = (votes: Votes = noVotes()) => grades.map((grade) => `${t(grades.words[grade])} ${votes[grade]}`).join('\n')
  const rowLabels = review.people.flatMap(({ memberId, name }) =>
    voteKinds.map((kind) => [`${kind}.${memberId}`, { label: `${name} ${t(`console.reviews.${kind}`)}`, format }] as const),
  )

  async function save() {
    const rows = people.map(({ memberId }) => ({ memberId, paper: votesOf(memberId, 'paper'), masses: votesOf(memberId, 'masses') }))
    const params = { organisationId, year }
    await saving.run(async () => {
      // A tick in the preparation list also raises the review's version, and the page may not have loaded it yet.
      const saved = toTallyValues(await call(getReview, { params }))
      return call(putTallies, {
        params,
        body: { massVoters, rows, version: versionToSend({ base: edit.base ?? edit.saved, value: edit.value, saved }) },
      })
    })
    toast(t('console.reviews.saved'))
    onClose()
  }

  const cell = (row: ReviewedMember, kind: VoteKind, grade: Grade) => (
    <CountInput
      key={grade}
      aria-label={t('console.reviews.cellOf', {
        name: row.name,
        kind: t(kind === 'paper' ? 'console.reviews.paper' : 'console.reviews.masses'),
        grade: t(grades.words[grade]),
      })}
      value={votesOf(row.memberId, kind)[grade]}
      readOnly={isCounted && kind === 'paper'}
      onCount={(count) => edit.change({ [`${kind}.${row.memberId}`]: { ...votesOf(row.memberId, kind), [grade]: count } })}
    />
  )

  return (
    <Form
      layout="compact"
      draft={edit}
      intro={<p className="quiet">{t('console.reviews.talliesHint')}</p>}
      fields={{
        massVoters: {
          type: 'own',
          label: t('console.reviews.massVoters'),
          field: <CountInput value={massVoters} onCount={(count) => edit.change({ massVoters: count })} />,
        },
      }}
      conflictLabels={Object.fromEntries(rowLabels)}
      action={saving}
      submitLabel={t('console.reviews.saveTallies')}
      onSend={save}
      onLeave={onClose}
    >
      <DataTable
        embedded
        label={t('console.reviews.paper')}
        rows={people.filter((row) => !row.probationary)}
        idOf={(row) => row.memberId}
        columns={[
          { key: 'name', title: t('console.reviews.name'), namesRow: true, cell: (row) => row.name },
          { key: 'paper', title: t('console.reviews.paper'), cell: (row) => grades.map((grade) => cell(row, 'paper', grade)) },
          { key: 'masses', title: t('console.reviews.masses'), cell: (row) => grades.map((grade) => cell(row, 'masses', grade)) },
        ]}
      />
    </Form>
  )
}

interface CountInputProps {
  readOnly?: boolean
  'aria-label'?: string
  value: number
  onCount: (count: number) => void
}

/** Accepts only a number of up to four digits. */
function CountInput({ value, onCount, ...rest }: CountInputProps) {
  return (
    <input
      className="tally"
      inputMode="numeric"
      value={value}
      onFocus={(event) => event.target.select()}
      onChange={(event) => onCount(Number(event.target.value.replaceAll(/\D/g, '').slice(0, 4)))}
      {...rest}
    />
  )
}
