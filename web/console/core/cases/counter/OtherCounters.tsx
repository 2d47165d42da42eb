/** Lists applications that other counters on the same station node have received and that the server does not have yet. */
import { type Answers, getPersonAnswers } from '#procedures'
import { formatDateTime } from '../../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../../shared/i18n.ts'
import { StatusBadge } from '../../../ui/list/StatusBadge.tsx'
import { dismissParcel, type NodeNote, useStationNode } from './node.ts'
import type { CounterState } from './useCounter.ts'

/** Returns one note per case, newest first. For a rejected case it returns the note of the rejected command. */
function useOtherCounterNotes({ taken }: CounterState): NodeNote[] {
  const notes = (useStationNode()?.notes ?? []).filter(({ caseId }) => !taken.some((own) => own.caseId === caseId))
  const mainNoteOf = (caseId: string) => {
    const all = notes.filter((one) => one.caseId === caseId)
    return all.find(({ stands }) => stands === 'refused') ?? all[0]
  }
  return notes.filter((one) => mainNoteOf(one.caseId) === one).toReversed()
}

export function OtherCounters({ desk }: { desk: CounterState }) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const all = useStationNode()?.notes ?? []
  const others = useOtherCounterNotes(desk)
  const { kit } = desk
  if (others.length === 0 || kit === undefined) return null
  const dismissRejected = async (caseId: string) => {
    for (const { id } of all.filter((one) => one.caseId === caseId && one.stands === 'refused')) await dismissParcel(kit.office.id, id)
  }
  return (
    <section className="counter-others" aria-label={t('counter.node.others')}>
      <h2>{t('counter.node.others')}</h2>
      <ul className="lined">
        {others.map(({ caseId, name, code, by, at, stands }) => {
          const itemName = kit.offered.find((one) => one.code === code)?.words
          return (
            <li key={caseId}>
              <b>{name || t('counter.node.some')}</b>
              <StatusBadge tone={stands === 'refused' ? 'bad' : 'wait'}>
                {stands === 'paused' ? t('counter.node.paused', { by }) : t(`counter.stands.${stands}`)}
              </StatusBadge>
              <small>
                {[itemName && localize(itemName), t('counter.node.by', { by }), formatDateTime(at, language)].filter(Boolean).join(' · ')}
              </small>
              {stands === 'refused' && (
                <p className="note">
                  {t('counter.node.refused', { by })}{' '}
                  <button type="button" className="link" onClick={() => void dismissRejected(caseId).catch(() => {})}>
                    {t('counter.understood')}
                  </button>
                </p>
              )}
            </li>
          )
        })}
      </ul>
    </section>
  )
}

/**
 * Warns of a possible duplicate as soon as the name is typed. It does not block: two people can share a name, and the server merges real
 * duplicates.
 */
export function DuplicateWarning({ desk, code, answers }: { desk: CounterState; code: string; answers: Answers }) {
  const t = useT()
  const language = useLanguage()
  const name = getPersonAnswers(answers)[0]?.[1].name
  const same = useOtherCounterNotes(desk).find(
    (one) => one.stands !== 'refused' && one.code === code && one.name !== '' && one.name === name,
  )
  if (same === undefined) return null
  return (
    <p className="note" role="status">
      {t('counter.node.already', { by: same.by, name, time: formatDateTime(same.at, language) })}
    </p>
  )
}
