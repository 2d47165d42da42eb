/** Writes a matter's two disclosures, and moves the matter on when they are published or cancelled. */
import { randomUUID } from 'node:crypto'
import { decisionStages } from '#contract/party-life/decisions'
import {
  applyAutomaticStep,
  type CaseDetail,
  createCaseWithHistory,
  type EntryRow,
  type PastStep,
  readCaseDetail,
} from '#modules/core/cases'
import { findNode } from '#modules/directory/organisations'
import { addJob, type Context, hashOf, type Job, type Projection, type Services, sql, uuidFromHash } from '#platform'
import { type Answers, resolveTimeLimit } from '#procedures'
import { addDays, formatDayWithYear } from '#rules'
import { findMeetingOutcome } from './stages.ts'

export const isDisclosureStage = (step: string): boolean => step === 'announce' || step === 'report'

/** Returns the case id of the disclosure that an entry of the matter created. */
export const disclosureIdOf = ({ id }: Pick<EntryRow, 'id'>): string => uuidFromHash(hashOf(['disclosure', id]))

const moneyLine = (label: string, fen: unknown): string[] => (typeof fen === 'number' ? [`${label}：${(fen / 100).toFixed(2)}元。`] : [])

/** Only dates and counts come from the party meetings. Their minutes stay internal. */
async function writeText(ctx: Context, detail: CaseDetail, isResult: boolean): Promise<string> {
  const { text, budget, dueOn, result, spent } = detail.life.answers
  const lines = [
    `事项内容：${String(text)}`,
    ...moneyLine('预算金额', budget),
    ...(isResult
      ? [`实施结果：${String(result)}`, ...moneyLine('实际支出', spent)]
      : [`计划完成日期：${formatDayWithYear(String(dueOn)).zh}。`]),
    '本事项按“四议两公开”程序办理：',
  ]
  for (const stage of decisionStages) {
    const outcome = await findMeetingOutcome(ctx, detail, stage)
    if (outcome !== undefined) lines.push(`${decisionStages.words[stage].zh}：${formatDayWithYear(outcome.on).zh}，${outcome.summary.zh}。`)
  }
  return lines.join('\n\n')
}

/**
 * Opens the disclosure for an entry `announce` or `report`. The entry's author is its writer, so another person reviews it.
 * @param laterSteps steps of the disclosure that were already taken
 */
export async function createDisclosure(
  ctx: Context,
  services: Services,
  detail: CaseDetail,
  entry: PastStep,
  laterSteps: PastStep[] = [],
): Promise<void> {
  const { title, publisher, overseen, files } = detail.life.answers
  const isResult = entry.step === 'report'
  const answers = {
    title: `关于${String(title).trim()}的${isResult ? '实施结果' : '决议'}公告`,
    kind: 'VILLAGE',
    text: await writeText(ctx, detail, isResult),
    ...(isResult && files !== undefined && { files }),
    publisher,
    overseen,
    until: addDays(entry.on, resolveTimeLimit('DECISION-TIMES.shown', { on: entry.on, at: detail.county }).n),
  }
  await createCaseWithHistory(ctx, services, {
    id: disclosureIdOf(entry),
    organisation: (await findNode(ctx, detail.receivedBy)) ?? null,
    procedure: 'disclosure',
    rows: [{ ...entry, id: randomUUID(), step: 'open', side: 'writer', answers }, ...laterSteps],
  })
}

export const disclosuresProjection: Projection = {
  name: 'decisions.followDisclosures',
  listens: ['cases.case.moved'],
  async apply(ctx, events) {
    for (const { nodeId, subjectId, data } of events) {
      if (data['procedure'] !== 'disclosure' || !['publish', 'drop'].includes(String(data['step']))) continue
      const waiting = await ctx.query(sql<{ id: string }>`
        select id from cases.case where received_by = ${nodeId} and closed_on is null and procedure = 'village-decision' and state in ('ANNOUNCING', 'REPORTING')`)
      for (const { id } of waiting)
        await addJob(ctx, 'decisions.followDisclosure', { id, disclosureId: subjectId, isPublished: data['step'] === 'publish' })
    }
  },
  // Steps already taken are not undone.
  async reset() {},
  refills: true,
}

/** Takes the matter's automatic step if it still waits for this disclosure. It is idempotent. */
export const followDisclosureJob = (services: Services): Job => ({
  name: 'decisions.followDisclosure',
  async work(ctx, payload) {
    const { id, disclosureId, isPublished } = payload as { id: string; disclosureId: string; isPublished: boolean }
    const detail = await readCaseDetail(ctx, services, sql`k.id = ${id}`, true)
    const last = detail.rows.at(-1)
    if (last === undefined || disclosureIdOf(last) !== disclosureId) return
    const step = `${last.step}${isPublished ? 'Published' : 'Cancelled'}`
    const disclosure = await readCaseDetail(ctx, services, sql`k.id = ${disclosureId}`)
    const { publisher, overseen }: Answers = { ...detail.life.answers, ...disclosure.life.answers }
    await applyAutomaticStep(ctx, services, detail, step, randomUUID(), step === 'announcePublished' ? { publisher, overseen } : {})
  },
})
