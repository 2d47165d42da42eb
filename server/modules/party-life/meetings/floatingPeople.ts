/** Provider interface for a branch's guests and its members hosted elsewhere. The floating module, in a higher layer, implements it. */
import type { z } from 'zod'
import type { TakenPart } from '#contract/party-life/meetings'
import { type Context, defineSingleHook } from '#platform'
import type { MeetingScope } from './scope.ts'

export interface Guest {
  memberId: string
  name: string
}

export interface FloatingPeople {
  /** Guests assigned to this branch, or to this group of it, by that day. */
  guestsOf(ctx: Context, branch: MeetingScope, groupId: string | null, day: string): Promise<Guest[]>
  /** Ids of this branch's members who were hosted by another organisation on that day. */
  awayFrom(ctx: Context, branch: MeetingScope, day: string): Promise<Set<string>>
  /**
   * A member's participations at hosts, newest first.
   * @param month for example `2026-07`; defaults to all months
   */
  partsOf(ctx: Context, memberId: string, month?: string): Promise<HostParticipation[]>
}

/** A participation at a host. `gatheringId` is null if the gathering is not on this platform. */
export type HostParticipation = z.output<typeof TakenPart> & { gatheringId: string | null }

const noFloatingPeople: FloatingPeople = {
  guestsOf: () => Promise.resolve([]),
  awayFrom: () => Promise.resolve(new Set()),
  partsOf: () => Promise.resolve([]),
}

export const floatingPeopleHook = defineSingleHook<FloatingPeople>('meetings.floatingPeople')

/** The app's implementation, or one with empty results if it has none. */
export const floatingPeople = (ctx: Context): FloatingPeople => ctx.hooks.find(floatingPeopleHook) ?? noFloatingPeople
