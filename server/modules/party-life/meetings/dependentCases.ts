/** Finds the cases that rest on a gathering's record, such as an admission on its vote. */
import { type CaseDetail, type EntryRow, nameCase, readCaseUnrestricted } from '#modules/core/cases'
import { findMergerSuccessor } from '#modules/directory/organisations'
import { type Context, defineHook, type LocalizedText, type Services, sql } from '#platform'
import { formerDays, type StoredGathering } from './read.ts'
import type { MeetingScope } from './scope.ts'

/** `days` has the day of the gathering, and those that it had before a correction. */
type CitedGathering = Pick<StoredGathering, 'id' | 'resolutions'> & { days: readonly string[] }

/** How a procedure uses a gathering's record. Until it decides, it must check the record again, which may be amended or voided. */
export interface GatheringUse {
  /** When a gathering can no longer be voided: after one of these steps, with which a decision takes effect, or by the procedure's own test. */
  decidedBy: readonly string[] | ((detail: CaseDetail, gatheringId: string) => boolean)
  /** What to do about a decision that rests on a wrong record. */
  remedy: LocalizedText
  /** Default: the entry's answers contain the gathering's id. */
  cites?: (entry: EntryRow, gathering: CitedGathering) => boolean
}

/** Keyed by procedure code. */
export const gatheringUseHook = defineHook<GatheringUse>('meetings.gatheringUse')

export interface DependentCase {
  name: LocalizedText
  /** Set if the case's decision has taken effect. */
  remedy: LocalizedText | undefined
}

const containsId = ({ answers }: EntryRow, { id }: CitedGathering): boolean => JSON.stringify(answers).includes(id)

/** A step that was taken again before one of these replaces entry `n`. */
function isFollowedBy(rows: readonly EntryRow[], n: number, steps: readonly string[]): boolean {
  const next = rows.slice(n + 1).find(({ step }) => step === rows[n]?.step || steps.includes(step))
  return next !== undefined && steps.includes(next.step)
}

function findDependency(detail: CaseDetail, use: GatheringUse, gathering: CitedGathering): DependentCase | undefined {
  const { rows, closedOn } = detail
  const { cites = containsId, decidedBy, remedy } = use
  const isRepeated = (n: number) => rows.slice(n + 1).some(({ step }) => step === rows[n]?.step)
  const citing = [...rows.keys()].filter((n) => rows[n] !== undefined && cites(rows[n], gathering))
  const isDecided = typeof decidedBy === 'function' ? decidedBy(detail, gathering.id) : citing.some((n) => isFollowedBy(rows, n, decidedBy))
  if (!isDecided && (closedOn !== null || citing.every(isRepeated))) return undefined
  return { name: nameCase(detail), remedy: isDecided ? remedy : undefined }
}

/** Lists the open and the decided cases that cite the gathering. They belong to its organisation, its superior or its successor. */
export async function listDependentCases(
  ctx: Context,
  services: Services,
  { county, id: organisationId, parentId }: MeetingScope,
  { id, resolutions }: StoredGathering,
): Promise<DependentCase[]> {
  const { days } = await ctx.get(sql<{ days: string[] }>`
    select g.held_on::text || ${formerDays} as days from meetings.gathering g where g.county = ${county} and g.id = ${id}`)
  const owners = [organisationId, parentId, (await findMergerSuccessor(ctx, organisationId))?.id].filter((each) => typeof each === 'string')
  const keys = await ctx.query(sql<{ county: string; id: string; procedure: string }>`
    select county, id, procedure from cases.case
    where county = ${county} and procedure = any(${ctx.hooks.keys(gatheringUseHook)}::text[]) and organisation_id = any(${owners}::uuid[])
      and (closed_on is null or closed_on >= ${days.toSorted()[0]}) order by opened_on, id`)
  const found: DependentCase[] = []
  for (const key of keys) {
    const use = ctx.hooks.find(gatheringUseHook, key.procedure)
    const dependency = use && findDependency(await readCaseUnrestricted(ctx, services, key), use, { id, resolutions, days })
    if (dependency !== undefined) found.push(dependency)
  }
  return found
}
