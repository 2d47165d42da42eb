/** The home pages. Each has a lead card, the icon grid and the to-do list. Empty blocks are hidden. */
import { lazy, Suspense, type ReactElement, type ReactNode, useEffect } from 'react'
import { Link } from 'wouter'
import { listToRing } from '#contract/party-life/duties'
import { listNotifications } from '#contract/portal/notifications'
import { setLargeText, useLargeText } from '../../shared/appearance.ts'
import { useBranding } from '../../shared/branding.tsx'
import { dayOf } from '../../shared/dates.ts'
import { isKiosk } from '../../shared/device.ts'
import { useT } from '../../shared/i18n.ts'
import { LanguageSwitch } from '../../shared/LanguageSwitch.tsx'
import { useOperation } from '../../shared/query.ts'
import { useSession } from '../../shared/session.tsx'
import { useRefetchOnNotification } from '../../shared/useRefetchOnNotification.ts'
import { postHasPermission } from '../party-life/meetings/meeting/gathering.ts'
import { GatheringCard } from '../party-life/meetings/GatheringCard.tsx'
import { hourNow, today } from '../ui/days.ts'
import { findWorkPage, hasBranch } from '../ui/tabSets.ts'
import { TileIcon } from '../ui/TileIcon.tsx'
import { Icon } from '../ui/Icon.tsx'
import { LinkList } from '../ui/LinkList.tsx'
import { QueryBoundary } from '../ui/QueryBoundary.tsx'
import { Section } from '../ui/Section.tsx'
import { BranchProgress } from './BranchProgress.tsx'
import { HomeLayout } from './HomeLayout.tsx'
import { MyReports } from './MyReports.tsx'
import { NextMeeting } from './NextMeeting.tsx'
import { SnapCard } from './SnapCard.tsx'
import { TodoSummary } from './TodoSummary.tsx'
import { Shortcuts } from './Shortcuts.tsx'
import { greetingAt } from './greeting.ts'
import { useAgenda } from './useAgenda.ts'
import { lazyExtra } from '../../shared/lazyPage.ts'

const OrganisationsToHelp = lazyExtra(async () => (await import('../core/cases/work/SubordinatesPage.tsx')).OrganisationsToHelp)
const Resident = lazy(async () => ({ default: (await import('./Resident.tsx')).Resident }))
const FloatingHomeCard = lazyExtra(async () => (await import('../party-life/floating/HomeCard.tsx')).HomeCard)

const noticeLimit = 30

/** A visitor who opens the bare address in a wide window gets the front page. Its own link to the app has a referrer. */
const opensFrontPage =
  location.href === `${location.origin}/` &&
  !document.referrer.startsWith(location.origin) &&
  !isKiosk &&
  navigator.onLine &&
  matchMedia('(display-mode: browser)').matches &&
  // A zoomed laptop is as narrow as a tablet, but has a mouse.
  matchMedia('(min-width: 1024px), (min-width: 800px) and (pointer: fine)').matches

export function VisitorHome(): ReactElement {
  const t = useT()
  const isLargeText = useLargeText()
  const { isDemo } = useBranding()
  useEffect(() => void (opensFrontPage && location.replace('/portal')), [])
  const actions = (
    <div className="buttons">
      <button type="button" className="text" aria-pressed={isLargeText} onClick={() => setLargeText(!isLargeText)}>
        {t(isLargeText ? 'shared.signIn.usualText' : 'shared.signIn.largeText')}
      </button>
      <LanguageSwitch className="text" isShort />
      <Link href="/sign-in" className="button small">
        {t('homePage.signIn')}
      </Link>
    </div>
  )
  return (
    <HomeLayout title={t('shared.name')} aside={actions}>
      {isDemo && (
        <Link href="/sign-in?tours" className="card tour-invitation">
          <TileIcon icon="flag" />
          <b>
            {t('homePage.tour')}
            <small>{t('homePage.tourHint')}</small>
          </b>
          <Icon name="forward" />
        </Link>
      )}
      <SnapCard />
      <Shortcuts />
    </HomeLayout>
  )
}

