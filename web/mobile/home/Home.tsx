/** Home page: the user's tasks, duties and gatherings, most urgent first, each with a direct link to the action. */
import { lazy, Suspense, useState } from 'react'
import { Link } from 'wouter'
import { listDuties, listToRing } from '#contract/party-life/duties'
import { listGatherings, listMyGatherings } from '#contract/party-life/meetings'
import { listNotifications } from '#contract/portal/notifications'
import { roles } from '#contract/roles'
import { type GatheringStep, isPossible } from '#contract/steps'
import { isGatheringFinished } from '#rules'
import { mayBegin } from '../../shared/party-life/meetings/startTime.ts'
import { dayOf, formatDateTime, formatTime } from '../../shared/dates.ts'
import { type Duty, openDutiesByUrgency, suggestDutyAction } from '../../shared/party-life/duties/duties.ts'
import { useLanguage, useLocalize, useT } from '../../shared/i18n.ts'
import { useLargeText } from '../../shared/appearance.ts'
import { useSync } from '../../shared/offline/useSync.ts'
import { useOperation } from '../../shared/query.ts'
import { isSelectablePost, type Post, useSession } from '../../shared/session.tsx'
import { Failed, Loading } from '../../shared/states.tsx'
import { useRefetchOnNotification } from '../../shared/useRefetchOnNotification.ts'
import {
  type GatheringRow,
  isPresent,
  postHasPermission,
  type MyGathering,
  gatheringHref,
} from '../party-life/meetings/meeting/gathering.ts'
import { toAttendanceRecords, countPresent } from '../portal/identity/me/attendanceRecords.ts'
import { GatheringCard } from '../party-life/meetings/GatheringCard.tsx'
import { addDays, hourNow, thisYear, today } from '../ui/days.ts'
import { Icon } from '../ui/Icon.tsx'

import { Page } from '../ui/Page.tsx'
import { ReadAloud } from '../ui/ReadAloud.tsx'
import { workTabOf } from '../ui/workTab.ts'
import { StudyRow } from '../party-life/study/StudyRow.tsx'
import { DutyCard } from './DutyCard.tsx'
import { formatDuty } from './formatDuty.ts'
import { greetingAt } from './greeting.ts'
import { MyReports } from './MyReports.tsx'
import { SnapButton } from './SnapButton.tsx'
import { TaskCard } from './TaskCard.tsx'
import { type MyTask, useMyTasks } from './useMyTasks.ts'

const OrganisationsToHelp = lazy(async () => ({ default: (await import('../core/cases/work/SubordinatesPage.tsx')).OrganisationsToHelp }))
const Resident = lazy(async () => ({ default: (await import('./Resident.tsx')).Resident }))
const NewsCard = lazy(async () => ({ default: (await import('../core/cases/news/NewsCard.tsx')).NewsCard }))

const FloatingHomeCard = lazy(async () => ({ default: (await import('../party-life/floating/HomeCard.tsx')).HomeCard }))

/** Date range for gatherings and duties. Older missed duties appear only in the console. */
const aheadDays = 60
const backDays = 62

const noticeLimit = 30
/** Maximum number of organisations needing help to show here. The third tab lists them all. */
const maxOrganisationsToHelp = 3

export function Home() {
  const t = useT()
  const { me, post } = useSession()
  const managesGatherings = postHasPermission(post, 'write:gathering')
  useRefetchOnNotification(noticeLimit)
  const isOfficeStaff = post !== null && !managesGatherings && !postHasPermission(post, 'attend:gathering')
  return (
    <Page title={t(`mobile.home.greeting.${greetingAt(hourNow())}`, { name: me.name })} aside={<LastUpdated />}>
      <PostSwitcher />
      {me.member === null && (isOfficeStaff || post === null) && <NonMemberTasks />}
      {me.member === null && post === null && <SnapButton />}
      <MyReports officeId={postHasPermission(post, 'handle:case') ? post?.organisationId : undefined} />
      {me.member === null && post === null && (
        <Suspense fallback={null}>
          <Resident />
        </Suspense>
      )}
      {isOfficeStaff && postHasPermission(post, 'read:duty') && (
        <Suspense fallback={null}>
          <OrganisationsToHelp organisationId={post.organisationId} most={maxOrganisationsToHelp} />
        </Suspense>
      )}
      {isOfficeStaff && workTabOf({ me, post })?.href === '/meetings' && <ConsoleLinkCard />}
      {me.member !== null && (
        <Suspense fallback={null}>
          <FloatingHomeCard />
        </Suspense>
      )}
      {(managesGatherings || me.member !== null) && <Tasks />}
      <Suspense fallback={null}>
        <NewsCard />
      </Suspense>
      <PersonalSummary />
    </Page>
  )
}

