import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useEffect, useRef } from 'react'
import { Cover } from '../../../shared/illustrations/Cover.tsx'
import type { FeedItem } from '../../ui/feed/Feed.tsx'
import { type ArticleFile, loadFile } from './pictures.ts'
import type { NewsItem } from './useFeed.ts'

/** Converts a news item to a row of the picture list. */
export function toFeedItem(item: NewsItem, size: ArticleFile['size'] = 'small'): FeedItem {
  const { id, title, organisationName, publishedAt, coverFileId } = item
  const cover = coverFileId === null ? undefined : <NewsCover file={{ articleId: id, fileId: coverFileId, size }} title={title} />
  return { href: `/news/${id}`, title, source: organisationName, date: publishedAt, cover }
}

/** The browser may not cache API responses, so the query cache holds the picture while the reader moves between list and articles. */
function NewsCover({ file, title }: { file: ArticleFile; title: string }): ReactElement {
  const { data, isError } = useQuery({ queryKey: ['news.cover', file], queryFn: () => loadFile(file), staleTime: 'static', retry: false })
  return data ? <BlobImage blob={data} /> : isError ? <Cover title={title} /> : <span className="illustration" />
}

function BlobImage({ blob }: { blob: Blob }): ReactElement {
  const image = useRef<HTMLImageElement>(null)
  useEffect(() => {
    const url = URL.createObjectURL(blob)
    image.current?.setAttribute('src', url)
    return () => URL.revokeObjectURL(url)
  }, [blob])
  return <img ref={image} className="illustration" alt="" />
}
