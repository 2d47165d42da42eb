import type { ReactElement } from 'react'
import { Link } from 'wouter'
import { answerNotice } from '#contract/party-life/attendance'
import { gatheringModes } from '#contract/party-life/meetings'
import { isPossible } from '#contract/steps'
import { useLargeText } from '../../shared/appearance.ts'
import { formatDateTime } from '../../shared/dates.ts'
import { useLanguage, useT } from '../../shared/i18n.ts'
import { useGatheringMutation } from '../../shared/party-life/meetings/gathering.ts'
import { useSession } from '../../shared/session.tsx'
import { gatheringHref } from '../party-life/meetings/meeting/gathering.ts'
import { MyAttendanceStatus } from '../party-life/meetings/meeting/MyAttendanceStatus.tsx'
import { ErrorMessage } from '../ui/ErrorMessage.tsx'
import { ReadAloud } from '../ui/ReadAloud.tsx'
import type { HomeGathering } from './useAgenda.ts'

/** A member's lead card: the next gathering, with the replies and actions that are possible now. */
export function NextMeeting({ gathering: { row, my, act } }: { gathering: HomeGathering }): ReactElement {
  const t = useT()
  const language = useLanguage()
  const isLargeText = useLargeText()
  const { post } = useSession()
  const reply = useGatheringMutation(row)
  const href = gatheringHref(row)
  const isRunning = row.state === 'IN_PROGRESS'
  const mayJoin = isRunning && row.mode !== 'ONSITE'
  // A reply to another branch needs another post, which the gathering's own page selects.
  const mayReply = my?.state === 'EXPECTED' && !my.coming && isPossible('answer', row.state) && post?.organisationId === row.organisationId
  const label = t(isRunning ? 'homePage.running' : 'homePage.upcoming')
  const time = formatDateTime(row.plannedStart, language)
  const mode = t(gatheringModes.words[row.mode])
  const place = row.mode === 'ONLINE' || row.place === '' ? mode : row.mode === 'HYBRID' ? `${row.place}\u2003${mode}` : row.place
  return (
    <article className="card lead-card">
      <h2>
        <span className="tag">{label}</span>{' '}
        <Link href={href} className="cover">
          {row.title}
        </Link>
      </h2>
      <p className="quiet">
        {time}&emsp;{place}
      </p>
      <ErrorMessage problem={reply.problem} />
      <div className="acts">
        {my !== null && (my.coming || my.state !== 'EXPECTED') && <MyAttendanceStatus my={my} />}
        {mayReply && (
          <button
            type="button"
            className="button small"
            disabled={reply.busy}
            onClick={() => void reply.run(answerNotice, { body: { coming: true } }, { memberId: my.memberId }).catch(() => {})}
          >
            {t('homePage.attend')}
          </button>
        )}
        {mayJoin && (
          <Link href={`${href}/video`} className="button small">
            {t('homePage.join')}
          </Link>
        )}
        {act && (
          <Link href={act.href} className={act.now && !mayJoin ? 'button small' : 'button outline small'}>
            {t(`mobile.act.${act.name}`)}
          </Link>
        )}
        {isLargeText && <ReadAloud text={[label, row.title, time, place].join(t('mobile.home.pause'))} />}
      </div>
    </article>
  )
}
