/** One's own microphone and camera: on at first, and a plain word when the device will not give them. */
import { useCallback, useEffect, useRef, useState } from 'react'
import type { Connection, Source } from '../video/connection.ts'
import { camera, sharedScreen } from '../video/sources.ts'

type Device = 'camera' | 'microphone'
type Trouble = 'refused' | 'missing' | 'busy'
type Which = Parameters<typeof camera>[0]

const troubles: Record<string, Trouble> = {
  NotAllowedError: 'refused',
  SecurityError: 'refused',
  NotReadableError: 'busy',
  AbortError: 'busy',
}

/** The other side of a phone, or the next camera of a computer. */
async function nextCamera(now: Which): Promise<Which> {
  if (matchMedia('(pointer: coarse)').matches) return now === 'environment' ? 'user' : 'environment'
  const all = (await navigator.mediaDevices.enumerateDevices()).filter(({ kind }) => kind === 'videoinput')
  const at = typeof now === 'object' ? all.findIndex(({ deviceId }) => deviceId === now.deviceId) : 0
  const next = all[(at + 1) % all.length]
  return next === undefined ? now : { deviceId: next.deviceId }
}

/** @param isQuiet many are there already: whoever comes in is muted */
export function useDevices(connection: Connection, isQuiet: boolean) {
  const [trouble, setTrouble] = useState<Partial<Record<Device, Trouble | undefined>>>({})
  const [which, setWhich] = useState<Which>('user')
  const quiet = useRef(isQuiet)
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
    void tried('microphone', connection.setMuted(quiet.current)).then(() =>
      connection.view().state === 'ended' ? undefined : tried('camera', connection.setPicture(camera())),
    )
  }, [connection, tried])
  return {
    trouble,
    isMirrored: which === 'user',
    setMuted: (isMuted: boolean) => void tried('microphone', connection.setMuted(isMuted)),
    setCamera: (on: boolean) => show(on ? camera(which) : null),
    async turn() {
      const next = await nextCamera(which)
      setWhich(next)
      show(camera(next))
    },
    // Whoever closes the browser's question has changed their mind: there is nothing to say.
    share: () => void connection.setPicture(sharedScreen()).catch(() => {}),
  }
}

export type Devices = ReturnType<typeof useDevices>
