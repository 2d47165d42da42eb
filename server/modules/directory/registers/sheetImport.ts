/** Imports the rows of a spreadsheet into a register, and undoes an import. */
import { randomUUID } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import type * as contract from '#contract/directory/registers'
import { cut } from '#contract/characters'
import { Day } from '#contract/schemas'
import { findPlacesNamed } from '#modules/directory/agencies'
import { type Context, DomainError, type Node, Scope, sql } from '#platform'
import { type Answers, type Cell, answerToCell, getColumnHeader, isMember, nameField, untilHeader } from '#procedures'
import { isPoorerValue } from '#rules'
import { loadPlacesCheck } from './programmePlaces.ts'
import { findEntryOwnerProblem } from './spatialQueries.ts'
import {
  type RegisterDefinition,
  type CacheInvalidator,
  type StoredEntry,
  type NewEntry,
  entryColumns,
  entryName,
  writeEntryVersions,
  maxNameLength,
  lockRegister,
  findEntryViolation,
  normalizeAnswers,
} from './write.ts'

type Row = BodyOf<typeof contract.putEntries>['rows'][number]
type Verdict = ReturnsOf<typeof contract.putEntries>['verdicts'][number]
type RowVerdict = Verdict & { entryId?: string; richer?: Record<string, string> | undefined }

const invalidRow = (zh: string, en: string): Verdict => ({ verdict: 'wrong', why: { zh, en } })

const formatCell = (cell: Cell | undefined) => (cell instanceof Date ? cell.toISOString().slice(0, 10) : String(cell ?? ''))

/** Returns the stored values, as text by field, about which a row says less. */
function findRicherValues(
  { fields }: RegisterDefinition,
  asks: readonly string[],
  input: Answers,
  stored: Answers,
): Record<string, string> {
  const richer: Record<string, string> = {}
  for (const [key, field] of Object.entries(fields)) {
    if (!asks.includes(key) || stored[key] === undefined) continue
    const [answer, text] = [input[key], formatCell(answerToCell(field, stored[key]))]
    const given = typeof answer === 'string' && field.options === undefined ? answer : formatCell(answerToCell(field, answer))
    if (isPoorerValue(given, text, field.type === 'text' ? 'text' : 'name')) richer[key] = text
  }
  return richer
}

/** Describes the differences between the current entry and a row from an outdated sheet. */
function staleRowVerdict(
  { fields }: RegisterDefinition,
  now: Pick<StoredEntry, 'answers' | 'until'>,
  sheet: Pick<StoredEntry, 'answers' | 'until'>,
): Verdict {
  const pairs = [
    ...Object.entries(fields).map(([key, field]) => {
      const [is, was] = [now, sheet].map(({ answers }) => answerToCell(field, answers[key]))
      return { zh: getColumnHeader(field), en: (field.short ?? field.words).en, is, was }
    }),
    { zh: untilHeader, en: 'Used until', is: now.until, was: sheet.until },
  ]
  const differ = pairs.filter(({ is, was }) => formatCell(is) !== formatCell(was))
  return {
    verdict: 'newer',
    why: {
      zh: `导出后数据已变更。${differ.map(({ zh, is, was }) => `${zh}：当前为“${formatCell(is)}”，表格中为“${formatCell(was)}”`).join('；')}`,
      en: `Changed since the sheet was made. ${differ.map(({ en, is, was }) => `${en}: now “${formatCell(is)}”, in the sheet “${formatCell(was)}”`).join('; ')}`,
    },
  }
}

/** Returns the row's answers under the name that it takes if another person has its own. An exported row keeps its name. */
function asNamesake(register: RegisterDefinition, { answers, version }: Row): Answers | undefined {
  const value = answers[register.namesakesBy ?? '']
  return typeof value === 'string' && version === undefined
    ? { ...answers, [nameField(register)]: `${entryName(register, answers)}（${value}）` }
    : undefined
}

const namesakeNote = (name: string): Verdict['why'] => ({
  zh: `已有同名的另一人，本行记为“${name}”。如为同一人，请核对后修改本行。`,
  en: `Another person has this name, so this row is stored as “${name}”. If it is the same person, correct the row.`,
})

/** Like `putRows`, with the same columns (`asks`) for every row. */
export async function putSheet(
  ctx: Context,
  services: CacheInvalidator,
  node: Node,
  register: RegisterDefinition,
  batchId: string,
  { rows, asks, trial }: BodyOf<typeof contract.putEntries>,
): Promise<Verdict[]> {
  const results = await putRows(ctx, services, node, register, batchId, { rows: rows.map((row) => ({ ...row, asks })), trial })
  return results.map(({ verdict, why }) => ({ verdict, why }))
}

