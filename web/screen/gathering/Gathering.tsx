import { gatheringModes, gatheringStates, segmentKinds } from '#contract/party-life/meetings'
import { formatDate, formatDateTime, formatTime } from '../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../shared/i18n.ts'
import { useVerdictStyle } from '../../shared/party-life/meetings/verdicts.ts'
import { Attendance } from './Attendance.tsx'
import { stateSymbols } from './stateSymbols.ts'
import { ScrollRegion } from '../ScrollRegion.tsx'
import type { GatheringRecord } from './record.ts'

/** Shows a gathering's decisions and validity. Never shows the names or reasons of absent members. */
export function Gathering({ record }: { record: GatheringRecord }) {
  return (
    <>
      <RecordFacts record={record} />
      <RecordBody record={record} />
    </>
  )
}

function RecordFacts({ record }: { record: GatheringRecord }) {
  const t = useT()
  const language = useLanguage()
  const unset = t('screen.record.unset')
  const start = record.actualStart ?? record.plannedStart
  const facts = [
    ['date', formatDate(start, language)],
    [
      'time',
      record.actualEnd === null
        ? formatTime(start, language)
        : `${formatTime(start, language)} – ${formatTime(record.actualEnd, language)}`,
    ],
    ['place', record.place || unset],
    ['mode', t(gatheringModes.words[record.mode])],
    ['host', record.hostName || unset],
    ['recorder', record.recorderName || unset],
    ['confirmed', record.confirmedByName || unset],
  ] as const
  return (
    <ScrollRegion className="record-facts" label={record.organisationName}>
      <p className="record-state">
        <i aria-hidden="true">{stateSymbols[record.state]}</i> {t(gatheringStates.words[record.state])}
      </p>
      <p>{record.segments.map(({ kind }) => t(segmentKinds.words[kind])).join(' · ')}</p>
      {record.imported === true && <p>{t('shared.imported')}</p>}
      {record.lateEntry && <p className="late">▲ {t('screen.record.late', { reason: record.lateReason })}</p>}
      {record.altered && <p className="late">▲ {t('shared.altered')}</p>}
      {record.cancelReason !== '' && <p className="quiet">{record.cancelReason}</p>}
      <dl className="facts">
        {facts.map(([name, value]) => (
          <div key={name}>
            <dt>{t(`screen.record.${name}`)}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
      {record.digest !== null && (
        <>
          <h2>{t('screen.record.digest')}</h2>
          <code>{record.digest.match(/.{1,8}/g)?.join(' ')}</code>
          <p className="quiet">{t('screen.record.digestNote')}</p>
        </>
      )}
    </ScrollRegion>
  )
}

function RecordBody({ record }: { record: GatheringRecord }) {
  const t = useT()
  const localize = useLocalize()
  const formatVerdict = useVerdictStyle(record.state)
  const language = useLanguage()
  return (
    <ScrollRegion className="record-body" label={record.title}>
      <Attendance record={record} />
      {record.verdicts.map((verdict) => (
        <p key={verdict.segmentId} className="verdict">
          <b className={formatVerdict(verdict).tone}>
            {formatVerdict(verdict).sign} {t(segmentKinds.words[verdict.kind])} {formatVerdict(verdict).word}
          </b>
          <span>{formatVerdict(verdict).summary}</span>
        </p>
      ))}
      <h2>{t('screen.record.agenda')}</h2>
      {record.agenda.length === 0 ? (
        <p className="quiet">{t('screen.record.noAgenda')}</p>
      ) : (
        <ol className="points">
          {record.agenda.map(({ id, title }) => (
            <li key={id}>{title}</li>
          ))}
        </ol>
      )}
      <h2>{t('screen.record.resolutions')}</h2>
      {record.resolutions.length === 0 && <p className="quiet">{t('screen.record.noResolutions')}</p>}
      {record.resolutions.map((resolution) => (
        <div key={`${resolution.itemId} ${resolution.title}`} className="verdict">
          <b className={resolution.passed ? 'ok' : 'late'}>
            {resolution.passed ? '✓' : '▲'} {resolution.title} {t(resolution.passed ? 'screen.record.passed' : 'screen.record.notPassed')}
          </b>
          <span>
            {t('screen.record.votes', { agree: resolution.agree, against: resolution.against, abstain: resolution.abstain })} ·{' '}
            {localize(resolution.sentence)}
          </span>
        </div>
      ))}
      <h2>{t('screen.record.minutes')}</h2>
      <p className="minutes">{record.minutes || t('screen.record.noMinutes')}</p>
      {record.amendments.length > 0 && <h2>{t('screen.record.amendments')}</h2>}
      {record.amendments.map((amendment) => (
        <p key={amendment.id}>
          <span className="quiet">
            {formatDateTime(amendment.at, language)} {amendment.byName} · {amendment.reason}
          </span>
          <br />
          <del>{t(amendment.words.old)}</del> <ins>{t(amendment.words.new)}</ins>
        </p>
      ))}
    </ScrollRegion>
  )
}
