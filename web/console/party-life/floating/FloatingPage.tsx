/** Floating members (流动党员): our members who are away, and guests from other branches. Each section is loaded lazily. */
import { lazy, Suspense } from 'react'
import { useRoute } from 'wouter'
import { useT } from '../../../shared/i18n.ts'
import { Empty, Loading } from '../../../shared/states.tsx'
import { pathTo } from '../../ui/address.ts'
import { Links } from '../../ui/Links.tsx'
import { pageTitle } from '../../ui/navigation.ts'
import { usePermission } from '../../ui/permissions.ts'
import { Missing } from '../../ui/Missing.tsx'
import type { Organisation } from '../../directory/organisations/organisation/organisation.ts'
import { needs, pathToSection, type Section, sections } from './sections.ts'
import './floating.css'

type Body = React.ComponentType<{ organisation: Organisation }>

const bodies: Record<Section, Body> = {
  list: lazy(async () => ({ default: (await import('./Registrations.tsx')).Registrations })),
  arrive: lazy(async () => ({ default: (await import('./Arrivals.tsx')).Arrivals })),
  participations: lazy(async () => ({ default: (await import('./Participations.tsx')).Participations })),
  door: lazy(async () => ({ default: (await import('./DoorChecks.tsx')).DoorChecks })),
  flows: lazy(async () => ({ default: (await import('./Flows.tsx')).Flows })),
  home: lazy(async () => ({ default: (await import('./Homecoming.tsx')).Homecoming })),
  where: lazy(async () => ({ default: (await import('./Welcome.tsx')).Welcome })),
  keys: lazy(async () => ({ default: (await import('./IssuerKeys.tsx')).IssuerKeys })),
}
const Ledger = lazy(async () => ({ default: (await import('./Ledger.tsx')).Ledger }))

export function FloatingPage({ organisation }: { organisation: Organisation }) {
  const t = useT()
  const may = usePermission()
  const [, inside] = useRoute('/o/:id/floating/*?')
  const [inLedger, ofLedger] = useRoute('/o/:id/floating/ledger/:registrationId')
  if (!may('read:floating')) return <Empty text={t('console.floating.notForPost')} />
  const asked = inside?.['*'] || 'list'
  const open = sections.filter((each) => needs[each]?.some((permission) => may(permission)) ?? true)
  const section = open.find((each) => each === asked)
  const Shown = section === undefined ? undefined : bodies[section]
  return (
    <div className="floating">
      <h2 className="unseen">{t(pageTitle('floating'))}</h2>
      <Links
        className="views"
        label={t('console.floating.parts')}
        links={open.map((each) => ({
          key: each,
          href: pathToSection(organisation.id, each),
          name: t(`console.floating.section.${each}`),
          current: each === (inLedger ? 'list' : section),
        }))}
      />
      <Suspense fallback={<Loading />}>
        {inLedger ? (
          <Ledger key={ofLedger.registrationId} organisation={organisation} registrationId={ofLedger.registrationId} />
        ) : Shown === undefined ? (
          <Missing home={pathTo(organisation.id, 'floating')} />
        ) : (
          <Shown organisation={organisation} />
        )}
      </Suspense>
    </div>
  )
}
