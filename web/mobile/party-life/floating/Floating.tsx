/** Routes of the floating member pages (外出), lazy-loaded as one chunk. */
import { Route, Switch } from 'wouter'
import { NotFoundPage } from '../../ui/NotFoundPage.tsx'
import { ReportInPage } from './ReportInPage.tsx'
import { Hosts } from './Hosts.tsx'
import { MyMonthPage } from './MyMonthPage.tsx'
import { RegistrationPage } from './RegistrationPage.tsx'
import { FloatingTasksPage } from './FloatingTasksPage.tsx'
import { FloatingLedgerPage } from './FloatingLedgerPage.tsx'
import './floating.css'

export function Floating() {
  return (
    <Switch>
      <Route path="/floating" component={RegistrationPage} />
      <Route path="/floating/turns" component={FloatingTasksPage} />
      <Route path="/floating/month" component={MyMonthPage} />
      <Route path="/floating/hosts" component={Hosts} />
      <Route path="/floating/arrive/:hostId">
        {({ hostId = '' }: { hostId?: string }) => <ReportInPage key={hostId} hostId={hostId} />}
      </Route>
      <Route path="/floating/year/:year">{({ year = '' }: { year?: string }) => <FloatingLedgerPage key={year} year={year} />}</Route>
      <Route component={NotFoundPage} />
    </Switch>
  )
}
