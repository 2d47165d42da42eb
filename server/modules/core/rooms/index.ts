/**
 * Video rooms (视频会议室) for calls and for other modules' records. The video engine carries the media. This module controls access and
 * retention.
 */
import type { Module } from '#platform'
import { ofCalls } from './calls.ts'
import { alignJob, hear } from './engine.ts'
import { forgetJob, tidyJob } from './retention.ts'
import { lapsedJob } from './accessExpiry.ts'
import { toAnswer, wakeJob } from './rings.ts'
import { roomKindsHook } from './room.ts'
import { routes } from './routes.ts'
import { tables } from './tables.ts'

export { closeRoom, peopleOf, picturesOf, putOut, recordingsOf, ring, type RoomNow, roomsNow, sayInRoom } from './moduleApi.ts'
export { findRoom, openRoom, type Room, type RoomKind, roomKindsHook } from './room.ts'
export type { InRoom } from './view.ts'

export const rooms: Module = {
  name: 'rooms',
  tables,
  handlers: routes,
  hooks: [roomKindsHook.implement('call', ofCalls)],
  whileOpen: (services) => Promise.resolve(services.video.listen((event) => hear(services, event))),
  tasks: toAnswer,
  jobs: (services) => [alignJob(services), wakeJob(services), forgetJob, tidyJob(services), lapsedJob(services)],
}

export * from './deprecated.ts'
