/** Notifies the superior when a branch has no secretary. */
import { listAlternateApprovers } from '#modules/directory/organisations'
import { type Context, listPostHolders, type Node, retractNotifications, notifyAll } from '#platform'

/** Kinds that are led by a 支部书记. */
export const kindsWithSecretary = ['BRANCH', 'JOINT_BRANCH', 'TEMP_BRANCH', 'FLOATING_ORG', 'GENERAL_BRANCH']

export const vacancyNoticeKey = (nodeId: string) => `identity.toSucceed:${nodeId}`

/** Asks the branch's administrators to register a secretary if it has none. Otherwise retracts that notification. */
export async function updateVacancyNotice(ctx: Context, node: Node): Promise<void> {
  if (!kindsWithSecretary.includes(node.kind)) return
  if ((await listPostHolders(ctx, node.id, ['BRANCH_SECRETARY'])).length > 0) return retractNotifications(ctx, [vacancyNoticeKey(node.id)])
  await notifyAll(ctx, await listAlternateApprovers(ctx, node, 'change:organisation', { accounts: [] }), {
    kind: 'identity.toSucceed',
    title: { zh: `${node.name}没有书记能办事了`, en: `Nobody can act as secretary of ${node.name} any more` },
    body: {
      zh: '活动没有人安排和确认。请登记新的书记，岗位随文件授予。',
      en: 'Nobody arranges or confirms its gatherings. Enter the new secretary; the post comes with the document.',
    },
    because: { zh: `您负责${node.name}的设置。`, en: `You answer for how ${node.name} is set up.` },
    href: `/console/o/${node.id}/changes?new=TERM`,
    once: vacancyNoticeKey(node.id),
  })
}
