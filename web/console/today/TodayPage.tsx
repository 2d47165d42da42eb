/**
 * The workbench (工作台): key figures, the user's tasks, the branch's duties, trends, warnings, and upcoming gatherings.
 */
import { Link } from 'wouter'
import { formatDate } from '../../shared/dates.ts'
import { placeName } from '../../shared/directory/areas/placeName.ts'
import { useLanguage, useLocalize, useT } from '../../shared/i18n.ts'
import { useSession } from '../../shared/session.tsx'
import { useToday } from '../ui/field/today.ts'
import { usePermission } from '../ui/permissions.ts'
import { pageTitle } from '../ui/navigation.ts'
import { pathTo } from '../ui/urls.ts'
import { WorkbenchFigures, WorkbenchTrends } from '../portal/overview/WorkbenchFigures.tsx'
import { NeedsHelpSection } from './NeedsHelpSection.tsx'
import { Figures } from './Figures.tsx'
import { innerRoles } from '#contract/roles'
import { UpcomingGatherings } from './UpcomingGatherings.tsx'
import { OwnDuties } from './OwnDuties.tsx'
import { TaskSection } from './TaskSection.tsx'
import '../portal/overview/overview.css'
import './today.css'
import '../party-life/duties/translations.ts'

export function TodayPage() {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const may = usePermission()
  const today = useToday()
  const { me, post } = useSession()
  const canReadOrganisations = post !== null && may('read:organisation')
  // The intranet has no meetings, duties or service figures.
  const isExtranet = me.zone !== 'intranet'
  const showsPartyLife = canReadOrganisations && isExtranet
  const hasFigures = isExtranet && post !== null && may('take:case', post.organisationId) && !innerRoles.includes(post.role)
  // Suggest switching post only if the user has more than one.
  const note = may('run:system') ? 'console.today.machine' : post ? me.posts.length > 1 && 'console.noDomain' : 'console.noPost'
  return (
    <div className="page today overview">
      <div className="today-head">
        <p className="quiet">
          {formatDate(today, language)}
          {post !== null && ` · ${placeName(post.organisationName)} · ${localize(post.roleName)}`}
        </p>
        {showsPartyLife && may('read:overview') && (
          <Link href={pathTo(post.organisationId, 'duties') + (may('remind:duty') ? '?remind=yes' : '')} className="button outline">
            {t(may('remind:duty') ? 'console.duties.toRemind' : pageTitle('duties'))}
          </Link>
        )}
      </div>
      {hasFigures && <WorkbenchFigures organisationId={post.organisationId} />}
      <TaskSection quiet={showsPartyLife && may('read:gathering')} />
      {showsPartyLife && may('write:gathering') && <OwnDuties organisationId={post.organisationId} />}
      {hasFigures && <WorkbenchTrends organisationId={post.organisationId} />}
      {hasFigures && <Figures organisationId={post.organisationId} />}
      <div className="overview-columns">
        {showsPartyLife && !may('write:gathering') && may('read:duty') && <NeedsHelpSection organisationId={post.organisationId} />}
        {showsPartyLife && may('read:gathering') && <UpcomingGatherings organisationId={post.organisationId} />}
      </div>
      {!canReadOrganisations && !may('read:audit') && !may('grant:post') && !may('handle:case') && note !== false && (
        <p className="note">{t(note)}</p>
      )}
    </div>
  )
}
