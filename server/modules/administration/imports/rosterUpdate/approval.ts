/** One approval for all selected changes of a roster update. */
import { rosterActions } from '#contract/administration/rosterUpdates'
import { type Context, domainError, findAccountsBySubject, requireApproval } from '#platform'
import type { ImportRequest, ImportRun } from '../definition.ts'
import { type Change, loadComparison, takesDate } from './comparison.ts'
import { headingOf } from './details.ts'

/** People named per action. Every new secretary is named, because the approval grants their post. */
const maxNames = 20

function assertComplete(selected: readonly Change[]): void {
  const open = selected.find(({ action }) => action === null)
  if (open !== undefined)
    throw domainError(
      'WRONG_STATE',
      `请为${open.name}选择办理方式，或取消勾选。`,
      `Choose an action for ${open.name}, or deselect the change.`,
    )
  const byOffice = Map.groupBy(
    selected.filter(({ kind }) => kind === 'SECRETARY'),
    ({ targetId }) => targetId,
  )
  const rivals = [...byOffice.values()].find(({ length }) => length > 1)?.map(({ name }) => name)
  if (rivals !== undefined)
    throw domainError(
      'WRONG_STATE',
      `${rivals.join('、')}不能同时任书记，请只勾选一人。`,
      `Select only one of ${rivals.join(', ')} as secretary.`,
    )
}

function describeChanges(selected: readonly Change[], language: 'zh' | 'en'): string {
  const groups = rosterActions.flatMap((action) => {
    const changes = selected.filter((change) => change.action === action)
    if (changes.length === 0) return []
    const people = changes.slice(0, action === 'APPOINTED' ? undefined : maxNames).map(({ name, branchName, on, notes, detail }) => {
      const facts = [
        ...(action === 'APPOINTED' || action === 'MOVED' || detail?.field === 'phone' ? notes.map((note) => note[language]) : [branchName]),
        ...(detail && detail.field !== 'phone' ? [headingOf(detail.field)?.[language]] : []),
        ...(takesDate(action) ? [on] : []),
      ]
      return language === 'zh' ? `${name}（${facts.join('，')}）` : `${name} (${facts.join(', ')})`
    })
    const [label, isCut] = [rosterActions.words[action][language], people.length < changes.length]
    return language === 'zh'
      ? `${label}${changes.length}${action === 'REPLACED' ? '项' : '人'}：${people.join('、')}${isCut ? '等' : ''}。`
      : `${label} (${changes.length}): ${people.join(', ')}${isCut ? ' and others' : ''}. `
  })
  return groups.join('').trim()
}

/**
 * Asks a holder of `agree:post`, so that a county's first two administrators can update the roster between them.
 * @throws DomainError WRONG_STATE for an incomplete selection, PROOF_NEEDED, AGREEMENT_NEEDED
 */
export async function approveChanges(ctx: Context, { id, node, fileName, services }: ImportRun, request: ImportRequest): Promise<void> {
  const selected = (await loadComparison(ctx, services, id)).changes.filter((change) => change.selected)
  if (selected.length === 0) return
  assertComplete(selected)
  const appointed = await findAccountsBySubject(
    ctx,
    selected.flatMap(({ kind, memberId }) => (kind === 'SECRETARY' ? (memberId ?? []) : [])),
  )
  const about = {
    zh: `按“${fileName}”更新${node.name}的党员名册。${describeChanges(selected, 'zh')}`,
    en: `Update the roster of ${node.name} from “${fileName}”. ${describeChanges(selected, 'en')}`,
  }
  await requireApproval(ctx, services, { ...request, needs: 'agree:post', node, about, concerns: [...appointed.values()] })
}
