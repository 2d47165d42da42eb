/** Taking part in a gathering by video: its room, and what the room proposes for the roll. */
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
  summary: { zh: '现在能不能视频参会，谁进过视频会议', en: 'Whether one can join by video now, and who was in the room' },
  access,
  params,
  returns: z.object({
    /** Null until somebody has opened it. */
    roomId: Id.nullable(),
    mayJoin: z.boolean(),
    /** For those who call the roll, until the record is confirmed. A proposal: nobody is marked present by it. */
    wereThere: z.array(z.object({ memberId: Id, spans: z.array(Span) })),
  }),
  fails: ['NOT_FOUND'],
})

export const openVideo = operation({
  id: 'meetings.openVideo',
  method: 'PUT',
  path: `${gatheringPath}/video`,
  summary: { zh: '打开这次会议的视频会议室', en: 'Open the video room of a gathering' },
  access,
  params,
  body: z.strictObject({}),
  returns: z.object({ roomId: Id }),
  fails: ['NOT_FOUND', 'NO_VIDEO', 'NOT_ON_ROSTER'],
})
