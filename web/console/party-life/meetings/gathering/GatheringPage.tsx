import { LeftOutlined } from '@ant-design/icons'
import { lazy, Suspense, useState } from 'react'
import { Link } from 'wouter'
import { segmentKinds } from '#contract/party-life/meetings'
import type { GatheringStep } from '#contract/steps'
import { isAhead, isSettled } from '#rules'
import { Answers } from '../../../../shared/party-life/meetings/Answers.tsx'
import { collectsAt } from '../../../../shared/membership/dues/collectsAt.ts'
import { type Gathering, useGathering } from '../../../../shared/party-life/meetings/gathering.ts'
import { useT } from '../../../../shared/i18n.ts'
import { useSession } from '../../../../shared/session.tsx'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import { backTo, pathTo, useAddress } from '../../../ui/address.ts'
import { pageTitle } from '../../../ui/navigation.ts'
import { usePermission } from '../../../ui/permissions.ts'
import { Printing } from '../../../portal/papers/Printing.tsx'
import { Amending } from './Amending.tsx'
import { Confirming } from './Confirming.tsx'
import { Fulfilled } from './Fulfilled.tsx'
import { Heading } from './Heading.tsx'
import { Heard } from './Heard.tsx'
import { Minutes } from './Minutes.tsx'
import { Opening } from './Opening.tsx'
import { NewPlan, Plan } from './Plan.tsx'
import { RecordSheet } from './RecordSheet.tsx'
import { RollCall } from './RollCall.tsx'
import { SignInCode } from './SignInCode.tsx'
import { Steps } from './Steps.tsx'

const GatheringVideo = lazy(async () => ({ default: (await import('../../../core/rooms/GatheringVideo.tsx')).GatheringVideo }))

interface GatheringPageProps {
  selectedId: string
  branchId: string
  /** `new` when planning a new gathering. */
  gatheringId: string
}

/** Shows one gathering at any stage, from plan to archive. */
export function GatheringPage({ selectedId, branchId, gatheringId }: GatheringPageProps) {
  const t = useT()
  const address = useAddress()
  const isNew = gatheringId === 'new'
  const asked = useGathering({ organisationId: branchId, gatheringId }, { enabled: !isNew })
  return (
    <div className="page gathering-page cards">
      <Link className="back" href={backTo(pathTo(selectedId, 'gatherings'))}>
        <LeftOutlined aria-hidden /> {t(pageTitle('gatherings'))}
      </Link>
      {isNew ? (
        <NewPlan
          selectedId={selectedId}
          branchId={branchId}
          day={address.get('day')}
          kind={segmentKinds.find((each) => each === address.get('kind'))}
          title={address.get('title')}
        />
      ) : (
        <QueryBoundary asked={asked}>{(gathering) => <Whole gathering={gathering} />}</QueryBoundary>
      )}
    </div>
  )
}

function Whole({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const amends = usePermission()('amend:gathering', gathering.organisationId)
  const { post } = useSession()
  const [editing, setEditing] = useState(false)
  const can = (step: GatheringStep) => gathering.may.includes(step)
  // A user who can confirm starts in read mode. Editing would make them a recorder, and another user would then have to confirm.
  const records = can('record') && (editing || !can('confirm'))
  return (
    <>
      <Heading gathering={gathering} />
      <div className="columns uneven">
        <div className="stack cards">
          <Suspense>{gathering.mode !== 'ONSITE' && <GatheringVideo key={gathering.id} gathering={gathering} />}</Suspense>
          {can('plan') && <Plan gathering={gathering} />}
          {records && <RollCall gathering={gathering} />}
          {records && <Minutes gathering={gathering} />}
          {!can('plan') && !records && <RecordSheet gathering={gathering} />}
        </div>
        <aside className="gathering-side stack cards">
          <Steps gathering={gathering} />
          {gathering.state === 'IN_PROGRESS' && amends && <p className="quiet">{t('shared.confirmers.before')}</p>}
          {gathering.state === 'DRAFT_MINUTES' && (
            <Confirming gathering={gathering} onEdit={can('record') && !editing ? () => setEditing(true) : undefined} />
          )}
          {isAhead(gathering.state) && <Answers heading="h3" roster={gathering.roster} />}
          <Heard gathering={gathering} />
          {can('plan') && <Opening gathering={gathering} />}
          {gathering.state === 'IN_PROGRESS' && records && <SignInCode gathering={gathering} />}
          {isSettled(gathering.state) && <Fulfilled gathering={gathering} />}
          {can('amend') && <Amending gathering={gathering} />}
          {collectsAt(post, gathering) && (
            <Link href={`${pathTo(gathering.organisationId, 'dues')}?part=collect&gathering=${gathering.id}`}>
              {t('shared.collectDues')}
            </Link>
          )}
          <Printing gathering={gathering} />
        </aside>
      </div>
    </>
  )
}