/** A row of a sheet. `asks` are the fields that its sheet has a column for; the others keep their stored value. */
export type RegisterRow = Row & { asks: readonly string[] }

/**
 * Checks each row by itself and stores the valid ones, unless `trial` is set. An entry is identified by its organisation and its name.
 * With `keepsRicher`, a row without a version replaces no value with a poorer one; `richer` then has the values that stay.
 * @returns per row its verdict; for an added or changed row also the id of the entry
 */
export async function putRows(
  ctx: Context,
  services: CacheInvalidator,
  node: Node,
  register: RegisterDefinition,
  batchId: string,
  { rows, trial, keepsRicher = false }: { rows: readonly RegisterRow[]; trial: boolean; keepsRicher?: boolean },
): Promise<RowVerdict[]> {
  if (!trial) await lockRegister(ctx, register)
  // An agency's entry belongs to the agency of the same name.
  const unitOf = ({ unit, answers }: Row) => (register.isPlace === true ? entryName(register, answers) : unit)
  const units = Map.groupBy(await findPlacesNamed(ctx, node, rows.map(unitOf)), ({ name }) => name)
  const names = rows.flatMap((row) => [row.answers, asNamesake(register, row) ?? row.answers].map((each) => entryName(register, each)))
  const existing = new Map(
    (
      await ctx.query(sql<StoredEntry>`
        select ${entryColumns} from registers.entry where latest and not gone and register = ${register.code} and ${new Scope(node.path).covers(sql`path`)}
          and name = any(${names}::text[]) order by id for update`)
    ).map((row) => [`${row.organisationId} ${row.name}`, row]),
  )
  const checkPlaces = await loadPlacesCheck(
    ctx,
    register,
    Array.from(existing.values(), ({ id }) => id),
  )
  const richerByRow = new Map<RegisterRow, Record<string, string>>()
  const seen = new Map<string, Answers>()
  const entries: (NewEntry & { before: StoredEntry | undefined })[] = []
  const verdicts = rows.map((row): RowVerdict => {
    const checked = checkRow(row)
    if ('why' in checked) return { ...checked, richer: richerByRow.get(row) }
    entries.push(checked)
    const name = entryName(register, checked.answers)
    const isNewNamesake = checked.before === undefined && name !== entryName(register, row.answers)
    return {
      verdict: checked.before === undefined ? 'added' : 'changed',
      why: isNewNamesake ? namesakeNote(name) : null,
      entryId: checked.id,
      richer: richerByRow.get(row),
    }
  })
  if (!trial && entries.length > 0) {
    await writeEntryVersions(ctx, services, register, entries, batchId)
    ctx.happened('registers.sheet.written', node, batchId, { person: null, rows: entries.length, data: { register: register.code } })
  }
  return verdicts

  function resolveNamesake(row: RegisterRow, placeId: string): Answers {
    const key = `${placeId} ${entryName(register, row.answers)}`
    const holder = seen.get(key) ?? existing.get(key)?.answers
    const { namesakesBy = '' } = register
    const isOtherPerson = holder !== undefined && holder[namesakesBy] !== row.answers[namesakesBy]
    return (isOtherPerson ? asNamesake(register, row) : undefined) ?? row.answers
  }

  function checkRow(row: RegisterRow): Verdict | (NewEntry & { before: StoredEntry | undefined }) {
    const { asks } = row
    const unit = unitOf(row)
    const places = unit === '' || unit === node.name ? [node] : (units.get(unit) ?? [])
    const [place] = places
    if (place === undefined)
      return invalidRow(
        `本单位及下级单位中未找到“${cut(unit, maxNameLength)}”。`,
        `“${cut(unit, maxNameLength)}” was not found in this unit or its subordinates.`,
      )
    if (places.length > 1)
      return invalidRow(
        `有${places.length}个下级单位名为“${unit}”，请由该单位自行登记。`,
        `${places.length} units are named “${unit}”. The unit must add its own entries.`,
      )
    const ownerProblem = findEntryOwnerProblem(register.code, place)
    if (ownerProblem !== undefined) return { verdict: 'wrong', why: ownerProblem }
    const input = resolveNamesake(row, place.id)
    const before = existing.get(`${place.id} ${entryName(register, input)}`)
    const kept = Object.entries(before?.answers ?? {}).filter(([key]) => !asks.includes(key))
    const richer = keepsRicher && row.version === undefined ? findRicherValues(register, asks, input, before?.answers ?? {}) : {}
    richerByRow.set(row, richer)
    // A sheet has only a member's name. If the name is unchanged, keep the link to that member.
    const same = Object.entries(before?.answers ?? {}).filter(([key, was]) => key in richer || (isMember(was) && input[key] === was.name))
    const merged = { ...Object.fromEntries(kept), ...input, ...Object.fromEntries(same) }
    const fault = findEntryViolation(ctx, register, merged)
    if (fault !== undefined) {
      const { zh, en } = fault.sentence
      const field = register.fields[fault.key]
      return invalidRow(`${field === undefined ? '' : getColumnHeader(field)}：${zh}`, `${(field?.short ?? field?.words)?.en ?? ''}: ${en}`)
    }
    if (typeof row.until === 'string' && !Day.safeParse(row.until).success)
      return invalidRow(
        `${untilHeader}：请填写有效日期，如2026-03-31；长期使用请留空`,
        'Used until: enter a valid date, such as 2026-03-31, or leave blank',
      )
    const answers = normalizeAnswers(register, merged, ctx)
    const key = `${place.id} ${entryName(register, answers)}`
    if (seen.has(key)) return invalidRow('表格中存在同名记录。', 'An earlier row has the same name.')
    seen.set(key, answers)
    if (before === undefined && register.isPlace === true) return invalidRow('该机构不存在。', 'Agency not found.')
    const until = row.until === undefined ? (before?.until ?? null) : row.until
    // A replay of the same batch returns its original outcome.
    if (before !== undefined && isDeepStrictEqual([before.answers, before.until], [answers, until]))
      return { verdict: before.batchId !== batchId ? 'same' : before.version === 0 ? 'added' : 'changed', why: null }
    if (before !== undefined && before.batchId !== batchId && row.version !== undefined && row.version !== before.version)
      return staleRowVerdict(register, before, { answers, until })
    const shortage = before && checkPlaces(before.id, answers)
    if (shortage !== undefined) return { verdict: 'wrong', why: shortage }
    return { id: before?.id ?? randomUUID(), place, answers, until, before }
  }
}

