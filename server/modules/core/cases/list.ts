/** The rows of case lists: their columns, listed answers and cursors. */
import type { listMyCases } from '#contract/core/cases'
import type { ReturnsOf } from '#contract/operation'
import { permissionsOf } from '#contract/roles'
import { nameDots } from '#modules/directory/members'
import { type Context, invalidCursor, isDay, isId, type Node, type RawBuilder, type Services, sql } from '#platform'
import { type Answers, isScheduledState, list, type Side, getPendingActionLabel } from '#procedures'
import { dayOf } from '#rules'
import { decryptCaseKey } from './storage/answers.ts'
import { findStepHooks } from './workflow/stepHooks.ts'
import { decryptTimelineRow, timelineRows } from './storage/packed.ts'
import { formatTimeOfDay } from './serialize.ts'
import { isExcludedFromCase, findMemberOnSide } from './workflow/parties.ts'
import { getProcedureDefinition, latestAnswers, readCaseUnrestricted } from './caseDetail.ts'
import { isBarredSql } from './workflow/barred.ts'

export type Keys = Pick<Services, 'secrets'>
type CaseListItem = ReturnsOf<typeof listMyCases>['items'][number]
export interface CaseListRow {
  id: string
  receivedBy: string
  county: string
  number: string
  procedure: string
  version: number
  name: string
  state: string
  openedOn: string
  entries: number
  due: string | null
  late?: boolean
  /** From the turn: `stands` is this office's own state, and `dueAt` its deadline if measured in minutes. */
  stands?: string | null
  dueAt?: string | null
  key: string
}

export const columns = sql`k.id, k.received_by, k.county, k.number, k.procedure, k.version, k.state, k.entries, k.opened_on,
  coalesce((select c.name from cases.concerned c where c.county = k.county and c.case_id = k.id order by c.field limit 1),
    (select e.by_name from cases.entry e where e.county = k.county and e.case_id = k.id and e.place = 1 and k.applicant_id is not null), '') as name`

/** Checks whether the reader acts for a side, either personally or on behalf of a member of their branch. */
export type ActsForSide = (side: Side | undefined, member: string | undefined, receivedBy: string) => boolean

export async function serializeCaseRows(
  ctx: Context,
  services: Keys,
  rows: readonly CaseListRow[],
  actsFor: ActsForSide,
  { waiting = false, fields }: { waiting?: boolean; fields?: readonly string[] | undefined } = {},
): Promise<CaseListItem[]> {
  const today = dayOf(ctx.now)
  const listed = await loadListedAnswers(ctx, services, rows, fields)
  return rows.map(({ version, key: _key, receivedBy, stands, dueAt, ...row }) => {
    const defined = getProcedureDefinition(row.procedure, version)
    const { words, steps } = defined
    const answers = listed.get(row.id) ?? {}
    const canActFor = (name: string) =>
      actsFor(defined.sides[name], findMemberOnSide({ defined, life: { answers } }, name)?.memberId, receivedBy)
    const own = Object.entries(steps).flatMap(([name, { words: called, from, by, form }]) =>
      form !== undefined && list(from).includes(row.state) && list(by).some(canActFor) ? [{ step: name, words: called }] : [],
    )
    const [step, bulkStep] = waiting
      ? (Object.entries(steps).find(([, { bulk, from }]) => bulk === true && list(from).includes(row.state)) ?? [])
      : []
    const stateWords = getPendingActionLabel(defined, stands ?? row.state)
    const bulk = step === undefined || bulkStep === undefined ? null : { step, words: bulkStep.words }
    const agreed = isScheduledState(defined, row.state)
    const late = row.late === true || (dueAt ? new Date(dueAt) < ctx.now : row.due !== null && row.due < today)
    const ended = defined.states[row.state]?.end !== undefined
    return {
      ...row,
      ...(ended && { ended }),
      ...(dueAt && { time: formatTimeOfDay(dueAt) }),
      words,
      stateWords,
      agreed,
      late,
      steps: own,
      bulk,
      said: answers,
    }
  })
}

/**
 * Loads the latest answers to the fields marked `listed`, by case id. Cases without such fields are not decrypted.
 * @param extraFields further fields to include
 */
