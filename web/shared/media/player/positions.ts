/** Resume positions and settings. They stay on the device, because the platform keeps no record of what a person watched. */
import { loadLocal, saveLocal } from '../../device.ts'
import type { Settings } from './PlayerSettings.tsx'

type Position = [assetId: string, seconds: number]

const maxPositions = 20
/** Playback starts from the beginning if it stopped this close to either end. */
const marginSeconds = 10

function loadPositions(): Position[] {
  try {
    return [...new Map(JSON.parse(loadLocal('playback') ?? '[]') as Position[])]
  } catch {
    return []
  }
}

/** Returns where playback stopped on this device, in seconds, or 0. */
export function loadPosition(assetId: string, durationSeconds: number): number {
  const [, seconds = 0] = loadPositions().find(([id]) => id === assetId) ?? []
  return seconds > marginSeconds && seconds < durationSeconds - marginSeconds ? seconds : 0
}

export function savePosition(assetId: string, seconds: number): void {
  const positions = loadPositions()
  const latest: Position = [assetId, Math.floor(seconds)]
  if (String(positions[0]) === String(latest)) return
  saveLocal('playback', JSON.stringify([latest, ...positions.filter(([id]) => id !== assetId)].slice(0, maxPositions)))
}

/** Returns what the user chose for this recording, if it is the last one whose settings they changed. */
export function loadSettings(id: string): Partial<Settings> {
  try {
    return (JSON.parse(loadLocal('playback.settings') ?? '{}') as Record<string, Partial<Settings>>)[id] ?? {}
  } catch {
    return {}
  }
}

export const saveSettings = (id: string, settings: Partial<Settings>): void =>
  saveLocal('playback.settings', JSON.stringify({ [id]: settings }))
