/** An incident's labels, deadline and facts. */
import { type ReactElement, useEffect, useState } from 'react'
import { type IncidentLevel, incidentLevels } from '#contract/command/alarms'
import {
  formatCasualties,
  type Incident,
  incidentCategories,
  type IncidentDetail,
  incidentSources,
  incidentStates,
  timelineKinds,
} from '#contract/command/incidents'
import { formatDateTime } from '../../dates.ts'
import { placeName } from '../../directory/areas/placeName.ts'
import { translate, useLanguage, useT } from '../../i18n.ts'
import './translations.ts'
import './incidents.css'

/** How often pages reload an open incident, in milliseconds. */
export const liveUpdates = { refetchInterval: 3000 }

export function formatDuration(milliseconds: number): string {
  const minutes = Math.ceil(milliseconds / 60_000)
  if (minutes < 120) return translate('incidents.minutes', { count: minutes })
  const hours = Math.floor(minutes / 60)
  return hours < 48 ? translate('incidents.hours', { count: hours }) : translate('incidents.days', { count: Math.floor(hours / 24) })
}

export function Countdown({ dueAt }: { dueAt: string | null }): ReactElement | null {
  const t = useT()
  const [now, setNow] = useState(Date.now)
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 5000)
    return () => clearInterval(timer)
  }, [])
  if (dueAt === null) return null
  const left = Date.parse(dueAt) - now
  return (
    <span className={left > 0 ? 'quiet' : 'late'}>
      {t(left > 0 ? 'incidents.remaining' : 'incidents.overdue', { time: formatDuration(Math.abs(left)) })}
    </span>
  )
}

export function LevelFlag({ level }: { level: IncidentLevel }): ReactElement {
  const t = useT()
  return <span className={`flag ${level === 'ROUTINE' ? 'quiet' : level === 'IV' ? 'late' : 'bad'}`}>{t(incidentLevels.words[level])}</span>
}

export function IncidentFlags({ incident }: { incident: Incident }): ReactElement {
  const t = useT()
  return (
    <span className="incident-flags">
      {incident.isDrill && <span className="flag wait">{t('incidents.drill')}</span>}
      <LevelFlag level={incident.level} />
      <span className={`flag ${incident.closedAt === null ? 'wait' : 'ok'}`}>{t(incidentStates.words[incident.state])}</span>
      <Countdown dueAt={incident.dueAt} />
    </span>
  )
}

/** Makes the phone numbers in a text dialable. */
const withPhoneLinks = (text: string) =>
  text.split(/\b(1\d{10}|0\d{2,3}-\d{7,8})\b/).map((part, n) =>
    n % 2 === 0 ? (
      part
    ) : (
      <a key={part} href={`tel:${part}`}>
        {part}
      </a>
    ),
  )

/** Leads an incident's page. A copy that a phone stored under an earlier release lacks these fields. */
export function LatestUpdate({ incident }: { incident: IncidentDetail }): ReactElement | null {
  const [t, language] = [useT(), useLanguage()]
  const { latestUpdate, casualties, suggestedLevel } = incident
  if (!latestUpdate && !suggestedLevel) return null
  const counts = t(formatCasualties(casualties))
  return (
    <section className="inset incident-latest" aria-label={t('incidents.latest')} aria-live="polite">
      <h3>{t('incidents.latest')}</h3>
      {latestUpdate && (
        <>
          <p className="prose">{latestUpdate.text}</p>
          <p className="quiet">
            {formatDateTime(latestUpdate.at, language)} {t(latestUpdate.summary)}
          </p>
        </>
      )}
      {counts !== '' && <b>{counts}</b>}
      {suggestedLevel && <p className="bad">{t('incidents.suggestedLevel', { level: t(incidentLevels.words[suggestedLevel]) })}</p>}
    </section>
  )
}

/** The latest update and the casualties in one line, for lists. */
export const describeSituation = ({ casualties, latestUpdate }: Incident): string =>
  [latestUpdate?.text, translate(formatCasualties(casualties))].filter(Boolean).join('　')

export function IncidentSummary({ incident }: { incident: IncidentDetail }): ReactElement {
  const [t, language] = [useT(), useLanguage()]
  const { areaName, address, source, repeats, description, occurredAt, casualties, latestUpdate } = incident
  const facts = [
    [t('incidents.place'), `${placeName(areaName)} ${address}`],
    [t('incidents.category'), t(incidentCategories.words[incident.category])],
    [t('incidents.source'), `${t(incidentSources.words[source])}${repeats > 0 ? `（${t('incidents.repeats', { count: repeats })}）` : ''}`],
    [t('incidents.casualties'), t(formatCasualties(casualties)) || t('incidents.notReported')],
    [t('incidents.occurredAt'), occurredAt ? formatDateTime(occurredAt, language) : t('incidents.notReported')],
    [t('incidents.receivedAt'), formatDateTime(incident.receivedAt, language)],
    [t('incidents.commander'), `${placeName(incident.commandAreaName)} ${incident.commandPhone}`],
    [t('incidents.contact'), incident.contact],
    [t('incidents.number'), incident.number],
  ].filter(([, value]) => value !== '')
  return (
    <section>
      <IncidentFlags incident={incident} />
      {description !== '' && (
        <p className="prose">
          {latestUpdate && t('incidents.firstReport')}
          {description}
        </p>
      )}
      <dl className="facts">
        {facts.map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{withPhoneLinks(value ?? '')}</dd>
          </div>
        ))}
      </dl>
    </section>
  )
}

const stages = ['RECEIVE', 'ASSESS', 'ACTIVATE_PLAN', 'DISPATCH', 'ACKNOWLEDGE', 'ARRIVE', 'UPDATE', 'CLOSE', 'REVIEW'] as const

export function Stages({ incident: { timeline, assignments, state } }: { incident: IncidentDetail }): ReactElement {
  const t = useT()
  function isDone(stage: (typeof stages)[number]): boolean {
    if (stage === 'DISPATCH' && assignments.length > 0) return true
    if (stage === 'CLOSE') return state === 'CLOSED' || state === 'REVIEWED'
    return timeline.some(({ kind }) => kind === stage)
  }
  return (
    <ol className="incident-stages" aria-label={t('incidents.progress')}>
      {stages.map((stage) => (
        <li key={stage} data-done={isDone(stage) ? '' : undefined}>
          {t(timelineKinds.words[stage])}
          {isDone(stage) && <span className="unseen">{t('incidents.stageDone')}</span>}
        </li>
      ))}
    </ol>
  )
}
