import { submissionStates } from '#contract/media/newsEditing'
import type { TableDefinition } from '#platform'

export const tables: TableDefinition[] = [
  { table: 'news.article', placement: 'local' },
  { table: 'news.revision', placement: 'local' },
  { table: 'news.submission', placement: 'local', values: { state: submissionStates } },
  { table: 'news.channel', placement: 'local', open: 'no persons' },
  { table: 'news.placement', placement: 'local', open: 'no persons' },
  {
    table: 'news.publication',
    placement: 'local',
    values: { kind: ['article', 'disclosure'] },
    open: 'published content, filtered by audience in each query; a policy would keep searches from using the index',
  },
  { table: 'news.favourite', placement: 'distributed', by: 'account_id', open: 'ids only, read by account' },
]
