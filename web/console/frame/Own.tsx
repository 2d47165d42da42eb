/** The pages that belong to no organisation: what waits for me, the work of an office, posts and audit, my account. Each is read when it is opened. */
import { type ComponentType, lazy, Suspense } from 'react'
import { useT } from '../../shared/i18n.ts'
import { useSession } from '../../shared/session.tsx'
import { Loading } from '../../shared/states.tsx'
import { TodayPage } from '../today/TodayPage.tsx'
import { areaOf, type Page } from '../ui/areas.ts'
import { Tabs } from '../ui/Tabs.tsx'

export const shown: Partial<Record<Page, ComponentType>> = {
  today: TodayPage,
  cases: lazy(async () => ({ default: (await import('../core/cases/CasesPage.tsx')).CasesPage })),
  counter: lazy(async () => ({ default: (await import('../core/cases/counter/CounterPage.tsx')).CounterPage })),
  moving: lazy(async () => ({ default: (await import('../core/cases/Work.tsx')).Moving })),
  elections: lazy(async () => ({ default: (await import('../core/cases/Work.tsx')).Elections })),
  standing: lazy(async () => ({ default: (await import('../core/cases/Work.tsx')).Standing })),
  making: lazy(async () => ({ default: (await import('../core/cases/Work.tsx')).Making })),
  governing: lazy(async () => ({ default: (await import('../core/cases/Work.tsx')).Governing })),
  reports: lazy(async () => ({ default: (await import('../public-services/reports/ReportsPage.tsx')).ReportsPage })),
  talent: lazy(async () => ({ default: (await import('../core/cases/Work.tsx')).Talent })),
  figures: lazy(async () => ({ default: (await import('../core/cases/Work.tsx')).Figures })),
  scheme: lazy(async () => ({ default: (await import('../appraisal/assessments/scheme/SchemePage.tsx')).SchemePage })),
  assessed: lazy(async () => ({ default: (await import('../appraisal/assessments/Assessed.tsx')).Assessed })),
  news: lazy(async () => ({ default: (await import('../core/cases/News.tsx')).News })),
  marks: lazy(async () => ({ default: (await import('../appraisal/assessments/ScoresPage.tsx')).ScoresPage })),
  sessions: lazy(async () => ({ default: (await import('../appraisal/assessments/SessionsPage.tsx')).SessionsPage })),
  queue: lazy(async () => ({ default: (await import('../public-services/stations/QueuePage.tsx')).QueuePage })),
  round: lazy(async () => ({ default: (await import('../public-services/services/round/RoundPage.tsx')).RoundPage })),
  catalogue: lazy(async () => ({ default: (await import('../public-services/services/catalogue/CataloguePage.tsx')).CataloguePage })),
  past: lazy(async () => ({ default: (await import('../public-services/services/past/PastPage.tsx')).PastPage })),
  agency: lazy(async () => ({ default: (await import('../directory/agencies/AgencyPage.tsx')).AgencyPage })),
  resources: lazy(async () => ({ default: (await import('../directory/registers/Registers.tsx')).OwnRegisters })),
  roster: lazy(async () => ({ default: (await import('../directory/registers/Registers.tsx')).Roster })),
  offers: lazy(async () => ({ default: (await import('../directory/registers/Registers.tsx')).Offers })),
  map: lazy(async () => ({ default: (await import('../directory/maps/MapPage.tsx')).MapPage })),
  partners: lazy(async () => ({ default: (await import('../public-services/partners/PartnersPage.tsx')).PartnersPage })),
  ratings: lazy(async () => ({ default: (await import('../public-services/ratings/RatingsPage.tsx')).RatingsPage })),
  results: lazy(async () => ({ default: (await import('../appraisal/assessments/ResultsPage.tsx')).ResultsPage })),
  appraisal: lazy(async () => ({ default: (await import('../appraisal/assessments/AppraisalPage.tsx')).AppraisalPage })),
  panels: lazy(async () => ({ default: (await import('../appraisal/assessments/panels/PanelsPage.tsx')).PanelsPage })),
  schedule: lazy(async () => ({ default: (await import('../appraisal/assessments/panels/SchedulePage.tsx')).SchedulePage })),
  desk: lazy(async () => ({ default: (await import('../appraisal/assessments/panels/DeskPage.tsx')).DeskPage })),
  assessing: lazy(async () => ({ default: (await import('../appraisal/assessments/panels/DeskPage.tsx')).DiaryPage })),
  places: lazy(async () => ({ default: (await import('../portal/identity/posts/AtPlace.tsx')).AtPlace })),
  people: lazy(async () => ({ default: (await import('../portal/identity/posts/OfPerson.tsx')).OfPerson })),
  exchange: lazy(async () => ({ default: (await import('../core/exchange/ExchangePage.tsx')).ExchangePage })),
  entries: lazy(async () => ({ default: (await import('../portal/identity/audit/Entries.tsx')).Entries })),
  witness: lazy(async () => ({ default: (await import('../portal/identity/audit/WitnessPart.tsx')).WitnessPart })),
  setup: lazy(async () => ({ default: (await import('../administration/setup/SetupPage.tsx')).SetupPage })),
  imports: lazy(async () => ({ default: (await import('../administration/imports/ImportsPage.tsx')).ImportsPage })),
  postBatches: lazy(async () => ({ default: (await import('../portal/identity/postBatches/PostBatchesPage.tsx')).PostBatchesPage })),
  directory: lazy(async () => ({ default: (await import('../directory/agencies/manage/DirectoryPage.tsx')).DirectoryPage })),
  items: lazy(async () => ({ default: (await import('../public-services/services/catalogue/ItemsPage.tsx')).ItemsPage })),
  sms: lazy(async () => ({ default: (await import('../administration/sms/SmsPage.tsx')).SmsPage })),
  activation: lazy(async () => ({ default: (await import('../administration/activation/ActivationPage.tsx')).ActivationPage })),
  holidays: lazy(async () => ({ default: (await import('../directory/holidays/HolidaysPage.tsx')).HolidaysPage })),
  inbox: lazy(async () => ({ default: (await import('../portal/identity/account/Inbox.tsx')).Inbox })),
  agreements: lazy(async () => ({ default: (await import('../portal/identity/account/Agreements.tsx')).Agreements })),
  looked: lazy(async () => ({ default: (await import('../portal/identity/account/Looked.tsx')).Looked })),
  devices: lazy(async () => ({ default: (await import('../portal/identity/account/Devices.tsx')).Devices })),
  carry: lazy(async () => ({ default: (await import('../portal/sync/CarryPage.tsx')).CarryPage })),
  password: lazy(async () => ({ default: (await import('../portal/identity/account/Password.tsx')).Password })),
}

export function Own({ page }: { page: Page }) {
  const t = useT()
  const { me, post } = useSession()
  const Shown = shown[page]
  const mine = areaOf(page) === 'me'
  return (
    <div className="selected">
      <header className="selected-head">
        <h1>{page === 'today' ? t('console.page.today') : mine || post === null ? me.name : post.organisationName}</h1>
        <Tabs organisationId={post?.organisationId ?? ''} />
      </header>
      <Suspense fallback={<Loading />}>
        {Shown &&
          (mine ? (
            <div className="page reading">
              <Shown />
            </div>
          ) : (
            <Shown key={post?.id} />
          ))}
      </Suspense>
    </div>
  )
}
