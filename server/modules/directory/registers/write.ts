/** Validates and writes entries. Each change is a new version; nothing is overwritten. */
import { isDeepStrictEqual } from 'node:util'
import type { BodyOf } from '#contract/operation'
import type * as contract from '#contract/directory/registers'
import { toPinyin } from '#modules/directory/areas'
import { updateAgencyContacts } from '#modules/directory/agencies'
import {
  type Context,
  DomainError,
  insert,
  advisoryLock,
  type Node,
  type LocalizedText,
  type Services,
  sql,
  validationError,
} from '#platform'
import { findViolation, type Answers, type CompiledCondition, withDerivedAnswers, isMember, nameField, type Register } from '#procedures'
import { findRegister } from '#procedures/definitions'
import { dayOf } from '#rules'
import { versionsWrittenHook } from './events.ts'
import { loadPlacesCheck } from './programmePlaces.ts'
import { parseShiftHours, splitNames } from './shifts.ts'
import { asPolygon, findEntryOwnerProblem } from './spatialQueries.ts'

export type RegisterDefinition = Register<CompiledCondition>
/** The platform caches node names, so renaming an agency must invalidate that cache. */
export type CacheInvalidator = Pick<Services, 'forget'>

export interface StoredEntry {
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

export interface NewEntry {
  id: string
  place: Pick<Node, 'id' | 'county' | 'path'>
  answers: Answers
  until: string | null
}

export const entryColumns = sql`county, id, version, organisation_id, name, answers, until_on as until, gone, batch_id`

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

export function entryName(register: RegisterDefinition, answers: Answers): string {
  const name = answers[nameField(register)]
  if (typeof name !== 'string') return ''
  if (register.namesakesBy === undefined) return name.trim()
  // Lists pad two-character names with spaces.
  return name
    .trim()
    .replaceAll(/(?<=\p{Script=Han})\s+(?=\p{Script=Han})/gu, '')
    .replace(/\s*[(（](.*)[)）]$/, '（$1）')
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
  const versions = entries.map(({ id, before }) => ({ id, version: (before?.version ?? -1) + 1 }))
  if (by.id !== null) await ctx.hooks.find(versionsWrittenHook, register.code)?.(ctx, versions, by.id)
  if (register.isPlace !== true) return
  await updateAgencyContacts(
    ctx,
    entries.map(({ id, answers }) => ({ id, address: '', phone: '', hours: '', ...(answers as { name: string }) })),
  )
  ctx.after(() => services.forget())
}

export const maxNameLength = 60

/** Serialises writes to a register, so that each writer sees the latest version of every entry. */
export const lockRegister = (ctx: Context, { code }: RegisterDefinition) => advisoryLock(ctx, `register ${code}`)

const findHoursViolation = ({ code }: RegisterDefinition, { hours }: Answers): ReturnType<typeof findViolation> =>
  code === 'shifts' && typeof hours === 'string' && hours.trim() !== '' && parseShiftHours(hours) === undefined
    ? { key: 'hours', sentence: { zh: '请按08:30-17:30的格式填写', en: 'Write the hours as 08:30-17:30' } }
    : undefined

/** Validates an entry's fields and the length of its name, which appears in lists and on signs. */
export function findEntryViolation(ctx: Context, register: RegisterDefinition, answers: Answers): ReturnType<typeof findViolation> {
  const fault = findViolation(register.fields, answers, { today: dayOf(ctx.now) }) ?? findHoursViolation(register, answers)
  const length = entryName(register, answers).length
  if (length > 0 && length <= maxNameLength) return fault
  const sentence = { zh: `名称须为 1 至 ${maxNameLength} 个字`, en: `The name must have 1 to ${maxNameLength} characters` }
  return fault ?? { key: nameField(register), sentence }
}

export const normalizeAnswers = (register: RegisterDefinition, answers: Answers, ctx: Context): Answers => ({
  ...withDerivedAnswers(register.fields, answers, dayOf(ctx.now)),
  ...(register.namesakesBy !== undefined && { [nameField(register)]: entryName(register, answers) }),
})

const nameTakenMessage = (name: string, ended: boolean): LocalizedText =>
  ended
    ? {
        zh: `存在已停用的同名记录“${name}”。请更正原记录，或修改名称（如加注年份）。`,
        en: `An inactive entry named “${name}” exists. Correct it or use another name, such as one with the year.`,
      }
    : {
        zh: `“${name}”已存在，请更正原记录或修改名称。`,
        en: `“${name}” already exists. Correct that entry or use another name.`,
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
  if (ownerProblem !== undefined) throw validationError('INVALID', 'path.organisationId', ownerProblem.zh, ownerProblem.en)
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
  const shortage = (await loadPlacesCheck(ctx, register, [id]))(id, answers)
  if (shortage !== undefined) throw validationError('INVALID', 'body.answers.places', shortage.zh, shortage.en)
  await writeEntryVersions(ctx, services, register, [{ id, place: node, answers, until: body.until, before }])
  ctx.happened('registers.entry.written', node, id, { person: null, data: { register: register.code } })
}

/** Removes a node's entry, if it has it. The versions stay. */
export async function removeEntry(
  ctx: Context,
  services: CacheInvalidator,
  node: Node,
  register: RegisterDefinition,
  id: string,
): Promise<void> {
  await lockRegister(ctx, register)
  const before = await ctx.find(sql<StoredEntry>`
    select ${entryColumns} from registers.entry where latest and not gone and id = ${id} and register = ${register.code} and organisation_id = ${node.id}`)
  if (before === undefined) return
  await writeEntryVersions(ctx, services, register, [{ ...before, place: node, before, gone: true }])
  ctx.happened('registers.entry.written', node, id, { person: null, data: { register: register.code } })
}

/** 李明 is not a part of 李明华. Returns undefined if the text does not have the name. */
function replaceWholeName(text: string, from: string, to: string): string | undefined {
  const names = splitNames(text)
  if (names.filter((name) => name.includes(from)).every((name) => name === from) && text.includes(from)) return text.replace(from, () => to)
  return names.includes(from) ? names.map((name) => (name === from ? to : name)).join('、') : undefined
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
    const sentence = { zh: '该台账记录已不存在。', en: 'This register entry no longer exists.' }
    throw new DomainError('WRONG_STATE', { sentence })
  }
  const { [key]: now } = before.answers
  const text = typeof now === 'string' ? now : ''
  const replaced = replaceWholeName(text, from, to)
  if (replaced === undefined) {
    const sentence = {
      zh: `“${before.name}”已由${from}变更为${text}。`,
      en: `“${before.name}” has changed from ${from} to ${text}.`,
    }
    throw new DomainError('WRONG_STATE', { sentence })
  }
  const { organisationId, county, path, until } = before
  const place = { id: organisationId, county, path }
  await writeEntryVersions(ctx, { forget() {} }, register, [{ id, place, answers: { ...before.answers, [key]: replaced }, until, before }])
  ctx.happened('registers.entry.written', place, id, { person: null, data: { register: register.code } })
}
