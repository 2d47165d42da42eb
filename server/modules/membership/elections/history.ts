/** Derives an election's state from its case entries. Each step stores a roster snapshot in `noted`, so its documents never change. */
import type { z } from 'zod'
import type { EntryRow, CaseDetail } from '#modules/core/cases'
import type { Consent, Duties, ElectionOutlook, HeadCount, Leaving, Nomination, Tally } from '#contract/membership/elections'
import type { LocalizedText } from '#platform'
import { type Course, courseOf, type Happening, type Plan, type Round, type Sitting, type RuleContext } from '#rules'

export type Outlook = z.output<typeof ElectionOutlook>
export type Names = Record<string, string>

export interface Request {
  what: 'TERM' | 'BY_ELECTION' | 'EXTENSION'
  meetOn?: string
  seats?: number
  deputy?: boolean
  until?: string
  reason?: string
}

/** The answers stored by each step. Other steps store only their form fields. `whose` is the organisation's name. */
export interface Said {
  open: Request & { whose: string; noted: Pick<Outlook, 'term' | 'full' | 'isFree' | 'isBranch'> & { plan: Plan; names: Names } }
  nominate: { noted: z.output<typeof Nomination> & { names: Names } }
  consent: { consent: z.output<typeof Consent> }
  meet: {
    sitting: z.output<typeof HeadCount>
    noted: { sitting: Sitting; sums: LocalizedText[]; gatheringId: string | null; names: Names }
  }
  count: {
    tally: z.output<typeof Tally>
    noted: { round: Round; sitting: Sitting; elected: string[]; tied: string[]; isVoid: boolean; byCandidate: boolean; names: Names }
  }
  reduce: { noted: { sentence: LocalizedText } }
  decline: { leaving: z.output<typeof Leaving> }
  report: { duties?: z.output<typeof Duties> }
}

type Row = Pick<EntryRow, 'id' | 'step' | 'on' | 'answers'>
export type Story = Pick<CaseDetail, 'county' | 'openedOn'> & { rows: readonly Row[] }

const alike: Readonly<Record<string, string>> = { renominate: 'nominate', meetAgain: 'meet' }
export const kindOfStep = (step: string): string => alike[step] ?? step

export const saidAll = <K extends keyof Said>({ rows }: Story, step: K): (Said[K] & { entryId: string })[] =>
  rows.filter((row) => kindOfStep(row.step) === step).map((row) => ({ ...(row.answers as Said[K]), entryId: row.id }))

export const saidLast = <K extends keyof Said>(story: Story, step: K): Said[K] | undefined => saidAll(story, step).at(-1)

export const requestOf = ({ rows }: Story): Said['open'] => rows[0]?.answers as unknown as Said['open']

/** Returns the history up to and including one entry. */
export const upTo = <S extends Story>(story: S, entryId: string): S => ({
  ...story,
  rows: story.rows.slice(0, story.rows.findIndex(({ id }) => id === entryId) + 1),
})

/** An election uses the rules in force on the day of its request. */
export const whenOf = ({ county, openedOn }: Story): RuleContext => ({ on: openedOn, at: county })

export const namesIn = ({ rows }: Story): Names =>
  Object.assign({}, ...rows.map(({ answers }) => (answers['noted'] as { names?: Names } | undefined)?.names)) as Names

function happeningOf(story: Story, { id, step, on }: Row): Happening[] {
  const then = upTo(story, id)
  const [nominated, met, counted, left] = [
    saidLast(then, 'nominate'),
    saidLast(then, 'meet'),
    saidLast(then, 'count'),
    saidLast(then, 'decline'),
  ]
  if (step === 'consent' && nominated) return [{ is: 'slate', slate: nominated.noted.candidates }]
  if (kindOfStep(step) === 'meet' && met) return [{ is: 'sitting', sitting: met.noted.sitting }]
  if (step === 'count' && counted) return [{ is: 'count', office: counted.noted.round.office, ...counted.noted }]
  if (step === 'decline' && left) return [{ is: 'decline', memberId: left.leaving.memberId, on }]
  if (step === 'reduce') return [{ is: 'fewer' }]
  return step === 'strike' || step === 'annul' ? [{ is: step }] : []
}

export const courseIn = (story: Story): Course =>
  courseOf(
    requestOf(story).noted.plan,
    story.rows.flatMap((row) => happeningOf(story, row)),
    whenOf(story),
  )

/** Lists every vote count with its meeting. `struck` marks a count that was cancelled later. */
export function sheetsIn(story: Story): (Said['count'] & { entryId: string; met: Said['meet']; struck: boolean })[] {
  let standing: string[] = []
  for (const { id, step } of story.rows)
    standing = step === 'count' ? [...standing, id] : step === 'strike' ? standing.slice(0, -1) : step === 'annul' ? [] : standing
  return saidAll(story, 'count').flatMap((sheet) => {
    const isIt = ({ noted }: Said['meet']) => JSON.stringify(noted.sitting) === JSON.stringify(sheet.noted.sitting)
    const met = saidAll(upTo(story, sheet.entryId), 'meet').findLast(isIt)
    return met === undefined ? [] : [{ ...sheet, met, struck: !standing.includes(sheet.entryId) }]
  })
}
