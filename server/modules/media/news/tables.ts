import { submissionStates } from '#contract/media/newsEditing'
import { type TableDefinition, nodeHistory, ownData } from '#platform'
import { authorReference, audienceReference } from './mergers.ts'

export const tables: TableDefinition[] = [
  {
    table: 'news.article',
    placement: 'local',
    files: { held: ['file_ids'], unheld: { content: 'its files are in file_ids' } },
    references: { organisation_id: authorReference },
  },
  { table: 'news.revision', placement: 'local', files: { unheld: { content: 'held by the article' } } },
  {
    table: 'news.submission',
    placement: 'local',
    values: { state: submissionStates },
    references: { organisation_id: nodeHistory, superior_id: nodeHistory },
  },
  { table: 'news.channel', placement: 'local', open: 'no persons', references: { organisation_id: nodeHistory } },
  { table: 'news.placement', placement: 'local', open: 'no persons', references: { organisation_id: nodeHistory } },
  {
    table: 'news.publication',
    placement: 'local',
    values: { kind: ['article', 'disclosure'] },
    open: 'published content, filtered by audience in each query; a policy would keep searches from using the index',
    files: { unheld: { content: 'held by the article', thumbnail_id: 'held by the article' } },
    references: { audience_path: audienceReference, organisation_id: nodeHistory },
  },
  {
    table: 'news.favourite',
    placement: 'distributed',
    by: 'account_id',
    open: 'ids only, read by account',
    references: { account_id: ownData },
  },
]
