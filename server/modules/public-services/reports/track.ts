/** Operations of a token holder: track, respond to and withdraw a report. `ctx` is anonymous and can access only that case. */
import { randomUUID } from 'node:crypto'
import {
  applicantReader,
  eraseCase,
  applyStep,
  serializeCase,
  readCaseDetail,
  assertStepAllowed,
  assertValidAnswers,
  type CaseDetail,
} from '#modules/core/cases'
import { isStaffed } from '#modules/directory/agencies'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import type * as contract from '#contract/public-services/reports'
import {
  domainError,
  type Context,
  DomainError,
  deleteFiles,
  type LocalizedText,
  sql,
  update,
  validationError,
  type Services,
} from '#platform'
import { type Answers, getAttachedFiles, list, getCaseState, getAwaitedSides } from '#procedures'
import { personComplaintCode, accusesOfficial, redactForPublic, redactPersonalNumbers } from '#procedures/reports'
import { dayOf } from '#rules'
import { screenForAccusation } from './accused.ts'
import { promoteNextReporter, splitMergedReport, extractFollowUps } from './reopen.ts'
import { claimReportFiles } from './submit.ts'
import { areaName, getReportRow, residentStateLabel, type StoredReport, selectReports } from './row.ts'
import { formatCurrentStatus, buildReportTimeline } from './timeline.ts'
import { findEncryptedReporter, type Keys, decryptReporter, withRecordAccess, type Token, maskReporter } from './tokens.ts'

/** Loads the case for a token holder. Other reporters' follow-ups are blanked, because only offices may read them. */
async function loadCaseForToken(ctx: Context, keys: Keys, token: Token): Promise<CaseDetail> {
  const detail = await readCaseDetail(ctx, keys, sql`k.id = ${token.caseId}`)
  const isFromOtherReporter = ({ side, answers }: CaseDetail['rows'][number], n: number) =>
    n > 0 && side === 'reporter' && !isOwn(token, answers)
  return {
    ...detail,
    rows: detail.rows.map((row, n) => (isFromOtherReporter(row, n) ? { ...row, at: `${row.on}T00:00:00+08:00`, answers: {} } : row)),
  }
}

const isOwn = ({ part, ownCaseId }: Token, answers: Answers): boolean =>
  answers['other'] === undefined ? part === 'REPORTED' : answers['other'] === ownCaseId

/** Locks and loads the token's case. @throws DomainError STALE_VERSION if the centre has just moved the token to another case */
async function lockCase(ctx: Context, keys: Keys, { id, caseId }: Token): Promise<CaseDetail> {
  await ctx.query(sql`select from cases.case where id = ${caseId} for update`)
  const { now } = await ctx.get(sql<{ now: string }>`select case_id as now from reports.token where id = ${id} and case_id is not null`)
  if (now !== caseId)
    throw domainError('STALE_VERSION', '办理进度已更新，请查看后重试。', 'This report was just updated. Review it and retry.')
  return readCaseDetail(ctx, keys, sql`k.id = ${caseId}`)
}

type TrackedReport = ReturnsOf<typeof contract.followReport>
type Row = StoredReport & { own: string; shown: string | null; solved: boolean | null }

/** A resident who only joined can take no step. One whose own report was merged may object, but not confirm. */
const canTakeStep = ({ part, ownCaseId }: Token, step: string): boolean => part !== 'JOINED' || (Boolean(ownCaseId) && step !== 'confirm')

/**
 * Complaints show a generic office name and the national hotline 12388. The real office would reveal where the accused works, and its
 * superiors control its phone number.
 */
const discipline = { name: { zh: '纪委监委', en: 'The discipline office' }, phone: '12388' }

/** SQL: the case waits only for agencies that have no staff for its next step. */
const lacksStaff = ({ county, id }: CaseDetail) => sql<boolean>`(
  select bool_and(g.id is not null and not ${isStaffed(sql`g.id`, sql`t.may`)}) is true
  from cases.turn t left join agencies.agency g on g.id = t.node_id
  where t.county = ${county} and t.case_id = ${id} and t.done_on is null and t.node_id is not null)`

/** The sentence names no office, so a complaint can show it too. */
const addStaffingNote = ({ zh, en }: LocalizedText): LocalizedText => ({
  zh: `${zh}该单位在平台上暂无工作人员，已提醒管理员安排，您无需重复提交。`,
  en: `${en} This office has no staff on the platform yet; the administrators have been told, and you need not report again.`,
})

const spotCheckNote: LocalizedText = {
  zh: '受理中心正在核查办理质量，您无需操作。',
  en: 'The centre is checking the quality of the work. You need not do anything.',
}

