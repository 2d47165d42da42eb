/** The kind `agencies`: one row per agency. A row renames or completes the agency that it matches, and otherwise adds a department. */
import { randomUUID } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import {
  type AgencyDetails,
  agencyId,
  type AgencyRecord,
  assignMatter,
  closeUnusedAgency,
  findMattersProblem,
  listAgencyRecords,
  lockAgencies,
  syncRegister,
  writeAgency,
} from '#modules/directory/agencies'
import type { Words } from '#contract/vocabulary'
import { assertTopOrganisation } from '#modules/directory/organisations'
import { type Context, sql } from '#platform'
import { isPoorerValue } from '#rules'
import type { ImportDefinition, RowResult } from '../definition.ts'
import { poorerValueWarning, rowError, rowWarning } from '../spreadsheet/cells.ts'
import { type AgencyLookup, loadAgencyLookup } from './agenciesLookup.ts'
import { type AgencyRow, matterNames, agenciesFormat } from './agenciesFormat.ts'

type Contact = Omit<AgencyDetails, 'matters'>

interface Undo {
  id: string
  /** Null when the row added the agency. */
  before: Contact | null
  after: Contact
  /** The matters that moved to this agency, each with its previous agency. */
  taken: { matter: string; from: string | null }[]
}

const contactOf = ({ name, address, phone, hours }: Contact): Contact => ({ name, address, phone, hours })
const failed = (field: string, { zh, en }: Words): Plan => ({ result: { outcome: 'failed', problems: [rowError(field, zh, en)] } })

interface Plan {
  result: RowResult<never>
  write?: { areaCode: string; before: AgencyRecord | undefined; contact: Contact; taken: AgencyDetails['matters'] }
}

/** Plans each row. Exact names are matched first, so that a similar name in another row adds a department instead of renaming one. */
function planRows(lookup: AgencyLookup, rows: readonly AgencyRow[]): Plan[] {
  const located = rows.map((row) => {
    const area = lookup.findArea(row.formerName || row.name, row.area)
    const named = typeof area === 'string' ? (lookup.findByName(area, row.name) ?? lookup.findByName(area, row.formerName)) : undefined
    return { row, area, named }
  })
  const claimed = new Set(located.map(({ named }) => named?.id))
  const seen = new Set<string>()
  return located.map(({ row, area, named }): Plan => {
    if (typeof area !== 'string') return failed('area', area)
    if (named === undefined && row.formerName !== '')
      return failed('formerName', {
        zh: `找不到“${row.formerName}”。请核对原名称，或留空。`,
        en: `“${row.formerName}” was not found. Check it, or leave it empty.`,
      })
    const similar = lookup.findByRole(area, row.name)
    const before = named ?? (claimed.has(similar?.id) ? undefined : similar)
    const keys = [`${area} ${row.name}`, ...(before === undefined ? [] : [before.id])]
    if (keys.some((key) => seen.has(key)))
      return failed('name', { zh: '机构与前面的行重复，请合并为一行。', en: 'This agency is already in an earlier row. Merge the two.' })
    if (before === undefined && lookup.get(agencyId(area)) === undefined)
      return failed('area', {
        zh: '该地区的机构已撤销，请改填接办地区。',
        en: 'The office of this area is closed. Enter its successor’s area.',
      })
    const had = before?.matters ?? []
    const taken = row.matters.filter((matter) => !had.includes(matter))
    const refusal = findMattersProblem(had, [...had, ...taken])
    if (refusal !== undefined) return failed('matters', refusal)
    for (const key of keys) seen.add(key)
    claimed.add(before?.id)
    const poorer = (['address', 'phone', 'hours'] as const).filter((key) => row[key] !== '' && isPoorerValue(row[key], before?.[key] ?? ''))
    const problems = poorer.map(poorerValueWarning)
    const keep = (key: (typeof poorer)[number]) => (row[key] === '' || poorer.includes(key) ? (before?.[key] ?? '') : row[key])
    const contact = { name: row.name, address: keep('address'), phone: keep('phone'), hours: keep('hours') }
    const display = { ...contact, area: lookup.areaName(area), matters: matterNames([...had, ...taken]) }
    if (before !== undefined && taken.length === 0 && isDeepStrictEqual(contact, contactOf(before)))
      return { result: { outcome: 'unchanged', problems, display } }
    if (before !== undefined && before.name !== row.name)
      problems.push(rowWarning('name', `“${before.name}”将更名为“${row.name}”。`, `“${before.name}” is renamed to “${row.name}”.`))
    return {
      result: { outcome: before === undefined ? 'added' : 'changed', problems, display },
      write: { areaCode: area, before, contact, taken },
    }
  })
}

