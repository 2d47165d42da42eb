/** The HTTP transport for sync. It separates temporary failures from rejections, and turns a rejection into a receipt. */
import { getShelf, putAct } from '#contract/portal/sync'
import { call, Problem } from '../client.ts'
import { idleTimeouts, isReachable, timeoutSignal } from '../request.ts'
import { chooseCommandOffset } from './clock.ts'
import { CommandFailedError, ServerUnavailableError, type SyncTransport } from './syncProtocol.ts'
import { getSyncState } from './syncState.ts'

/** Returns whether an error is unrelated to the request's content, so that the request should be retried. */
export const isRetryableProblem = ({ code, status }: Problem): boolean =>
  code === 'OFFLINE' || code === 'PASSWORD_CHANGE_NEEDED' || [401, 408, 429].includes(status) || status >= 500

/** Converts a retryable problem. Other commands may still get through if the server failed on this one, or answers other requests. */
export async function toSyncError({ code, status }: Problem): Promise<ServerUnavailableError> {
  const isOwnFailure = code === 'OFFLINE' ? navigator.onLine && (await isReachable()) : status === 500
  return isOwnFailure ? new CommandFailedError(code) : new ServerUnavailableError(code)
}

/** By command ID, why the server refused one of its files. Its answer to the command says only that a file is missing. */
export const fileRefusals = new Map<string, string>()

export const httpTransport: SyncTransport = {
  async deliver({ id, ...written }) {
    const body = { ...written, offsetMs: chooseCommandOffset({ id, ...written }, getSyncState()) }
    // A command is small, and a repeated one gets a small receipt, so no retry needs more than a millisecond for each byte.
    const limit = timeoutSignal(idleTimeouts.background + new Blob([JSON.stringify(body)]).size)
    try {
      const options = { post: written.postId ?? '', idleTimeout: idleTimeouts.slow }
      const response = await call(putAct, { params: { actId: id }, body }, limit, options)
      const [field] = response.problem?.fields ?? []
      if (field !== undefined && /answers|fileId/.test(field.path)) field.message = fileRefusals.get(id) ?? field.message
      return response
    } catch (error) {
      if (!(error instanceof Problem)) throw error
      if (isRetryableProblem(error)) throw await toSyncError(error)
      // The request was rejected before the command ran. Build a receipt so that the user still sees the error.
      const { code, status, message, fields } = error
      const { operation, deviceAt } = written
      const problem = { code, status, title: { zh: message, en: message }, fields }
      const receipt = { actId: id, operation, outcome: 'REFUSED' as const, deviceAt, receivedAt: new Date().toISOString() }
      return { ...receipt, said: null, problem, repeated: false, answer: null }
    }
  },
  page: (postId, since) =>
    call(getShelf, { query: { since } }, undefined, { post: postId, idleTimeout: idleTimeouts.background }).catch((error: unknown) => {
      throw error instanceof Problem && isRetryableProblem(error) ? new ServerUnavailableError(error.code) : error
    }),
}