export async function loadListedAnswers(
  ctx: Context,
  services: Keys,
  rows: readonly Pick<CaseListRow, 'id' | 'county' | 'procedure' | 'version'>[],
  extraFields: readonly string[] = [],
): Promise<Map<string, Answers>> {
  const listedFields = new Map(
    rows.flatMap(({ id, procedure, version }) => {
      const defined = getProcedureDefinition(procedure, version)
      const keys = Object.values(defined.forms).flatMap((form) =>
        Object.keys(form).filter((key) => form[key]?.listed === true || extraFields.includes(key)),
      )
      return keys.length === 0 ? [] : [[id, { defined, keys }] as const]
    }),
  )
  if (listedFields.size === 0) return new Map()
  const entries = await ctx.query(sql<{ caseId: string; id: string; step: string; sealed: Buffer; keySealed: Buffer | null }>`
    select e.case_id, e.id, e.step, e.answers as sealed, k.key_sealed from ${timelineRows} e
    join cases.case k on k.county = e.county and k.id = e.case_id
    where e.county = any(${[...new Set(rows.map(({ county }) => county))]}::text[]) and e.case_id = any(${[...listedFields.keys()]}::uuid[]) and e.answers is not null
    order by e.place`)
  const restricted = new Map<string, Answers>()
  for (const [procedure, cases] of Map.groupBy(rows, (row) => row.procedure)) {
    const ids = cases.map(({ id }) => id)
    for (const found of (await findStepHooks(ctx, procedure)?.loadRestrictedAnswers?.(ctx, ids)) ?? []) restricted.set(...found)
  }
  return new Map(
    [...Map.groupBy(entries, ({ caseId }) => caseId)].map(([caseId, own]) => {
      const { defined, keys } = listedFields.get(caseId) ?? { defined: undefined, keys: [] }
      const key = decryptCaseKey(services, own[0]?.keySealed ?? null)
      const opened = own.flatMap((row) => decryptTimelineRow(key, row))
      const answers: Answers = defined === undefined ? {} : { ...latestAnswers(defined, opened), ...restricted.get(caseId) }
      return [caseId, Object.fromEntries(keys.flatMap((name) => (name in answers ? [[name, answers[name]]] : [])))]
    }),
  )
}

/**
 * Returns the ids of the given cases from which the caller is excluded. `turn.hands` contains excluded accounts, but also accounts that
 * only took a step, so each candidate case is loaded to check.
 */
export async function findExcludedCaseIds(
  ctx: Context,
  services: Keys,
  rows: readonly Pick<CaseListRow, 'id' | 'county' | 'procedure' | 'version'>[],
): Promise<Set<string>> {
  const excluded = new Set<string>()
  const guarded = rows.filter(({ procedure, version }) => getProcedureDefinition(procedure, version).apart !== undefined)
  if (guarded.length === 0) return excluded
  const hands = await ctx.query(sql<{ caseId: string }>`
    select case_id from cases.turn where county = any(${guarded.map(({ county }) => county)}::text[])
      and case_id = any(${guarded.map(({ id }) => id)}::uuid[]) and ${ctx.account.id} = any(hands)`)
  for (const row of guarded) {
    const mayBe = findStepHooks(ctx, row.procedure)?.isApart !== undefined || hands.some(({ caseId }) => caseId === row.id)
    if (mayBe && (await isExcludedFromCase(ctx, await readCaseUnrestricted(ctx, services, row)))) excluded.add(row.id)
  }
  return excluded
}

/** SQL: true if the caller may act on turn `t` at this office: they have the permission, and separation of duties does not bar them. */
export const isTurnForCaller = ({ account, post }: Context, node: Pick<Node, 'id'>, turn = 't'): RawBuilder<boolean> => {
  const [may, hands] = [sql`${sql.ref(`${turn}.may`)}`, sql`${sql.ref(`${turn}.hands`)}`]
  return sql<boolean>`
    (${may} = any(${permissionsOf(post.role, post.node.id === node.id)}::text[]) and (${hands} = '{}' or not exists (
      select from platform.account a where a.id = ${account.id} and ${isBarredSql(turn)})))`
}

/**
 * Parses the cursor of a list that is ordered by date and id.
 * @throws DomainError INVALID
 */
export function decodeDateCursor(cursor: string): [day: string, id: string] {
  const [day, id] = cursor.split('~')
  if (isDay(day) && isId(id)) return [day, id]
  throw invalidCursor()
}

/**
 * Normalises a name for storage and search. Unifies the dot variants in names like 阿卜杜热合曼·买买提依明, and removes spaces between
 * Chinese characters.
 */
export const normalizePersonName = (name: string): string =>
  name
    .trim()
    .replaceAll(nameDotPattern, '·')
    .replaceAll(/(?<=\p{Script=Han})\s+(?=\p{Script=Han})/gu, '')
const nameDotPattern = new RegExp(`\\s*[${nameDots}]\\s*`, 'g')
