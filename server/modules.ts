/** The modules of the house, in the order in which they know each other: downwards only. A module that is not here does not exist. */
import { admission } from './modules/admission/index.ts'
import { agencies } from '#agencies'
import { areas } from '#areas'
import { assessments } from './modules/assessments/index.ts'
import { cases } from '#cases'
import { certificates } from '#certificates'
import { dues } from '#dues'
import { duties } from '#duties'
import { elections } from './modules/elections/index.ts'
import { exchange } from '#exchange'
import { floating } from '#floating'
import { identity } from './modules/identity/index.ts'
import { maps } from './modules/maps/index.ts'
import { meetings } from '#meetings'
import { members } from '#members'
import { organisations } from '#organisations'
import { countAll, overview } from '#overview'
import { papers } from '#papers'
import { partners } from './modules/partners/index.ts'
import { persons } from '#persons'
import { plans } from '#plans'
import { provisions } from '#provisions'
import { ratings } from './modules/ratings/index.ts'
import { reviews } from '#reviews'
import { services } from '#services'
import { standing } from './modules/standing/index.ts'
import { stations } from './modules/stations/index.ts'
import { statistics } from './modules/statistics/index.ts'
import { study } from '#study'
import { registers } from '#registers'
import { reports } from '#reports'
import { rooms } from '#rooms'
import { sync } from '#sync'
import { talents } from '#talents'
import { transfers } from './modules/transfers/index.ts'
import type { Module } from '#platform'
import { activation } from '#activation'
import { holidays } from '#holidays'
import { imports } from '#imports'
import { setup } from '#setup'
import { sms } from '#sms'

export const modules: readonly Module[] = [
  areas,
  organisations,
  agencies,
  provisions,
  holidays,
  persons,
  registers,
  maps,
  members,
  exchange,
  cases,
  certificates,
  services,
  reports,
  partners,
  stations,
  rooms,
  meetings,
  standing,
  study,
  reviews,
  duties,
  floating,
  plans,
  papers,
  statistics,
  dues,
  admission,
  elections,
  transfers,
  assessments,
  talents,
  sync,
  overview,
  ratings,
  identity,
  sms,
  activation,
  imports,
  setup,
]

countAll(modules)
