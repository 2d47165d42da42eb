/** Voids a change document that was entered by mistake: access, preview and approval. Source: docs/adr/0050. */
import type { z } from 'zod'
import { changeKinds } from '#contract/directory/organisations'
import { voidChange } from '#contract/directory/organisationVoiding'
import type { CorrectionPreview } from '#contract/schemas'
import {
  type Context,
  DomainError,
  joinSentences,
  type LocalizedText,
  type Node,
  requireApproval,
  Scope,
  type Services,
  sql,
} from '#platform'
import { dayOf, formatDayWithYear } from '#rules'
import { getChangeDocument, kindsNeedingApproval, lockTree, type RecordedChange } from './change.ts'
import { assignPostsHook, syncCommitteeGuestPosts } from './committeePosts.ts'
import { undoPreviewHook } from './hooks.ts'
import { findNode } from './nodes.ts'
import { compactMessages, type Replaced } from './plan.ts'
import { getStoredOrganisation } from './read.ts'
import { planUndo, type UndoPlan } from './undoPlans.ts'

const obstacles = {
  voided: { zh: '该文件的录入已撤销。', en: 'This document is already void.' },
  notEntered: {
    zh: '该文件由整建制转接或行政区划调整产生、随数据迁入，或录入于 0.5.0 版之前，不能撤销。请按现状另行发文调整。',
    en: 'This change comes from a transfer, an area change, an archive or a release before 0.5.0, and cannot be voided. Issue a new document.',
  },
  outOfScope: {
    zh: '该调整涉及您管理范围之外的党组织，请由共同上级撤销。',
    en: 'This change involves an organisation outside your scope. Ask the common superior to void it.',
  },
}

/** @throws DomainError NOT_FOUND unless the node's list of documents has it */
async function loadDocument(ctx: Context, node: Node, changeId: string): Promise<{ document: RecordedChange; replaced: Replaced | null }> {
  const { replaced } = await ctx.get(sql<{ replaced: Replaced | null }>`
    select c.replaced from organisations.change c join organisations.organisation o on o.id = c.organisation_id
    where c.id = ${changeId} and (${new Scope(node.path).covers(sql`o.path`)} or c.other_id = ${node.id})`)
  return { document: await getChangeDocument(ctx, changeId), replaced }
}

function describeFigures(ctx: Context, { change, effectiveOn }: RecordedChange): LocalizedText[] {
  if (['RENAME', 'EXCEPTION', 'TERM'].includes(change.kind)) return []
  const day = formatDayWithYear(effectiveOn)
  return compactMessages(
    { zh: `${day.zh}起的名册和统计重新计算。`, en: `Rosters and statistics are recalculated from ${day.en}.` },
    effectiveOn.slice(0, 4) < dayOf(ctx.now).slice(0, 4) && {
      zh: '已锁定年度的统计不变，差额计入其后的年度。',
      en: 'A locked year stays as it is, and the next open year reports the difference.',
    },
  )
}

type Voiding = { obstacle: LocalizedText } | { obstacle: null; plan: UndoPlan; notes: LocalizedText[] }

async function planVoiding(ctx: Context, document: RecordedChange, replaced: Replaced | null): Promise<Voiding> {
  if (document.voided) return { obstacle: obstacles.voided }
  if (replaced === null) return { obstacle: obstacles.notEntered }
  const organisation = await getStoredOrganisation(ctx, document.organisationId)
  const plan = await planUndo({ ctx, document, organisation, replaced })
  if (!plan.parties.every(({ path }) => ctx.scope.contains(path))) return { obstacle: obstacles.outOfScope }
  const records = await ctx.hooks.find(undoPreviewHook)?.(ctx, document.id)
  const work = [records, plan.openWork].filter((each) => each !== undefined)
  const [obstacle] = [...plan.blockers, ...work.flatMap(({ blockers }) => blockers)]
  if (obstacle !== undefined) return { obstacle }
  return { obstacle: null, plan, notes: [...describeFigures(ctx, document), ...work.flatMap(({ effects }) => effects)] }
}

/** Says what voiding a document would change, or why it is impossible. @throws DomainError NOT_FOUND */
export async function previewVoiding(ctx: Context, node: Node, changeId: string): Promise<z.output<typeof CorrectionPreview>> {
  const { document, replaced } = await loadDocument(ctx, node, changeId)
  const voiding = await planVoiding(ctx, document, replaced)
  return { obstacle: voiding.obstacle, effects: voiding.obstacle === null ? [...voiding.plan.effects, ...voiding.notes] : [] }
}

/** Finds the organisation at which a request is approved: the changed one, or its parent if it has ended. */
async function getApprovalNode(ctx: Context, id: string): Promise<Node> {
  const node = await findNode(ctx, id)
  if (node === undefined) throw new DomainError('NOT_FOUND')
  return node.ended && node.parentId !== null ? getApprovalNode(ctx, node.parentId) : node
}

/**
 * Voids a document, with a second approval if entering it needed one. Idempotent.
 * @throws DomainError NOT_FOUND, AGREEMENT_NEEDED, CHANGE_NOT_POSSIBLE with the reason and the way forward
 */
export async function voidChangeDocument(
  ctx: Context,
  services: Services,
  node: Node,
  changeId: string,
  reason: string,
): Promise<RecordedChange> {
  await lockTree(ctx)
  const { document, replaced } = await loadDocument(ctx, node, changeId)
  if (document.voided) return document
  const voiding = await planVoiding(ctx, document, replaced)
  if (voiding.obstacle !== null) throw new DomainError('CHANGE_NOT_POSSIBLE', { sentence: voiding.obstacle })
  const { plan, notes } = voiding
  const { organisationId, documentNo, change } = document
  if (kindsNeedingApproval.includes(change.kind)) {
    const [kind, effects] = [changeKinds.words[change.kind], joinSentences(plan.effects)]
    await requireApproval(ctx, services, {
      operation: voidChange,
      needs: 'agree:change',
      node: await getApprovalNode(ctx, organisationId),
      about: {
        zh: `${documentNo}（${kind.zh}）录入有误：${reason}。${effects.zh}`,
        en: `${documentNo} (${kind.en}) was entered by mistake: ${reason}. ${effects.en}`,
      },
      beside: joinSentences(notes),
      asked: { params: { organisationId: node.id, changeId }, body: { reason } },
      matter: [changeId],
    })
  }
  await ctx.query(sql`
    update organisations.change set kind = 'VOIDED', void_reason = ${reason}, voided_by_name = ${ctx.account.name}, voided_at = ${ctx.now}
    where id = ${changeId}`)
  // The members of a split must be back before the event that ends its new organisation.
  const [subject = node] = plan.parties
  ctx.happened('organisations.organisation.changeVoided', subject, subject.id, { data: { changeId } })
  await plan.apply()
  await ctx.query(sql`update organisations.organisation set version = version + 1 where id = ${subject.id}`)
  if (change.kind === 'TERM') {
    const organisation = await getApprovalNode(ctx, organisationId)
    await ctx.hooks.find(assignPostsHook)?.(ctx, services, organisation)
    await syncCommitteeGuestPosts(ctx, services, organisation)
  }
  ctx.after(() => services.forget())
  return getChangeDocument(ctx, changeId)
}
