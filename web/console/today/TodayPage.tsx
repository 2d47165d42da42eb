/**
 * Today (今天), the home page: the user's tasks, the branch's duties, case counts, organisations that need help, and upcoming gatherings.
 */
import { listNotifications } from '#contract/portal/notifications'
import { showDay } from '../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../shared/i18n.ts'
import { useOperation } from '../../shared/query.ts'
import { useSession } from '../../shared/session.tsx'
import { TurnTitle } from '../../shared/TurnTitle.tsx'
import { useTurns, whatWaits } from '../../shared/tasks.ts'
import { useToday } from '../ui/field/today.ts'
import { QueryBoundary } from '../ui/QueryBoundary.tsx'
import { usePermission } from '../ui/permissions.ts'
import { PlaceLink } from '../ui/PlaceLink.tsx'
import { Below } from './Below.tsx'
import { Figures } from './Figures.tsx'
import { innerRoles } from '#contract/roles'
import { NextDays } from './NextDays.tsx'
import { OwnDuties } from './OwnDuties.tsx'
import './today.css'

export function TodayPage() {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const may = usePermission()
  const today = useToday()
  const { me, post } = useSession()
  const reads = post !== null && may('read:organisation')
  // Suggest switching post only if the user has more than one.
  const note = may('run:system') ? 'console.today.machine' : post ? me.posts.length > 1 && 'console.noDomain' : 'console.noPost'
  return (
    <div className="page today reading">
      <p className="quiet">
        {showDay(today, language)}
        {post !== null && ` · ${post.organisationName} · ${localize(post.roleName)}`}
      </p>
      <Turns quiet={reads && may('read:gathering')} />
      {reads && may('write:gathering') && <OwnDuties organisationId={post.organisationId} />}
      {post !== null && may('take:case', post.organisationId) && !innerRoles.includes(post.role) && (
        <Figures organisationId={post.organisationId} />
      )}
      {reads && !may('write:gathering') && may('read:duty') && <Below organisationId={post.organisationId} />}
      {reads && may('read:gathering') && <NextDays organisationId={post.organisationId} />}
      {!reads && !may('read:audit') && !may('grant:post') && !may('handle:case') && note !== false && <p className="note">{t(note)}</p>}
    </div>
  )
}

/** @param quiet hides the section when there are no tasks, for pages that have other content */
function Turns({ quiet }: { quiet: boolean }) {
  const t = useT()
  const { post, choosePost } = useSession()
  const request = useOperation(listNotifications, whatWaits)
  // Hide voting tasks. Members vote on their own phones, so that others see neither the vote nor that a member votes on paper.
  const turns = useTurns().filter(({ votes }) => !votes)
  if (quiet && request.data !== undefined && turns.length === 0) return null
  return (
    <section aria-labelledby="turns">
      <h2 id="turns">{t('console.today.turns')}</h2>
      <QueryBoundary asked={request}>
        {() =>
          turns.length === 0 ? (
            <p className="quiet">{t('console.today.noTurns')}</p>
          ) : (
            <ul className="to-do card lined">
              {turns.map(({ key, note, act, href, postId, ...said }) => (
                <li key={key}>
                  <div>
                    <b>
                      <TurnTitle {...said} />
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
