/** Home page: the user's tasks, duties and gatherings, most urgent first, each with a direct link to the action. */
import { lazy, Suspense, useState } from 'react'
import { Link } from 'wouter'
import { listDuties, listToRing } from '#contract/party-life/duties'
import { listGatherings, listMyGatherings } from '#contract/party-life/meetings'
import { listNotifications } from '#contract/portal/notifications'
import { roles } from '#contract/roles'
import { type GatheringStep, isPossible } from '#contract/steps'
import { isOver } from '#rules'
import { mayBegin } from '../../shared/party-life/meetings/begin.ts'
import { dayOf, showMoment, showTime } from '../../shared/dates.ts'
import { type Duty, urgent, wayOf } from '../../shared/party-life/duties/duties.ts'
import { useLanguage, useLocalize, useT } from '../../shared/i18n.ts'
import { useLargeText } from '../../shared/appearance.ts'
import { useSync } from '../../shared/offline/useSync.ts'
import { useOperation } from '../../shared/query.ts'
import { isChosen, type Post, useSession } from '../../shared/session.tsx'
import { Failed, Loading } from '../../shared/states.tsx'
import { useNews } from '../../shared/useNews.ts'
import { type GatheringRow, isPresent, may, type MyGathering, pathOf } from '../party-life/meetings/meeting/gathering.ts'
import { heldOf, presentAt } from '../portal/identity/me/held.ts'
import { GatheringCard } from '../party-life/meetings/GatheringCard.tsx'
import { addDays, hourNow, thisYear, today } from '../ui/days.ts'
import { Icon } from '../ui/Icon.tsx'

import { Page } from '../ui/Page.tsx'
import { ReadAloud } from '../ui/ReadAloud.tsx'
import { workTabOf } from '../ui/workTab.ts'
import { StudyRow } from '../party-life/study/StudyRow.tsx'
import { DutyCard } from './DutyCard.tsx'
import { dutyWords } from './dutyWords.ts'
import { greetingAt } from './greeting.ts'
import { MyReports } from './MyReports.tsx'
import { SnapButton } from './SnapButton.tsx'
import { TurnCard } from './TurnCard.tsx'
import { type MyTurn, useMyTurns } from './turns.ts'

const Behind = lazy(async () => ({ default: (await import('../core/cases/work/Below.tsx')).Behind }))
const Resident = lazy(async () => ({ default: (await import('./Resident.tsx')).Resident }))
const NewsCard = lazy(async () => ({ default: (await import('../core/cases/news/NewsCard.tsx')).NewsCard }))

const Away = lazy(async () => ({ default: (await import('../party-life/floating/HomeCard.tsx')).HomeCard }))

/** Date range for gatherings and duties. Older missed duties appear only in the console. */
const aheadDays = 60
const backDays = 62

const noticesAsked = 30
/** Maximum number of organisations needing help to show here. The third tab lists them all. */
const mostBehind = 3

export function Home() {
  const t = useT()
  const { me, post } = useSession()
  const office = may(post, 'write:gathering')
  useNews(noticesAsked)
  const desk = post !== null && !office && !may(post, 'attend:gathering')
  return (
    <Page title={t(`mobile.home.greeting.${greetingAt(hourNow())}`, { name: me.name })} aside={<Fresh />}>
      <PostLine />
      {me.member === null && (desk || post === null) && <DeskTurns />}
      {me.member === null && post === null && <SnapButton />}
      <MyReports officeId={may(post, 'handle:case') ? post?.organisationId : undefined} />
      {me.member === null && post === null && (
        <Suspense fallback={null}>
          <Resident />
        </Suspense>
      )}
      {desk && may(post, 'read:duty') && (
        <Suspense fallback={null}>
          <Behind organisationId={post.organisationId} most={mostBehind} />
        </Suspense>
      )}
      {desk && workTabOf({ me, post })?.href === '/meetings' && <Desk />}
      {me.member !== null && (
        <Suspense fallback={null}>
          <Away />
        </Suspense>
      )}
      {(office || me.member !== null) && <Tasks />}
      <Suspense fallback={null}>
        <NewsCard />
      </Suspense>
      <Facts />
    </Page>
  )
}