const findAgency = async (ctx: Context, id: string) => (await listAgencyRecords(ctx, sql`g.id = ${id}`))[0]

async function applyPlan(ctx: Context, { areaCode, before, contact, taken }: NonNullable<Plan['write']>): Promise<Undo> {
  const id = before?.id ?? randomUUID()
  // An earlier row may have taken one of its matters.
  const current = before && (await findAgency(ctx, id))
  const holders = await ctx.query(sql<Undo['taken'][number]>`
    select m.matter, c.agency_id as "from" from unnest(${taken}::text[]) m(matter)
    left join agencies.charge c on c.area_code = ${areaCode} and c.matter = m.matter`)
  await writeAgency(ctx, { ...contact, id, areaCode, matters: [...(current?.matters ?? []), ...taken] }, current)
  return { id, before: before === undefined ? null : contactOf(before), after: contact, taken: holders }
}

async function undoRow(ctx: Context, { id, before, after, taken }: Undo): Promise<Words | null> {
  const current = await findAgency(ctx, id)
  if (current === undefined || current.isClosed || !isDeepStrictEqual(contactOf(current), after))
    return { zh: '该机构在导入后已被修改或撤销，未恢复。', en: 'The agency was changed or closed after the import.' }
  const given = current.matters.filter((matter) => !taken.some((each) => each.matter === matter))
  if (before !== null) await writeAgency(ctx, { ...current, ...before }, current)
  else if (given.length > 0 || !(await closeUnusedAgency(ctx, id)))
    return { zh: '该机构已配备人员或承接了其他职责，未撤销。', en: 'The agency has been given staff or further matters.' }
  for (const { matter, from } of taken) {
    const holder = from === null ? undefined : await findAgency(ctx, from)
    if (current.matters.some((held) => held === matter))
      await assignMatter(
        ctx,
        current.areaCode,
        matter,
        holder?.isClosed === false ? holder.id : matter === 'ANY' ? agencyId(current.areaCode) : null,
      )
  }
  return null
}

export const agenciesImport: ImportDefinition<AgencyRow, Undo> = {
  format: () => agenciesFormat,
  batchSize: Infinity,
  maxRows: 5000,
  authorize: (_ctx, { node }) => assertTopOrganisation(node),
  preview: async (ctx, _run, rows) => planRows(await loadAgencyLookup(ctx), rows).map(({ result }) => result),
  async apply(ctx, { services }, rows) {
    await lockAgencies(ctx)
    const results: RowResult<Undo>[] = []
    for (const { result, write } of planRows(await loadAgencyLookup(ctx), rows))
      results.push(write === undefined ? result : { ...result, undo: await applyPlan(ctx, write) })
    await syncRegister(
      ctx,
      results.flatMap(({ undo }) => undo?.id ?? []),
    )
    ctx.after(() => services.forget())
    return results
  },
  async undo(ctx, { services }, rows) {
    await lockAgencies(ctx)
    const reasons: (Words | null)[] = []
    for (const row of rows.toReversed()) reasons.unshift(await undoRow(ctx, row))
    await syncRegister(
      ctx,
      rows.map(({ id }) => id),
    )
    ctx.after(() => services.forget())
    return reasons
  },
}
