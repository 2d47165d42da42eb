/**
 * The workbench (工作台): the user's tasks, the branch's duties, key figures, trends, warnings, and upcoming gatherings.
 */
import { listNotifications } from '#contract/portal/notifications'
import { formatDate } from '../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../shared/i18n.ts'
import { useOperation } from '../../shared/query.ts'
import { useSession } from '../../shared/session.tsx'
import { TaskTitle } from '../../shared/TaskTitle.tsx'
import { usePendingTasks, actionableNotificationsQuery } from '../../shared/tasks.ts'
import { useToday } from '../ui/field/today.ts'
import { QueryBoundary } from '../ui/QueryBoundary.tsx'
import { usePermission } from '../ui/permissions.ts'
import { PlaceLink } from '../ui/PlaceLink.tsx'
import { WorkbenchFigures } from '../portal/overview/WorkbenchFigures.tsx'
import { NeedsHelpSection } from './NeedsHelpSection.tsx'
import { Figures } from './Figures.tsx'
import { innerRoles } from '#contract/roles'
import { UpcomingGatherings } from './UpcomingGatherings.tsx'
import { OwnDuties } from './OwnDuties.tsx'
import './today.css'

export function TodayPage() {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const may = usePermission()
  const today = useToday()
  const { me, post } = useSession()
  const canReadOrganisations = post !== null && may('read:organisation')
  const hasFigures = post !== null && may('take:case', post.organisationId) && !innerRoles.includes(post.role)
  // Suggest switching post only if the user has more than one.
  const note = may('run:system') ? 'console.today.machine' : post ? me.posts.length > 1 && 'console.noDomain' : 'console.noPost'
  return (
    <div className="page today overview">
      <p className="quiet">
        {formatDate(today, language)}
        {post !== null && ` · ${post.organisationName} · ${localize(post.roleName)}`}
      </p>
      <TaskSection quiet={canReadOrganisations && may('read:gathering')} />
      {canReadOrganisations && may('write:gathering') && <OwnDuties organisationId={post.organisationId} />}
      {hasFigures && me.zone !== 'intranet' && <WorkbenchFigures organisationId={post.organisationId} />}
      {hasFigures && <Figures organisationId={post.organisationId} />}
      <div className="overview-columns">
        {canReadOrganisations && !may('write:gathering') && may('read:duty') && <NeedsHelpSection organisationId={post.organisationId} />}
        {canReadOrganisations && may('read:gathering') && <UpcomingGatherings organisationId={post.organisationId} />}
      </div>
      {!canReadOrganisations && !may('read:audit') && !may('grant:post') && !may('handle:case') && note !== false && (
        <p className="note">{t(note)}</p>
      )}
    </div>
  )
}

/** @param quiet hides the section when there are no tasks, for pages that have other content */
function TaskSection({ quiet }: { quiet: boolean }) {
  const t = useT()
  const { post, choosePost } = useSession()
  const request = useOperation(listNotifications, actionableNotificationsQuery)
  // Hide voting tasks. Members vote on their own phones, so that others see neither the vote nor that a member votes on paper.
  const tasks = usePendingTasks().filter(({ votes }) => !votes)
  if (quiet && request.data !== undefined && tasks.length === 0) return null
  return (
    <section aria-labelledby="turns">
      <h2 id="turns">{t('console.today.turns')}</h2>
      <QueryBoundary request={request}>
        {() =>
          tasks.length === 0 ? (
            <p className="quiet">{t('console.today.noTurns')}</p>
          ) : (
            <ul className="to-do card lined">
              {tasks.map(({ key, note, act, href, postId, ...titleProps }) => (
                <li key={key}>
                  <div>
                    <b>
                      <TaskTitle {...titleProps} />
                    </b>
                    <p>{note}</p>
                  </div>
                  {href !== null && (
                    <PlaceLink href={href} className="button" onClick={() => postId && postId !== post?.id && choosePost(postId)}>
                      {act}
                    </PlaceLink>
                  )}
                </li>
              ))}
            </ul>
          )
        }
      </QueryBoundary>
    </section>
  )
}