/** Shows and switches the active post. Permissions of several posts are never combined, so the user selects one. */
function PostSwitcher() {
  const t = useT()
  const { me, post, choosePost } = useSession()
  if (post === null) return me.member === null ? null : <p className="post-line">{me.member.organisationName}</p>
  const label = (p: Post) => t('mobile.home.postName', { organisation: p.organisationName, role: t(roles[p.role]) })
  const posts = me.posts.filter((p) => isSelectablePost(p) || p.id === post.id)
  if (posts.length < 2) return <p className="post-line">{label(post)}</p>
  return (
    <label className="post-line choose-post">
      <span className="unseen">{t('mobile.home.choosePost')}</span>
      <select value={post.id} onChange={(event) => choosePost(event.target.value)}>
        {posts.map((p) => (
          <option key={p.id} value={p.id}>
            {label(p)}
          </option>
        ))}
      </select>
      <span className="choose-mark" aria-hidden="true">
        <span>{t('mobile.home.change')}</span> <Icon name="down" />
      </span>
    </label>
  )
}

/** Shows the time of the last server response. */
function LastUpdated() {
  const t = useT()
  const language = useLanguage()
  const { reached } = useSync()
  const myGatherings = useOperation(listMyGatherings, { query: { limit: 200 } })
  // When offline, `dataUpdatedAt` is the time of the cache read, not the age of the data. The sync status bar shows the real age.
  if (myGatherings.dataUpdatedAt === 0 || !reached) return null
  const time = formatTime(new Date(myGatherings.dataUpdatedAt).toISOString(), language)
  return (
    <span className={myGatherings.isError ? 'fresh stale' : 'fresh'}>
      <i aria-hidden="true">{myGatherings.isError ? '○' : '●'}</i>{' '}
      {t(myGatherings.isError ? 'mobile.home.stale' : 'mobile.home.fresh', { time })}
    </span>
  )
}

/** `may` lists the allowed steps. It is present only for gatherings of the branch that the user manages. */
type ListedGathering = GatheringRow & { may?: readonly GatheringStep[] }

interface HomeGathering {
  row: ListedGathering
  my: MyGathering['my']
  act: GatheringAction | undefined
}

/** Returns a function that builds the read-aloud text for the "urgent" and "next" sections. */
function useReadAloudText(): (of: {
  pressing: readonly HomeGathering[]
  turns: readonly MyTask[]
  duties: readonly Duty[]
  coming: readonly HomeGathering[]
  gatherings: readonly GatheringRow[]
}) => string {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const aloud = ({ row, act }: HomeGathering) =>
    [act === undefined ? '' : t(`mobile.act.${act.name}`), row.title, formatDateTime(row.plannedStart, language), row.place]
      .filter((part) => part !== '')
      .join(t('mobile.home.pause'))
  return ({ pressing, turns, duties, coming, gatherings }) => {
    const dutyTexts = duties.map((duty) => {
      const { title, by, how } = formatDuty(duty, suggestDutyAction(duty, gatherings, today()), { t, say: localize, language })
      return [title, by, how].join(t('mobile.home.pause'))
    })
    const taskTexts = turns.map(({ title, note }) => [title, note].join(t('mobile.home.pause')))
    const urgently = [...pressing.map(aloud), ...taskTexts, ...dutyTexts]
    const next = coming.map(aloud)
    return [
      t('mobile.home.urgent'),
      ...(urgently.length === 0 ? [t('mobile.home.nothingForMe')] : urgently),
      t('mobile.home.next'),
      ...(next.length === 0 ? [t('mobile.home.nothingNext')] : next),
    ].join('\n')
  }
}

