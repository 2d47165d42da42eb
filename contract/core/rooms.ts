/**
 * Video rooms 视频会议室: calls, and the rooms of gatherings and assessments. Whoever is let in, by their account or by an invitation, gets a seat and its
 * key; everything in the room is done with that key, so a guest and a secretary are served by the same operations.
 */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { apart, innerRoles, isOffice, roleNames } from '../roles.ts'
import { vocabulary } from '../vocabulary.ts'
import { Done, Id, idParams, line, Moment, Sentence } from '../schemas.ts'

export const roomParts = vocabulary({
  HOST: { zh: '主持', en: 'Host' },
  MEMBER: { zh: '参加', en: 'Takes part' },
  GUEST: { zh: '来宾', en: 'Guest' },
  WATCHER: { zh: '旁看', en: 'Watches' },
})
export type RoomPart = (typeof roomParts)[number]

/** Those who make calls, and for whom a call to their place rings: offices that do its work. */
export const callers = roleNames.filter(
  (role) => isOffice(role) && !apart.includes(role) && !innerRoles.includes(role) && role !== 'EXPERT',
)

export const ringStates = ['RINGING', 'ANSWERED', 'DECLINED', 'MISSED'] as const
/** A document is shown to those in the room; evidence is a picture of what a camera showed. */
export const pictureUses = ['DOCUMENT', 'EVIDENCE'] as const

/** From coming to going; `until` is null while they are there. */
export const Span = z.object({ from: Moment, until: Moment.nullable() })

export const Seat = z.object({ seatId: Id, key: z.string() })

export const RoomPerson = z.object({
  seatId: Id,
  name: z.string(),
  part: z.enum(roomParts),
  here: z.boolean(),
  removed: z.boolean(),
  /** To the recording that runs; null while they have not answered, which is a no. A no stands until the next recording. */
  consents: z.boolean().nullable(),
  spans: z.array(Span),
})

export const RoomView = z.object({
  id: Id,
  title: z.string(),
  isCall: z.boolean(),
  /** `REMOVED`: the host has taken this person out. Unless it is `OPEN`, nothing more is told. */
  state: z.enum(['OPEN', 'ENDED', 'REMOVED']),
  people: z.array(RoomPerson),
  /** Those who were rung and have not come. */
  rung: z.array(z.object({ whom: z.string(), state: z.enum(ringStates) })),
  /** What was written, and what the room announced, which has no name; oldest first. */
  messages: z.array(z.object({ id: Id, at: Moment, seatId: Id.nullable(), name: z.string(), text: Sentence })),
  recording: z.object({ since: Moment, byName: z.string() }).nullable(),
  keptMonths: z.int(),
  shown: z.object({ pictureId: Id, seatId: Id, byName: z.string() }).nullable(),
  /** For hosts. */
  invitations: z.array(z.object({ id: Id, until: Moment, url: z.string() })),
})

export const RoomRecord = z.object({
  title: z.string(),
  ended: z.boolean(),
  keptMonths: z.int(),
  /** One for each person and each stretch in which they were recorded. */
  recordings: z.array(z.object({ id: Id, name: z.string(), startedAt: Moment, seconds: z.number() })),
  pictures: z.array(z.object({ id: Id, at: Moment, byName: z.string(), ofName: z.string() })),
})

export const Ring = z.object({ roomId: Id, title: z.string(), byName: z.string(), href: z.string() })

const room = '/rooms/:roomId'
const seat = '/seats/:seatId'
const roomParams = idParams('roomId')
const seatParams = idParams('seatId')
const bySelf = { self: true } as const
const byKey = { secret: true } as const
const inRoom = ['NOT_FOUND', 'ROOM_ENDED', 'REMOVED'] as const
const counted = [...inRoom, 'TOO_MANY_ATTEMPTS'] as const
const ofHost = [...counted, 'NOT_HOST'] as const

export const putCall = operation({
  id: 'rooms.putCall',
  method: 'PUT',
  path: '/calls/:callId',
  summary: {
    zh: '视频呼叫一个党组织、机构、站点，或它的值班人',
    en: 'Call an organisation, agency or station by video, or who is on duty there',
  },
  access: bySelf,
  params: idParams('callId'),
  /** `shiftId`: an entry of its duty roster; then it rings for those on duty alone. */
  body: z.strictObject({ organisationId: Id, shiftId: Id.optional() }),
  returns: z.object({ roomId: Id }),
  fails: ['NOT_FOUND', 'OUT_OF_REACH', 'NOBODY_ANSWERS', 'TOO_MANY_ATTEMPTS'],
})

