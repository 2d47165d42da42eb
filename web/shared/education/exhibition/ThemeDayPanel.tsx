import type { ReactElement } from 'react'
import { getGathering, putGathering } from '#contract/party-life/meetings'
import { holds } from '#contract/roles'
import { type Answers, isChosen } from '#procedures'
import type { CasePanelProps } from '../../core/cases/casePanels.ts'
import { momentAt } from '../../dates.ts'
import { newId } from '../../device.ts'
import { useT } from '../../i18n.ts'
import { useAction, useOperation } from '../../query.ts'
import { useSession } from '../../session.tsx'
import './translations.ts'

const bookedStates = new Set(['BOOKED', 'PASSED', 'VISITED', 'DONE'])

/** Turns a branch's booked visit into its theme day (主题党日). The meeting takes the case's id, so there is only one. */
export function ThemeDayPanel({ caseDetail: { id, state, entries, organisationId } }: CasePanelProps): ReactElement | null {
  const t = useT()
  const { post } = useSession()
  const isOffered = post !== null && post.organisationId === organisationId && holds(post.role, 'write:gathering', true)
  const params = { organisationId: organisationId ?? '', gatheringId: id }
  const meeting = useOperation(getGathering, { params }, { enabled: isOffered })
  const planning = useAction(putGathering)
  const { hall, day, half } = Object.assign({}, ...entries.map(({ answers }) => answers)) as Answers
  if (!isOffered || meeting.isPending || !isChosen(hall) || typeof day !== 'string') return null
  const isBooked = bookedStates.has(state)
  if (!isBooked && (meeting.data === undefined || meeting.data.state === 'CANCELLED')) return null
  const path = location.pathname.startsWith('/console') ? `/console/o/${organisationId}/gatherings` : '/meetings'
  const [start, end] = half === 'MORNING' ? ['09:00', '11:00'] : ['14:30', '16:30']
  const plan = () =>
    planning.run({
      params,
      body: {
        title: t('visits.themeDay.title', { hall: hall.name }).slice(0, 120),
        segments: [{ id: newId(), kind: 'THEME_DAY' }],
        mode: 'ONSITE',
        place: hall.name.slice(0, 120),
        plannedStart: momentAt(day, start),
        plannedEnd: momentAt(day, end),
        agenda: [{ id: newId(), title: t('visits.themeDay.agenda', { hall: hall.name }).slice(0, 120) }],
        version: undefined,
      },
    })
  return (
    <div className="card stack">
      {meeting.data === undefined ? (
        <>
          <button type="button" className="button outline" disabled={planning.busy} onClick={() => void plan().catch(() => {})}>
            {t('visits.themeDay.create')}
          </button>
          <small>{t('visits.themeDay.hint')}</small>
          {planning.problem && (
            <p className="bad" role="alert">
              {planning.problem.message}
            </p>
          )}
        </>
      ) : (
        <>
          {!isBooked && (
            <p className="bad" role="alert">
              {t('visits.themeDay.stillPlanned')}
            </p>
          )}
          <a href={`${path}/${organisationId}/${id}`}>{t('visits.themeDay.open')}</a>
        </>
      )}
    </div>
  )
}
