/**
 * The offline snapshot brings the latest and favourite articles, replaces corrected ones and drops withdrawn ones. After each sync, this
 * file makes the stored pictures and the copies in memory follow it.
 */
import { useQueryClient } from '@tanstack/react-query'
import { useEffect } from 'react'
import { documentFiles } from '#contract/media/document'
import { getArticle } from '#contract/media/news'
import type { ReturnsOf } from '#contract/operation'
import { findOpenStore, listCachedAnswers } from '../../../shared/offline/accountStore.ts'
import { useSync } from '../../../shared/offline/useSync.ts'
import { useSession } from '../../../shared/session.tsx'
import { maxPictureBytes, syncPictures } from './syncPictures.ts'
import { type ArticleFile, downloadFile, storedIdOf } from './pictures.ts'

/** All covers, then the pictures in the text, newest article first. */
function listPictures(articles: ReturnsOf<typeof getArticle>[]): ArticleFile[] {
  const newest = articles.toSorted((a, b) => b.publishedAt.localeCompare(a.publishedAt))
  return [
    ...newest.flatMap(({ id, coverFileId }): ArticleFile[] => (coverFileId ? [{ articleId: id, fileId: coverFileId, size: 'small' }] : [])),
    ...newest.flatMap(({ id, document }) =>
      documentFiles(document).flatMap(({ fileId, kind }): ArticleFile[] =>
        kind === 'image' ? [{ articleId: id, fileId, size: 'medium' }] : [],
      ),
    ),
  ]
}

export function OfflineNews(): null {
  const queries = useQueryClient()
  const { asOf, tight } = useSync()
  const posts = useSession()
    .me.posts.map(({ id }) => id)
    .join(' ')
  useEffect(() => {
    const store = findOpenStore()
    if (asOf === null || store === undefined) return undefined
    // A closed page's response would otherwise be shown again when the phone is offline.
    queries.removeQueries({ type: 'inactive', predicate: ({ queryKey }) => /^news\.|^cases\.(get|list)Shown$/.test(String(queryKey[0])) })
    const pictures = listPictures(listCachedAnswers(getArticle, posts.split(' ')))
    const controller = new AbortController()
    const downloads = new Map(pictures.map((picture) => [storedIdOf(picture), () => downloadFile(picture)]))
    // After a lost connection or a full disk, the next sync continues.
    syncPictures(store, downloads, tight ? 0 : maxPictureBytes, controller.signal).catch(() => {})
    return () => controller.abort()
  }, [asOf, tight, posts, queries])
  return null
}