/** Shows urgent items first, then upcoming gatherings. */
function Tasks() {
  const t = useT()
  const isLargeText = useLargeText()
  const { me, post } = useSession()
  const managesGatherings = postHasPermission(post, 'write:gathering')
  const organisationId = post?.organisationId ?? ''
  const now = today()
  const [all, setAll] = useState(false)
  const myGatherings = useOperation(listMyGatherings, { query: { limit: 200 } }, { enabled: me.member !== null })
  const branch = useOperation(
    listGatherings,
    { params: { organisationId }, query: { reach: 'own', from: addDays(now, -backDays), until: addDays(now, aheadDays), limit: 200 } },
    { enabled: managesGatherings },
  )
  const duties = useOperation(
    listDuties,
    { params: { organisationId }, query: { from: addDays(now, -backDays), until: addDays(now, aheadDays), limit: 200 } },
    { enabled: managesGatherings },
  )
  const gatherings = branch.data?.items ?? []
  const rows = selectOpenGatherings(myGatherings.data?.items ?? [], gatherings, now).map(({ row, my }): HomeGathering => {
    const act = managesGatherings && row.organisationId === organisationId ? getOfficerAction(row) : getMemberAction(row, my)
    return { row, my, act }
  })
  const pressing = rows.filter(({ act }) => act?.now === true)
  const tasks = useMyTasks()
  const visiblePressing = isLargeText && !all ? pressing.slice(0, 1) : pressing
  const visibleTasks = isLargeText && !all ? tasks.slice(0, 1 - visiblePressing.length) : tasks
  const coming = rows.filter((row) => !pressing.includes(row)).slice(0, isLargeText ? 1 : 4)
  const urgentDuties = openDutiesByUrgency(duties.data?.items ?? [], gatherings, now)
  const visibleDuties = all
    ? urgentDuties
    : urgentDuties.slice(
        0,
        isLargeText ? 1 - visiblePressing.length - visibleTasks.length : Math.max(1, 3 - pressing.length - tasks.length),
      )
  const hidden = pressing.length + tasks.length + urgentDuties.length - visiblePressing.length - visibleTasks.length - visibleDuties.length
  const failed = [duties, managesGatherings ? branch : myGatherings].find(({ data, error }) => data === undefined && error)
  const loading = (managesGatherings && duties.data === undefined) || (managesGatherings ? branch : myGatherings).isLoading
  const spoken = useReadAloudText()
  const card = ({ row, my, act }: HomeGathering) => (
    <GatheringCard
      key={row.id}
      gathering={row}
      my={my}
      named={row.organisationId !== post?.organisationId}
      action={act === undefined ? undefined : { name: t(`mobile.act.${act.name}`), href: act.href, quiet: !act.now }}
    />
  )
  return (
    <>
      {isLargeText && !loading && !failed && (
        <ReadAloud text={spoken({ pressing: visiblePressing, turns: visibleTasks, duties: visibleDuties, coming, gatherings })} />
      )}
      <section aria-labelledby="urgent">
        <h2 id="urgent">{t('mobile.home.urgent')}</h2>
        {failed?.error ? <Failed problem={failed.error} retry={() => void failed.refetch()} /> : loading && <Loading />}
        {visiblePressing.map(card)}
        {visibleTasks.map((turn) => (
          <TaskCard key={turn.key} turn={turn} />
        ))}
        {visibleDuties.map((duty) => (
          <DutyCard key={`${duty.ruleId} ${duty.period}`} duty={duty} gatherings={gatherings} />
        ))}
        {!loading && !failed && pressing.length + tasks.length + urgentDuties.length === 0 && (
          <p className="nothing">{t(managesGatherings ? 'mobile.home.nothingDue' : 'mobile.home.nothingForMe')}</p>
        )}
        {hidden > 0 && (
          <button type="button" className="text more" onClick={() => setAll(true)}>
            {t('mobile.home.more', { count: hidden })}
          </button>
        )}
      </section>
      {!loading && !failed && (
        <section aria-labelledby="next">
          <h2 id="next">{t('mobile.home.next')}</h2>
          {coming.length === 0 && (
            <p className="nothing">{t(managesGatherings ? 'mobile.home.nothingPlanned' : 'mobile.home.nothingNext')}</p>
          )}
          {coming.map(card)}
        </section>
      )}
    </>
  )
}

/** Returns the unfinished gatherings that the user attends or manages, earliest first. */
function selectOpenGatherings(
  myGatherings: readonly MyGathering[],
  branch: readonly ListedGathering[],
  now: string,
): Omit<HomeGathering, 'act'>[] {
  const own = new Map(myGatherings.map((row) => [row.id, row.my]))
  const recent = myGatherings.filter((row) => dayOf(new Date(row.plannedStart)) >= addDays(now, -backDays))
  const rows = new Map<string, ListedGathering>([...recent, ...branch].map((row) => [row.id, row]))
  return [...rows.values()]
    .filter((row) => !isGatheringFinished(row.state))
    .sort((a, b) => a.plannedStart.localeCompare(b.plannedStart))
    .map((row) => ({ row, my: own.get(row.id) ?? null }))
}

