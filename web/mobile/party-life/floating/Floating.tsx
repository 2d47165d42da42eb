/** Routes of the floating member pages (外出), lazy-loaded as one chunk. */
import { Route, Switch } from 'wouter'
import { Missing } from '../../ui/Missing.tsx'
import { Arrive } from './Arrive.tsx'
import { Hosts } from './Hosts.tsx'
import { Month } from './Month.tsx'
import { Out } from './Out.tsx'
import { Turns } from './Turns.tsx'
import { YearOfMine } from './YearOfMine.tsx'
import './floating.css'

export function Floating() {
  return (
    <Switch>
      <Route path="/floating" component={Out} />
      <Route path="/floating/turns" component={Turns} />
      <Route path="/floating/month" component={Month} />
      <Route path="/floating/hosts" component={Hosts} />
      <Route path="/floating/arrive/:hostId">{({ hostId = '' }: { hostId?: string }) => <Arrive key={hostId} hostId={hostId} />}</Route>
      <Route path="/floating/year/:year">{({ year = '' }: { year?: string }) => <YearOfMine key={year} year={year} />}</Route>
      <Route component={Missing} />
    </Switch>
  )
}
