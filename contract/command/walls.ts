/** Walls (大屏): displays that show a unit's boards without a session, and are steered from the console or a phone. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { AreaCode, Done, Id, idParams, line, Moment, optionalVersion, Version } from '../schemas.ts'
import { Board, BoardAlarms, boardKeys } from './boards.ts'
import { commandAccess } from './jurisdictions.ts'

/** The longest pause between two `status` events. A wall that hears nothing for three times as long reconnects. */
export const wallHeartbeatSeconds = 5
/** The choices that the pages offer for the time on each board. */
export const rotationSeconds = [15, 30, 60, 120, 300] as const

const secondsMessage = '轮播间隔须为 10 至 600 秒 / must be 10 to 600 seconds'

export const WallSettings = z.strictObject({
  name: line(40),
  /** The board that stays on the wall. Null: the boards rotate. */
  board: z.enum(boardKeys).nullable(),
  /** The boards that rotate. Empty: all. */
  playlist: z.array(z.enum(boardKeys)).max(boardKeys.length),
  seconds: z.int(secondsMessage).min(10, secondsMessage).max(600, secondsMessage),
  /** Null: the whole jurisdiction. */
  areaCode: AreaCode.nullable(),
  /** The incident or warning that is shown large, for as long as it is an alarm. */
  focusId: Id.nullable(),
})
export type WallSettings = z.output<typeof WallSettings>

export const Wall = z.object({
  id: Id,
  ...WallSettings.shape,
  placeName: z.string(),
  isOnline: z.boolean(),
  pairedAt: Moment,
  seenAt: Moment,
  /** Covers the settings. */
  version: Version,
})
export type Wall = z.output<typeof Wall>

/** A wall makes its own secret, 64 random hex digits, and sends it as `x-secret`. */
const byWall = { secret: true } as const

export const requestWallCode = operation({
  id: 'walls.requestPairingCode',
  method: 'PUT',
  path: '/wall/pairing-code',
  summary: { zh: '大屏获取配对码', en: 'Get the pairing code of this wall' },
  access: byWall,
  nameless: true,
  /** The same code until it expires, then a new one. Null once the wall is paired. */
  returns: z.object({ code: z.string().nullable() }),
  fails: ['TOO_MANY_ATTEMPTS'],
})

/** Each replaces the last one of its type. After `unpaired` the stream ends. */
export const WallEvent = z.discriminatedUnion('type', [
  z.object({ type: z.literal('status'), name: z.string(), focusId: Id.nullable() }),
  z.object({ type: z.literal('board'), board: Board }),
  z.object({ type: z.literal('alarms'), alarms: BoardAlarms }),
  z.object({ type: z.literal('unpaired') }),
])
export type WallEvent = z.output<typeof WallEvent>

export const followWall = operation({
  id: 'walls.follow',
  method: 'GET',
  path: '/wall/stream',
  summary: { zh: '大屏订阅看板、告警和设置', en: 'Stream the board, alarms and settings of this wall' },
  access: byWall,
  nameless: true,
  /** `DEFAULT`: boards count the period on which dashboards open that day. Without it, each figure has its own period. */
  query: z.strictObject({ period: z.literal('DEFAULT').optional() }),
  stream: true,
  returns: WallEvent,
})

export const listWalls = operation({
  id: 'walls.listWalls',
  method: 'GET',
  path: '/command/walls',
  summary: { zh: '查询本单位的大屏', en: 'List the walls of the caller’s unit' },
  access: commandAccess,
  returns: z.object({ items: z.array(Wall) }),
})

export const pairWall = operation({
  id: 'walls.pairWall',
  method: 'POST',
  path: '/command/walls',
  summary: { zh: '凭配对码绑定大屏', en: 'Pair a wall by the code that it shows' },
  access: commandAccess,
  body: z.strictObject({
    code: z.string().regex(/^\d{8}$/, '请输入大屏上显示的 8 位配对码 / enter the 8 digits that the wall shows'),
    name: WallSettings.shape.name,
    board: WallSettings.shape.board.default(null),
  }),
  returns: Wall,
  fails: ['TOO_MANY_ATTEMPTS', 'QUOTA_FULL', 'KIND_NOT_APPLICABLE'],
})

export const steerWall = operation({
  id: 'walls.steerWall',
  method: 'PATCH',
  path: '/command/walls/:wallId',
  summary: { zh: '修改大屏的名称和显示内容', en: 'Rename a wall or change what it shows' },
  access: commandAccess,
  params: idParams('wallId'),
  /** An omitted setting stays as it is. */
  body: WallSettings.partial().extend(optionalVersion),
  returns: Wall,
  fails: ['NOT_FOUND', 'STALE_VERSION'],
})

/** Does nothing if the unit has no such wall. */
export const unpairWall = operation({
  id: 'walls.unpairWall',
  method: 'DELETE',
  path: '/command/walls/:wallId',
  summary: { zh: '解除大屏绑定', en: 'Unpair a wall' },
  access: commandAccess,
  params: idParams('wallId'),
  returns: Done,
})

export const apiTag = { name: 'walls', description: '大屏管理 / Walls' }

export const auditNames = {
  'boards.wall.paired': { zh: '绑定大屏', en: 'Pair a wall' },
  'boards.wall.steered': { zh: '修改大屏设置', en: 'Steer a wall' },
  'boards.wall.unpaired': { zh: '解除大屏绑定', en: 'Unpair a wall' },
}
