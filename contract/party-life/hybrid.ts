/** Attending a gathering by video: its video room, and the attendance that the room suggests for the roll-call. */
import { z } from 'zod'
import { gatheringPath, gatheringReaders } from './meetings.ts'
import { operation } from '../operation.ts'
import { Span } from '../core/rooms.ts'
import { Id, idParams } from '../schemas.ts'

const params = idParams('organisationId', 'gatheringId')
const access = { may: 'read:gathering', within: 'organisationId', expect: gatheringReaders } as const

export const getVideo = operation({
  id: 'meetings.getVideo',
  method: 'GET',
  path: `${gatheringPath}/video`,
  summary: { zh: '查询视频参会状态和参会记录', en: "Get a gathering's video status and participants" },
  access,
  params,
  returns: z.object({
    /** Null until the room is opened. */
    roomId: Id.nullable(),
    mayJoin: z.boolean(),
    /** Visible to the officers who call the roll, until the record is confirmed. Only a suggestion: it marks no member as present. */
    wereThere: z.array(z.object({ memberId: Id, spans: z.array(Span) })),
  }),
  fails: ['NOT_FOUND'],
})

export const openVideo = operation({
  id: 'meetings.openVideo',
  method: 'PUT',
  path: `${gatheringPath}/video`,
  summary: { zh: '开启会议的视频会议室', en: 'Open the video room of a gathering' },
  access,
  params,
  body: z.strictObject({}),
  returns: z.object({ roomId: Id }),
  fails: ['NOT_FOUND', 'NO_VIDEO', 'NOT_ON_ROSTER'],
})
