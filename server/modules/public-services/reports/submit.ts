/** Accepts a report from any source. Submission is idempotent and anonymous, and accusations go to the discipline office. */
import { randomUUID } from 'node:crypto'
import { openWithPast, readCaseDetail, type CaseDetail } from '#modules/core/cases'
import { cut } from '#contract/characters'
import type { BodyOf } from '#contract/operation'
import type { putReport, sources } from '#contract/public-services/reports'
import {
  domainError,
  type Context,
  DomainError,
  claimAnonymousFiles,
  insert,
  advisoryLock,
  type RawBuilder,
  sql,
  validationError,
  type Services,
} from '#platform'
import type { Answers, Attached, Spot } from '#procedures'
import { aboutPerson, categories, other, propose, termOf, withoutNumbers } from '#procedures/reports'
import { dayOf } from '#rules'
import { disciplineFor, judge, typedIn } from './accused.ts'
import { bookOf } from './routingRules.ts'
import { type Area, findArea, shownPlace, usualOwnership } from './places.ts'
import { standing, type Stored, stored, unfixed } from './row.ts'
import { addToken, keptOfSecret, type Keys, type NewToken, seeing, unsigned } from './tokens.ts'

export type Sent = Omit<BodyOf<typeof putReport>, 'secret' | 'reporter' | 'helped'> & { source: (typeof sources)[number] }

const unplaced = () =>
  validationError('INVALID', 'body.areaCode', '请选一下在哪个村（社区）或乡镇。', 'Choose the village, community or township.')

/**
 * Returns the report number if this token was already submitted.
 * @throws DomainError ID_TAKEN if the secret differs or the report was withdrawn
 */
export async function sentBefore(ctx: Context, { id, secret }: NewToken): Promise<string | undefined> {
  const [, before] = await Promise.all([
    advisoryLock(ctx, `token ${id}`),
    ctx.find(sql<{ number: string | null; secretHash: Buffer }>`
      select secret_hash, (select k.number from cases.case k where k.id = t.case_id) as number from reports.token t where id = ${id}`),
  ])
  if (before === undefined) return undefined
  if (before.number === null || !before.secretHash.equals(keptOfSecret(secret))) throw new DomainError('ID_TAKEN')
  return before.number
}

/**
 * Claims anonymous uploads for a report, so that they are not purged.
 * @throws DomainError FILE_MISSING, after which the phone uploads them and retries
 */
export async function attach(ctx: Context, fileIds: readonly string[]): Promise<Attached[]> {
  const held = await claimAnonymousFiles(ctx, fileIds)
  if (held.filter(({ mediaType }) => mediaType.startsWith('audio/')).length > 1)
    throw validationError('INVALID', 'body.fileIds', '只能带一段录音。', 'One voice note at most.')
  return [...new Set(fileIds)].map((fileId) => {
    const file = held.find(({ id }) => id === fileId)
    if (file === undefined)
      throw validationError('FILE_MISSING', 'body.fileIds', '照片还没有传上来，请先上传。', 'A photo has not arrived; send it first.')
    return { fileId, name: file.name, mediaType: file.mediaType }
  })
}

/**
 * Files a report for a new token (call `sentBefore` first). A report with the same photos and text as an open one joins it. A retired
 * category becomes “other”.
 * @returns the report number
 * @throws DomainError INVALID, FILE_MISSING
 */
export async function fileReport(ctx: Context, keys: Services, token: NewToken, sent: Sent): Promise<string> {
  const [what = '', address = '', called = ''] = [sent.what, sent.address, sent.called].map((words) => unsigned(words, token.reporter))
  const { category: chosen = propose(what).category, fileIds, source, spot = null } = sent
  if (what === '' && fileIds.length === 0 && source !== 'PARTNER')
    throw validationError('INVALID', 'body.what', '请拍一张照片，或者说一句怎么回事。', 'Take a photo, or say what is wrong.')
  if (chosen !== aboutPerson && !categories.some(({ code }) => code === chosen))
    throw validationError(
      'INVALID',
      'body.category',
      '没有这个类别，请从列出的里面选。',
      'There is no such category; choose from the list.',
    )
  const area = await findArea(ctx, sent)
  if (area === undefined) throw unplaced()
  const county = area.code.slice(0, 6)
  const { mentions, ...judged } = await judge(
    ctx,
    area.code,
    typedIn({ what: sent.what, address: sent.address, called: sent.called }),
    token.reporter?.name,
  )
  const isComplaint = chosen === aboutPerson || judged.isComplaint
  // A complaint needs an explicit area. Otherwise the official who draws the grids could control which office reads it.
  if (isComplaint && sent.areaCode === undefined) throw unplaced()
  const ofAll = sql<{ photoHash: Buffer | null }>`
    select sha256(string_agg(sha256, '' order by sha256)) as photo_hash from platform.file where id = any(${fileIds}::uuid[]) having count(*) = ${fileIds.length}`
  const photoHash = fileIds.length === 0 ? undefined : (await ctx.find(ofAll))?.photoHash
  if (photoHash && !isComplaint) {
    await advisoryLock(ctx, `photo ${photoHash.toString('hex')}`)
    const same = await ctx.find(
      stored(
        sql`county = ${county} and is_open and photo_hash = ${photoHash} and area_code = ${area.code} and words = ${beginningOf(what)} 
          and address = ${beginningOf(address)} and state = any(${unfixed}::text[])`,
      ),
    )
    if (same !== undefined && (await saysAll(ctx, keys, same, what))) return join(ctx, keys, token, same)
  }
  // Remove phone numbers from the text, so that the unit cannot identify and pressure the reporter.
  const kept = isComplaint ? String : withoutNumbers
  const said = Object.entries({
    what: kept(what),
    address: kept(address),
    called: kept(called),
    photos: await attach(ctx, fileIds),
  }).filter(([, { length }]) => length > 0)
  const category = termOf(await bookOf(ctx, county), chosen).ended ? other : chosen
  const whole = isComplaint
    ? await openComplaint(ctx, keys, area, Object.fromEntries(said))
    : await openReport(ctx, keys, area, { ...Object.fromEntries(said), category, mentions }, { source, spot, photoHash })
  await addToken(ctx, keys, token, { county, caseId: whole.id, part: 'REPORTED' })
  return whole.number
}

