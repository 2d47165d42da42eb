/** Read-only record of a gathering, printable on A4: attendance, discussion, resolutions and amendments. */
import { attendanceStates, leaveReasons, segmentName } from '#contract/party-life/meetings'
import { formatDate, formatDateTime, formatTime } from '../../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../../shared/i18n.ts'
import { GatheringAttachments } from '../../../../shared/GatheringAttachments.tsx'
import { usePostponementNote } from '../../../../shared/party-life/meetings/postponement.ts'
import { NameList } from '../../../../shared/party-life/meetings/rollFilter.tsx'
import { DescriptionList } from '../../../ui/list/DescriptionList.tsx'
import { StatusBadge } from '../../../ui/list/StatusBadge.tsx'
import { WithAmendments } from './WithAmendments.tsx'
import type { Gathering } from '../../../../shared/party-life/meetings/gathering.ts'
import '../../../../shared/party-life/meetings/sharedTranslations.ts'

export function RecordSheet({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const language = useLanguage()
  const names = (states: string[]) => {
    const rows = gathering.roster.filter((row) => states.includes(row.state))
    const named = rows.map((row) => (row.leaveReason === null ? row.name : `${row.name}（${t(leaveReasons.words[row.leaveReason])}）`))
    return named.length > 0 && <NameList names={named} />
  }
  const { actualStart, actualEnd } = gathering
  const putOff = usePostponementNote(gathering)
  return (
    <article className="sheet card" aria-label={t('console.sheet.title')}>
      {gathering.altered && (
        <p className="refusal" role="alert">
          {t('shared.altered')}
        </p>
      )}
      <WithAmendments gathering={gathering} field="title">
        <h3 className="title">{gathering.title}</h3>
      </WithAmendments>
      <WithAmendments gathering={gathering} field="place">
        <DescriptionList
          facts={[
            [t('console.gathering.kinds'), gathering.segments.map(({ kind }) => t(segmentName(kind, gathering))).join('、')],
            [
              t('console.gathering.at'),
              actualStart === null
                ? (gathering.imported === true ? formatDate : formatDateTime)(gathering.plannedStart, language)
                : `${formatDateTime(actualStart, language)}${actualEnd === null ? '' : ` – ${formatTime(actualEnd, language)}`}`,
            ],
            [t('console.gathering.place'), gathering.place],
            [t('console.plan.host'), gathering.hostName],
            [t('shared.record.recorder'), gathering.recorderName],
            [t(gathering.imported === true ? 'shared.imported' : 'shared.record.confirmer'), gathering.confirmedByName],
            gathering.lateReason !== '' && [t('shared.record.lateReason'), gathering.lateReason],
            gathering.cancelReason !== '' && [t('console.sheet.cancelReason'), gathering.cancelReason],
            gathering.putOff !== null && [t('shared.putOff'), putOff],
            [t(attendanceStates.words.PRESENT_ONSITE), names(['PRESENT_ONSITE'])],
            [t(attendanceStates.words.PRESENT_ONLINE), names(['PRESENT_ONLINE'])],
            [t(attendanceStates.words.LEAVE), names(['LEAVE'])],
            [t(attendanceStates.words.EXCUSED_LONG_TERM), names(['EXCUSED_LONG_TERM'])],
            [t(attendanceStates.words.ABSENT), names(['ABSENT', 'EXPECTED'])],
          ]}
        />
      </WithAmendments>
      <WithAmendments gathering={gathering} />
      <Agenda gathering={gathering} />
      {gathering.speeches.length > 0 && (
        <section>
          <h4>{t('console.speech.title')}</h4>
          {gathering.speeches.map((speech) => (
            <p className="prose" key={`${speech.memberId}${speech.gist}`}>
              {speech.proposal && <span className="tag">{t('console.speech.proposal')}</span>}{' '}
              <b>{gathering.roster.find((row) => row.memberId === speech.memberId)?.name}</b> {speech.gist}
            </p>
          ))}
        </section>
      )}
      <WithAmendments gathering={gathering} field="minutes">
        {gathering.minutes !== '' && (
          <section>
            <h4>{t('console.minutes.text')}</h4>
            <p className="prose">{gathering.minutes}</p>
          </section>
        )}
      </WithAmendments>
      <GatheringAttachments gathering={gathering} />
      {gathering.signatures.length > 0 && (
        <section>
          <h4>{t('console.sign.title')}</h4>
          <DescriptionList
            facts={gathering.signatures.map(({ as, name, at }) => [
              t(as === 'HOST' ? 'console.plan.host' : 'shared.record.recorder'),
              `${name} · ${formatDateTime(at, language)}`,
            ])}
          />
        </section>
      )}
      {gathering.digest !== null && (
        <p className="quiet">
          {t('console.sheet.digest')} <code>{gathering.digest}</code>
        </p>
      )}
    </article>
  )
}

function Agenda({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const localize = useLocalize()
  if (gathering.agenda.length === 0) return null
  return (
    <section>
      <h4>{t('console.agenda.title')}</h4>
      <ol className="points">
        {gathering.agenda.map((item) => (
          <li key={item.id}>
            <b>{item.title}</b>
            {item.note !== '' && <p className="prose">{item.note}</p>}
            {gathering.resolutions
              .filter((resolution) => resolution.itemId === item.id)
              .map((resolution) => (
                <p key={`${resolution.title}${resolution.agree}`}>
                  <StatusBadge tone={resolution.passed ? 'ok' : 'late'}>
                    {t(resolution.passed ? 'shared.vote.passed' : 'shared.vote.notPassed')}
                  </StatusBadge>{' '}
                  {resolution.title}
                  <small>
                    {t('shared.vote.votes', { agree: resolution.agree, against: resolution.against, abstain: resolution.abstain })}{' '}
                    {localize(resolution.sentence)}
                  </small>
                </p>
              ))}
          </li>
        ))}
      </ol>
    </section>
  )
}
