/** Lists the changes of a roster update, and stores the uploader's choices. */
import { type listRosterChanges, type putRosterChanges, RosterChange, rosterChangeKinds } from '#contract/administration/rosterUpdates'
import type { BodyOf, QueryOf, ReturnsOf } from '#contract/operation'
import { type Context, createMatcher, type Services, validationError } from '#platform'
import { dayOf } from '#rules'
import { assertState, type ImportRecord, openOwnImport, updateImport } from '../records.ts'
import { type Change, loadComparison, saveComparison, takesDate } from './comparison.ts'

/** Loads one page of changes, failed ones first. The read is audited. */
export async function listChanges(
  ctx: Context,
  services: Services,
  id: string,
  { kind, q = '', offset, limit }: QueryOf<typeof listRosterChanges>,
): Promise<ReturnsOf<typeof listRosterChanges>> {
  const { node } = await openOwnImport(ctx, services, id)
  const { changes, omittedBranches } = await loadComparison(ctx, services, id)
  const matches = createMatcher(q)
  const found = changes
    .filter((change) => change.kind === (kind ?? change.kind) && matches({ names: [change.name, change.branchName] }))
    .toSorted((a, b) => Number(b.outcome === 'failed') - Number(a.outcome === 'failed'))
  const items = found
    .slice(offset, offset + limit)
    .map((change) => RosterChange.parse(takesDate(change.action) ? change : { ...change, on: null, isDateAssumed: false }))
  const counts = rosterChangeKinds.map((each) => {
    const own = changes.filter((change) => change.kind === each)
    return { kind: each, total: own.length, selected: own.filter(({ selected }) => selected).length }
  })
  ctx.audit({ operation: 'imports.listRows', county: node.county, subjectId: id, rows: items.length })
  return { items, total: found.length, counts, omittedBranches }
}

function applyChoices(change: Change, { selected, action, on }: BodyOf<typeof putRosterChanges>, today: string): void {
  const { name, joinedOn, earliestOn = '' } = change
  if (action !== undefined && !change.actions.includes(action))
    throw validationError(
      'INVALID',
      'body.action',
      `该办理方式不适用于${name}，请重新选择。`,
      `This action does not apply to ${name}. Choose another.`,
    )
  const isDated = on !== undefined && takesDate(action ?? change.action)
  if (isDated && (on > today || on < (joinedOn ?? on)))
    throw validationError(
      'DATES_DISAGREE',
      'body.on',
      `${name}的变动日期不能晚于今天，也不能早于入党日期，请核对。`,
      `The date for ${name} must lie between their joining date and today. Check it.`,
    )
  if (isDated && on < earliestOn)
    throw validationError(
      'DATES_DISAGREE',
      'body.on',
      `${name}的变动日期不能早于党支部成立或转入之日（${earliestOn}），请修改。`,
      `The date for ${name} cannot be before ${earliestOn}, when the branch was founded or arrived. Correct it.`,
    )
  change.choices = {
    ...change.choices,
    ...(selected !== undefined && { selected }),
    ...(action && { action }),
    ...(isDated && { on, isDateAssumed: false }),
  }
  Object.assign(change, change.choices)
}

/** Stores choices. A new version makes an earlier request for approval stale. @throws DomainError WRONG_STATE, INVALID, DATES_DISAGREE */
export async function putChanges(
  ctx: Context,
  services: Services,
  id: string,
  body: BodyOf<typeof putRosterChanges>,
): Promise<ImportRecord> {
  const { record, node } = await openOwnImport(ctx, services, id, true)
  assertState(record, ['READY'], { zh: '勾选人员变动', en: 'select changes' })
  const comparison = await loadComparison(ctx, services, id)
  const ids = new Set(body.ids)
  const chosen = comparison.changes.filter((change) => ids.has(change.id))
  if (chosen.length < ids.size)
    throw validationError(
      'INVALID',
      'body.ids',
      '所选变动不在本次比对结果中，请刷新页面。',
      'A change is not part of this comparison. Reload the page.',
    )
  const before = JSON.stringify(chosen)
  for (const change of chosen) applyChoices(change, body, dayOf(ctx.now))
  if (JSON.stringify(chosen) === before) return record
  await saveComparison(ctx, services, id, comparison)
  ctx.happened('imports.changes.selected', node, id, { rows: chosen.length })
  return updateImport(ctx, record, { version: record.version + 1 })
}