/** Explains a check by the centre, unless this resident asked for it. */
function describeSpotCheck(row: Row | undefined, { rows }: CaseDetail, token: Token): Partial<TrackedReport> {
  if (row?.state !== 'CHECK') return {}
  const ownStep = rows.findLast(({ side, answers }) => side === 'reporter' && isOwn(token, answers))?.step
  const hasObjected = ownStep === 'dispute' || (ownStep === 'reopen' && token.part === 'JOINED')
  return hasObjected ? {} : { stateWords: residentStateLabel(row), now: spotCheckNote, late: false }
}

/** Returns the token holder's view of a report. */
export async function trackReport(ctx: Context, keys: Keys, token: Token): Promise<TrackedReport> {
  const detail = await loadCaseForToken(ctx, keys, token)
  const { county, id, number, defined, life, offices } = detail
  const joined = token.part !== 'REPORTED'
  const [side = ''] = getAwaitedSides(defined, life).keys()
  const [row, office] = await Promise.all([
    ctx.find(sql<Row>`
      select *, ${areaName(sql`r.area_code`)} as own, ${areaName(sql`r.shown_area`)} as shown from reports.report r where county = ${county} and id = ${id}`),
    ctx.find(
      sql<{ phone: string; lacksStaff: boolean }>`
        select phone, ${lacksStaff(detail)} as lacks_staff from agencies.agency where id = ${(!joined && offices.get(side)?.id) || detail.receivedBy}`,
    ),
  ])
  const view = await serializeCase(ctx, detail, { ...applicantReader(detail), own: !joined && !row?.others })
  if (row === undefined) {
    for (const entry of view.entries.slice(1)) entry.by = discipline.name
    for (const who of view.waitsFor) who.name = discipline.name
  }
  const steps = view.steps.map(({ step }) => step).filter((step) => step !== 'withdraw' && canTakeStep(token, step))
  const timeline = buildReportTimeline(detail, view, ctx.now)
  const all = {
    ...timeline,
    now: timeline.now !== null && office?.lacksStaff === true ? addStaffingNote(timeline.now) : timeline.now,
    id,
    number,
    category: row?.category ?? personComplaintCode,
    areaName: row?.own ?? (life.answers['village'] as string | undefined) ?? '',
    stateWords: view.stateWords,
    isOpen: view.end === null,
    joined,
    others: row?.others ?? 0,
    steps: [...steps.filter((step) => step !== 'dispute' || !steps.includes('reopen')), ...(token.ownCaseId ? ['apart'] : [])],
    phone: row === undefined ? discipline.phone : (office?.phone ?? ''),
    unsealed: (await findEncryptedReporter(ctx, token))?.unsealed ?? [],
  }
  const spotCheck = describeSpotCheck(row, detail, token)
  if (!joined || row === undefined) return { ...all, ...spotCheck }
  const own = await withOwnReport(ctx, keys, token, async (_part, { rows: [first] }) => first?.answers)
  return {
    ...redactForJoiner({ ...all, now: formatCurrentStatus(detail, view, true) }, detail, row),
    ...spotCheck,
    ...(own && { what: (own['what'] as string | undefined) ?? '', before: getAttachedFiles(own), after: all.after }),
  }
}

/** Runs `work` on the holder's own report, if the centre merged it into another. */
const withOwnReport = async <T>(
  ctx: Context,
  keys: Keys,
  { ownCaseId }: Token,
  work: (part: Context, detail: CaseDetail) => Promise<T>,
): Promise<T | undefined> =>
  ownCaseId
    ? withRecordAccess(ctx, ownCaseId, async (part) => work(part, await readCaseDetail(part, keys, sql`k.id = ${ownCaseId}`)))
    : undefined

/**
 * Redacts a report for a resident who joined it. Any person can join, so they see the offices' answers, but only the public form of the
 * first reporter's content, the time and the location.
 */
function redactForJoiner(all: TrackedReport, { rows }: CaseDetail, row: Row): TrackedReport {
  const hidden = new Set(rows.flatMap(({ id, side, step }) => (side === 'reporter' || step === 'relocate' ? [id] : [])))
  const redact = (words: string) => redactForPublic(row.shownArea === row.areaCode ? words : words.replaceAll(row.own, '***'))
  const redactLocalized = ({ zh, en }: LocalizedText) => ({ zh: redact(zh), en: redact(en) })
  const isPublic = ({ fileId }: { fileId: string }) => row.photoIds.includes(fileId)
  const line = all.line.map((entry) => ({
    ...entry,
    at: dayOf(new Date(entry.at)),
    by: redactLocalized(entry.by),
    files: [],
    note: hidden.has(entry.id) ? { zh: '', en: '' } : redactLocalized(entry.note),
  }))
  return {
    ...all,
    areaName: row.shown ?? '',
    what: row.summary,
    address: '',
    called: '',
    mediaUrls: [],
    before: all.before.filter(isPublic),
    after: all.after.filter(isPublic),
    now: all.now === null || row.state === 'NEW' ? null : redactLocalized(all.now),
    line,
    said: line.find(({ id }) => id === all.said?.id) ?? null,
  }
}

