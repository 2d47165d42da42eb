/** Collective study: the topics and minutes planned for a gathering. They are credited when the gathering is confirmed. */
import type { z } from 'zod'
import type { BodyOf } from '#contract/operation'
import { holds } from '#contract/roles'
import type { putStudyPlan, StudyItem, StudyPlan } from '#contract/party-life/study'
import { type GatheringStatus, getGatheringStatus } from '#modules/party-life/meetings'
import { type Context, DomainError, type Node, save, sql } from '#platform'
import { creditedStudyMinutes } from '#rules'
import { getPackTitles } from './packs.ts'

type Items = z.output<typeof StudyItem>[]
type Plan = z.output<typeof StudyPlan>

interface StoredPlan {
  items: Items
  addedLater: boolean
  version: number
}

const isConfirmed = (state: GatheringStatus['state']) => state === 'CONFIRMED' || state === 'ARCHIVED'

/**
 * Returns whether the caller can edit the plan: secretary or recorder before confirmation, only the secretary afterwards, and no one after
 * cancellation.
 */
function mayChange({ caller: { post } }: Context, node: Node, state: GatheringStatus['state']): boolean {
  const needed = isConfirmed(state) ? 'amend:gathering' : 'write:gathering'
  return post !== null && state !== 'CANCELLED' && holds(post.role, needed, post.node.id === node.id)
}

const findPlan = (ctx: Context, county: string, gatheringId: string) =>
  ctx.find(sql<StoredPlan>`
    select items, added_later, version from study.collective where county = ${county} and gathering_id = ${gatheringId}`)

function serializePlan(
  ctx: Context,
  node: Node,
  gatheringId: string,
  { state, lasted }: GatheringStatus,
  stored: StoredPlan | undefined,
): Plan {
  const items = stored?.items ?? []
  return {
    gatheringId,
    items,
    minutes: creditedStudyMinutes(items, null),
    counted: isConfirmed(state) ? creditedStudyMinutes(items, lasted) : null,
    addedLater: stored?.addedLater ?? false,
    mayChange: mayChange(ctx, node, state),
    version: stored?.version ?? 0,
  }
}

/** @throws DomainError NOT_FOUND */
export async function getStudyPlan(ctx: Context, node: Node, gatheringId: string): Promise<Plan> {
  return serializePlan(
    ctx,
    node,
    gatheringId,
    await getGatheringStatus(ctx, node, gatheringId),
    await findPlan(ctx, node.county, gatheringId),
  )
}

/**
 * Sets a gathering's study plan. Items that refer to a pack get its current title. Idempotent.
 * @throws DomainError NOT_FOUND, WRONG_STATE, STALE_VERSION, TIMES_IMPOSSIBLE, INVALID
 */
export async function setStudyPlan(ctx: Context, node: Node, gatheringId: string, input: BodyOf<typeof putStudyPlan>): Promise<Plan> {
  const { county } = node
  const status = await getGatheringStatus(ctx, node, gatheringId, true)
  const before = await findPlan(ctx, county, gatheringId)
  const titles = await getPackTitles(
    ctx,
    node,
    input.items.flatMap(({ packId }) => packId ?? []),
  )
  const items = input.items.map((item, index) => ({ ...item, title: titleOf(item, index, titles) }))
  if (JSON.stringify(contentOf(before?.items ?? [])) === JSON.stringify(contentOf(items)))
    return serializePlan(ctx, node, gatheringId, status, before)
  if (!mayChange(ctx, node, status.state)) throw planLockedError(status.state)
  if (input.version !== (before?.version ?? 0)) throw new DomainError('STALE_VERSION')
  assertFitsDuration(items, status.lasted)
  const plan = { items, addedLater: isConfirmed(status.state) }
  await ctx.query(save('study.collective', before, { county, gatheringId }, plan, { organisationId: node.id }))
  ctx.happened('study.collective.planned', node, gatheringId, { data: { items: items.length }, rows: items.length })
  return serializePlan(ctx, node, gatheringId, status, { ...plan, version: input.version + 1 })
}

/** Returns the fields in a fixed order for comparison, because jsonb does not preserve key order. */
const contentOf = (items: Items) => items.map(({ id, packId, title, minutes, form }) => [id, packId, title, minutes, form])

function titleOf({ packId, title }: Items[number], index: number, titles: ReadonlyMap<string, string>): string {
  if (packId === null) return title
  const packTitle = titles.get(packId)
  if (packTitle !== undefined) return packTitle
  throw new DomainError('INVALID', {
    fields: [
      {
        path: `body.items.${index}.packId`,
        message: '学习资料不存在，请重新选择或直接输入名称 / study material not found; select another or enter a title',
      },
    ],
  })
}

function assertFitsDuration(items: Items, lasted: number | null): void {
  const minutes = creditedStudyMinutes(items, null)
  if (lasted === null || minutes <= lasted) return
  throw new DomainError('TIMES_IMPOSSIBLE', {
    status: 400,
    sentence: {
      zh: `学习时长（${minutes}分钟）不能超过会议时长（${lasted}分钟）。`,
      en: `Study time (${minutes} min) cannot exceed the meeting length (${lasted} min).`,
    },
    fields: [{ path: 'body.items', message: `最多 ${lasted} 分钟 / at most ${lasted} minutes` }],
  })
}

const planLockedError = (state: GatheringStatus['state']) =>
  new DomainError('WRONG_STATE', {
    sentence: isConfirmed(state)
      ? {
          zh: '会议记录已确认，学习内容仅限支部书记补充。',
          en: 'The minutes are confirmed. Only the secretary can add study content.',
        }
      : { zh: '会议已取消，无法安排学习。', en: 'Study cannot be added to a cancelled meeting.' },
  })
