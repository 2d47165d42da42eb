/** Uploads locally stored files just before the command that refers to them. */
import { putFile } from '#contract/portal/files'
import { type Answers, getAttachedFiles } from '#procedures'
import { call, Problem } from '../client.ts'
import { translate } from '../i18n.ts'
import { ServerUnavailableError, type PendingCommand } from './syncProtocol.ts'
import { isRetryableProblem } from './transport.ts'
import type { EncryptedStore } from './encryptedStore.ts'
import '../party-life/meetings/photoTranslations.ts'

/**
 * A rejected file stays on the device, and the server then rejects the command with an error on that field.
 * @throws `ServerUnavailableError` if the server was unreachable
 */
export async function sendFiles(store: EncryptedStore, { operation, body }: PendingCommand): Promise<void> {
  const allow = operation === 'forms.putReply' ? 'office' : undefined
  const { answers = {}, fileIds = [] } = (body ?? {}) as { answers?: Answers; fileIds?: string[] }
  const photos = fileIds.map((fileId) => ({ fileId, name: translate('recordPhotos.fileName') }))
  for (const { fileId, name } of [...getAttachedFiles(answers), ...photos]) {
    const file = await store.file(fileId)
    if (file === undefined) continue
    try {
      await call(putFile, { params: { fileId }, query: { name, allow }, body: file })
      await store.forgetFile(fileId)
    } catch (error) {
      if (!(error instanceof Problem)) throw error
      if (isRetryableProblem(error)) throw new ServerUnavailableError(error.code)
    }
  }
}
