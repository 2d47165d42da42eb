/**
 * Every view or export of a file goes through here. It is filtered by purpose, logged for the head of the office, and watermarked with the
 * reader's name.
 */
import { randomInt, randomUUID } from 'node:crypto'
import type { z } from 'zod'
import type * as contract from '#contract/intranet/cadres'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import { factKinds, opens, type Part, partOf, parts, type Purpose, purposes } from '#contract/intranet/personnel'
import { maskNumber } from '#modules/administration/imports'
import { type Context, insert, listPage, matchesSearch, newestFirst, type Node, type Services, sql } from '#platform'
import { dayOf } from '#rules'
import { officeColumns, type Fact, factColumns, findIdentityNumber, getFile, isOwnFile } from './file.ts'
import { listFileWarnings } from './warnings.ts'

/** Omits characters that are easily confused. */
const watermarkAlphabet = '23456789ABCDEFGHJKMNPQRSTUVWXYZ'
const timeFormat = new Intl.DateTimeFormat('sv-SE', { timeZone: 'Asia/Shanghai', dateStyle: 'short', timeStyle: 'short' })

/**
 * Writes the access log entry and the audit row.
 * @returns the watermark
 */
export async function logAccess(
  ctx: Context,
  office: Node,
  {
    id = randomUUID(),
    ...access
  }: { id?: string | undefined; cadreId: string | null; purpose: Purpose; parts: readonly Part[]; paper: string | null },
) {
  const mark = Array.from({ length: 8 }, () => watermarkAlphabet[randomInt(watermarkAlphabet.length)]).join('')
  const { id: accountId, name } = ctx.account
  const by = { ...ctx.caller, purpose: purposes.words[access.purpose].zh }
  async function write(within: Context, paper: string | null) {
    await within.query(insert('cadres.look', { ...officeColumns(office), ...access, paper, id, accountId, byName: name, mark }))
    const operation = paper === null ? 'cadres.getCadre' : 'cadres.paper.exported'
    within.audit({ operation, county: office.county, subjectId: access.cadreId, rows: 1 }, by)
  }
  // An error message can reveal file contents, so log a read (not an export) even if the request fails.
  ctx.writeDespiteRollback((again) => write(again, null))
  await write(ctx, access.paper)
  return `${name} ${timeFormat.format(ctx.now)} ${mark}`
}

/** Logs a refusal by a fact rule as file access, because its message reveals other facts. */
export const logRefusal = (ctx: Context, office: Node, cadreId: string): Promise<string> =>
  logAccess(ctx, office, { cadreId, purpose: 'KEEPING', parts: ['CAREER', 'CONDUCT'], paper: null })

/** Finds the caller's active permit (`cadres.opening`) for the sealed section of this file. */
export const findOpening = (ctx: Context, { county }: Node, cadreId: string) =>
  ctx.find(sql<{ id: string; until: string }>`
    select id, until from cadres.opening where county = ${county} and cadre_id = ${cadreId} and account_id = ${ctx.account.id} and until > ${ctx.now}
    order by until desc limit 1`)

/**
 * Reads the sections of a file that the purpose allows, and logs the access.
 * @param more.only the sections needed; by default all allowed ones, plus the sealed one while the caller has a permit
 * @param more.paper the title of the exported document, as shown in the export log
 * @param more.id the id of the log entry, if it must be found again
 * @throws DomainError NOT_FOUND, OWN_FILE
 */
export async function readCadreFileAudited(
  ctx: Context,
  { secrets }: Pick<Services, 'secrets'>,
  office: Node,
  cadreId: string,
  purpose: Purpose,
  more: { only?: readonly Part[]; paper?: string | undefined; id?: string } = {},
): Promise<z.output<typeof contract.CadreFile>> {
  const file = await getFile(ctx, office, cadreId)
  const opening = more.only === undefined && more.paper === undefined ? await findOpening(ctx, office, cadreId) : undefined
  const { parts: allowed, without } = opens[purpose]
  const visibleParts = parts.filter((part) =>
    part === 'SEALED' ? opening !== undefined : allowed.includes(part) && (more.only?.includes(part) ?? true),
  )
  const rows = await ctx.query(sql<Fact & { sealed: Buffer | null }>`
    select ${factColumns}, answers_sealed as sealed from cadres.fact
    where county = ${office.county} and cadre_id = ${cadreId} and kind = any(${factKinds.filter((kind) => visibleParts.includes(partOf[kind]))}::text[])
    order by from_day, id`)
  const facts = rows.map(({ sealed, answers, ...fact }) => {
    const all = sealed === null ? answers : (JSON.parse(secrets.open(sealed)) as Fact['answers'])
    return { ...fact, answers: Object.fromEntries(Object.entries(all).filter(([key]) => !without.includes(`${fact.kind}.${key}`))) }
  })
  const identityNumber = visibleParts.includes('BASIC') ? await findIdentityNumber(ctx, secrets, office, cadreId) : undefined
  const warnings = listFileWarnings({ ...file, identityNumber, facts }, dayOf(ctx.now))
  return {
    ...file,
    facts,
    ...(warnings.length > 0 && { warnings }),
    identityNumber: identityNumber === undefined ? null : maskNumber(identityNumber),
    closed: parts.filter((part) => !visibleParts.includes(part)),
    closedFields: [...without],
    opening: opening ?? null,
    watermark: await logAccess(ctx, office, { id: more.id, cadreId, purpose, parts: visibleParts, paper: more.paper ?? null }),
  }
}

/**
 * Logs that a list covering many files was read or, if `paper` is set, exported.
 * @param id the id of the log entry, if it must be found again
 * @returns the watermark to display across the list
 */
export const logCadreListAccess = (
  ctx: Context,
  office: Node,
  purpose: Purpose,
  sections: readonly Part[],
  paper: string | null,
  id?: string,
): Promise<string> => logAccess(ctx, office, { id, cadreId: null, purpose, parts: sections, paper })

/** Lists the access log, newest first. Access to the caller's own file is left for another head to review. */
export const listFileAccessLog = (
  ctx: Context,
  office: Node,
  query: QueryOf<typeof contract.listFileLooks>,
): Promise<ReturnsOf<typeof contract.listFileLooks>> =>
  listPage(ctx, query, {
    columns: sql`l.id, l.at, l.by_name, f.name, l.purpose, l.parts, l.paper, l.mark`,
    from: sql`cadres.look l left join cadres.file f on f.county = l.county and f.id = l.cadre_id`,
    where: sql`l.node_id = ${office.id} and not ${isOwnFile(ctx)}`,
    filters: {
      exports: () => sql`l.paper is not null`,
      q: (q) => sql`l.mark = upper(${q}) or ${matchesSearch({ names: [sql`l.by_name`, sql`f.name`] }, q)}`,
    },
    order: newestFirst(sql`l.at`, sql`l.id`),
  })