export const followRings = operation({
  id: 'rooms.followRings',
  method: 'GET',
  path: '/me/rings',
  summary: { zh: '谁正在呼叫我，实时', en: 'Who is calling me, live' },
  access: bySelf,
  stream: true,
  returns: z.object({ items: z.array(Ring) }),
})

export const declineRing = operation({
  id: 'rooms.declineRing',
  method: 'DELETE',
  path: '/me/rings/:roomId',
  summary: { zh: '现在不方便接', en: 'Decline a call' },
  access: bySelf,
  params: roomParams,
  returns: Done,
})

export const enterRoom = operation({
  id: 'rooms.enterRoom',
  method: 'PUT',
  path: `${room}/seat`,
  summary: { zh: '进入视频会议室，或只旁看', en: 'Enter a room, or only watch it' },
  access: bySelf,
  params: roomParams,
  body: z.strictObject({ watches: z.boolean().default(false) }),
  returns: Seat,
  fails: inRoom,
})

export const getInvitation = operation({
  id: 'rooms.getInvitation',
  method: 'GET',
  path: '/invitations/:invitationId',
  summary: { zh: '邀请我去的是什么会', en: 'What an invitation is to' },
  access: byKey,
  params: idParams('invitationId'),
  returns: z.object({ title: z.string(), byName: z.string() }),
  fails: ['NOT_FOUND', 'ROOM_ENDED', 'INVITATION_OVER'],
})

export const enterAsGuest = operation({
  id: 'rooms.enterAsGuest',
  method: 'PUT',
  path: '/invitations/:invitationId/guests/:guestId',
  summary: { zh: '凭邀请链接进入，不用账号', en: 'Enter by an invitation, without an account' },
  access: byKey,
  params: idParams('invitationId', 'guestId'),
  body: z.strictObject({ name: line(30) }),
  returns: Seat,
  fails: [...inRoom, 'INVITATION_OVER'],
})

export const getRoom = operation({
  id: 'rooms.getRoom',
  method: 'GET',
  path: seat,
  summary: { zh: '会议室现在的样子', en: 'The room as it is now' },
  access: byKey,
  params: seatParams,
  returns: RoomView,
  fails: ['NOT_FOUND'],
})

export const getGrant = operation({
  id: 'rooms.getGrant',
  method: 'GET',
  path: `${seat}/grant`,
  summary: { zh: '连接声音和画面的凭证', en: 'The grant with which sound and picture are connected' },
  access: byKey,
  params: seatParams,
  returns: z.object({ grant: z.string() }),
  fails: counted,
})

export const putConsent = operation({
  id: 'rooms.putConsent',
  method: 'PUT',
  path: `${seat}/consent`,
  summary: { zh: '同意录像，不同意，或撤回同意', en: 'Consent to the recording, refuse, or withdraw' },
  access: byKey,
  params: seatParams,
  body: z.strictObject({ consents: z.boolean() }),
  returns: Done,
  fails: [...counted, 'NOT_RECORDING', 'NOT_FOR_THIS_PART'],
})

export const putMessage = operation({
  id: 'rooms.putMessage',
  method: 'PUT',
  path: `${seat}/messages/:messageId`,
  summary: { zh: '在会议室里发文字', en: 'Write to the room' },
  access: byKey,
  params: idParams('seatId', 'messageId'),
  body: z.strictObject({ text: line(500) }),
  returns: Done,
  fails: counted,
})

export const putPicture = operation({
  id: 'rooms.putPicture',
  method: 'PUT',
  path: `${seat}/pictures/:pictureId`,
  summary: { zh: '给大家看一页材料，或把一个人的画面拍下留证', en: 'Show a page to the room, or keep as evidence what a camera shows' },
  access: byKey,
  params: idParams('seatId', 'pictureId'),
  /** `of`: the seat whose camera it shows; without it, a document. */
  query: z.strictObject({ of: Id.optional() }),
  bodyType: 'bytes',
  bodyLimit: 8 * 1024 * 1024,
  returns: Done,
  fails: [...inRoom, 'NOT_FOR_THIS_PART', 'NO_CONSENT', 'FILE_NOT_READABLE', 'FILE_TYPE_REFUSED', 'TOO_MANY_ATTEMPTS'],
})

export const getShown = operation({
  id: 'rooms.getShown',
  method: 'GET',
  path: `${seat}/pictures/:pictureId`,
  summary: { zh: '正在给大家看的材料', en: 'The page that is being shown' },
  access: byKey,
  params: idParams('seatId', 'pictureId'),
  returns: z.unknown(),
  fails: inRoom,
})

