/** What a gathering means to the person looking at it: in which post they attend it, and what a post may do at all. */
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

/** The post in which one attends what this organisation holds: one's own there, as a member or as a guest. */
export const attendingPost = (posts: readonly Post[], organisationId: string): Post | undefined => {
  const attending = posts.filter((post) => may(post, 'attend:gathering'))
  return attending.find((post) => post.organisationId === organisationId) ?? attending.find(({ role }) => role === 'MEMBER')
}

/** May the post one acts in do this, there? A committee does some things for itself only. */
export const may = (post: Post | null, permission: Permission, organisationId?: string): boolean =>
  post !== null && holds(post.role, permission, organisationId === post.organisationId)

export const isPresent = (state: Attendance['state']): boolean => state === 'PRESENT_ONSITE' || state === 'PRESENT_ONLINE'

export const pathOf = ({ organisationId, id }: { organisationId: string; id: string }): string => `/meetings/${organisationId}/${id}`
