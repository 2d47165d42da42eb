/** Gathering types, paths and permission checks for the mobile app. */
import type { z } from 'zod'
import type { GatheringRow as RowShape, MyGathering as MineShape } from '#contract/party-life/meetings'
import { holds, type Permission } from '#contract/roles'
import type { Gathering } from '../../../../shared/party-life/meetings/gathering.ts'
import type { Post } from '../../../../shared/session.tsx'

export type { Gathering }
export type GatheringRow = z.output<typeof RowShape>
export type MyGathering = z.output<typeof MineShape>
export type Attendance = Gathering['roster'][number]
export type State = Gathering['state']

export interface GatheringPath {
  organisationId: string
  gatheringId: string
}

/**
 * Returns the post in which the user attends this organisation's gatherings: their member or guest post there, or else their member post
 * elsewhere.
 */
export const findAttendingPost = (posts: readonly Post[], organisationId: string): Post | undefined => {
  const attending = posts.filter((post) => postHasPermission(post, 'attend:gathering'))
  return attending.find((post) => post.organisationId === organisationId) ?? attending.find(({ role }) => role === 'MEMBER')
}

/** Checks whether a post has a permission at an organisation. Some committee permissions apply only to the committee itself. */
export const postHasPermission = (post: Post | null, permission: Permission, organisationId?: string): boolean =>
  post !== null && holds(post.role, permission, organisationId === post.organisationId)

export const isPresent = (state: Attendance['state']): boolean => state === 'PRESENT_ONSITE' || state === 'PRESENT_ONLINE'

export const gatheringHref = ({ organisationId, id }: { organisationId: string; id: string }): string => `/meetings/${organisationId}/${id}`
