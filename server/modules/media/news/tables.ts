import { submissionStates } from '#contract/media/newsEditing'
import type { TableDefinition } from '#platform'

export const tables: TableDefinition[] = [
  { table: 'news.article', placement: 'local', files: { held: ['file_ids'], unheld: { content: 'its files are in file_ids' } } },
  { table: 'news.revision', placement: 'local', files: { unheld: { content: 'held by the article' } } },
  { table: 'news.submission', placement: 'local', values: { state: submissionStates } },
  { table: 'news.channel', placement: 'local', open: 'no persons' },
  { table: 'news.placement', placement: 'local', open: 'no persons' },
  {
    table: 'news.publication',
    placement: 'local',
    values: { kind: ['article', 'disclosure'] },
    open: 'published content, filtered by audience in each query; a policy would keep searches from using the index',
    files: { unheld: { content: 'held by the article', thumbnail_id: 'held by the article' } },
  },
  { table: 'news.favourite', placement: 'distributed', by: 'account_id', open: 'ids only, read by account' },
]
