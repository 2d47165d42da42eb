import { getArticleFile } from '#contract/media/news'
import { callForFile } from '../../../shared/client.ts'
import { cachedFilePrefix } from '../../../shared/offline/encryptedStore.ts'
import { findOpenStore } from '../../../shared/offline/accountStore.ts'

export interface ArticleFile {
  articleId: string
  fileId: string
  size: 'small' | 'medium'
}

export const storedIdOf = ({ fileId, size }: ArticleFile): string => `${cachedFilePrefix}${fileId} ${size}`

/** @throws Problem */
export const downloadFile = ({ articleId, fileId, size }: ArticleFile): Promise<File> =>
  callForFile(getArticleFile, { params: { articleId, fileId }, query: { size } })

const findStored = async (file: ArticleFile): Promise<Blob | undefined> =>
  findOpenStore()
    ?.file(storedIdOf(file))
    .catch(() => undefined)

/**
 * Reads a picture or attachment from the device, or else from the server. A stored thumbnail stands in for a picture that fails to load.
 * @throws Problem
 */
export async function loadFile(file: ArticleFile): Promise<Blob> {
  return (
    (await findStored(file)) ??
    downloadFile(file).catch(async (error: unknown) => (await findStored({ ...file, size: 'small' })) ?? Promise.reject(error))
  )
}
