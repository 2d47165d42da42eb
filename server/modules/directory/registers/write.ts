/** Writing entries, one by one or from a sheet. Each change is a new version; nothing is overwritten. */
import { randomUUID } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import type * as contract from '#contract/directory/registers'
import { cut } from '#contract/characters'
import { Day } from '#contract/schemas'
import { toPinyin } from '#modules/directory/areas'
import { findPlacesNamed, updateAgencyContacts } from '#modules/directory/agencies'
import {
  type Context,
  DomainError,
  insert,
  advisoryLock,
  type Node,
  Scope,
  type LocalizedText,
  type Services,
  sql,
  validationError,
} from '#platform'
import {
  findViolation,
  type Answers,
  type CompiledCondition,
  type Cell,
  answerToCell,
  withDerivedAnswers,
  getColumnHeader,
  isMember,
  nameField,
  type Register,
  untilHeader,
} from '#procedures'
import { findRegister } from '#procedures/definitions'
import { dayOf } from '#rules'
import { asPolygon, findEntryOwnerProblem } from './spatialQueries.ts'

type RegisterDefinition = Register<CompiledCondition>
/** The platform caches node names, so renaming an agency must invalidate that cache. */
type CacheInvalidator = Pick<Services, 'forget'>
type Row = BodyOf<typeof contract.putEntries>['rows'][number]
type Verdict = ReturnsOf<typeof contract.putEntries>['verdicts'][number]

interface StoredEntry {
  county: string
  id: string
  version: number
  organisationId: string
  name: string
  answers: Answers
  until: string | null
  gone: boolean
  batchId: string | null
}

interface NewEntry {
  id: string
  place: Pick<Node, 'id' | 'county' | 'path'>
  answers: Answers
  until: string | null
}

const entryColumns = sql`county, id, version, organisation_id, name, answers, until_on as until, gone, batch_id`

/** Builds an entry's search text from its values and the pinyin of its name. */
function buildSearchText({ fields }: RegisterDefinition, answers: Answers, name: string): string {
  const { pinyin, initials } = toPinyin(name)
  // Skip coordinates: their digits would match searches for phone numbers.
  const searchable = Object.entries(answers).filter(([key]) => fields[key]?.type !== 'spot' && fields[key]?.type !== 'outline')
  const terms = searchable.flatMap(([key, answer]) =>
    [answer].flat().flatMap((one) => {
      const option = fields[key]?.options?.[String(one)]
      return option === undefined ? [isMember(one) ? one.name : String(one)] : [option.zh, option.en]
    }),
  )
  return [...terms, pinyin, initials].join(' ').toLowerCase()
}

function entryName(register: RegisterDefinition, answers: Answers): string {
  const name = answers[nameField(register)]
  return typeof name === 'string' ? name.trim() : ''
}

/** Writes the next version of each entry. */
export async function writeEntryVersions(
  ctx: Context,
  services: CacheInvalidator,
  register: RegisterDefinition,
  entries: readonly (NewEntry & { before?: StoredEntry | undefined; gone?: true })[],
  batchId: string | null = null,
  by: { id: string | null; name: string } = ctx.account,
): Promise<void> {
  const existing = entries.flatMap(({ before }) => before ?? [])
  await ctx.query(sql`update registers.entry set latest = false where latest and id = any(${existing.map(({ id }) => id)}::uuid[])`)
  await ctx.query(
    insert(
      'registers.entry',
      entries.map(({ id, place, answers, until, before, gone = false }) => ({
        county: before?.county ?? place.county,
        id,
        version: (before?.version ?? -1) + 1,
        register: register.code,
        organisationId: place.id,
        path: place.path,
        name: entryName(register, answers),
        foundBy: buildSearchText(register, answers, entryName(register, answers)),
        answers,
        outline: asPolygon(answers['outline']),
        untilOn: until,
        gone,
        batchId,
        accountId: by.id,
        byName: by.name,
      })),
    ),
  )
  if (register.isPlace !== true) return
  await updateAgencyContacts(
    ctx,
    entries.map(({ id, answers }) => ({ id, address: '', phone: '', hours: '', ...(answers as { name: string }) })),
  )
  ctx.after(() => services.forget())
}

const maxNameLength = 60

/** Serialises writes to a register, so that each writer sees the latest version of every entry. */
const lockRegister = (ctx: Context, { code }: RegisterDefinition) => advisoryLock(ctx, `register ${code}`)

/** Validates an entry's fields and the length of its name, which appears in lists and on signs. */
function findEntryViolation(ctx: Context, register: RegisterDefinition, answers: Answers): ReturnType<typeof findViolation> {
  const fault = findViolation(register.fields, answers, { today: dayOf(ctx.now) })
  const length = entryName(register, answers).length
  if (length > 0 && length <= maxNameLength) return fault
  const sentence = { zh: `名称写 1 到 ${maxNameLength} 个字`, en: `A name has 1 to ${maxNameLength} characters` }
  return fault ?? { key: nameField(register), sentence }
}

