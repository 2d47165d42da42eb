/** Uploads the locally stored files that a command refers to. */
import { getFile, putFile } from '#contract/portal/files'
import { type Answers, getAttachedFiles } from '#procedures'
import { buildApiUrl, call, callerHeaders, Problem } from '../client.ts'
import { translate } from '../i18n.ts'
import { idleTimeouts, sendHttpRequest, timeoutSignal } from '../request.ts'
import type { PendingCommand } from './syncProtocol.ts'
import { fileRefusals, isRetryableProblem, toSyncError } from './transport.ts'
import type { EncryptedStore } from './encryptedStore.ts'
import '../party-life/meetings/photoTranslations.ts'

const triedFileIds = new Set<string>()

/**
 * Asks whether an upload without a response has arrived, which saves sending it again.
 * @throws Problem OFFLINE
 */
async function hasArrived(fileId: string): Promise<boolean> {
  const options = { method: 'HEAD', headers: callerHeaders(), cache: 'no-store', signal: timeoutSignal(idleTimeouts.background) } as const
  try {
    const response = await sendHttpRequest(buildApiUrl(getFile, { params: { fileId } }), options)
    await response.text()
    return response.ok
  } catch {
    throw new Problem('OFFLINE', 0, '')
  }
}

function listFiles({ body }: PendingCommand): { fileId: string; name: string }[] {
  const { answers = {}, fileIds = [], fileId: voiceId } = (body ?? {}) as { answers?: Answers; fileIds?: string[]; fileId?: string | null }
  return [
    ...getAttachedFiles(answers),
    ...fileIds.map((fileId) => ({ fileId, name: translate('recordPhotos.fileName') })),
    ...(voiceId ? [{ fileId: voiceId, name: `${voiceId}.webm` }] : []),
  ]
}

/**
 * A rejected file stays on the device, and the server then rejects the command with an error on that field.
 * @throws `ServerUnavailableError` if a file must be sent again
 */
export async function sendFiles(store: EncryptedStore, command: PendingCommand): Promise<void> {
  const allow = command.operation === 'forms.putReply' ? 'office' : undefined
  for (const { fileId, name } of listFiles(command)) {
    const file = await store.file(fileId)
    if (file === undefined) continue
    try {
      const isStored = triedFileIds.has(fileId) && (await hasArrived(fileId))
      triedFileIds.add(fileId)
      const input = { params: { fileId }, query: { name, allow }, body: file } as const
      if (!isStored) await call(putFile, input, undefined, { idleTimeout: idleTimeouts.background })
      await store.forgetFile(fileId)
    } catch (error) {
      if (!(error instanceof Problem)) throw error
      if (isRetryableProblem(error)) throw await toSyncError(error)
      fileRefusals.set(command.id, `“${name}”：${error.message}`)
    }
  }
}