/** Shows and switches the active post. Permissions of several posts are never combined, so the user selects one. */
function PostLine() {
  const t = useT()
  const { me, post, choosePost } = useSession()
  if (post === null) return me.member === null ? null : <p className="post-line">{me.member.organisationName}</p>
  const label = (p: Post) => t('mobile.home.postName', { organisation: p.organisationName, role: t(roles[p.role]) })
  const posts = me.posts.filter((p) => isChosen(p) || p.id === post.id)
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
function Fresh() {
  const t = useT()
  const language = useLanguage()
  const { reached } = useSync()
  const mine = useOperation(listMyGatherings, { query: { limit: 200 } })
  // When offline, `dataUpdatedAt` is the time of the cache read, not the age of the data. The sync status bar shows the real age.
  if (mine.dataUpdatedAt === 0 || !reached) return null
  const time = showTime(new Date(mine.dataUpdatedAt).toISOString(), language)
  return (
    <span className={mine.isError ? 'fresh stale' : 'fresh'}>
      <i aria-hidden="true">{mine.isError ? '○' : '●'}</i> {t(mine.isError ? 'mobile.home.stale' : 'mobile.home.fresh', { time })}
    </span>
  )
}

/** `may` lists the allowed steps. It is present only for gatherings of the branch that the user manages. */
type Listed = GatheringRow & { may?: readonly GatheringStep[] }

interface Row {
  row: Listed
  my: MyGathering['my']
  act: Act | undefined
}

/** Returns a function that builds the read-aloud text for the "urgent" and "next" sections. */
function useSpoken(): (of: {
  pressing: readonly Row[]
  turns: readonly MyTurn[]
  duties: readonly Duty[]
  coming: readonly Row[]
  gatherings: readonly GatheringRow[]
}) => string {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const aloud = ({ row, act }: Row) =>
    [act === undefined ? '' : t(`mobile.act.${act.name}`), row.title, showMoment(row.plannedStart, language), row.place]
      .filter((part) => part !== '')
      .join(t('mobile.home.pause'))
  return ({ pressing, turns, duties, coming, gatherings }) => {
    const owed = duties.map((duty) => {
      const { title, by, how } = dutyWords(duty, wayOf(duty, gatherings, today()), { t, say: localize, language })
      return [title, by, how].join(t('mobile.home.pause'))
    })
    const asked = turns.map(({ title, note }) => [title, note].join(t('mobile.home.pause')))
    const urgently = [...pressing.map(aloud), ...asked, ...owed]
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
  const elder = useLargeText()
  const { me, post } = useSession()
  const office = may(post, 'write:gathering')
  const organisationId = post?.organisationId ?? ''
  const now = today()
  const [all, setAll] = useState(false)
  const mine = useOperation(listMyGatherings, { query: { limit: 200 } }, { enabled: me.member !== null })
  const branch = useOperation(
    listGatherings,
    { params: { organisationId }, query: { reach: 'own', from: addDays(now, -backDays), until: addDays(now, aheadDays), limit: 200 } },
    { enabled: office },
  )
  const duties = useOperation(
    listDuties,
    { params: { organisationId }, query: { from: addDays(now, -backDays), until: addDays(now, aheadDays), limit: 200 } },
    { enabled: office },
  )
  const gatherings = branch.data?.items ?? []
  const rows = concerning(mine.data?.items ?? [], gatherings, now).map(({ row, my }): Row => {
    const act = office && row.organisationId === organisationId ? officeAct(row) : memberAct(row, my)
    return { row, my, act }
  })
  const pressing = rows.filter(({ act }) => act?.now === true)
  const turns = useMyTurns()
  const first = elder && !all ? pressing.slice(0, 1) : pressing
  const asked = elder && !all ? turns.slice(0, 1 - first.length) : turns
  const coming = rows.filter((row) => !pressing.includes(row)).slice(0, elder ? 1 : 4)
  const open = urgent(duties.data?.items ?? [], gatherings, now)
  const shown = all ? open : open.slice(0, elder ? 1 - first.length - asked.length : Math.max(1, 3 - pressing.length - turns.length))
  const hidden = pressing.length + turns.length + open.length - first.length - asked.length - shown.length
  const failed = [duties, office ? branch : mine].find(({ data, error }) => data === undefined && error)
  const loading = (office && duties.data === undefined) || (office ? branch : mine).isLoading
  const spoken = useSpoken()
  const card = ({ row, my, act }: Row) => (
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
      {elder && !loading && !failed && <ReadAloud text={spoken({ pressing: first, turns: asked, duties: shown, coming, gatherings })} />}
      <section aria-labelledby="urgent">
        <h2 id="urgent">{t('mobile.home.urgent')}</h2>
        {failed?.error ? <Failed problem={failed.error} retry={() => void failed.refetch()} /> : loading && <Loading />}
        {first.map(card)}
        {asked.map((turn) => (
          <TurnCard key={turn.key} turn={turn} />
        ))}
        {shown.map((duty) => (
          <DutyCard key={`${duty.ruleId} ${duty.period}`} duty={duty} gatherings={gatherings} />
        ))}
        {!loading && !failed && pressing.length + turns.length + open.length === 0 && (
          <p className="nothing">{t(office ? 'mobile.home.nothingDue' : 'mobile.home.nothingForMe')}</p>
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
          {coming.length === 0 && <p className="nothing">{t(office ? 'mobile.home.nothingPlanned' : 'mobile.home.nothingNext')}</p>}
          {coming.map(card)}
        </section>
      )}
    </>
  )
}

/** Returns the unfinished gatherings that the user attends or manages, earliest first. */
function concerning(mine: readonly MyGathering[], branch: readonly Listed[], now: string): Omit<Row, 'act'>[] {
  const own = new Map(mine.map((row) => [row.id, row.my]))
  const recent = mine.filter((row) => dayOf(new Date(row.plannedStart)) >= addDays(now, -backDays))
  const rows = new Map<string, Listed>([...recent, ...branch].map((row) => [row.id, row]))
  return [...rows.values()]
    .filter((row) => !isOver(row.state))
    .sort((a, b) => a.plannedStart.localeCompare(b.plannedStart))
    .map((row) => ({ row, my: own.get(row.id) ?? null }))
}

/** The main action for a gathering. `now` marks it as urgent. */
interface Act {
  name: 'roll' | 'lookConfirm' | 'look' | 'notify' | 'start' | 'signIn' | 'leave'
  href: string
  now: boolean
}

function officeAct(row: Listed): Act | undefined {
  const path = pathOf(row)
  if (row.state === 'IN_PROGRESS') return { name: 'roll', href: `${path}/roll`, now: true }
  if (row.state === 'DRAFT_MINUTES') {
    return row.may?.includes('confirm') === true ? { name: 'lookConfirm', href: path, now: true } : { name: 'look', href: path, now: false }
  }
  if (mayBegin(row.plannedStart)) return { name: 'start', href: path, now: true }
  const due = dayOf(new Date(row.plannedStart)) <= today()
  return row.state === 'PLANNED' ? { name: 'notify', href: path, now: due } : undefined
}

function memberAct(row: GatheringRow, my: MyGathering['my']): Act | undefined {
  if (my === null || isPresent(my.state) || my.state === 'LEAVE') return undefined
  if (row.state === 'IN_PROGRESS') return { name: 'signIn', href: `${pathOf(row)}/sign-in`, now: true }
  // Members with a long-term exemption do not need to request leave.
  return isPossible('leave', row.state) && my.state !== 'EXCUSED_LONG_TERM'
    ? { name: 'leave', href: `${pathOf(row)}/leave`, now: false }
    : undefined
}

/** Pending tasks of a user who belongs to no branch. */
function DeskTurns() {
  const t = useT()
  const turns = useMyTurns()
  if (turns.length === 0) return null
  return (
    <section aria-labelledby="urgent">
      <h2 id="urgent">{t('mobile.home.urgent')}</h2>
      {turns.map((turn) => (
        <TurnCard key={turn.key} turn={turn} />
      ))}
    </section>
  )
}

/** Points users with an office post to the console, where their work is. */
function Desk() {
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
function Facts() {
  const t = useT()
  const { me, post } = useSession()
  const mine = useOperation(listMyGatherings, { query: { limit: 200 } })
  const notices = useOperation(listNotifications, { query: { limit: noticesAsked } })
  const office = may(post, 'write:gathering')
  const ring = useOperation(listToRing, { params: { organisationId: post?.organisationId ?? '' } }, { enabled: office })
  const toRing = new Set(ring.data?.items.flatMap(({ people }) => people.map(({ memberId }) => memberId))).size
  const year = thisYear()
  const held = mine.data === undefined ? [] : heldOf(mine.data).filter((row) => row.asked && row.heldOn.startsWith(year))
  return (
    <section aria-labelledby="mine">
      <h2 id="mine">{t('mobile.home.mine')}</h2>
      <ul className="rows card">
        {me.member !== null && mine.data !== undefined && (
          <li>
            <Link href="/me/attendance">
              <span>{t('mobile.home.attendance')}</span>
              <b>{t('mobile.home.attended', { present: presentAt(held), expected: held.length })}</b>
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
        {office && toRing > 0 && (
          <li>
            <Link href="/notices/ring">
              <span>{t('mobile.ring.row')}</span>
              <b>{t('mobile.ring.people', { count: toRing })}</b>
              <Icon name="forward" />
            </Link>
          </li>
        )}
      </ul>
    </section>
  )
}