export const putShownAway = operation({
  id: 'rooms.putShownAway',
  method: 'DELETE',
  path: `${seat}/pictures/:pictureId`,
  summary: { zh: '收起材料', en: 'Put the page away' },
  access: byKey,
  params: idParams('seatId', 'pictureId'),
  returns: Done,
  fails: ofHost,
})

export const putRecording = operation({
  id: 'rooms.putRecording',
  method: 'PUT',
  path: `${seat}/recording`,
  summary: { zh: '开始或停止录像：只录同意的人', en: 'Begin or stop recording: only those who consent are recorded' },
  access: byKey,
  params: seatParams,
  body: z.strictObject({ on: z.boolean() }),
  returns: Done,
  fails: ofHost,
})

export const putInvitation = operation({
  id: 'rooms.putInvitation',
  method: 'PUT',
  path: `${seat}/invitations/:invitationId`,
  summary: { zh: '生成邀请链接', en: 'Make an invitation link' },
  access: byKey,
  params: idParams('seatId', 'invitationId'),
  body: z.strictObject({ hours: z.int().min(1).max(48).default(4) }),
  returns: z.object({ url: z.string(), until: Moment }),
  fails: ofHost,
})

export const revokeInvitation = operation({
  id: 'rooms.revokeInvitation',
  method: 'DELETE',
  path: `${seat}/invitations/:invitationId`,
  summary: { zh: '作废邀请链接', en: 'Revoke an invitation link' },
  access: byKey,
  params: idParams('seatId', 'invitationId'),
  returns: Done,
  fails: ofHost,
})

export const putRemoval = operation({
  id: 'rooms.putRemoval',
  method: 'PUT',
  path: `${seat}/removals/:otherId`,
  summary: { zh: '请一个人离开，或让他再进来', en: 'Remove somebody, or let them in again' },
  access: byKey,
  params: idParams('seatId', 'otherId'),
  body: z.strictObject({ removed: z.boolean() }),
  returns: Done,
  fails: [...ofHost, 'NOT_FOR_THIS_PART'],
})

export const endRoom = operation({
  id: 'rooms.endRoom',
  method: 'DELETE',
  path: `${seat}/room`,
  summary: { zh: '结束，所有人都离开', en: 'End it for everybody' },
  access: byKey,
  params: seatParams,
  returns: Done,
  fails: ['NOT_FOUND', 'REMOVED', 'NOT_HOST'],
})

export const getRoomRecord = operation({
  id: 'rooms.getRoomRecord',
  method: 'GET',
  path: `${room}/record`,
  summary: { zh: '会议室留下的录像和照片', en: 'The recordings and pictures that a room has left' },
  access: bySelf,
  params: roomParams,
  returns: RoomRecord,
  fails: ['NOT_FOUND'],
})

export const getRoomFile = operation({
  id: 'rooms.getRoomFile',
  method: 'GET',
  path: `${room}/record/:fileId`,
  summary: { zh: '看一段录像或一张照片；每次都留痕', en: 'Look at a recording or a picture; each time is on record' },
  access: bySelf,
  params: idParams('roomId', 'fileId'),
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})

export const apiTag = { name: 'rooms', description: '视频呼叫和视频会议室 / Video calls and rooms' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'rooms.call.made': { zh: '发起视频呼叫', en: 'Make a video call' },
  'rooms.consent.given': { zh: '同意录像', en: 'Consent to a recording' },
  'rooms.consent.refused': { zh: '不同意录像，或撤回同意', en: 'Refuse a recording, or withdraw consent' },
  'rooms.getRoomFile': { zh: '查看视频会议的录像或照片', en: 'Look at a recording or a picture of a video room' },
  'rooms.invitation.made': { zh: '生成视频会议的邀请链接', en: 'Make an invitation link to a video room' },
  'rooms.invitation.revoked': { zh: '作废视频会议的邀请链接', en: 'Revoke an invitation link to a video room' },
  'rooms.picture.taken': { zh: '在视频会议里拍照留证', en: 'Take a picture for the evidence in a video room' },
  'rooms.recording.begun': { zh: '开始录像', en: 'Begin a recording' },
  'rooms.recording.stopped': { zh: '停止录像', en: 'Stop a recording' },
  'rooms.room.ended': { zh: '结束视频会议', en: 'End a video room' },
  'rooms.seat.removed': { zh: '请人离开视频会议', en: 'Remove somebody from a video room' },
  'rooms.seat.restored': { zh: '让人再进视频会议', en: 'Let somebody into a video room again' },
}
