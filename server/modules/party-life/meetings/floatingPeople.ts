/** Guests who are assigned to a branch, and its members who take part elsewhere: known to a module above, which hands them down. */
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
  /** Members of this branch whom another organisation had taken in on that day. */
  awayFrom(ctx: Context, branch: MeetingScope, day: string): Promise<Set<string>>
  /** What a member took part in at hosts, newest first. @param month `2026-07`; default: all */
  partsOf(ctx: Context, memberId: string, month?: string): Promise<Part[]>
}

/** With the gathering, where the platform knows it. */
export type Part = z.output<typeof TakenPart> & { gatheringId: string | null }

const noFloatingPeople: FloatingPeople = {
  guestsOf: () => Promise.resolve([]),
  awayFrom: () => Promise.resolve(new Set()),
  partsOf: () => Promise.resolve([]),
}

export const floatingPeopleHook = defineSingleHook<FloatingPeople>('meetings.floatingPeople')

/** The app's implementation, or one with empty results if it has none. */
export const floatingPeople = (ctx: Context): FloatingPeople => ctx.hooks.find(floatingPeopleHook) ?? noFloatingPeople
