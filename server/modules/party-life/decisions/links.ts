/** Links from a matter to its meetings and disclosures, and back. */
import type { ReturnsOf } from '#contract/operation'
import * as contract from '#contract/party-life/decisions'
import { holds, isCommittee } from '#contract/roles'
import { type CaseDetail, readCaseDetail, readOfficeCase } from '#modules/core/cases'
import { findNode } from '#modules/directory/organisations'
import { type Context, type Node, type Services, sql, type TableRow, validationError } from '#platform'
import { getAwaitedSteps, getCaseState } from '#procedures'
import { findProcedure } from '#procedures/definitions'
import { disclosureIdOf, isDisclosureStage } from './disclosures.ts'
import {
  type CandidateItem,
  getMeetingKind,
  isAboutMatter,
  listCandidateItems,
  type MeetingLink,
  type MeetingStage,
  meetingStages,
} from './meetings.ts'
import { findMeetingOutcome, findStageEntry } from './stages.ts'

type Stages = ReturnsOf<typeof contract.listDecisionStages>
type Stage = Stages['items'][number]
type Links = ReturnsOf<typeof contract.listLinkedDecisions>

const maxSearchedMatters = 100

const caseHref = (id: string, organisationId: string, procedure: string): string =>
  `/cases/${id}?of=${organisationId}&kind=${procedure}&area=governance`

/** Finds the party meeting that the matter waits for, with its agenda item if one is already planned or held. */
async function findAwaitedMeeting(
  ctx: Context,
  { defined, life, receivedBy }: CaseDetail,
): Promise<{ stage: MeetingStage; village: Node; item: CandidateItem | undefined } | undefined> {
  const [[step] = []] = getAwaitedSteps(defined, getCaseState(life))
  const stage = meetingStages.find((each) => each === step)
  const village = stage && (await findNode(ctx, receivedBy))
  if (stage === undefined || village === undefined) return undefined
  const items = await listCandidateItems(ctx, village, stage, life.answers)
  const matching = items.filter((item) => isAboutMatter(item, life.answers))
  const inOrder = matching.filter(({ isTooEarly }) => !isTooEarly)
  const confirmed = inOrder.filter(({ isConfirmed }) => isConfirmed)
  const usable = confirmed.length > 0 ? confirmed : inOrder
  return { stage, village, item: usable.findLast(({ vote }) => vote !== null) ?? usable.at(-1) ?? matching[0] }
}

/** Says what a meeting lacks for its stage. */
function findWarning(stage: MeetingStage, { isTooEarly, isConfirmed, vote }: CandidateItem): Stage['warning'] {
  if (isTooEarly)
    return {
      zh: '该会议的开始时间早于上一环节，无法关联，请核对时间。',
      en: 'This meeting starts before the previous stage and cannot be linked. Check its time.',
    }
  if (stage !== 'review' || vote !== null) return null
  return isConfirmed
    ? { zh: '会议记录中没有表决，请在关联后补录。', en: 'The record has no vote. Link it, then add the vote.' }
    : {
        zh: '四议两公开事项须经党员大会表决，请在记录确认前为该议题添加表决。',
        en: 'The members must vote on a major matter. Add the vote to its item before the record is confirmed.',
      }
}

/** Returns the path of a prefilled plan, or null if the caller cannot plan this meeting. */
async function findPlanHref(ctx: Context, village: Node, stage: MeetingStage, title: string): Promise<string | null> {
  const kind = await getMeetingKind(ctx, village, stage)
  const mayPlan = ctx.post.node.id === village.id && holds(ctx.post.role, 'write:gathering', true)
  if (!mayPlan || (kind === 'GENERAL_MEETING' && isCommittee(village))) return null
  return `/meetings/plan?${new URLSearchParams({ kind, title: `${contract.decisionStages.words[stage].zh}：${title}`, item: title, stage }).toString()}`
}

