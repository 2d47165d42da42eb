/** Reports that fill themselves 智能报表: the monthly briefing, offices' own forms, and requests for the columns that remain. */
import { unitDimensions } from '#contract/data/question'
import { submissionLinkHook } from '#modules/core/cases'
import { lazySeed, type Module, nodeHistory } from '#platform'
import { findReplyLink } from './requests.ts'
import { routes } from './routes.ts'

export { type Block, wordMediaType, writeDocument } from './wordDocument.ts'

export const reporting: Module = {
  name: 'reporting',
  tables: [
    {
      table: 'reporting.form',
      placement: 'local',
      values: { level: unitDimensions },
      open: 'no persons',
      references: { node_id: nodeHistory },
    },
    {
      table: 'reporting.request',
      placement: 'local',
      values: { level: unitDimensions },
      open: 'no persons; read by the requester and the units',
    },
    { table: 'reporting.reply', placement: 'local', open: 'no persons', references: { node_id: nodeHistory } },
  ],
  handlers: routes,
  hooks: [submissionLinkHook.implement(findReplyLink)],
  seedHistory: lazySeed(async () => (await import('./demo/history.ts')).seedHistory),
}
