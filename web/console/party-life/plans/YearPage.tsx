/** Annual plan (年度安排): the year's calendar for a branch, or the theme-day kits for a committee. */
import { isBranch, type Organisation } from '../../directory/organisations/organisation/organisation.ts'
import { BranchYear } from './BranchYear.tsx'
import { Kits } from './Kits.tsx'
import './year.css'

export function YearPage({ organisation }: { organisation: Organisation }) {
  return isBranch(organisation) ? <BranchYear organisationId={organisation.id} /> : <Kits organisationId={organisation.id} />
}
