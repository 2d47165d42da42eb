/** The phone: its pages by address, inside the session. Home comes with the first visit, the others when they are opened. */
import { type ComponentType, lazy, Suspense, useEffect } from 'react'
import { Route, Switch } from 'wouter'
import { isOffice } from '#contract/roles'
import { DemoBanner } from '../shared/DemoBanner.tsx'
import { isKiosk, loadLocal } from '../shared/device.ts'
import { LocalRules } from '../shared/localRules.ts'
import { InPostAt, type Post, SessionGate, useSession } from '../shared/session.tsx'
import { Loading } from '../shared/states.tsx'
import { Home } from './home/Home.tsx'
import { MyReports } from './home/MyReports.tsx'
import type { GatheringPath } from './party-life/meetings/meeting/gathering.ts'
import { Missing } from './ui/Missing.tsx'
import { SyncStatusBar } from './portal/sync/SyncStatusBar.tsx'
import './mobile.css'

// Pages of one area come in one file when the first of them is opened: where the signal is weak, each file more is a wait.
const services = () => import('./pages/services.ts')
const meetings = () => import('./pages/meetings.ts')
const me = () => import('./pages/me.ts')
const study = () => import('./pages/study.ts')
const carry = () => import('./pages/carry.ts')
const reports = () => import('./pages/reports.ts')

const Snap = lazy(async () => ({ default: (await reports()).Snap }))
const Near = lazy(async () => ({ default: (await reports()).Near }))
const OnTheRoad = lazy(async () => ({ default: (await reports()).OnTheRoad }))

const Agencies = lazy(async () => ({ default: (await services()).Agencies }))
const Apply = lazy(async () => ({ default: (await services()).Apply }))
const Book = lazy(async () => ({ default: (await services()).Book }))
const CasePage = lazy(async () => ({ default: (await services()).CasePage }))
const Exhibit = lazy(async () => ({ default: (await services()).Exhibit }))
const Follow = lazy(async () => ({ default: (await services()).Follow }))
const Guide = lazy(async () => ({ default: (await services()).Guide }))
const Hall = lazy(async () => ({ default: (await services()).Hall }))
const Halls = lazy(async () => ({ default: (await services()).Halls }))
const ItemGuide = lazy(async () => ({ default: (await services()).ItemGuide }))
const Items = lazy(async () => ({ default: (await services()).Items }))
const News = lazy(async () => ({ default: (await services()).News }))
const NewsPage = lazy(async () => ({ default: (await services()).NewsPage }))
const OrganisationCases = lazy(async () => ({ default: (await services()).OrganisationCases }))
const Services = lazy(async () => ({ default: (await services()).Services }))
const Station = lazy(async () => ({ default: (await services()).Station }))

const Arrange = lazy(async () => ({ default: (await meetings()).Arrange }))
const Code = lazy(async () => ({ default: (await meetings()).Code }))
const EditPlan = lazy(async () => ({ default: (await meetings()).EditPlan }))
const Exemptions = lazy(async () => ({ default: (await meetings()).Exemptions }))
const KitPage = lazy(async () => ({ default: (await meetings()).KitPage }))
const Leave = lazy(async () => ({ default: (await meetings()).Leave }))
const Meeting = lazy(async () => ({ default: (await meetings()).Meeting }))
const Meetings = lazy(async () => ({ default: (await meetings()).Meetings }))
const Patrol = lazy(async () => ({ default: (await meetings()).Patrol }))
const Plan = lazy(async () => ({ default: (await meetings()).Plan }))
const Record = lazy(async () => ({ default: (await meetings()).Record }))
const RollCall = lazy(async () => ({ default: (await meetings()).RollCall }))
const SeriesPage = lazy(async () => ({ default: (await meetings()).SeriesPage }))
const SignIn = lazy(async () => ({ default: (await meetings()).SignIn }))
const Year = lazy(async () => ({ default: (await meetings()).Year }))

