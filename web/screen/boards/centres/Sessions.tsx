/** One day's assessment sessions. Those of other days fill the room that is left. */
import type { ReactElement } from 'react'
import { sessionStates } from '#contract/appraisal/assessments'
import type { CentreOf } from '#contract/command/boardCentres'
import { dayOf, formatDate, formatMonthDay, formatTime } from '../../../shared/dates.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { PagedPanel } from './PagedPanel.tsx'

type Centre = CentreOf<'assessment'>

const pageSize = 5

/** `now` is the server's time. */
export function Sessions({ centre: { total, sessions, others }, day, now }: { centre: Centre; day: string; now: string }): ReactElement {
  const t = useT()
  const language = useLanguage()
  const today = dayOf(new Date(now))
  const title = t(`boards.sessions.${day === today ? 'today' : day > today ? 'next' : 'latest'}`)
  const fitting = others.slice(0, Math.max(0, pageSize - sessions.length))
  const notes = [
    day !== today && t('boards.sessions.noneToday'),
    total > sessions.length && t('charts.omitted', { count: total - sessions.length }),
    [...sessions, ...fitting].some(({ unitName }) => unitName === null) && t('boards.sessions.namesHidden'),
  ]
  return (
    <PagedPanel className="session-panel" title={title} note={notes.filter(Boolean).join(' · ')} items={sessions} pageSize={pageSize}>
      {(shown) => (
        <>
          <p className="session-day">
            {formatDate(day, language)} <b>{t('boards.sessions.count', { count: total })}</b>
          </p>
          <SessionList sessions={shown} />
          {fitting.length > 0 && (
            <>
              <h3>{t('boards.sessions.others')}</h3>
              <SessionList sessions={fitting} hasDates />
            </>
          )}
        </>
      )}
    </PagedPanel>
  )
}

function SessionList({ sessions, hasDates = false }: { sessions: Readonly<Centre['sessions']>; hasDates?: boolean }): ReactElement {
  const t = useT()
  const language = useLanguage()
  return (
    <ul>
      {sessions.map(({ id, unitName, areaName, organiserName, startsAt, panel, state }) => (
        <li key={id} data-state={state}>
          <time dateTime={startsAt}>{hasDates ? formatMonthDay(dayOf(new Date(startsAt)), language) : formatTime(startsAt, language)}</time>
          <div>
            <strong>
              {unitName === null ? t('boards.sessions.unitIn', { area: placeName(areaName ?? organiserName) }) : placeName(unitName)}
            </strong>
            <p>
              {panel !== null && <span>{t('boards.sessions.panel', { panel })}</span>}
              {t('boards.sessions.organiser', { name: placeName(organiserName) })}
            </p>
          </div>
          <em>{t(sessionStates.words[state])}</em>
        </li>
      ))}
    </ul>
  )
}