/** Undoes a sheet import. Entries changed since the import are kept. */
export async function undoSheet(
  ctx: Context,
  services: CacheInvalidator,
  node: Node,
  register: RegisterDefinition,
  batchId: string,
): Promise<{ undone: number; kept: number }> {
  const { undone, kept } = await undoRows(ctx, services, node, register, batchId)
  if (undone.size + kept === 0) throw new DomainError('NOT_FOUND')
  return { undone: undone.size, kept }
}

/**
 * Like `undoSheet`.
 * @param entryIds the entries to undo; by default the whole batch
 * @returns the IDs undone and the number kept
 */
export async function undoRows(
  ctx: Context,
  services: CacheInvalidator,
  node: Node,
  register: RegisterDefinition,
  batchId: string,
  entryIds?: readonly string[],
): Promise<{ undone: Set<string>; kept: number }> {
  const chosen = entryIds === undefined ? sql`true` : sql`id = any(${entryIds}::uuid[])`
  await lockRegister(ctx, register)
  const rows = await ctx.query(sql<StoredEntry & { path: string; was: { answers: Answers; until: string | null } | null }>`
    select ${entryColumns}, path, (select jsonb_build_object('answers', b.answers, 'until', b.until_on) from registers.entry b
        where b.county = e.county and b.id = e.id and b.version < e.version and b.batch_id is distinct from e.batch_id order by b.version desc limit 1) as was
    from registers.entry e where batch_id = ${batchId} and ${chosen} and register = ${register.code} and ${new Scope(node.path).covers(sql`path`)} order by id, version for update`)
  if (rows.length === 0) return { undone: new Set(), kept: 0 }
  const latest = await ctx.query(
    sql<StoredEntry>`select ${entryColumns} from registers.entry where latest and id = any(${rows.map(({ id }) => id)}::uuid[])`,
  )
  const written = new Map(rows.map((row) => [row.id, row]))
  const checkPlaces = await loadPlacesCheck(ctx, register, [...written.keys()])
  // Compare by content, because undoing a later sheet adds a new version with the same content.
  const reverted = latest.flatMap((now) => {
    const row = written.get(now.id)
    if (checkPlaces(now.id, row?.was?.answers ?? { places: 0 }) !== undefined) return []
    return row !== undefined && !now.gone && isDeepStrictEqual([now.answers, now.until], [row.answers, row.until]) ? { ...row, ...now } : []
  })
  await writeEntryVersions(
    ctx,
    services,
    register,
    reverted.map((before) => ({
      id: before.id,
      place: { id: before.organisationId, county: before.county, path: before.path },
      answers: before.was?.answers ?? before.answers,
      until: before.was?.until ?? null,
      before,
      ...(before.was === null ? { gone: true } : {}),
    })),
  )
  ctx.happened('registers.sheet.takenBack', node, batchId, { person: null, rows: reverted.length, data: { register: register.code } })
  // Count distinct entries: a sheet sent in parts, or resent, may have written an entry twice.
  return { undone: new Set(reverted.map(({ id }) => id)), kept: written.size - reverted.length }
}