/** The main action for a gathering. `now` marks it as urgent. */
interface GatheringAction {
  name: 'roll' | 'lookConfirm' | 'look' | 'notify' | 'start' | 'signIn' | 'leave'
  href: string
  now: boolean
}

function getOfficerAction(row: ListedGathering): GatheringAction | undefined {
  const path = gatheringHref(row)
  if (row.state === 'IN_PROGRESS') return { name: 'roll', href: `${path}/roll`, now: true }
  if (row.state === 'DRAFT_MINUTES') {
    return row.may?.includes('confirm') === true ? { name: 'lookConfirm', href: path, now: true } : { name: 'look', href: path, now: false }
  }
  if (mayBegin(row.plannedStart)) return { name: 'start', href: path, now: true }
  const due = dayOf(new Date(row.plannedStart)) <= today()
  return row.state === 'PLANNED' ? { name: 'notify', href: path, now: due } : undefined
}

function getMemberAction(row: GatheringRow, my: MyGathering['my']): GatheringAction | undefined {
  if (my === null || isPresent(my.state) || my.state === 'LEAVE') return undefined
  if (row.state === 'IN_PROGRESS') return { name: 'signIn', href: `${gatheringHref(row)}/sign-in`, now: true }
  // Members with a long-term exemption do not need to request leave.
  return isPossible('leave', row.state) && my.state !== 'EXCUSED_LONG_TERM'
    ? { name: 'leave', href: `${gatheringHref(row)}/leave`, now: false }
    : undefined
}

/** Pending tasks of a user who belongs to no branch. */
function NonMemberTasks() {
  const t = useT()
  const tasks = useMyTasks()
  if (tasks.length === 0) return null
  return (
    <section aria-labelledby="urgent">
      <h2 id="urgent">{t('mobile.home.urgent')}</h2>
      {tasks.map((turn) => (
        <TaskCard key={turn.key} turn={turn} />
      ))}
    </section>
  )
}

/** Points users with an office post to the console, where their work is. */
function ConsoleLinkCard() {
  const t = useT()
  return (
    <section className="card">
      <p>{t('mobile.home.desk')}</p>
      <a className="button small" href="/console">
        {t('mobile.home.toConsole')}
      </a>
    </section>
  )
}

/** Shows the user's attendance, study and notices. By design it has no progress rings, streaks or comparisons. */
function PersonalSummary() {
  const t = useT()
  const { me, post } = useSession()
  const myGatherings = useOperation(listMyGatherings, { query: { limit: 200 } })
  const notices = useOperation(listNotifications, { query: { limit: noticeLimit } })
  const managesGatherings = postHasPermission(post, 'write:gathering')
  const callList = useOperation(listToRing, { params: { organisationId: post?.organisationId ?? '' } }, { enabled: managesGatherings })
  const callCount = new Set(callList.data?.items.flatMap(({ people }) => people.map(({ memberId }) => memberId))).size
  const year = thisYear()
  const heldGatherings =
    myGatherings.data === undefined ? [] : toAttendanceRecords(myGatherings.data).filter((row) => row.asked && row.heldOn.startsWith(year))
  return (
    <section aria-labelledby="mine">
      <h2 id="mine">{t('mobile.home.mine')}</h2>
      <ul className="rows card">
        {me.member !== null && myGatherings.data !== undefined && (
          <li>
            <Link href="/me/attendance">
              <span>{t('mobile.home.attendance')}</span>
              <b>{t('mobile.home.attended', { present: countPresent(heldGatherings), expected: heldGatherings.length })}</b>
              <Icon name="forward" />
            </Link>
          </li>
        )}
        {me.member !== null && <StudyRow href="/study" name={t('mobile.study.title')} />}
        <li>
          <Link href="/notices">
            <span>{t('mobile.home.notices')}</span>
            <b>
              {notices.data === undefined
                ? ''
                : t(notices.data.unread === 0 ? 'mobile.home.noUnread' : 'mobile.home.unread', { count: notices.data.unread })}
            </b>
            <Icon name="forward" />
          </Link>
        </li>
        {managesGatherings && callCount > 0 && (
          <li>
            <Link href="/notices/ring">
              <span>{t('mobile.ring.row')}</span>
              <b>{t('mobile.ring.people', { count: callCount })}</b>
              <Icon name="forward" />
            </Link>
          </li>
        )}
      </ul>
    </section>
  )
}
