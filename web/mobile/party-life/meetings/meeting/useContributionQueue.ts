/**
 * Keeps remote contributions on the device until the server has them. Text uses the normal outbox. Voice notes are queued here, because the
 * audio must be uploaded first. Retries are automatic and idempotent.
 */
import { type DBSchema, openDB } from 'idb'
import { useCallback, useEffect, useState } from 'react'
import { putFile } from '#contract/portal/files'
import { putContribution } from '#contract/party-life/attendance'
import { call, Problem } from '../../../../shared/client.ts'
import { newId } from '../../../../shared/device.ts'
import type { GatheringPath } from './gathering.ts'

export interface VoiceNote {
  id: string
  owner: string
  organisationId: string
  gatheringId: string
  text: string
  voice: { fileId: string; blob: Blob }
  deviceAt: string
}

interface Schema extends DBSchema {
  note: { key: string; value: VoiceNote }
}

const openDatabase = () =>
  openDB<Schema>('yigongli.way', 1, {
    upgrade(database) {
      database.createObjectStore('note', { keyPath: 'id' })
    },
  })

const retryMilliseconds = 15_000

/**
 * Uploads the audio, then submits the contribution.
 * @throws Problem
 */
async function sendNote({ id, organisationId, gatheringId, text, voice, deviceAt }: VoiceNote): Promise<void> {
  await call(putFile, { params: { fileId: voice.fileId }, query: { name: `${id}.webm` }, body: voice.blob })
  const params = { organisationId, gatheringId, contributionId: id }
  await call(putContribution, { params, body: { text, fileId: voice.fileId, deviceAt } })
}

/**
 * Tracks and sends the user's queued voice notes for a gathering.
 * @param onSent called after each contribution is sent
 */
export function useContributionQueue({ organisationId, gatheringId }: GatheringPath, owner: string, onSent: () => void) {
  const [waiting, setWaiting] = useState<VoiceNote[]>([])
  const [problem, setProblem] = useState<Problem | null>(null)

  const flush = useCallback(async () => {
    const database = await openDatabase()
    const all = (await database.getAll('note')).filter((note) => note.owner === owner && note.gatheringId === gatheringId)
    setWaiting(all)
    for (const note of all) {
      try {
        await sendNote(note)
        await database.delete('note', note.id)
        setWaiting((now) => now.filter(({ id }) => id !== note.id))
        setProblem(null)
        onSent()
      } catch (error) {
        setProblem(error instanceof Problem ? error : null)
        break
      }
    }
    database.close()
  }, [owner, gatheringId, onSent])

  useEffect(() => {
    const tryFlush = () => void flush().catch(() => {})
    tryFlush()
    const timer = setInterval(tryFlush, retryMilliseconds)
    window.addEventListener('online', tryFlush)
    return () => {
      clearInterval(timer)
      window.removeEventListener('online', tryFlush)
    }
  }, [flush])

  return {
    waiting,
    problem,
    /**
     * Sends a contribution now, or queues it.
     * @param id the ID of a rejected contribution to retry
     * @throws Problem if a text contribution is rejected
     */
    async say(text: string, voice: Blob | null, id = newId()): Promise<void> {
      const deviceAt = new Date().toISOString()
      if (voice === null) {
        const params = { organisationId, gatheringId, contributionId: id }
        await call(putContribution, { params, body: { text, deviceAt } })
        return onSent()
      }
      const database = await openDatabase()
      await database.put('note', {
        id,
        owner,
        organisationId,
        gatheringId,
        text,
        voice: { fileId: newId(), blob: voice },
        deviceAt,
      })
      database.close()
      await flush()
    },
    /** Deletes a note that the server rejected. */
    async drop(id: string): Promise<void> {
      const database = await openDatabase()
      await database.delete('note', id)
      database.close()
      setWaiting((now) => now.filter((note) => note.id !== id))
      setProblem(null)
    },
  }
}
