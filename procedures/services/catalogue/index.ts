/** The built-in service items. See README.md for the limits of their accuracy. */
import type { Written } from '../item.ts'
import { birth } from './birth.ts'
import { business } from './business.ts'
import { care } from './care.ts'
import { death } from './death.ts'
import { writtenOf } from './draft.ts'
import { family } from './family.ts'
import { farming } from './farming.ts'
import { health } from './health.ts'
import { household } from './household.ts'
import { housing } from './housing.ts'
import { labour } from './labour.ts'
import { land } from './land.ts'
import { proofs } from './proofs.ts'
import { relief } from './relief.ts'
import { retirement } from './retirement.ts'
import { school } from './school.ts'
import { trades } from './trades.ts'
import { veterans } from './veterans.ts'
import { work } from './work.ts'
import { works } from './works.ts'

export const writtenItems: readonly Written[] = [
  birth,
  business,
  care,
  death,
  family,
  farming,
  health,
  household,
  housing,
  labour,
  land,
  proofs,
  relief,
  retirement,
  school,
  trades,
  veterans,
  work,
  works,
]
  .flat()
  .map(writtenOf)
