/**
 * Keeps remote contributions on the device until the server has them. Text uses the normal outbox. Voice notes are queued here, because the
 * audio must be uploaded first. Retries are automatic and idempotent.
 */
import { useCallback, useEffect, useState } from 'react'
import { putFile } from '#contract/portal/files'
import { putContribution } from '#contract/party-life/attendance'
import { call, Problem } from '../../../../shared/client.ts'
import { newId } from '../../../../shared/device.ts'
import type { GatheringPath } from './gathering.ts'
import { deleteVoiceNote, listVoiceNotes, putVoiceNote, type VoiceNote } from './voiceNoteStore.ts'

const retryMilliseconds = 15_000
const sendingIds = new Set<string>()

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
    const all = await listVoiceNotes(owner, gatheringId)
    setWaiting(all)
    for (const note of all) {
      // On a slow line, a second upload would delay the first.
      if (sendingIds.has(note.id)) break
      sendingIds.add(note.id)
      try {
        await sendNote(note)
        await deleteVoiceNote(note.id)
        setWaiting((now) => now.filter(({ id }) => id !== note.id))
        setProblem(null)
        onSent()
      } catch (error) {
        setProblem(error instanceof Problem ? error : null)
        break
      } finally {
        sendingIds.delete(note.id)
      }
    }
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
      await putVoiceNote({
        id,
        owner,
        organisationId,
        gatheringId,
        text,
        voice: { fileId: newId(), blob: voice },
        deviceAt,
      })
      await flush()
    },
    /** Deletes a note that the server rejected. */
    async drop(id: string): Promise<void> {
      await deleteVoiceNote(id)
      setWaiting((now) => now.filter((note) => note.id !== id))
      setProblem(null)
    },
  }
}
