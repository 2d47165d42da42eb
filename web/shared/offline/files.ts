/** Files that were kept on this device travel right before the act whose answers hold them. */
import { putFile } from '#contract/portal/files'
import { type Answers, filesIn } from '#procedures'
import { call, Problem } from '../client.ts'
import { Away, type Waiting } from './exchange.ts'
import { passes } from './transport.ts'
import type { SealedStore } from './encryptedStore.ts'

/** One that is refused stays here, and the act is refused for it at its question. @throws Away */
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