/**
 * Takes a reporter's step, such as confirming, reopening or splitting off. @throws DomainError WRONG_STATE, INVALID, FILE_MISSING, ID_TAKEN
 */
export async function respondToReport(
  ctx: Context,
  keys: Services,
  token: Token,
  entryId: string,
  { step, verdict, note, fileIds }: BodyOf<typeof contract.answerReport>,
): Promise<void> {
  if (step === 'apart') {
    const joined = await lockCase(ctx, keys, token)
    const current = await ctx.get(sql<Token>`select id, part, own_case_id from reports.token where id = ${token.id}`)
    return splitMergedReport(ctx, keys, joined, current)
  }
  if (!canTakeStep(token, step))
    throw domainError(
      'WRONG_STATE',
      '该件由首位反映人确认。如问题仍存在，请重新反映。',
      'Only the first reporter can confirm. If the issue persists, submit a new report.',
    )
  const detail = await lockCase(ctx, keys, token)
  const before = detail.rows.find(({ id }) => id === entryId)
  if (before?.step === step) return
  if (before !== undefined) throw new DomainError('ID_TAKEN')
  const { defined } = detail
  const side = 'reporter'
  await assertStepAllowed(ctx, detail, { step, side })
  const { isComplaint, namesOfficial } = await screenForAccusation(ctx, (await getReportRow(ctx, detail)).areaCode, note)
  if (isComplaint || namesOfficial || accusesOfficial(note))
    throw validationError(
      'INVALID',
      'body.note',
      '此内容承办单位可见，请勿填写人名。如需检举控告，请另行提交并选择“反映干部、工作人员问题”，仅纪委监委可见。',
      'The handling unit can see this, so omit names. Submit complaints about officials separately; only the discipline office sees those.',
    )
  const encrypted = await findEncryptedReporter(ctx, token)
  const answers = {
    note: redactPersonalNumbers(maskReporter(note, encrypted && decryptReporter(keys, encrypted.sealed))),
    ...(step === 'confirm'
      ? { verdict }
      : { after: await claimReportFiles(ctx, fileIds), ...(token.ownCaseId && { other: token.ownCaseId }) }),
  }
  assertValidAnswers(defined, side, defined.forms[defined.steps[step]?.form ?? ''] ?? {}, answers)
  await applyStep(ctx, keys, detail, { entryId, step, side, nodeId: null, answers })
}

/**
 * Invalidates the token and deletes the reporter's identity. If others joined, the report continues and the first of them may confirm it.
 * @returns whether the text and photos were erased
 */
export async function withdraw(ctx: Context, keys: Services, token: Token): Promise<boolean> {
  const detail = await lockCase(ctx, keys, token)
  const { county, id, defined, life } = detail
  const row = await ctx.find(selectReports(sql`county = ${county} and id = ${id} for update`))
  const isThisToken = sql`county = ${token.county} and id = ${token.id}`
  const { part } = await ctx.get(
    sql<Token>`update reports.token set case_id = null where ${isThisToken} and case_id = ${id} returning part`,
  )
  await withRecordAccess(ctx, token.id, (own) => own.query(sql`delete from reports.reporter where ${isThisToken}`))
  if (row === undefined) return false
  const unpublished = { shownArea: null, shownSpot: null, summary: '', photoIds: [], withdrawn: row.isOpen }
  await ctx.query(
    update('reports.report', { county, id }, { others: Math.max(0, row.others - 1), ...(part === 'REPORTED' && unpublished) }),
  )
  const erasedOwn = (await withOwnReport(ctx, keys, token, (own, first) => eraseCase(own, keys, first))) !== undefined
  const followUps = await extractFollowUps(ctx, detail, token)
  await deleteFiles(
    ctx,
    sql`id = any(${followUps.flatMap(({ answers }) => getAttachedFiles(answers).map(({ fileId }) => fileId))}::uuid[])`,
  )
  if (part === 'JOINED') return erasedOwn
  if (!row.isOpen) return eraseCase(ctx, keys, detail).then(() => true)
  if ((await promoteNextReporter(ctx, id)) || !list(defined.steps['withdraw']?.from ?? []).includes(getCaseState(life))) return erasedOwn
  // Closing the case erases it (steps.ts).
  await applyStep(ctx, keys, detail, { entryId: randomUUID(), step: 'withdraw', side: 'reporter', nodeId: null, answers: {} })
  return true
}
