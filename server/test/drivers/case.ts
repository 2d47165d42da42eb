/** Creates an organisation's case with a generated document and an attachment. It needs no seeded agencies. */
import { randomUUID } from 'node:crypto'
import { createCaseWithHistory } from '#modules/core/cases'
import { type Context, type Node, type Services, sql } from '#platform'
import type { Answers } from '#procedures'
import { addDays, dayOf } from '#rules'

/** @returns the ids of the case and of the entry that produced the document */
export async function createTestCase(
  ctx: Context,
  services: Services,
  organisation: Node,
  fileId: string,
): Promise<{ caseId: string; entryId: string }> {
  const [caseId, entryId] = [randomUUID(), randomUUID()]
  const today = dayOf(ctx.now)
  const step = { on: today, byName: '白云芬', nodeId: organisation.id, accountId: null }
  const files = [{ fileId, name: 'a.pdf', mediaType: 'application/pdf' }]
  const hall = { entryId: randomUUID(), name: '展厅', organisationId: organisation.id }
  const answers = {
    who: '甲村党支部',
    hall,
    day: addDays(today, 30),
    half: 'MORNING',
    heads: 12,
    language: 'zh',
    ramp: false,
    contact: '白云芬',
    files,
  }
  await createCaseWithHistory(ctx, services, {
    id: caseId,
    organisation,
    procedure: 'branch-visit',
    rows: [
      { ...step, id: randomUUID(), step: 'open', side: 'visitor', answers },
      { ...step, id: entryId, step: 'book', side: 'hall', answers: { guide: '段晓梅', meet: '正门' } },
    ],
  })
  return { caseId, entryId }
}

/** The same for a released film, which editors, reviewers and approvers may read. */
export async function createTestFilm(
  ctx: Context,
  services: Services,
  organisation: Node,
  fileId: string,
): ReturnType<typeof createTestCase> {
  const on = dayOf(ctx.now)
  const files = [{ fileId, name: 'a.pdf', mediaType: 'application/pdf' }]
  const pass = { verdict: 'PASS' }
  const steps: { step: string; side: string; answers: Answers }[] = [
    { step: 'open', side: 'staff', answers: { title: '油茶怎么种', kind: 'COURSE', languages: ['zh'], about: '种植技术' } },
    { step: 'approve', side: 'head', answers: { readyOn: addDays(on, 9) } },
    { step: 'deliver', side: 'staff', answers: { minutes: 9, where: '光盘12号', reach: 'BELOW', files } },
    { step: 'first', side: 'reviewer', answers: pass },
    { step: 'second', side: 'reviewer', answers: pass },
    { step: 'final', side: 'head', answers: pass },
    { step: 'release', side: 'reviewer', answers: { owner: '县委', licence: '自有', ends: addDays(on, 90), agreed: true } },
  ]
  const rows = steps.map((step) => ({ ...step, id: randomUUID(), on, byName: '白云芬', nodeId: organisation.id, accountId: randomUUID() }))
  const { id } = await createCaseWithHistory(ctx, services, { id: randomUUID(), organisation, procedure: 'film', rows })
  return { caseId: id, entryId: rows.at(-1)?.id ?? '' }
}

/** Adds a report row for the case, so that report operations also find it. */
export const insertTestReport = (ctx: Context, caseId: string): Promise<unknown> =>
  ctx.query(sql`
    insert into reports.report (county, id, number, area_code, category, ownership, source, words, address, made_at, moved_at, state, is_open, entries)
    select county, id, number, area_code, 'E0102', 'PUBLIC', 'PHONE', '', '', platform.now(), platform.now(), 'NEW', true, entries from cases.case where id = ${caseId}`)
