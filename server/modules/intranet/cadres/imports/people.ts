/** Stores and undoes an import of cadres, civil servants or `.lrmx` forms. */
import type { PersonnelImportVariant } from '#contract/intranet/personnel'
import type { ImportDefinition, ImportRun } from '#modules/administration/imports'
import { type Context, hashOf, insert, type Node, sql, update } from '#platform'
import { logCadreListAccess } from '../auditedRead.ts'
import {
  addFact,
  authorName,
  findIdentityNumber,
  identityColumns,
  includesOwnOrKinFile,
  markSummariesStale,
  officeColumns,
  saveFactHistory,
  spellName,
} from '../file.ts'
import { findImportedWording, type ImportedWording, mergeWording, saveImportedWording } from '../form/importedWording.ts'
import { findPortrait, savePortrait } from '../form/portrait.ts'
import { refreshSummaries } from '../roster/summary.ts'
import { requireImportApproval } from './approval.ts'
import type { FileFact } from './mergeFacts.ts'
import { peopleFormat, type PersonRow } from './peopleFormat.ts'
import { type PersonWrite, planPeople } from './planPeople.ts'

/** What a row replaced. */
interface PersonUndo {
  cadreId: string
  isNew: boolean
  /** The hash of the file's facts after the row was stored. */
  fingerprint: string
  addedIds: string[]
  replaced: FileFact[]
  /** Null if the file had none; absent if the row did not change it. */
  identityNumber?: string | null
  wording?: ImportedWording | null
  /** In base 64. */
  photo?: string | null
}

async function fingerprintOf(ctx: Context, { county }: Node, cadreId: string): Promise<string> {
  const facts = await ctx.query(sql`
    select id, from_day, until_day, answers, unit_id, position_id, kin_id from cadres.fact where county = ${county} and cadre_id = ${cadreId} order by id`)
  return hashOf(facts).toString('base64')
}

async function rewriteFact(ctx: Context, office: Node, { id, from, until, answers, unitId, positionId }: FileFact): Promise<void> {
  await saveFactHistory(ctx, office, id)
  await ctx.query(
    update(
      'cadres.fact',
      { county: office.county, id },
      { fromDay: from, untilDay: until, answers, unitId, positionId, byName: authorName(ctx) },
    ),
  )
}

async function saveIdentityNumber(ctx: Context, { node, services }: ImportRun, id: string, number: string | undefined): Promise<void> {
  await ctx.query(update('cadres.file', { county: node.county, id }, identityColumns(services.secrets, number)))
}

async function storePerson(ctx: Context, run: ImportRun, write: PersonWrite, sortOrder: number): Promise<PersonUndo> {
  const { node: office, services } = run
  const { cadreId, created, changes, identityNumber, wording } = write
  const added = changes.flatMap(({ before, after }) => (before === undefined ? [after] : []))
  const replaced = changes.flatMap(({ before }) => before ?? [])
  const undo: Omit<PersonUndo, 'fingerprint'> = { cadreId, isNew: created !== undefined, addedIds: added.map(({ id }) => id), replaced }
  if (created !== undefined) {
    const columns = { ...created, spelt: spellName(created.name), sortOrder, ...identityColumns(services.secrets, identityNumber) }
    await ctx.query(insert('cadres.file', { ...officeColumns(office), id: cadreId, ...columns }))
  } else if (identityNumber !== undefined) {
    undo.identityNumber = (await findIdentityNumber(ctx, services.secrets, office, cadreId)) ?? null
    await saveIdentityNumber(ctx, run, cadreId, identityNumber)
  }
  await addFact(
    ctx,
    office,
    added.map(({ isSettled: _isSettled, ...fact }) => fact),
  )
  for (const { before, after } of changes) if (before !== undefined) await rewriteFact(ctx, office, after)
  if (wording !== undefined) {
    if (!undo.isNew) undo.wording = (await findImportedWording(ctx, office, cadreId)) ?? null
    await saveImportedWording(ctx, office, cadreId, undo.wording ? mergeWording(undo.wording, wording) : wording)
  }
  const staged = await (write.photo === undefined
    ? undefined
    : ctx.find(
        sql<{
          jpeg: Buffer
        }>`select jpeg from cadres.staged_photo where county = ${office.county} and import_id = ${run.id} and seq = ${write.photo}`,
      ))
  if (staged !== undefined) {
    if (!undo.isNew) undo.photo = (await findPortrait(ctx, office, cadreId))?.toString('base64') ?? null
    await savePortrait(ctx, office, cadreId, staged.jpeg)
  }
  await markSummariesStale(ctx, office, [cadreId])
  ctx.happened('cadres.file.saved', office, cadreId)
  return { ...undo, fingerprint: await fingerprintOf(ctx, office, cadreId) }
}

