/** A branch's annual democratic review (民主评议), from preparation to feedback letters, with related cases and talks. */
import { Button } from 'antd'
import { getReview, listReviews, putReview } from '#contract/party-life/reviews'
import { useT } from '../../../shared/i18n.ts'
import { printView } from '../../../shared/print.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { Empty } from '../../../shared/states.tsx'
import { NewCaseForm } from '../../core/cases/NewCaseForm.tsx'
import { CaseDetailPane } from '../../core/cases/CaseDetailPane.tsx'
import { CaseTable } from '../../core/cases/CaseTable.tsx'
import { NativeSelect } from '../../ui/field/NativeSelect.tsx'
import { FormError } from '../../ui/field/FormError.tsx'
import { useToday } from '../../ui/field/today.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { useUrlState } from '../../ui/urls.ts'
import { pageTitle } from '../../ui/navigation.ts'
import { usePermission } from '../../ui/permissions.ts'
import { SplitView } from '../../ui/list/SplitView.tsx'
import type { Organisation } from '../../directory/organisations/organisation/organisation.ts'
import { BranchChooser } from './BranchChooser.tsx'
import { LetterSheet } from './LetterSheet.tsx'
import { PartyDays } from './PartyDays.tsx'
import { ReviewedMembers } from './ReviewedMembers.tsx'
import { PersonPane } from './PersonPane.tsx'
import { Preparation } from './Preparation.tsx'
import { ReviewStatus } from './ReviewStatus.tsx'
import { Talks } from './Talks.tsx'
import './reviews.css'

const kindsWithReviews = ['BRANCH', 'JOINT_BRANCH', 'FLOATING_ORG']

export function ReviewsPage({ organisation }: { organisation: Organisation }) {
  const t = useT()
  const may = usePermission()
  const address = useUrlState()
  const params = { organisationId: organisation.id }
  const isAvailable = kindsWithReviews.includes(organisation.kind) && may('read:review')
  const request = useOperation(listReviews, { params }, { enabled: isAvailable })
  const thisYear = useToday().slice(0, 4)
  const begun = request.data?.items.map((one) => one.year) ?? []
  const years = [...new Set([thisYear, String(Number(thisYear) - 1), ...begun])]
  const year = years.find((one) => one === address.get('year')) ?? request.data?.proposedYear ?? thisYear
  const letterOf = address.get('letter')
  if (!isAvailable) return <BranchChooser organisationId={organisation.id} />
  if (letterOf !== undefined) {
    return (
      <LetterSheet organisationId={organisation.id} year={year} memberId={letterOf} onBack={() => address.set({ letter: undefined })} />
    )
  }
  const printed = address.get('list')
  if (printed !== undefined) {
    return (
      <div className="page stack">
        <div className="toolbar">
          <Button onClick={() => address.set({ list: undefined })}>{t('console.reviews.back')}</Button>
          <Button type="primary" onClick={printView}>
            {t('console.print')}
          </Button>
        </div>
        <h2>
          {organisation.name} {t('console.reviews.year', { year })}
        </h2>
        <CaseTable organisationId={organisation.id} procedure={printed} filed={year} plain />
      </div>
    )
  }
  return (
    <QueryBoundary request={request}>
      {() => (
        <ReviewYear
          key={year}
          organisation={organisation}
          year={year}
          begun={begun.includes(year)}
          choice={
            <NativeSelect
              aria-label={t('console.reviews.whichYear')}
              value={year}
              options={years}
              nameOf={(each) => t('console.reviews.year', { year: each })}
              onChoose={(each) => address.set({ year: each, person: undefined })}
            />
          }
        />
      )}
    </QueryBoundary>
  )
}

interface ReviewYearProps {
  organisation: Organisation
  year: string
  begun: boolean
  choice: React.ReactNode
}

function ReviewYear({ organisation, year, begun, choice }: ReviewYearProps) {
  const t = useT()
  const address = useUrlState()
  const request = useOperation(getReview, { params: { organisationId: organisation.id, year } }, { enabled: begun })
  const person = begun ? request.data?.people.find(({ memberId }) => memberId === address.get('person')) : undefined
  const parts = (
    <div className="review-parts columns">
      <CaseTable organisationId={organisation.id} procedure="rectification" filed={year} />
      <Talks organisationId={organisation.id} year={year} />
      <CaseTable organisationId={organisation.id} procedure="promise" filed={year} />
      <PartyDays organisationId={organisation.id} />
    </div>
  )
  const list = begun ? (
    <QueryBoundary request={request}>
      {(review) => (
        <>
          <div className="toolbar">
            {choice}
            <ReviewStatus review={review} />
          </div>
          <Preparation review={review} />
          <ReviewedMembers
            review={review}
            openId={person?.memberId}
            onOpen={(memberId) => address.set({ person: memberId, case: undefined, new: undefined })}
          />
          {parts}
        </>
      )}
    </QueryBoundary>
  ) : (
    <>
      <div className="toolbar">{choice}</div>
      <StartReview organisationId={organisation.id} year={year} />
      {parts}
    </>
  )
  const [caseId, newProcedure] = [address.get('case'), address.get('new')]
  const record =
    caseId !== undefined
      ? { key: caseId, title: t('console.cases.one'), body: <CaseDetailPane organisationId={organisation.id} caseId={caseId} /> }
      : newProcedure !== undefined
        ? {
            key: 'new',
            title: t('console.cases.add'),
            body: (
              <NewCaseForm
                organisationId={organisation.id}
                procedure={newProcedure}
                onOpened={(id) => address.set({ case: id, new: undefined })}
              />
            ),
          }
        : request.data !== undefined && person !== undefined
          ? {
              key: person.memberId,
              title: person.name,
              body: <PersonPane key={person.memberId} review={request.data} person={person} />,
            }
          : null
  return (
    <>
      <h2 className="unseen">{t(pageTitle('reviews'))}</h2>
      <SplitView list={list} record={record} onClose={() => address.set({ person: undefined, case: undefined, new: undefined })} />
    </>
  )
}

function StartReview({ organisationId, year }: { organisationId: string; year: string }) {
  const t = useT()
  const may = usePermission()
  const { run, busy, problem } = useAction(putReview)
  if (!may('write:review')) return <Empty text={t('console.reviews.noneRead')} />
  return (
    <Empty text={t('console.reviews.none')}>
      <Button
        type="primary"
        loading={busy}
        onClick={() => void run({ params: { organisationId, year }, body: { version: 0 } }).catch(() => {})}
      >
        {t('console.reviews.begin', { year })}
      </Button>
      <FormError problem={problem} />
    </Empty>
  )
}
