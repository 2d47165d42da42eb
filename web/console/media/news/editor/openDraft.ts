import { textToDocument } from '#contract/media/document'
import { getDraft, getDraftFile, putDraft } from '#contract/media/newsEditing'
import { putFile } from '#contract/portal/files'
import { call, callForFile, type Problem } from '../../../../shared/client.ts'
import type { LoadFile } from '../../../../shared/media/document/Picture.tsx'
import { createBackupWriter, findBackup } from './backups.ts'
import { type Content, DraftSession, type DraftTransport, type SavedDraft } from './draftSession.ts'

const emptyContent: Content = {
  title: '',
  summary: '',
  document: textToDocument(''),
  coverFileId: null,
  source: '',
  channelId: 'NEWS',
  hasConsent: false,
  audience: 'PUBLIC',
  audienceId: null,
  publishAt: null,
  expiresOn: null,
  correctionNote: '',
}

export interface OpenDraft {
  params: { organisationId: string; articleId: string }
  /** The server's draft at that time; undefined for a new one. */
  opened: SavedDraft | undefined
  /** Whether this computer had changes that the server lacks. */
  isRestored: boolean
  session: DraftSession
  loadFile: LoadFile
}

/**
 * Loads a draft with its unsaved changes from this computer. An unknown id starts a new draft, which the server gets with the first change.
 * @param copyOf the article that a new draft starts from
 * @throws Problem
 */
export async function openDraft(accountId: string, params: OpenDraft['params'], copyOf: string | undefined): Promise<OpenDraft> {
  const get = (articleId = params.articleId) => call(getDraft, { params: { ...params, articleId } })
  const opened = await get().catch((error: Problem) => (error.code === 'NOT_FOUND' ? undefined : Promise.reject(error)))
  const backup = await findBackup(accountId, params.articleId)
  const transport: DraftTransport = {
    get,
    put: (version, content) => call(putDraft, { params, body: { version, content } }),
    upload: ({ id, name, blob }) => call(putFile, { params: { fileId: id }, query: { name, allow: 'office' }, body: blob }),
    backUp: createBackupWriter({ accountId, ...params }, backup),
  }
  // If a colleague has deleted the draft, its backup starts a new one.
  const session = new DraftSession(
    transport,
    opened ?? { version: 0, content: emptyContent },
    backup && { ...backup, ...(!opened && { version: 0 }) },
  )
  const isRestored = session.snapshot.status.state !== 'saved'
  if (opened === undefined && !isRestored && copyOf !== undefined) {
    session.change({ ...(await get(copyOf)).content, publishAt: null, expiresOn: null, correctionNote: '', hasConsent: false })
    await session.save()
  }
  const loadFile: LoadFile = async (fileId) =>
    session.findBlob(fileId) ?? callForFile(getDraftFile, { params: { ...params, fileId }, query: { size: 'medium' } })
  return { params, opened, isRestored, session, loadFile }
}
