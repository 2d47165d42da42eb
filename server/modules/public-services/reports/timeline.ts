/** Builds a report's readable timeline: its content, the current handler and deadline, and each step. Used for residents and offices. */
import type { z } from 'zod'
import type { CaseDetail } from '#modules/core/cases'
import type { Case } from '#contract/core/cases'
import type { ReportStory } from '#contract/public-services/reports'
import { placeLabel } from '#modules/directory/areas'
import type { LocalizedText } from '#platform'
import {
  type Answers,
  type Chosen,
  getAttachedFiles,
  getEarliestDueTime,
  entriesInCurrentState,
  getCaseState,
  type TimeLimit,
  formatTimeLimit,
} from '#procedures'
import { formatDay, dayOf } from '#rules'
import { dueAt } from './row.ts'

const untranslated = (words: string): LocalizedText => ({ zh: words, en: words })
const textOf = (answer: unknown): string => (typeof answer === 'string' ? answer : '')
const describeTimeLimit = ({ time, timeIn: unit }: Answers): LocalizedText => formatTimeLimit({ n: time, unit } as TimeLimit)

/** Formats a moment in Asia/Shanghai, for example 12月25日 14:05. */
function formatMoment(moment: Date): LocalizedText {
  const { zh, en } = formatDay(dayOf(moment))
  const time = new Date(moment.getTime() + 8 * 3_600_000).toISOString().slice(11, 16)
  return { zh: `${zh} ${time}`, en: `${en}, ${time}` }
}

function formatEntryNote({ defined, life }: CaseDetail, answers: Answers): LocalizedText {
  const { unit, committee } = answers as Partial<Record<string, Chosen>>
  const { note, owner, until, village, verdict } = answers as Partial<Record<string, string>>
  const day = until && formatDay(until, life.entries[0]?.on)
  const parts = [
    verdict && defined.forms['verdict']?.['verdict']?.options?.[verdict],
    note && untranslated(note),
    village && placeLabel(village),
    owner && { zh: `请联系：${owner}`, en: `Please contact: ${owner}` },
    day && { zh: `预计${day.zh}前办结`, en: `Due by ${day.en}` },
    unit && {
      zh: `派至${unit.name}，时限${describeTimeLimit(answers).zh}`,
      en: `Assigned to ${placeLabel(unit.name).en}, due within ${describeTimeLimit(answers).en}`,
    },
    committee && { zh: `由${committee.name}组织会商`, en: `${placeLabel(committee.name).en} will convene the units` },
  ].filter((part) => typeof part === 'object')
  return { zh: parts.map(({ zh }) => zh).join('\n'), en: parts.map(({ en }) => en).join('\n') }
}

/** Describes who must act and by when. @param inDays shows only the date, not the time */
export function formatCurrentStatus(detail: CaseDetail, { waitsFor: [who] }: z.output<typeof Case>, inDays = false): LocalizedText | null {
  const { defined, life } = detail
  const due = dueAt(detail)
  if (due === null) return null
  const by = inDays || getEarliestDueTime(defined, life) === undefined ? formatDay(dayOf(due)) : formatMoment(due)
  if (who === undefined) return { zh: `${by.zh}后结案。`, en: `Closes after ${by.en}.` }
  if (getCaseState(life) === 'FIXED')
    return { zh: `请${who.name.zh}在${by.zh}前确认是否解决。`, en: `Awaiting confirmation from ${who.name.en} by ${by.en}.` }
  const has = { zh: `${who.name.zh}应在${by.zh}前办理`, en: `${who.name.en} must act by ${by.en}` }
  if (inDays || getCaseState(life) !== 'ASSIGNED') return { zh: `${has.zh}。`, en: `${has.en}.` }
  const [since, time] = [formatMoment(new Date(entriesInCurrentState(life)[0]?.at ?? 0)), describeTimeLimit(life.answers)]
  return { zh: `${has.zh}：自${since.zh}起${time.zh}。`, en: `${has.en}: ${time.en} from ${since.en}.` }
}

/** Merges the reporter's original text, follow-ups and photos into the answers for a new case. */
export function collectReporterContent({ rows }: Pick<CaseDetail, 'rows'>): Answers {
  const own = rows.filter(({ side, answers }) => side === 'reporter' && answers['other'] === undefined).map(({ answers }) => answers)
  return {
    ...own[0],
    what: own
      .map(({ what, note }) => textOf(what ?? note))
      .join('\n')
      .trim(),
    photos: own.flatMap(getAttachedFiles),
  }
}

/** Builds the timeline of a report. @param view the case as this reader sees it */
export function buildReportTimeline(detail: CaseDetail, view: z.output<typeof Case>, now: Date): z.output<typeof ReportStory> {
  const opening = detail.rows[0]?.answers ?? {}
  // The photos of a failed fix appear in the timeline, and no longer as the “after” photos.
  const done = view.entries.findLast(({ step }) => ['fix', 'reopen', 'rework'].includes(step))
  const fix = done?.step === 'fix' ? done : undefined
  const line = view.entries
    .filter(({ step }) => step !== 'close' && step !== 'vouch')
    .map(({ id, step, at = '', words, by, answers }) => ({
      id,
      at,
      words: step === 'divert' ? view.stateWords : words,
      by,
      note: formatEntryNote(detail, answers),
      files: step === 'open' || id === fix?.id ? [] : getAttachedFiles(answers),
    }))
  // A unit's reason for returning the report stops being the latest note once the next unit is assigned.
  const latest = view.entries.findLast(({ answers }) => 'note' in answers || 'unit' in answers)
  const last = latest?.answers['note'] === undefined ? undefined : latest
  return {
    what: textOf(opening['what']),
    address: textOf(opening['address']),
    called: textOf(opening['called']),
    before: getAttachedFiles(opening),
    mediaUrls: textOf(opening['mediaUrls']).split('\n').filter(Boolean),
    after: getAttachedFiles(fix?.answers ?? {}),
    now: formatCurrentStatus(detail, view),
    late: (dueAt(detail) ?? now) < now && view.state !== 'FIXED' && view.waitsFor.length > 0,
    line,
    said: line.find(({ id }) => id === last?.id) ?? null,
  }
}
