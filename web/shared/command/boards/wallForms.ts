/** The forms for pairing and steering a wall, which the console and the phone share. */
import type { ReactElement } from 'react'
import { type Alarm, incidentLevels } from '#contract/command/alarms'
import { type BoardKey, boardKeys, getBoard, listBoardAlarms } from '#contract/command/boards'
import { pairWall, rotationSeconds, steerWall, type Wall, type WallSettings } from '#contract/command/walls'
import { call } from '../../client.ts'
import { formatTimestamp } from '../../dates.ts'
import type { ConflictLabels } from '../../form/EditConflict.tsx'
import { translate as t } from '../../i18n.ts'
import { platformOrigin } from '../../origin.ts'
import { useOperation } from '../../query.ts'
import { type FormState, optionsFrom, type Questions } from '../../questions.ts'
import './translations.ts'

export const wallAddress = (): string => `${platformOrigin()}/screen/wall`

export const describeBoard = ({ board, seconds }: Wall): string =>
  board === null ? t('walls.rotatingEvery', { count: seconds }) : t(boardKeys.words[board])

export const pairingFields = (): Questions<{ code: string; name: string }> => ({
  code: { type: 'text', longest: 12, label: t('walls.code'), hint: t('walls.codeHint', { address: wallAddress() }) },
  name: { type: 'text', longest: 40, label: t('walls.name') },
})

/** Pairs a wall by a code as it was typed. A repeated pairing returns the first name, which the user may have edited after a lost response. */
export async function pairAndName({ code, name }: { code: string; name: string }): Promise<Wall> {
  const wall = await call(pairWall, { body: { code: code.normalize('NFKC').replaceAll(/\s/g, ''), name } })
  return wall.name === name.trim() ? wall : call(steerWall, { params: { wallId: wall.id }, body: { name, version: wall.version } })
}

/** An empty text stands for null. */
const describeAlarm = ({ isDrill, areaName, title, level, since }: Alarm): string =>
  [isDrill && t('walls.drill'), areaName, t(title), t(incidentLevels.words[level]), formatTimestamp(since)].filter(Boolean).join(' ')

export type SteeringValues = Record<'name' | 'seconds' | 'areaCode' | 'focusId', string> & {
  board: BoardKey | ''
  playlist: BoardKey[]
  version: number
}

export const toSteeringValues = ({ name, board, playlist, seconds, areaCode, focusId, version }: Wall): SteeringValues => ({
  name,
  board: board ?? '',
  playlist,
  seconds: String(seconds),
  areaCode: areaCode ?? '',
  focusId: focusId ?? '',
  version,
})

export const toSettings = ({
  name,
  board,
  playlist,
  seconds,
  areaCode,
  focusId,
  version,
}: SteeringValues): WallSettings & { version: number } => ({
  name,
  board: board || null,
  playlist,
  seconds: Number(seconds),
  areaCode: areaCode || null,
  focusId: focusId || null,
  version,
})

export const steeringConflictLabels = (): ConflictLabels<SteeringValues> => ({
  playlist: { label: t('walls.playlist'), format: (keys) => keys.map((key) => t(boardKeys.words[key])).join('\n') },
})

/** The properties of the app's own multiple choice. */
interface PlaylistProps {
  label: string
  hint: string
  chosen: BoardKey[]
  options: { value: BoardKey; name: string }[]
  onChange: (playlist: BoardKey[]) => void
}

/** Returns the steering form's fields. The areas on offer are the chosen one, those above it, and its children. */
export function useSteeringFields(
  { value, change }: FormState<SteeringValues>,
  renderPlaylist: (props: PlaylistProps) => ReactElement<object>,
): Questions<SteeringValues> {
  const area = value.areaCode || undefined
  // Every unit has this board, and it is the cheapest to read.
  const {
    boards = [],
    trail = [],
    regions = [],
  } = useOperation(getBoard, { query: { board: 'analyses', area } }, { keep: true }).data ?? {}
  const alarms = useOperation(listBoardAlarms, { query: { area } }, { keep: true, refetchInterval: 10_000 }).data?.items ?? []
  const [top, ...chosen] = trail
  const children = regions.flatMap(({ areaCode, name }) =>
    areaCode === null ? [] : [[areaCode, `${trail.at(-1)?.name} › ${name}`] as const],
  )
  const isRotating = value.board === ''
  const playlist = { label: t('walls.playlist'), hint: t('walls.playlistHint'), chosen: value.playlist }
  return {
    board: {
      type: 'one of',
      label: t('walls.board'),
      none: t('walls.rotating'),
      ...optionsFrom(boards.map(({ key, title }) => [key, t(title)])),
    },
    seconds: isRotating && {
      type: 'one of',
      label: t('walls.seconds'),
      ...optionsFrom(rotationSeconds.map((count) => [String(count), t('walls.secondsCount', { count })])),
    },
    playlist: isRotating && {
      type: 'own',
      label: playlist.label,
      field: renderPlaylist({
        ...playlist,
        options: boards.map(({ key, title }) => ({ value: key, name: t(title) })),
        onChange: (keys) => change({ playlist: keys }),
      }),
    },
    areaCode: top !== undefined && {
      type: 'one of',
      label: t('walls.area'),
      hint: t('walls.areaHint'),
      none: top.name,
      ...optionsFrom([...chosen.map(({ code, name }) => [code, name] as const), ...children]),
    },
    focusId: alarms.length > 0 && {
      type: 'one of',
      label: t('walls.focus'),
      none: t('walls.noFocus'),
      ...optionsFrom(alarms.map((alarm) => [alarm.id, describeAlarm(alarm)])),
    },
    name: { type: 'text', longest: 40, label: t('walls.name') },
  }
}