/**
 * Adds a “me too” (我也遇到) to a report. It stays one report with the same deadline.
 * @returns the report number
 * @throws DomainError WRONG_STATE
 */
export async function join(ctx: Context, keys: Keys, token: NewToken, { county, id, number }: Stored): Promise<string> {
  ctx.hurry()
  const joined = await ctx.find(sql`
    update reports.report set others = others + 1 where county = ${county} and id = ${id} and state = any(${unfixed}::text[]) returning id`)
  if (joined === undefined)
    throw domainError(
      'WRONG_STATE',
      '这件事已经办过了。问题还在，请重新反映。',
      'This has been dealt with. If it is still there, report it anew.',
    )
  await addToken(ctx, keys, token, { county, caseId: id, part: 'JOINED' })
  return number
}

const mostListed = 200
const beginningOf = (words: unknown): string => (typeof words === 'string' ? cut(withoutNumbers(words), mostListed) : '')
/**
 * Checks whether an excerpt may be truncated. Truncation keeps whole graphemes, which can be many code units long, so any excerpt over half
 * the limit counts.
 */
export const mayBeCut = (beginning: string): boolean => beginning.length > mostListed / 2

/** Compares the full text of a report. It may need to read the case, because the row stores only an excerpt. */
async function saysAll(ctx: Context, keys: Services, { id }: Stored, what: string): Promise<boolean> {
  if (beginningOf(what) === withoutNumbers(what)) return true
  const { rows } = await seeing(ctx, id, (part) => readCaseDetail(part, keys, sql`k.id = ${id}`))
  return rows[0]?.answers['what'] === withoutNumbers(what)
}

function openCase(ctx: Context, keys: Services, procedure: string, area: Area, said: Answers): Promise<CaseDetail> {
  const id = randomUUID()
  const answers = { ...said, village: area.name }
  const opening = {
    id: randomUUID(),
    step: 'open',
    side: 'reporter',
    nodeId: null,
    accountId: null,
    byName: null,
    on: dayOf(ctx.now),
    answers,
  }
  return seeing(ctx, id, (part) => openWithPast(part, keys, { id, organisation: null, procedure, areaCode: area.code, rows: [opening] }))
}

const openComplaint = async (ctx: Context, keys: Services, area: Area, said: Answers): Promise<CaseDetail> =>
  openCase(ctx, keys, 'complaint', area, { ...said, ...(await disciplineFor(ctx, area.code, said)) })

/** Opens a report case and inserts its row. @param beside extra columns for the row */
async function openReport(
  ctx: Context,
  keys: Services,
  area: Area,
  said: Answers,
  beside: { spot: Spot | null } & Record<string, unknown>,
): Promise<CaseDetail> {
  const whole = await openCase(ctx, keys, 'report', area, said)
  const { county, id, number } = whole
  await ctx.query(
    insert('reports.report', {
      county,
      id,
      number,
      ...standing(whole),
      ...(await shownPlace(ctx, area.code, beside.spot)),
      ...beside,
      areaCode: area.code,
      ownership: usualOwnership(area.code),
      words: beginningOf(said['what']),
      address: beginningOf(said['address']),
      madeAt: ctx.now,
    }),
  )
  return whole
}

/**
 * Opens a new case with another case's content, and screens it for accusations in its new area.
 * @param tokens an SQL condition for the tokens that move to the new case
 * @param beside extra columns for the report row, or null to open a complaint
 */
export async function openAnew(
  ctx: Context,
  keys: Services,
  area: Area,
  { category, village: _village, mentions: _mentions, ...told }: Answers,
  tokens: RawBuilder<unknown>,
  beside: ({ spot: Spot | null } & Record<string, unknown>) | null,
): Promise<CaseDetail> {
  const { isComplaint, mentions } = await judge(ctx, area.code, typedIn(told))
  const whole =
    beside === null || isComplaint
      ? await openComplaint(ctx, keys, area, told)
      : await openReport(ctx, keys, area, { ...told, category, mentions }, beside)
  // Only the reporter's token moves to a complaint. Residents who joined must not read it.
  const may = whole.procedure === 'report' ? sql`true` : sql`part = 'REPORTED'`
  await ctx.query(sql`update reports.token set case_id = ${whole.id} where ${tokens} and ${may}`)
  return whole
}