async function describeStage(ctx: Context, detail: CaseDetail, stage: Stage['stage']): Promise<Pick<Stage, 'on' | 'summary' | 'href'>> {
  const entry = findStageEntry(detail, stage)
  if (entry === undefined || !isDisclosureStage(stage)) {
    const { on = null, summary = null, href = null } = (await findMeetingOutcome(ctx, detail, stage)) ?? {}
    return { on, summary, href }
  }
  const id = disclosureIdOf(entry)
  const { state, version, shownOn } = await ctx.get(sql<Pick<TableRow<'cases.case'>, 'state' | 'version' | 'shownOn'>>`
    select state, version, shown_on from cases.case where id = ${id}`)
  const summary = findProcedure('disclosure', version)?.states[state]?.words ?? null
  return { on: shownOn ?? entry.on, summary, href: caseHref(id, detail.receivedBy, 'disclosure') }
}

/**
 * Lists the six stages of a matter.
 * @throws DomainError NOT_FOUND, INVALID for a case of another procedure
 */
export async function listDecisionStages(ctx: Context, services: Services, node: Node, caseId: string): Promise<Stages> {
  const { whole: detail } = await readOfficeCase(ctx, services, node, caseId)
  if (detail.procedure !== 'village-decision')
    throw validationError('INVALID', 'path.caseId', '请选择四议两公开事项。', 'Choose a case of a major village decision.')
  const title = String(detail.life.answers['title']).trim()
  const awaited = await findAwaitedMeeting(ctx, detail)
  const items: Stage[] = []
  for (const stage of contract.decisionStages) {
    const row: Stage = { stage, ...(await describeStage(ctx, detail, stage)), planHref: null, warning: null }
    if (awaited?.stage !== stage) items.push(row)
    else if (awaited.item === undefined) items.push({ ...row, planHref: await findPlanHref(ctx, awaited.village, awaited.stage, title) })
    else
      items.push({
        ...row,
        on: awaited.item.day,
        href: `/meetings/${awaited.item.organisationId}/${awaited.item.gatheringId}`,
        warning: findWarning(awaited.stage, awaited.item),
        planHref: awaited.item.isTooEarly ? await findPlanHref(ctx, awaited.village, awaited.stage, title) : null,
      })
  }
  return { title, items }
}

/** Finds the stage that a meeting or disclosure completed, or that a meeting is expected to complete. */
async function findStageOfRecord(
  ctx: Context,
  detail: CaseDetail,
  recordId: string,
): Promise<Pick<Stage, 'stage' | 'warning'> | undefined> {
  const linked = contract.decisionStages.find((stage) => {
    const entry = findStageEntry(detail, stage)
    return entry && [disclosureIdOf(entry), (entry.answers['meeting'] as MeetingLink | undefined)?.gatheringId].includes(recordId)
  })
  if (linked !== undefined) return { stage: linked, warning: null }
  const awaited = await findAwaitedMeeting(ctx, detail)
  return awaited?.item?.gatheringId === recordId ? { stage: awaited.stage, warning: findWarning(awaited.stage, awaited.item) } : undefined
}

/** Lists the matters to which a meeting or disclosure of this organisation belongs, as far as the caller may read them. */
export async function listLinkedDecisions(ctx: Context, services: Services, node: Node, recordId: string): Promise<Links> {
  const matters = await ctx.query(sql<{ id: string }>`
    select id from cases.case where received_by in (${node.id}, ${node.parentId}) and procedure = 'village-decision' and cases.sees(county, id)
    order by opened_on desc, id limit ${maxSearchedMatters}`)
  const items: Links['items'] = []
  for (const { id } of matters) {
    const detail = await readCaseDetail(ctx, services, sql`k.id = ${id}`)
    const found = await findStageOfRecord(ctx, detail, recordId)
    if (found !== undefined)
      items.push({ title: String(detail.life.answers['title']), ...found, href: caseHref(id, detail.receivedBy, detail.procedure) })
  }
  return { items }
}
