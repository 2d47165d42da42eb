/** Manages the user's microphone and camera. They start on, keep the user's last setting, and report access errors. */
import { useCallback, useEffect, useRef, useState } from 'react'
import { saveLocal, loadLocal } from '../../device.ts'
import type { Connection, Source } from '../../video/connection.ts'
import { camera, sharedScreen } from '../../video/sources.ts'

type Device = 'camera' | 'microphone'
type Trouble = 'refused' | 'missing' | 'busy'
type Which = Parameters<typeof camera>[0]

const troubles: Record<string, Trouble> = {
  NotAllowedError: 'refused',
  SecurityError: 'refused',
  NotReadableError: 'busy',
  AbortError: 'busy',
}

/** Returns a phone's opposite camera, or a computer's next camera. */
async function nextCamera(now: Which): Promise<Which> {
  if (matchMedia('(pointer: coarse)').matches) return now === 'environment' ? 'user' : 'environment'
  const all = (await navigator.mediaDevices.enumerateDevices()).filter(({ kind }) => kind === 'videoinput')
  const at = typeof now === 'object' ? all.findIndex(({ deviceId }) => deviceId === now.deviceId) : 0
  const next = all[(at + 1) % all.length]
  return next === undefined ? now : { deviceId: next.deviceId }
}

interface Chosen {
  seatId: string
  isMuted: boolean
  hasCamera: boolean
}

/** Loads the last settings if they belong to this seat, so that a reload, a second window or a change of host never turns a device on. */
function chosenAt(seatId: string, isQuiet: boolean): Chosen {
  const last = JSON.parse(loadLocal('room') ?? 'null') as Chosen | null
  return last?.seatId === seatId ? last : { seatId, isMuted: isQuiet, hasCamera: true }
}

/** @param isQuiet whether to start muted because the room is crowded */
export function useDevices(connection: Connection, seatId: string, isQuiet: boolean) {
  const [trouble, setTrouble] = useState<Partial<Record<Device, Trouble | undefined>>>({})
  const [which, setWhich] = useState<Which>('user')
  const chosen = useRef(chosenAt(seatId, isQuiet))
  const choose = useCallback((change: Partial<Chosen>) => saveLocal('room', JSON.stringify(Object.assign(chosen.current, change))), [])
  const tried = useCallback(
    (device: Device, work: Promise<void>) =>
      work.then(
        () => setTrouble((before) => ({ ...before, [device]: undefined })),
        (error: Error) => setTrouble((before) => ({ ...before, [device]: troubles[error.name] ?? 'missing' })),
      ),
    [],
  )
  const show = (source: Source | null) => void tried('camera', connection.setPicture(source))
  useEffect(() => {
    choose({})
    void tried('microphone', connection.setMuted(chosen.current.isMuted)).then(() =>
      connection.view().state === 'ended' || !chosen.current.hasCamera ? undefined : tried('camera', connection.setPicture(camera())),
    )
  }, [connection, tried, choose])
  return {
    trouble,
    isMirrored: which === 'user',
    setMuted(isMuted: boolean) {
      choose({ isMuted })
      void tried('microphone', connection.setMuted(isMuted))
    },
    setCamera(hasCamera: boolean) {
      choose({ hasCamera })
      show(hasCamera ? camera(which) : null)
    },
    async turn() {
      const next = await nextCamera(which)
      setWhich(next)
      if (chosen.current.hasCamera) show(camera(next))
    },
    // Ignore errors: the user may simply have cancelled the browser's prompt.
    share: () => void connection.setPicture(sharedScreen()).catch(() => {}),
    /** Stops sharing first, so that it ends even if the camera cannot be opened. */
    stopSharing() {
      show(null)
      if (chosen.current.hasCamera) show(camera(which))
    },
  }
}

export type Devices = ReturnType<typeof useDevices>