const Agreements = lazy(async () => ({ default: (await me()).Agreements }))
const Attendance = lazy(async () => ({ default: (await me()).Attendance }))
const Below = lazy(async () => ({ default: (await me()).Below }))
const Calendar = lazy(async () => ({ default: (await me()).Calendar }))
const Conflicts = lazy(async () => ({ default: (await me()).Conflicts }))
const Desk = lazy(async () => ({ default: (await me()).Desk }))
const Devices = lazy(async () => ({ default: (await me()).Devices }))
const GroupsPage = lazy(async () => ({ default: (await me()).GroupsPage }))
const LookedAt = lazy(async () => ({ default: (await me()).LookedAt }))
const Me = lazy(async () => ({ default: (await me()).Me }))
const Members = lazy(async () => ({ default: (await me()).Members }))
const MyGroup = lazy(async () => ({ default: (await me()).MyGroup }))
const MyRecord = lazy(async () => ({ default: (await me()).MyRecord }))
const NewPhone = lazy(async () => ({ default: (await me()).NewPhone }))
const Notices = lazy(async () => ({ default: (await me()).Notices }))
const Outbox = lazy(async () => ({ default: (await me()).Outbox }))
const Password = lazy(async () => ({ default: (await me()).Password }))
const Reminders = lazy(async () => ({ default: (await me()).Reminders }))
const Ring = lazy(async () => ({ default: (await me()).Ring }))
const Roster = lazy(async () => ({ default: (await me()).Roster }))

const Ledger = lazy(async () => ({ default: (await study()).Ledger }))
const PackPage = lazy(async () => ({ default: (await study()).PackPage }))
const Questions = lazy(async () => ({ default: (await study()).Questions }))
const Study = lazy(async () => ({ default: (await study()).Study }))

const CarryOthers = lazy(async () => ({ default: (await carry()).CarryOthers }))
const CarryOut = lazy(async () => ({ default: (await carry()).CarryOut }))
const Door = lazy(async () => ({ default: (await carry()).Door }))
const Pass = lazy(async () => ({ default: (await carry()).Pass }))
const ShortLink = lazy(async () => ({ default: (await import('./ShortLink.tsx')).ShortLink }))
const Rate = lazy(async () => ({ default: (await import('./public-services/ratings/Rate.tsx')).RateByLink }))
const Reviews = lazy(async () => ({ default: (await import('./party-life/reviews/Reviews.tsx')).Reviews }))
const Appraisal = lazy(async () => ({ default: (await import('./appraisal/assessments/appraisal/Appraisal.tsx')).Appraisal }))
const Assessed = lazy(async () => ({ default: (await import('./appraisal/assessments/assessed/Assessed.tsx')).Assessed }))
const Assessing = lazy(async () => ({ default: (await import('./appraisal/assessments/assessing/Assessing.tsx')).Assessing }))
const Talent = lazy(async () => ({ default: (await import('./public-services/talents/Talent.tsx')).Talent }))
const Dues = lazy(async () => ({ default: (await import('./membership/dues/Dues.tsx')).Dues }))
const Admissions = lazy(async () => ({ default: (await import('./membership/admission/Admissions.tsx')).Admissions }))
const Sessions = lazy(async () => ({ default: (await import('./appraisal/assessments/sessions/Sessions.tsx')).Sessions }))
const Proposals = lazy(async () => ({ default: (await import('./membership/transfers/Proposals.tsx')).Proposals }))
const Floating = lazy(async () => ({ default: (await import('./party-life/floating/Floating.tsx')).Floating }))
const rooms = () => import('./core/rooms/RoomPages.tsx')
const RoomPage = lazy(async () => ({ default: (await rooms()).RoomPage }))
const ByVideo = lazy(async () => ({ default: (await rooms()).GatheringByVideo }))
const Invited = lazy(async () => ({ default: (await rooms()).Invited }))
const Calls = lazy(async () => {
  await firstPageShown()
  return { default: (await import('./core/rooms/Calls.tsx')).Calls }
})
const Prepared = lazy(async () => {
  await firstPageShown()
  return { default: (await import('./portal/sync/carry/Prepared.tsx')).Prepared }
})
const HandIn = lazy(async () => {
  await firstPageShown()
  return { default: (await import('./party-life/reviews/HandIn.tsx')).HandIn }
})
const TrustAhead = lazy(async () => {
  await firstPageShown()
  // Nobody waits for it: it leaves a weak network to what is being looked at.
  await new Promise((resolve) => setTimeout(resolve, laterMilliseconds))
  return { default: (await import('./party-life/floating/pass/TrustAhead.tsx')).TrustAhead }
})

