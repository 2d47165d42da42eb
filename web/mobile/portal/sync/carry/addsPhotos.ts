import { putRecord } from '#contract/party-life/record'
import type { PendingCommand } from '../../../../shared/offline/syncProtocol.ts'

const fileIdsOf = (record: unknown): string[] => (record as { fileIds?: string[] } | undefined)?.fileIds ?? []

/** Whether a command adds photos to a meeting record. A package holds no photos, so the server would reject the command. */
export const addsPhotos = ({ operation, body, base }: Pick<PendingCommand, 'operation' | 'body' | 'base'>): boolean =>
  operation === putRecord.id && fileIdsOf(body).some((fileId) => !fileIdsOf(base).includes(fileId))
