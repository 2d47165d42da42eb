/** Routes of the annual review and pledge pages (评议与承诺), lazy-loaded as one chunk. */
import { Route, Switch } from 'wouter'
import { NotFoundPage } from '../../ui/NotFoundPage.tsx'
import { OrganisationCases } from '../../public-services/services/OrganisationCases.tsx'
import { SelfAssessmentPage } from './SelfAssessmentPage.tsx'
import { Ballot } from './Ballot.tsx'
import { BranchReviewPage } from './BranchReviewPage.tsx'
import { BranchPeople } from './BranchPeople.tsx'
import { BranchTalks } from './BranchTalks.tsx'
import { MyLetter } from './MyLetter.tsx'
import { MyYear } from './MyYear.tsx'
import './reviews.css'

export function Reviews() {
  return (
    <Switch>
      <Route path="/reviews" component={MyYear} />
      <Route path="/reviews/assessment" component={SelfAssessmentPage} />
      <Route path="/reviews/ballot" component={Ballot} />
      <Route path="/reviews/letter/:year">{({ year = '' }: { year?: string }) => <MyLetter key={year} year={year} />}</Route>
      <Route path="/reviews/promises">{() => <OrganisationCases procedure="promise" back="/reviews" />}</Route>
      <Route path="/reviews/rectifications">{() => <OrganisationCases procedure="rectification" back="/reviews" />}</Route>
      <Route path="/reviews/branch" component={BranchReviewPage} />
      <Route path="/reviews/branch/people" component={BranchPeople} />
      <Route path="/reviews/branch/talks" component={BranchTalks} />
      <Route component={NotFoundPage} />
    </Switch>
  )
}
