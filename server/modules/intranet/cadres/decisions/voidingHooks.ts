/** The step hooks with which every personnel procedure voids a step that `recordDecision` has recorded. */
import { voidStep } from '#contract/core/caseCorrections'
import { partOf } from '#contract/intranet/personnel'
import { holds } from '#contract/roles'
import type { CaseDetail, StepHooks, VoidingPlan } from '#modules/core/cases'
import { findNode } from '#modules/directory/organisations'
import { advisoryLock, type Context, DomainError, type LocalizedText, type Node } from '#platform'
import { addDays, dayOf, ruleInteger } from '#rules'
import { requireApprovalUnlessHead } from '../approvals.ts'
import { logAccess } from '../auditedRead.ts'
import { correctByHand, describeUndo, formatCadreNames, toRefusal } from './describe.ts'
import { findBlockedPosition, findLaterChange, findLaterSanction, recusalObstacleHook } from './obstacles.ts'
import { type Decision, listDecisions, lockFiles, undoDecision } from './record.ts'

export interface DecisionVoiding {
  /** The steps that write into files. */
  steps: readonly string[]
  /** Takes the lock that the procedure takes before those of the files. */
  lock?(ctx: Context, office: Node): Promise<unknown>
  /** Lists the decisions of other cases that can only be voided together with this one. Each of them must list the others too. */
  listJoint?(ctx: Context, office: Node, decision: Decision): Promise<Decision[]>
  /** Finds later work that only the procedure's module knows. @param on the day of the step */
  findObstacle?(ctx: Context, office: Node, decision: Decision, on: string): Promise<LocalizedText | undefined>
  /** Runs after the files are restored. */
  undone?(ctx: Context, office: Node, decision: Decision): Promise<unknown>
}

const unrecorded = toRefusal(
  '该步骤由旧版本办理或随数据迁入，未留存对档案的改动，不能撤销。',
  'This step was taken in an earlier release or migrated, without a record of its changes to the file, so it cannot be voided.',
)

const approvalNeeded: LocalizedText = { zh: '须经负责人批准后生效。', en: 'This takes effect once a head approves it.' }

async function getOffice(ctx: Context, { organisationId }: CaseDetail): Promise<Node> {
  const office = await findNode(ctx, organisationId ?? '')
  if (office === undefined) throw new DomainError('NOT_FOUND')
  return office
}

/** Loads the office of a case, and the decision of an entry if one is recorded. */
async function loadDecision(ctx: Context, detail: CaseDetail, entryId: string): Promise<{ office: Node; decision: Decision | undefined }> {
  const office = await getOffice(ctx, detail)
  return { office, decision: (await listDecisions(ctx, office, detail.id)).find((each) => each.entryId === entryId) }
}

/** The cases module limits voiding only after a case has closed, but an appointment stays open for the year of its probation. */
function findTimeLimit(ctx: Context, { before, entry }: VoidingPlan): LocalizedText | undefined {
  const today = dayOf(ctx.now)
  const days = ruleInteger('CASE-VOIDING', 'days', { on: today, at: before.county })
  return addDays(entry.on, days) < today
    ? toRefusal(
        `记入档案已超过${days}天，不能撤销。`,
        `The step was written into the file more than ${days} days ago, so it cannot be voided.`,
      )
    : undefined
}

/** Logs a preview or a refusal as file access, because both quote the files. */
function logRead(ctx: Context, office: Node, { cadreIds, changes, laterChanges }: Decision): Promise<unknown> {
  const quoted = [...changes, ...laterChanges].map(({ fact }) => partOf[fact.kind])
  const parts = (['CAREER', 'CONDUCT', 'ABROAD'] as const).filter((part) => quoted.includes(part))
  return logAccess(ctx, office, { cadreId: cadreIds.length === 1 ? (cadreIds[0] ?? null) : null, purpose: 'KEEPING', parts, paper: null })
}

/** Only a head may change a decided fact by hand, so an officer's voiding needs a head too, even of the officer's own step. */
const approveVoiding: StepHooks['approveVoiding'] = async (ctx, services, plans, reason) => {
  const [{ before, entry }] = plans
  const cadreIds: string[] = []
  for (const plan of plans) {
    const { decision } = await loadDecision(ctx, plan.before, plan.entry.id)
    cadreIds.push(...(decision?.changes ?? []).map(({ fact }) => fact.cadreId))
  }
  if (cadreIds.length === 0) return
  const office = await getOffice(ctx, before)
  const [names, step] = [await formatCadreNames(ctx, office, cadreIds), before.defined.steps[entry.step]?.words]
  await requireApprovalUnlessHead(ctx, services, office, cadreIds, {
    operation: voidStep,
    asked: { params: { organisationId: ctx.post.node.id, caseId: before.id, entryId: entry.id }, body: { reason } },
    about: {
      zh: `撤销办件${before.number}的“${step?.zh}”，恢复${names.zh}的档案：${reason}`,
      en: `Void “${step?.en}” of case ${before.number}, and restore the file of ${names.en}: ${reason}`,
    },
  })
}

/** Builds the hooks that void a procedure's steps together with their changes to files. The case's `isApart` keeps relatives out. */
export const decisionVoidingHooks = (procedure: DecisionVoiding): Partial<StepHooks> => ({
  lateVoidingRemedy: { zh: `请另行办理。${correctByHand.zh}`, en: `Start a new case. ${correctByHand.en}` },
  async findVoidingObstacle(ctx, plan) {
    const { before, entry } = plan
    if (!procedure.steps.includes(entry.step)) return undefined
    const { office, decision: unlocked } = await loadDecision(ctx, before, entry.id)
    if (unlocked === undefined) return unrecorded
    await procedure.lock?.(ctx, office)
    await lockFiles(ctx, office, unlocked.cadreIds)
    await advisoryLock(ctx, `positions ${office.id}`)
    const { decision = unlocked } = await loadDecision(ctx, before, entry.id)
    await logRead(ctx, office, decision)
    const joint = (await procedure.listJoint?.(ctx, office, decision)) ?? []
    return (
      findTimeLimit(ctx, plan) ??
      (await findLaterChange(ctx, office, decision)) ??
      (await findLaterSanction(ctx, office, decision)) ??
      (await findBlockedPosition(ctx, office, [decision, ...joint])) ??
      (await ctx.hooks.find(recusalObstacleHook)?.(ctx, office, decision, joint)) ??
      procedure.findObstacle?.(ctx, office, decision, entry.on)
    )
  },
  async listJointVoidings(ctx, { before, entry }) {
    const { office, decision } = await loadDecision(ctx, before, entry.id)
    const joint = decision && (await procedure.listJoint?.(ctx, office, decision))
    return (joint ?? []).map(({ caseId, entryId }) => ({ office, caseId, entryId }))
  },
  async describeVoiding({ before, entry }, ctx) {
    const { office, decision } = await loadDecision(ctx, before, entry.id)
    if (decision === undefined || decision.changes.length === 0) return []
    return [...(await describeUndo(ctx, office, decision)), ...(holds(ctx.post.role, 'decide:personnel', true) ? [] : [approvalNeeded])]
  },
  approveVoiding,
  async stepsVoided(ctx, _services, detail, [entry]) {
    const { office, decision } = await loadDecision(ctx, detail, entry?.id ?? '')
    if (decision === undefined) return
    await undoDecision(ctx, office, decision)
    await procedure.undone?.(ctx, office, decision)
  },
})
