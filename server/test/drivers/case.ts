/** Creates an organisation's case with a generated document and an attachment. It needs no seeded agencies. */
import { randomUUID } from 'node:crypto'
import { createCaseWithHistory } from '#modules/core/cases'
import { type Context, type Node, type Services, sql } from '#platform'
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

/** Adds a report row for the case, so that report operations also find it. */
export const insertTestReport = (ctx: Context, caseId: string): Promise<unknown> =>
  ctx.query(sql`
    insert into reports.report (county, id, number, area_code, category, ownership, source, words, address, made_at, moved_at, state, is_open, entries)
    select county, id, number, area_code, 'E0102', 'PUBLIC', 'PHONE', '', '', now(), now(), 'NEW', true, entries from cases.case where id = ${caseId}`)
