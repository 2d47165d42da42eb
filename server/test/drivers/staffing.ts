/** Hands posts over, and reads the tasks to fill missing posts. */
import type { BodyIn, ReturnsOf } from '#contract/operation'
import { handOverPost } from '#contract/portal/posts'
import { listMyTasks } from '#contract/portal/tasks'
import type { Person } from '#test-app'
import { withApproval } from './approvals.ts'

/** Requests and approves a hand-over. The post must not be the security administrator's own. @returns the successor's post */
export const handOver = (
  { security, approver }: { security: Person; approver: Person },
  params: { organisationId: string; postId: string },
  successor: BodyIn<typeof handOverPost>,
): Promise<ReturnsOf<typeof handOverPost>> => withApproval(approver, () => security.call(handOverPost, { params, body: successor }))

/** Lists the Chinese titles of an administrator's tasks to fill a post. */
export const listMissingPosts = async (administrator: Person): Promise<string[]> =>
  (await administrator.call(listMyTasks)).items.flatMap(({ kind, title }) => (kind === 'staffing.appoint' ? title.zh : []))
