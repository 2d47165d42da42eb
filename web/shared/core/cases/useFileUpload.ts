/** Uploads files one at a time. A rejected file does not block the others. */
import { useState } from 'react'
import { putFile } from '#contract/portal/files'
import type { Attached } from '#procedures'
import { call, type Problem } from '../../client.ts'
import { newId } from '../../device.ts'

export function useFileUpload(files: readonly Attached[], onFiles: (files: Attached[]) => void, allow?: 'office') {
  const [sending, setSending] = useState<{ name: string; at: number; of: number }>()
  const [refused, setRefused] = useState<Problem | null>(null)

  async function send(chosen: readonly File[]): Promise<void> {
    setRefused(null)
    let all = [...files]
    for (const [at, file] of chosen.entries()) {
      setSending({ name: file.name, at: at + 1, of: chosen.length })
      try {
        const sent = await call(putFile, { params: { fileId: newId() }, query: { name: file.name, allow }, body: file })
        all = [...all, { fileId: sent.id, name: sent.name, mediaType: sent.mediaType }]
        onFiles(all)
      } catch (error) {
        setRefused(error as Problem)
      }
    }
    setSending(undefined)
  }

  return { send, sending, refused }
}