/** A file is in use once it has documents, is a linked relative, or is the subject of a case or of a planned batch. */
async function isInUse(ctx: Context, { county }: Node, cadreId: string): Promise<boolean> {
  const ofFile = sql`county = ${county} and cadre_id = ${cadreId}`
  const { isUsed } = await ctx.get(sql<{ isUsed: boolean }>`
    select exists (select from cadres.paper where ${ofFile}) or exists (select from cadres.ruling where ${ofFile})
      or exists (select from cadres.opening where ${ofFile}) or exists (select from cadres.look where ${ofFile} and purpose <> 'KEEPING')
      or exists (select from cadres.fact where county = ${county} and kin_id = ${cadreId}) as is_used`)
  return isUsed
}

async function undoPerson(ctx: Context, run: ImportRun, undo: PersonUndo): Promise<boolean> {
  const { node: office } = run
  const { cadreId, isNew, addedIds, replaced, identityNumber, wording, photo } = undo
  const ofFile = sql`county = ${office.county} and cadre_id = ${cadreId}`
  await ctx.query(sql`select from cadres.file where county = ${office.county} and id = ${cadreId} for update`)
  if ((await fingerprintOf(ctx, office, cadreId)) !== undo.fingerprint || (await includesOwnOrKinFile(ctx, office.county, [cadreId])))
    return false
  if (isNew && (await isInUse(ctx, office, cadreId))) return false
  for (const id of isNew ? [] : addedIds) await saveFactHistory(ctx, office, id)
  await ctx.query(sql`delete from cadres.fact where ${ofFile} and id = any(${addedIds}::uuid[])`)
  for (const fact of replaced) await rewriteFact(ctx, office, fact)
  if (identityNumber !== undefined) await saveIdentityNumber(ctx, run, cadreId, identityNumber ?? undefined)
  if (wording !== undefined) await saveImportedWording(ctx, office, cadreId, wording ?? undefined)
  if (isNew || photo === null) await ctx.query(sql`delete from cadres.portrait where ${ofFile}`)
  else if (photo !== undefined) await savePortrait(ctx, office, cadreId, Buffer.from(photo, 'base64'))
  if (isNew) await ctx.query(sql`delete from cadres.file where county = ${office.county} and id = ${cadreId}`)
  else await markSummariesStale(ctx, office, [cadreId])
  ctx.happened(isNew ? 'cadres.file.removed' : 'cadres.file.saved', office, cadreId)
  return true
}

const keptReason = {
  zh: '该档案在导入后已被修改或用于任免、考核，不能撤销。请在档案中更正。',
  en: 'The file has been edited or used since the import. Correct it on its own page.',
}

export const peopleImport = (variant: PersonnelImportVariant): ImportDefinition<PersonRow, PersonUndo> => ({
  format: () => peopleFormat(variant),
  async preview(ctx, run, rows) {
    const plans = await planPeople(ctx, run, rows)
    // The differences show what the files hold.
    if (plans.some(({ outcome, revealsFile }) => revealsFile === true || outcome === 'changed' || outcome === 'unchanged'))
      await logCadreListAccess(ctx, run.node, 'KEEPING', ['BASIC', 'CAREER', 'EDUCATION', 'CONDUCT', 'FAMILY'], null)
    return plans
  },
  requireApproval: requireImportApproval,
  async apply(ctx, run, rows) {
    const { last } = await ctx.get(
      sql<{ last: number }>`select coalesce(max(sort_order), 0) as last from cadres.file where node_id = ${run.node.id}`,
    )
    const results = []
    for (const [n, { write, ...result }] of (await planPeople(ctx, run, rows)).entries())
      results.push({ ...result, ...(write && { undo: await storePerson(ctx, run, write, last + n + 1) }) })
    return results
  },
  async finish(ctx, { id, node }) {
    await ctx.query(sql`delete from cadres.staged_photo where county = ${node.county} and import_id = ${id}`)
    await refreshSummaries(ctx, node)
    return {
      message: { zh: '请在干部名册中核对导入结果。', en: 'Check the result in the cadre roster.' },
      href: '/cadre-roster?purpose=KEEPING',
    }
  },
  async undo(ctx, run, rows) {
    const reasons = []
    for (const undo of rows.toReversed()) reasons.push((await undoPerson(ctx, run, undo)) ? null : keptReason)
    return reasons.toReversed()
  },
})