const laterMilliseconds = 15_000

/** Only who has an office is called, so two million phones of members hold no line open. */
const CallsOfOffices = () => useSession().me.posts.some(({ role }) => isOffice(role)) && <Calls />

/** What no page waits for. Each begins when it is there, whichever the others wait for. */
const behind = isKiosk ? [] : Object.entries({ Prepared, HandIn, TrustAhead, CallsOfOffices })

/** Waits until the browser has nothing more urgent to do; one that does not say so (Safari) is given half a second. */
function firstPageShown(): Promise<void> {
  return new Promise((resolve) => {
    if ('requestIdleCallback' in window) requestIdleCallback(() => resolve(), { timeout: 3000 })
    else setTimeout(resolve, 500)
  })
}

/** Pages of one gathering; opened anew for another one, so that nothing typed is carried over. */
const gatheringPages: Record<string, ComponentType<GatheringPath>> = {
  '': Meeting,
  '/edit': EditPlan,
  '/roll': RollCall,
  '/code': Code,
  '/record': Record,
  '/sign-in': SignIn,
  '/leave': Leave,
  '/patrol': Patrol,
  '/door': Door,
  '/video': ByVideo,
}

/** A phone begins with the post that has work to do on it. */
const hasWork = (post: Post) => post.role === 'BRANCH_SECRETARY' || post.role === 'RECORDER' || post.role === 'GROUP_LEADER'

export function Mobile() {
  // What waits on this phone is sent whichever page is open.
  useEffect(() => void (loadLocal('reports') !== null && reports().catch(() => {})), [])
  return (
    <Suspense fallback={<Loading />}>
      <Switch>
        {/* Whoever asks where to go, reads what is open to all, or holds a receipt, need not say who they are. */}
        <Route path="/agencies" component={Agencies} />
        <Route path="/follow" component={Follow} />
        <Route path="/items" component={Items} />
        <Route path={/^\/services\/(?<code>(?:service|life)\.[^/]+)$/}>
          {({ code = '' }: { code?: string }) => <ItemGuide key={code} code={code} />}
        </Route>
        <Route path="/snap/:id?">{({ id }: { id?: string }) => <Snap key={id} id={id} />}</Route>
        <Route path="/rate/:id">{({ id = '' }: { id?: string }) => <Rate caseId={id} />}</Route>
        <Route path="/c" component={ShortLink} />
        <Route path="/invited/:id">{({ id = '' }: { id?: string }) => <Invited key={id} invitationId={id} />}</Route>
        <Route path="/nearby">
          <Near back="/" />
        </Route>
        <Route path="/news" component={News} />
        <Route path="/news/:id">{({ id = '' }: { id?: string }) => <NewsPage key={id} id={id} />}</Route>
        <Route path="/halls" component={Halls} />
        <Route path="/halls/:id">{({ id = '' }: { id?: string }) => <Hall key={id} id={id} />}</Route>
        <Route path="/exhibits/:id">{({ id = '' }: { id?: string }) => <Exhibit key={id} id={id} />}</Route>
        <Route path="/stations/:id">{({ id = '' }: { id?: string }) => <Station key={id} id={id} />}</Route>
        <Route component={Inside} />
      </Switch>
    </Suspense>
  )
}

