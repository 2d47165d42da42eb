/** Reads all rows of a list for an export. It uses the list's own operation, so scope, masks, audit and read quotas apply as on the page. */
import { fetchPage, type PageSource } from '../../../shared/query.ts'
import type { RowsQuery } from './QueryTable.tsx'

interface RowSource<Row> extends PageSource {
  select?: (items: never[]) => Row[]
}

/** A list that has all its rows, or says where the others are. */
export type ExportableQuery<Row> = RowsQuery<Row> &
  ({ hasNextPage?: undefined; data: { items: unknown; source?: undefined } | undefined } | { data: { source: RowSource<Row> } | undefined })

/** Yields the rows page by page, from the first. @throws Problem when the server refuses a page, for example past the read quota */
export async function* readAllRows<Row>({ data, hasNextPage }: ExportableQuery<Row>, signal: AbortSignal): AsyncGenerator<readonly Row[]> {
  const source = data?.source
  if (source === undefined || !hasNextPage) return yield data?.items ?? []
  let cursor: string | undefined
  do {
    const { items, next } = (await fetchPage(source, cursor, signal)) as { items: never[]; next: string | null }
    yield source.select?.(items) ?? items
    cursor = next ?? undefined
  } while (cursor !== undefined)
}
