/** Uploads files one at a time. A rejected file does not block the others. */
import { createContext, useContext, useState } from 'react'
import { putFile } from '#contract/portal/files'
import type { Attached } from '#procedures'
import { call, type Problem } from '../../client.ts'
import { newId } from '../../device.ts'

/** Where a form's attachments go. */
export interface AttachmentStore {
  /** @throws Problem */
  save: (file: File, allow?: 'office') => Promise<Attached>
  /** Reads a saved picture for its thumbnail. */
  load?: (fileId: string) => Promise<File>
  discard?: (fileId: string) => void
  /** The `accept` attribute of the file input. */
  accept?: string
}

/**
 * @param allow `office` also accepts Word and Excel files
 * @throws Problem
 */
export async function uploadAttachment(file: File, allow?: 'office'): Promise<Attached> {
  const { id, name, mediaType } = await call(putFile, { params: { fileId: newId() }, query: { name: file.name, allow }, body: file })
  return { fileId: id, name, mediaType }
}

/** By default, a file is uploaded at once. Offline forms and previews provide their own store. */
export const AttachmentStoreContext = createContext<AttachmentStore>({ save: uploadAttachment })

export function useFileUpload(files: readonly Attached[], onFiles: (files: Attached[]) => void, allow?: 'office') {
  const store = useContext(AttachmentStoreContext)
  const [sending, setSending] = useState<{ name: string; at: number; of: number }>()
  const [refused, setRefused] = useState<Problem | null>(null)

  async function send(chosen: readonly File[], prepare?: (file: File) => Promise<File>): Promise<void> {
    setRefused(null)
    let all = [...files]
    for (const [at, file] of chosen.entries()) {
      setSending({ name: file.name, at: at + 1, of: chosen.length })
      try {
        all = [...all, await store.save(prepare ? await prepare(file) : file, allow)]
        onFiles(all)
      } catch (error) {
        setRefused(error as Problem)
      }
    }
    setSending(undefined)
  }

  return { send, sending, refused, store }
}
