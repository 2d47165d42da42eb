/** Uploads the locally stored files that a command refers to. */
import { putFile } from '#contract/portal/files'
import { type Answers, getAttachedFiles } from '#procedures'
import { call, Problem } from '../client.ts'
import { translate } from '../i18n.ts'
import { idleTimeouts } from '../request.ts'
import type { PendingCommand } from './syncProtocol.ts'
import { isRetryableProblem, toSyncError } from './transport.ts'
import type { EncryptedStore } from './encryptedStore.ts'
import '../party-life/meetings/photoTranslations.ts'

/**
 * A rejected file stays on the device, and the server then rejects the command with an error on that field.
 * @throws `ServerUnavailableError` if a file must be sent again
 */
export async function sendFiles(store: EncryptedStore, { operation, body }: PendingCommand): Promise<void> {
  const allow = operation === 'forms.putReply' ? 'office' : undefined
  const { answers = {}, fileIds = [] } = (body ?? {}) as { answers?: Answers; fileIds?: string[] }
  const photos = fileIds.map((fileId) => ({ fileId, name: translate('recordPhotos.fileName') }))
  for (const { fileId, name } of [...getAttachedFiles(answers), ...photos]) {
    const file = await store.file(fileId)
    if (file === undefined) continue
    try {
      await call(putFile, { params: { fileId }, query: { name, allow }, body: file }, undefined, { idleTimeout: idleTimeouts.background })
      await store.forgetFile(fileId)
    } catch (error) {
      if (!(error instanceof Problem)) throw error
      if (isRetryableProblem(error)) throw await toSyncError(error)
    }
  }
}
