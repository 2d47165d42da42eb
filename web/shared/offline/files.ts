/** Uploads locally stored files just before the command that refers to them. */
import { putFile } from '#contract/portal/files'
import { type Answers, filesIn } from '#procedures'
import { call, Problem } from '../client.ts'
import { Away, type Waiting } from './exchange.ts'
import { passes } from './transport.ts'
import type { SealedStore } from './encryptedStore.ts'

/**
 * A rejected file stays on the device, and the server then rejects the command with an error on that field.
 * @throws `Away` if the server was unreachable
 */
export async function sendFiles(store: SealedStore, { body }: Waiting): Promise<void> {
  for (const { fileId, name } of filesIn((body as { answers?: Answers } | undefined)?.answers ?? {})) {
    const file = await store.file(fileId)
    if (file === undefined) continue
    try {
      await call(putFile, { params: { fileId }, query: { name }, body: file })
      await store.forgetFile(fileId)
    } catch (error) {
      if (!(error instanceof Problem)) throw error
      if (passes(error)) throw new Away(error.code)
    }
  }
}
