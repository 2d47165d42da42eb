/** Floating members (流动党员): our members who are away, and guests from other branches. Each section is loaded lazily. */
import { lazy, Suspense } from 'react'
import { useRoute } from 'wouter'
import { useT } from '../../../shared/i18n.ts'
import { Empty, Loading } from '../../../shared/states.tsx'
import { pathTo } from '../../ui/urls.ts'
import { TabLinks } from '../../ui/TabLinks.tsx'
import { pageTitle } from '../../ui/navigation.ts'
import { usePermission } from '../../ui/permissions.ts'
import { NotFoundPage } from '../../ui/NotFoundPage.tsx'
import type { Organisation } from '../../directory/organisations/organisation/organisation.ts'
import { sectionPermissions, pathToSection, type Section, sections } from './sections.ts'
import './floating.css'

type SectionComponent = React.ComponentType<{ organisation: Organisation }>

const sectionComponents: Record<Section, SectionComponent> = {
  list: lazy(async () => ({ default: (await import('./Registrations.tsx')).Registrations })),
  arrive: lazy(async () => ({ default: (await import('./Arrivals.tsx')).Arrivals })),
  outside: lazy(async () => ({ default: (await import('./OutsideGuests.tsx')).OutsideGuests })),
  participations: lazy(async () => ({ default: (await import('./Participations.tsx')).Participations })),
  door: lazy(async () => ({ default: (await import('./DoorChecks.tsx')).DoorChecks })),
  flows: lazy(async () => ({ default: (await import('./Flows.tsx')).Flows })),
  home: lazy(async () => ({ default: (await import('./Homecoming.tsx')).Homecoming })),
  where: lazy(async () => ({ default: (await import('./HostPlacePage.tsx')).HostPlacePage })),
  keys: lazy(async () => ({ default: (await import('./IssuerKeys.tsx')).IssuerKeys })),
}
const Ledger = lazy(async () => ({ default: (await import('./Ledger.tsx')).Ledger }))

export function FloatingPage({ organisation }: { organisation: Organisation }) {
  const t = useT()
  const may = usePermission()
  const [, inside] = useRoute('/o/:id/floating/*?')
  const [inLedger, ofLedger] = useRoute('/o/:id/floating/ledger/:registrationId')
  if (!may('read:floating')) return <Empty text={t('console.floating.notForPost')} />
  const requested = inside?.['*'] || 'list'
  const permitted = sections.filter((each) => sectionPermissions[each]?.some((permission) => may(permission)) ?? true)
  const section = permitted.find((each) => each === requested)
  const CurrentSection = section === undefined ? undefined : sectionComponents[section]
  return (
    <div className="floating">
      <h2 className="unseen">{t(pageTitle('floating'))}</h2>
      <TabLinks
        isBar
        label={t('console.floating.parts')}
        links={permitted.map((each) => ({
          key: each,
          href: pathToSection(organisation.id, each),
          name: t(`console.floating.section.${each}`),
          current: each === (inLedger ? 'list' : section),
        }))}
      />
      <Suspense fallback={<Loading />}>
        {inLedger ? (
          <Ledger key={ofLedger.registrationId} organisation={organisation} registrationId={ofLedger.registrationId} />
        ) : CurrentSection === undefined ? (
          <NotFoundPage home={pathTo(organisation.id, 'floating')} />
        ) : (
          <CurrentSection organisation={organisation} />
        )}
      </Suspense>
    </div>
  )
}
