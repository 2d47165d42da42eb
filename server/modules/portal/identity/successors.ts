/** Notifies the superior when a branch has no secretary. */
import { listAlternateApprovers } from '#modules/directory/organisations'
import { type Context, listPostHolders, type Node, retractNotifications, notifyAll } from '#platform'
import { branchKinds } from '#rules/branches'

/** Kinds that are led by a 支部书记. */
export const kindsWithSecretary = [...branchKinds, 'GENERAL_BRANCH']

export const vacancyNoticeKey = (nodeId: string) => `identity.toSucceed:${nodeId}`

/** Asks the branch's administrators to register a secretary if it has none. Otherwise retracts that notification. */
export async function updateVacancyNotice(ctx: Context, node: Node): Promise<void> {
  if (!kindsWithSecretary.includes(node.kind)) return
  if ((await listPostHolders(ctx, node.id, ['BRANCH_SECRETARY'], { includeSuspended: true })).length > 0)
    return retractNotifications(ctx, [vacancyNoticeKey(node.id)])
  await notifyAll(ctx, await listAlternateApprovers(ctx, node, 'change:organisation', { accounts: [] }), {
    kind: 'identity.toSucceed',
    title: { zh: `${node.name}书记岗位空缺`, en: `The secretary role at ${node.name} is vacant` },
    body: {
      zh: '组织生活暂无人安排和确认，请按任职文件登记新任书记并授予岗位。',
      en: 'Meetings cannot be scheduled or confirmed. Register the new secretary’s appointment to grant the role.',
    },
    because: { zh: `您负责${node.name}的组织设置。`, en: `You manage the structure of ${node.name}.` },
    href: `/console/o/${node.id}/changes?new=TERM`,
    once: vacancyNoticeKey(node.id),
  })
}