const normalizeAnswers = ({ fields }: RegisterDefinition, answers: Answers, ctx: Context) =>
  withDerivedAnswers(fields, answers, dayOf(ctx.now))

const nameTakenMessage = (name: string, ended: boolean): LocalizedText =>
  ended
    ? {
        zh: `以前有过“${name}”，已经停用。还是它就更正那一条，不是就换个名称，比如写上年份。`,
        en: `There was a “${name}” here, which has ended. Correct that one, or give this one another name, with the year for example.`,
      }
    : {
        zh: `这里已经有“${name}”了。是同一个就更正那一条，不是就换个叫得开的名称。`,
        en: `There is a “${name}” here already. Correct that one, or give this one a name of its own.`,
      }

/**
 * Creates or updates one entry. Idempotent.
 * @throws DomainError INVALID, NOT_FOUND, ID_TAKEN, STALE_VERSION
 */
export async function saveEntry(
  ctx: Context,
  services: CacheInvalidator,
  node: Node,
  register: RegisterDefinition,
  id: string,
  body: BodyOf<typeof contract.putEntry>,
): Promise<void> {
  const ownerProblem = findEntryOwnerProblem(register.code, node)
  if (ownerProblem !== undefined) throw validationError('INVALID', 'params.organisationId', ownerProblem.zh, ownerProblem.en)
  const fault = findEntryViolation(ctx, register, body.answers)
  if (fault !== undefined) throw validationError('INVALID', `body.answers.${fault.key}`, fault.sentence.zh, fault.sentence.en)
  const answers = normalizeAnswers(register, body.answers, ctx)
  const name = entryName(register, answers)
  await lockRegister(ctx, register)
  const rows = await ctx.query(sql<StoredEntry & { register: string }>`
    select ${entryColumns}, register from registers.entry where latest and (id = ${id}
      or (register = ${register.code} and organisation_id = ${node.id} and name = ${name} and not gone)) order by id for update`)
  const before = rows.find((row) => row.id === id)
  if (before === undefined && (body.version !== undefined || register.isPlace === true)) throw new DomainError('NOT_FOUND')
  if (before !== undefined) {
    if (before.organisationId !== node.id || before.register !== register.code) throw new DomainError('ID_TAKEN')
    if (isDeepStrictEqual([before.answers, before.until, before.gone], [answers, body.until, false])) return
    if (body.version === undefined) throw new DomainError('ID_TAKEN')
    if (body.version !== before.version) throw new DomainError('STALE_VERSION')
  }
  const other = rows.find((row) => row.id !== id)
  if (other !== undefined) {
    const { zh, en } = nameTakenMessage(name, other.until !== null && other.until < dayOf(ctx.now))
    throw validationError('INVALID', `body.answers.${nameField(register)}`, zh, en)
  }
  await writeEntryVersions(ctx, services, register, [{ id, place: node, answers, until: body.until, before }])
  ctx.happened('registers.entry.written', node, id, { person: null, data: { register: register.code } })
}

/**
 * Replaces a name in one field of an entry, such as the person on a shift. Does nothing for an agency's own entry.
 * @throws DomainError WRONG_STATE if the field no longer contains `from`
 */
export async function replaceName(ctx: Context, id: string, key: string, from: string, to: string): Promise<void> {
  const entry = await ctx.find(sql<{ register: string }>`select register from registers.entry where id = ${id} limit 1`)
  const register = findRegister(entry?.register ?? '')
  if (register?.isPlace === true) return
  if (register !== undefined) await lockRegister(ctx, register)
  const before = await ctx.find(sql<StoredEntry & { path: string }>`
    select ${entryColumns}, path from registers.entry where latest and not gone and id = ${id}`)
  if (before === undefined || register === undefined) {
    const sentence = { zh: '名册里已经没有这一项了。', en: 'The register has no such entry any more.' }
    throw new DomainError('WRONG_STATE', { sentence })
  }
  const { [key]: now } = before.answers
  const text = typeof now === 'string' ? now : ''
  if (!text.includes(from)) {
    const sentence = {
      zh: `“${before.name}”已经不是${from}的了，现在写着${text}。`,
      en: `“${before.name}” is not ${from}’s any more: it says ${text}.`,
    }
    throw new DomainError('WRONG_STATE', { sentence })
  }
  const { organisationId, county, path, until } = before
  const place = { id: organisationId, county, path }
  await writeEntryVersions(ctx, { forget() {} }, register, [
    { id, place, answers: { ...before.answers, [key]: text.replace(from, to) }, until, before },
  ])
  ctx.happened('registers.entry.written', place, id, { person: null, data: { register: register.code } })
}

const invalidRow = (zh: string, en: string): Verdict => ({ verdict: 'wrong', why: { zh, en } })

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
  const formatCell = (cell: Cell | undefined) => (cell instanceof Date ? cell.toISOString().slice(0, 10) : String(cell ?? ''))
  const differ = pairs.filter(({ is, was }) => formatCell(is) !== formatCell(was))
  return {
    verdict: 'newer',
    why: {
      zh: `导出后改过。${differ.map(({ zh, is, was }) => `${zh}：现在是“${formatCell(is)}”，表里是“${formatCell(was)}”`).join('；')}`,
      en: `Changed since the sheet was made. ${differ.map(({ en, is, was }) => `${en}: now “${formatCell(is)}”, in the sheet “${formatCell(was)}”`).join('; ')}`,
    },
  }
}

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
 * @returns per row its verdict; for an added or changed row also the id of the entry
 */
