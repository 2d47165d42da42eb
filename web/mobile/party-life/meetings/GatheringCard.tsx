/** List card for a gathering: date, title, place, state and the user's main action. */
import { Link } from 'wouter'
import { gatheringModes, segmentKinds } from '#contract/party-life/meetings'
import { isGatheringUnderway, isGatheringConfirmed } from '#rules'
import { dayOf, formatTime } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { type Attendance, type GatheringRow, gatheringHref } from './meeting/gathering.ts'
import { MyAttendanceStatus } from './meeting/MyAttendanceStatus.tsx'
import { GatheringStateLabel } from './meeting/GatheringStateLabel.tsx'
import { formatWeekday } from '../../ui/days.ts'

export type ListedGathering = Omit<GatheringRow, 'county' | 'heldOn' | 'segments'> & {
  segments: Pick<GatheringRow['segments'][number], 'kind'>[]
}

interface GatheringCardProps {
  gathering: ListedGathering
  my?: Attendance | null | undefined
  /** Shows the branch name, for lists that mix several branches. */
  named?: boolean
  /** Link to the main action. */
  action?: { name: string; href: string; quiet?: boolean } | undefined
}

export function GatheringCard({ gathering, my, named = false, action }: GatheringCardProps) {
  const t = useT()
  const language = useLanguage()
  const day = dayOf(new Date(gathering.plannedStart))
  const kinds = gathering.segments.map(({ kind }) => t(segmentKinds.words[kind])).join(' + ')
  const showsCounts = (isGatheringUnderway(gathering.state) || isGatheringConfirmed(gathering.state)) && gathering.expected > 0
  return (
    <article className="card meeting-card">
      <div className="day" aria-hidden="true">
        <b>{Number(day.slice(8))}</b>
        <span>{formatWeekday(day, language)}</span>
      </div>
      <div className="meeting-words">
        <h3>
          <Link href={gatheringHref(gathering)} className="cover">
            {gathering.title}
          </Link>
        </h3>
        <p>
          <span className="unseen">{t('mobile.meetings.dayUnseen', { month: Number(day.slice(5, 7)), day: Number(day.slice(8)) })} </span>
          {gathering.imported === true ? t('shared.imported') : formatTime(gathering.plannedStart, language)}{' '}
          {gathering.place === '' || gathering.mode === 'ONLINE' ? t(gatheringModes.words[gathering.mode]) : gathering.place}
        </p>
        {!gathering.title.includes(kinds) && <p className="quiet">{kinds}</p>}
        {named && <p className="quiet">{gathering.organisationName}</p>}
        <p className="meeting-state">
          <GatheringStateLabel id={gathering.id} state={gathering.state} late={gathering.lateEntry} />
          {showsCounts && (
            <span className="quiet">{t('mobile.meetings.counted', { present: gathering.present, expected: gathering.expected })}</span>
          )}
          {my !== null && my !== undefined && my.state !== 'EXPECTED' && <MyAttendanceStatus my={my} />}
        </p>
        {action !== undefined && (
          <Link href={action.href} className={action.quiet === true ? 'button outline small' : 'button small'}>
            {action.name}
          </Link>
        )}
      </div>
    </article>
  )
}