export function Home(): ReactElement {
  const t = useT()
  const session = useSession()
  useRefetchOnNotification(noticeLimit)
  const unread = useOperation(listNotifications, { query: { limit: noticeLimit } }).data?.unread ?? 0
  const bell = (
    <Link
      href="/notices"
      className="home-bell"
      aria-label={`${t('mobile.home.notices')} ${t(unread === 0 ? 'mobile.home.noUnread' : 'mobile.home.unread', { count: unread })}`}
    >
      <Icon name="bell" />
      {unread > 0 && <b>{unread}</b>}
    </Link>
  )
  return (
    <HomeLayout title={t(`mobile.home.greeting.${greetingAt(hourNow())}`, { name: session.me.name })} aside={bell}>
      {findWorkPage(session) !== undefined ? <StaffHome /> : hasBranch(session) ? <BranchHome /> : <ResidentHome />}
    </HomeLayout>
  )
}

function ResidentHome(): ReactElement {
  return (
    <>
      <SnapCard />
      <Shortcuts />
      <TodoSummary limit={2} />
      <Suspense>
        <Resident />
      </Suspense>
    </>
  )
}

function StaffHome(): ReactElement {
  const { post } = useSession()
  return (
    <>
      <Shortcuts />
      <TodoSummary limit={3} />
      <UpcomingGatherings />
      <MyReports officeId={postHasPermission(post, 'handle:case') ? post?.organisationId : undefined} />
      <Suspense>
        {post !== null && postHasPermission(post, 'read:duty') && <OrganisationsToHelp organisationId={post.organisationId} most={2} />}
      </Suspense>
    </>
  )
}

/** For members and branch officers. */
function BranchHome(): ReactElement {
  const t = useT()
  const { me, post } = useSession()
  const { rows, pending } = useAgenda()
  const isOfficer = postHasPermission(post, 'write:gathering')
  const next = isOfficer
    ? undefined
    : (rows.find(({ row }) => row.state === 'IN_PROGRESS') ??
      rows.find(({ row }) => row.state !== 'DRAFT_MINUTES' && dayOf(new Date(row.plannedStart)) >= today()))
  const callList = useOperation(listToRing, { params: { organisationId: post?.organisationId ?? '' } }, { enabled: isOfficer })
  const callCount = new Set(callList.data?.items.flatMap(({ people }) => people.map(({ memberId }) => memberId))).size
  return (
    <>
      <Suspense>{me.member !== null && <FloatingHomeCard />}</Suspense>
      {pending ? <QueryBoundary request={pending}>{() => null}</QueryBoundary> : <BranchProgress />}
      {next && <NextMeeting gathering={next} />}
      <Shortcuts />
      <TodoSummary limit={isOfficer ? 3 : 2} leadId={next?.row.id} />
      {callCount > 0 && (
        <LinkList rows={[{ href: '/notices/ring', name: t('mobile.ring.row'), note: t('mobile.ring.people', { count: callCount }) }]} />
      )}
      <UpcomingGatherings leadId={next?.row.id} />
      <MyReports />
    </>
  )
}

/** The gatherings that are neither on the lead card nor on the to-do list. */
function UpcomingGatherings({ leadId }: { leadId?: string | undefined }): ReactNode {
  const t = useT()
  const { post } = useSession()
  const rows = useAgenda()
    .rows.filter(({ row, act }) => row.id !== leadId && act?.now !== true)
    .slice(0, useLargeText() ? 1 : 2)
  if (rows.length === 0) return null
  return (
    <Section title={t('mobile.home.next')} more="/meetings">
      {rows.map(({ row, my, act }) => (
        <GatheringCard
          key={row.id}
          gathering={row}
          my={my}
          named={row.organisationId !== post?.organisationId}
          action={act && { name: t(`mobile.act.${act.name}`), href: act.href, quiet: true }}
        />
      ))}
    </Section>
  )
}