export async function putRows(
  ctx: Context,
  services: CacheInvalidator,
  node: Node,
  register: RegisterDefinition,
  batchId: string,
  { rows, trial }: { rows: readonly RegisterRow[]; trial: boolean },
): Promise<(Verdict & { entryId?: string })[]> {
  if (!trial) await lockRegister(ctx, register)
  // An agency's entry belongs to the agency of the same name.
  const unitOf = ({ unit, answers }: Row) => (register.isPlace === true ? entryName(register, answers) : unit)
  const units = Map.groupBy(await findPlacesNamed(ctx, node, rows.map(unitOf)), ({ name }) => name)
  const existing = new Map(
    (
      await ctx.query(sql<StoredEntry>`
        select ${entryColumns} from registers.entry where latest and not gone and register = ${register.code} and ${new Scope(node.path).covers(sql`path`)}
          and name = any(${rows.map(({ answers }) => entryName(register, answers))}::text[]) order by id for update`)
    ).map((row) => [`${row.organisationId} ${row.name}`, row]),
  )
  const seen = new Set<string>()
  const entries: (NewEntry & { before: StoredEntry | undefined })[] = []
  const verdicts = rows.map((row): Verdict & { entryId?: string } => {
    const checked = checkRow(row)
    if ('why' in checked) return checked
    entries.push(checked)
    return { verdict: checked.before === undefined ? 'added' : 'changed', why: null, entryId: checked.id }
  })
  if (!trial && entries.length > 0) {
    await writeEntryVersions(ctx, services, register, entries, batchId)
    ctx.happened('registers.sheet.written', node, batchId, { person: null, rows: entries.length, data: { register: register.code } })
  }
  return verdicts

  function checkRow(row: RegisterRow): Verdict | (NewEntry & { before: StoredEntry | undefined }) {
    const { answers: input, asks } = row
    const unit = unitOf(row)
    const places = unit === '' || unit === node.name ? [node] : (units.get(unit) ?? [])
    const [place] = places
    if (place === undefined)
      return invalidRow(`本单位和下级里没有“${cut(unit, maxNameLength)}”。`, `There is no “${cut(unit, maxNameLength)}” here or below.`)
    if (places.length > 1)
      return invalidRow(
        `下级里有${places.length}个“${unit}”，请由该单位自己登记。`,
        `${places.length} places are called “${unit}”: each writes down its own.`,
      )
    const ownerProblem = findEntryOwnerProblem(register.code, place)
    if (ownerProblem !== undefined) return { verdict: 'wrong', why: ownerProblem }
    const before = existing.get(`${place.id} ${entryName(register, input)}`)
    const kept = Object.entries(before?.answers ?? {}).filter(([key]) => !asks.includes(key))
    // A sheet has only a member's name. If the name is unchanged, keep the link to that member.
    const same = Object.entries(before?.answers ?? {}).filter(([key, was]) => isMember(was) && input[key] === was.name)
    const merged = { ...Object.fromEntries(kept), ...input, ...Object.fromEntries(same) }
    const fault = findEntryViolation(ctx, register, merged)
    if (fault !== undefined) {
      const { zh, en } = fault.sentence
      const field = register.fields[fault.key]
      return invalidRow(`${field === undefined ? '' : getColumnHeader(field)}：${zh}`, `${(field?.short ?? field?.words)?.en ?? ''}: ${en}`)
    }
    if (typeof row.until === 'string' && !Day.safeParse(row.until).success)
      return invalidRow(
        `${untilHeader}：请写日历上有的日期，如2026-03-31；一直用就空着`,
        'Used until: give a day of the calendar, such as 2026-03-31, or leave it empty',
      )
    const answers = normalizeAnswers(register, merged, ctx)
    const key = `${place.id} ${entryName(register, answers)}`
    if (seen.has(key)) return invalidRow('表里前面已经有同名的一行。', 'An earlier row has the same name.')
    seen.add(key)
    if (before === undefined && register.isPlace === true) return invalidRow('没有这个机构。', 'There is no such office.')
    const until = row.until === undefined ? (before?.until ?? null) : row.until
    // A replay of the same batch returns its original outcome.
    if (before !== undefined && isDeepStrictEqual([before.answers, before.until], [answers, until]))
      return { verdict: before.batchId !== batchId ? 'same' : before.version === 0 ? 'added' : 'changed', why: null }
    if (before !== undefined && before.batchId !== batchId && row.version !== undefined && row.version !== before.version)
      return staleRowVerdict(register, before, { answers, until })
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
  // Compare by content, because undoing a later sheet adds a new version with the same content.
  const reverted = latest.flatMap((now) => {
    const row = written.get(now.id)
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
