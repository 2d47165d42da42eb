/** The built-in service items. See README.md for the limits of their accuracy. */
import type { ItemDefinition } from '../item.ts'
import { birth } from './birth.ts'
import { business } from './business.ts'
import { care } from './care.ts'
import { death } from './death.ts'
import { expandItemDraft } from './draft.ts'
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
import { publicWorks } from './publicWorks.ts'

export const builtInItems: readonly ItemDefinition[] = [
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
  publicWorks,
]
  .flat()
  .map(expandItemDraft)