function Inside() {
  return (
    <SessionGate face="mobile" prefers={hasWork} outside={<MyReports />}>
      <DemoBanner />
      <LocalRules />
      {!isKiosk && <SyncStatusBar />}
      <Suspense fallback={<Loading />}>
        <Switch>
          <Route path="/" component={Home} />
          <Route path="/meetings" component={Meetings} />
          <Route path="/meetings/plan" component={Plan} />
          <Route path="/meetings/exemptions" component={Exemptions} />
          {Object.entries(gatheringPages).map(([suffix, Shown]) => (
            <Route key={suffix} path={`/meetings/:organisationId/:gatheringId${suffix}`}>
              {({ organisationId = '', gatheringId = '' }: { organisationId?: string; gatheringId?: string }) => (
                <InPostAt organisationId={organisationId}>
                  <LocalRules />
                  <Shown key={gatheringId} organisationId={organisationId} gatheringId={gatheringId} />
                </InPostAt>
              )}
            </Route>
          ))}
          <Route path="/services" component={Services} />
          <Route path="/services/:code">{({ code = '' }: { code?: string }) => <Guide code={code} />}</Route>
          <Route path="/services/:code/apply">{({ code = '' }: { code?: string }) => <Apply key={code} code={code} />}</Route>
          <Route path="/cases/:caseId">{({ caseId = '' }: { caseId?: string }) => <CasePage key={caseId} caseId={caseId} />}</Route>
          <Route path="/organisation/cases/:procedure?">
            {({ procedure }: { procedure?: string }) => <OrganisationCases key={procedure} procedure={procedure} back="/" />}
          </Route>
          <Route path="/stations/:id/book">{({ id = '' }: { id?: string }) => <Book key={id} id={id} />}</Route>
          <Route path="/year" component={Year} />
          <Route path="/year/arrange" component={Arrange} />
          <Route path="/year/series" component={SeriesPage} />
          <Route path="/year/kits/:kitId">{({ kitId = '' }: { kitId?: string }) => <KitPage kitId={kitId} />}</Route>
          <Route path="/members" component={Members} />
          <Route path="/admissions/*?" component={Admissions} />
          <Route path="/groups" component={GroupsPage} />
          <Route path="/notices" component={Notices} />
          <Route path="/notices/ring" component={Ring} />
          <Route path="/study" component={Study} />
          <Route path="/study/ledger" component={Ledger} />
          <Route path="/study/questions" component={Questions} />
          <Route path="/study/:packId">{({ packId }) => <PackPage key={packId} packId={packId} />}</Route>
          <Route path="/carry" component={CarryOut} />
          <Route path="/carry/others" component={CarryOthers} />
          <Route path="/floating/*?" component={Floating} />
          <Route path="/assessed/:sessionId?" component={Assessed} />
          <Route path="/assessing" component={Assessing} />
          <Route path="/dues/*?" component={Dues} />
          <Route path="/talent/:service?">{({ service }: { service?: string }) => <Talent key={service} service={service} />}</Route>
          <Route path="/transfers" component={Proposals} />
          <Route path="/sessions">
            <Sessions />
          </Route>
          <Route path="/sessions/:sessionId">{({ sessionId }) => <Sessions key={sessionId} sessionId={sessionId} />}</Route>
          <Route path="/pass" component={Pass} />
          <Route path="/near">
            <Near />
          </Route>
          <Route path="/reports/:id?">{({ id }: { id?: string }) => <OnTheRoad key={id} caseId={id} />}</Route>
          <Route path="/rooms/:id">{({ id = '' }: { id?: string }) => <RoomPage roomId={id} />}</Route>
          <Route path="/desk" component={Desk} />
          <Route path="/roster" component={Roster} />
          <Route path="/below" component={Below} />
          <Route path="/me" component={Me} />
          <Route path="/me/attendance" component={Attendance} />
          <Route path="/me/admission" component={Admissions} />
          <Route path="/me/record" component={MyRecord} />
          <Route path="/me/looked-at" component={LookedAt} />
          <Route path="/me/devices" component={Devices} />
          <Route path="/me/phone" component={NewPhone} />
          <Route path="/me/password" component={Password} />
          <Route path="/me/calendar" component={Calendar} />
          <Route path="/me/reminders" component={Reminders} />
          <Route path="/me/:group">{({ group = '' }: { group?: string }) => <MyGroup name={group} />}</Route>
          <Route path="/agreements" component={Agreements} />
          <Route path="/sync" component={Outbox} />
          <Route path="/conflicts/:organisationId">
            {({ organisationId = '' }: { organisationId?: string }) => <Conflicts organisationId={organisationId} />}
          </Route>
          <Route path="/appraisal/:organisationId/:year">
            {({ organisationId = '', year = '' }: { organisationId?: string; year?: string }) => (
              <Appraisal organisationId={organisationId} year={year} />
            )}
          </Route>
          <Route path="/reviews/*?" component={Reviews} />
          <Route component={Missing} />
        </Switch>
      </Suspense>
      {behind.map(([name, Part]) => (
        <Suspense key={name} fallback={null}>
          <Part />
        </Suspense>
      ))}
    </SessionGate>
  )
}
