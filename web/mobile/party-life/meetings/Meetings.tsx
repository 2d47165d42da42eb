/**
 * 三会一课: the user's upcoming and past gatherings by month. Secretaries and recorders can also list the whole branch's.
 */
import { useState } from 'react'
import { Link, useLocation, useSearch } from 'wouter'
import { listGatherings, listMyGatherings, segmentKinds } from '#contract/party-life/meetings'
import { isGatheringFinished, monthAfter } from '#rules'
import { dayOf } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { Empty, Failed, Loading } from '../../../shared/states.tsx'
import { postHasPermission, type MyGathering } from './meeting/gathering.ts'
import { Choice } from '../../ui/Choice.tsx'
import { firstDayOfMonth, lastDayOfMonth, formatMonth, today } from '../../ui/days.ts'
import { Icon } from '../../ui/Icon.tsx'
import { Page } from '../../ui/Page.tsx'
import { Channels } from '../../ui/feed/Channels.tsx'
import { toAttendanceRecords } from '../../portal/identity/me/attendanceRecords.ts'
import { GatheringCard, type ListedGathering } from './GatheringCard.tsx'
import { HostGatheringCard } from './HostGatheringCard.tsx'
import { usePendingHostGatherings } from './usePendingHostGatherings.ts'

type Row = ListedGathering & Partial<Pick<MyGathering, 'my'>>
type ListScope = 'branch' | 'mine'

export function Meetings() {
  const t = useT()
  const language = useLanguage()
  const { me, post } = useSession()
  const canPlan = postHasPermission(post, 'write:gathering', post?.organisationId)
  const canReadBranch = postHasPermission(post, 'read:gathering') && !postHasPermission(post, 'attend:gathering')
  const [listScope, setListScope] = useState<ListScope>(canReadBranch ? 'branch' : 'mine')
  const [month, setMonth] = useState(today().slice(0, 7))
  const [, navigate] = useLocation()
  const query = new URLSearchParams(useSearch())
  const kind = segmentKinds.find((each) => each === query.get('kind')) ?? ''
  const branch = useOperation(
    listGatherings,
    {
      params: { organisationId: post?.organisationId ?? '' },
      query: { from: firstDayOfMonth(month), until: lastDayOfMonth(month), limit: 200 },
    },
    { enabled: listScope === 'branch' },
  )
  const myGatherings = useOperation(listMyGatherings, { query: { month, limit: 200 } }, { enabled: listScope === 'mine' })
  const request = listScope === 'branch' ? branch : myGatherings
  const listed: Row[] = request.data?.items ?? []
  const pendingAtHost = usePendingHostGatherings(month).filter(({ id }) => listScope === 'mine' && !listed.some((row) => row.id === id))
  const rows = [...listed, ...pendingAtHost].filter(({ segments }) => kind === '' || segments.some((segment) => segment.kind === kind))
  const elsewhere = listScope === 'mine' ? (myGatherings.data?.elsewhere ?? []) : []
  const atHosts = toAttendanceRecords({ items: [], elsewhere }).filter(({ kinds }) => kind === '' || kinds.includes(kind))
  const now = today()
  const planQuery = new URLSearchParams({
    ...(kind !== '' && { kind }),
    ...(month > now.slice(0, 7) && { day: firstDayOfMonth(month) }),
  }).toString()
  const planHref = planQuery === '' ? '/meetings/plan' : `/meetings/plan?${planQuery}`
  const isNext = (row: Row) => !isGatheringFinished(row.state) && dayOf(new Date(row.plannedStart)) >= now
  const next = rows.filter(isNext).sort((a, b) => a.plannedStart.localeCompare(b.plannedStart))
  const past = rows.filter((row) => !isNext(row)).sort((a, b) => b.plannedStart.localeCompare(a.plannedStart))
  return (
    <Page
      title={t(kind === 'THEME_DAY' ? segmentKinds.words[kind] : 'mobile.meetings.heading')}
      back="/party"
      aside={
        canPlan && (
          <Link href={planHref} className="button small">
            <Icon name="plus" />
            {t('mobile.meetings.plan')}
          </Link>
        )
      }
    >
      <Channels
        label={t('mobile.meetings.kind')}
        value={kind}
        options={[
          { value: '', name: t('mobile.meetings.allKinds') },
          ...segmentKinds.map((value) => ({ value, name: t(segmentKinds.words[value]) })),
        ]}
        onChange={(chosen) => navigate(`/meetings?kind=${chosen}`, { replace: true })}
      />
      <div className="month">
        <button type="button" className="plain" aria-label={t('mobile.meetings.earlier')} onClick={() => setMonth(monthAfter(month, -1))}>
          <Icon name="back" />
        </button>
        <h2 aria-live="polite">{formatMonth(month, language)}</h2>
        <button type="button" className="plain" aria-label={t('mobile.meetings.later')} onClick={() => setMonth(monthAfter(month, 1))}>
          <Icon name="forward" />
        </button>
      </div>
      {canReadBranch && me.member !== null && (
        <Choice
          label={t('mobile.meetings.reach')}
          quiet
          value={listScope}
          options={[
            { value: 'branch', name: t('mobile.meetings.branch') },
            { value: 'mine', name: t('mobile.meetings.mine') },
          ]}
          onChange={setListScope}
        />
      )}
      {request.data === undefined &&
        (request.error ? <Failed problem={request.error} retry={() => void request.refetch()} /> : <Loading />)}
      {request.data !== undefined && rows.length + atHosts.length === 0 && (
        <Empty text={t(canPlan ? 'mobile.meetings.emptyOffice' : 'mobile.meetings.empty')}>
          {canPlan && (
            <Link href={planHref} className="button small">
              {t('mobile.meetings.plan')}
            </Link>
          )}
        </Empty>
      )}
      <GatheringSection title={t('mobile.meetings.next')} rows={next} named={post?.organisationId} />
      <GatheringSection title={t('mobile.meetings.past')} rows={past} named={post?.organisationId} />
      {atHosts.length > 0 && (
        <section>
          <h2>{t('mobile.meetings.atHost')}</h2>
          {atHosts.map((record) => (
            <HostGatheringCard key={record.id} record={record} />
          ))}
        </section>
      )}
    </Page>
  )
}

interface GatheringSectionProps {
  title: string
  rows: readonly Row[]
  /** The user's organisation ID. Gatherings of other organisations show their branch name. If undefined, none does. */
  named: string | undefined
}

function GatheringSection({ title, rows, named }: GatheringSectionProps) {
  if (rows.length === 0) return null
  return (
    <section>
      <h2>{title}</h2>
      {rows.map((row) => (
        <GatheringCard key={row.id} gathering={row} my={row.my} named={named !== undefined && row.organisationId !== named} />
      ))}
    </section>
  )
}
