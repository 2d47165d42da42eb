/** 三龄: age, years of work and years in the Party. Each starts on a date that archive documents must prove. Source: CADRE-BIRTHDAY. */
import type { LocalizedText } from '../rule.ts'
import { yearsOld } from '../membership/transfer.ts'

/** An archive document and the date that it states. `says` is a full date or only a month. */
export interface DateEvidence {
  title: string
  formedOn: string
  says: string
}

export interface AgeVerification {
  /** Completed years; null if no date is recorded. */
  years: number | null
  /**
   * `PROVED`: all documents match the record. `UNPROVED`: no document states the date. `CONFLICT`: the dates differ. `DECIDED`: the head
   * has ruled on these documents.
   */
  state: 'PROVED' | 'UNPROVED' | 'CONFLICT' | 'DECIDED'
  /** In a conflict, the date in the earliest document. Null if documents of that same day disagree. */
  proposed: string | null
  sum: LocalizedText
}

/** A month matches every date within it. */
const datesMatch = (a: string, b: string) => a.startsWith(b) || b.startsWith(a)
const allDatesMatch = (days: readonly string[]) => days.every((a) => days.every((b) => datesMatch(a, b)))

/**
 * Calculates one of the three ages and checks it against the documents. If they differ, proposes the earliest document's date
 * (组通字〔2006〕41号); the head decides.
 * @param recorded the recorded date
 * @param isDecided the head has ruled on this record and these documents
 */
export function verifyAge(
  recorded: string | null,
  statements: readonly DateEvidence[],
  isDecided: boolean,
  today: string,
): AgeVerification {
  const years = recorded === null ? null : Math.max(0, yearsOld(recorded, today))
  const counted =
    recorded === null
      ? { zh: '还没有登记。', en: 'Nothing is on record. ' }
      : { zh: `从 ${recorded} 算到 ${today}，满 ${years} 年。`, en: `From ${recorded} to ${today}: ${years} whole years. ` }
  const buildResult = (state: AgeVerification['state'], zh: string, en: string, proposed: string | null = null): AgeVerification => ({
    years,
    state,
    proposed,
    sum: { zh: counted.zh + zh, en: counted.en + en },
  })
  const [first] = statements.toSorted((a, b) => a.formedOn.localeCompare(b.formedOn) || b.says.length - a.says.length)
  if (first === undefined) return buildResult('UNPROVED', '档案里还没有材料记载这个时间。', 'No paper of the archive states it yet.')
  if (recorded !== null && allDatesMatch([recorded, ...statements.map(({ says }) => says)]))
    return buildResult(
      'PROVED',
      `${statements.length} 份材料的记载与登记一致。`,
      `The papers that state it (${statements.length}) agree with the record.`,
    )
  if (isDecided) return buildResult('DECIDED', '材料记载不一致，已经组织认定。', 'The papers differ, and the head has decided.')
  if (!allDatesMatch(statements.filter(({ formedOn }) => formedOn === first.formedOn).map(({ says }) => says)))
    return buildResult(
      'CONFLICT',
      `最早的几份材料都形成于 ${first.formedOn}，记载却不同，须查证后认定。`,
      `The earliest papers, all of ${first.formedOn}, differ; it must be looked into.`,
    )
  return buildResult(
    'CONFLICT',
    `记载不一致。最早形成的材料是《${first.title}》（${first.formedOn}），记为 ${first.says}，建议以它为准。`,
    `The statements differ. The earliest paper, “${first.title}” of ${first.formedOn}, says ${first.says}; that is proposed.`,
    recorded !== null && datesMatch(recorded, first.says) ? recorded : first.says,
  )
}
