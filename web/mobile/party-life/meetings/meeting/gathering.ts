/** Gathering types, paths and permission checks for the mobile app. */
import type { z } from 'zod'
import type { GatheringRow as RowShape, MyGathering as MineShape } from '#contract/party-life/meetings'
import { holds, type Permission } from '#contract/roles'
import { type Gathering, useRefetchGathering } from '../../../../shared/party-life/meetings/gathering.ts'
import type { Post } from '../../../../shared/session.tsx'
import { getSyncState } from '../../../../shared/offline/syncState.ts'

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

/**
 * Returns a function that loads the gathering again before a save, so that a conflict is shown in the form. Without a connection it returns
 * undefined, and the server merges the edit later.
 */
export function useLatestGathering(): (gathering: Gathering) => Promise<Gathering | undefined> {
  const refetch = useRefetchGathering()
  return (gathering) =>
    navigator.onLine && getSyncState().reached ? refetch(gathering).catch(() => undefined) : Promise.resolve(undefined)
}
