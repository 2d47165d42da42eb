/** How the publishing office follows up on missing and wrong replies. */
import { z } from 'zod'
import { acting } from '../core/cases.ts'
import { operation } from '../operation.ts'
import { Done, idParams, line, Version } from '../schemas.ts'

export const remindMissingUnits = operation({
  id: 'forms.remindMissingUnits',
  method: 'POST',
  path: '/organisations/:organisationId/forms/:formId/reminders',
  summary: {
    zh: '提醒本期未报送单位（每个单位每天一次）',
    en: 'Remind the units that owe a reply in this period, each at most once a day',
  },
  access: acting,
  params: idParams('organisationId', 'formId'),
  /** Both count units. `unreachable` ones have no officer who can sign in, and are not counted as `reminded`. */
  returns: z.object({ reminded: z.int(), unreachable: z.int() }),
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

export const returnReply = operation({
  id: 'forms.returnReply',
  method: 'PUT',
  path: '/organisations/:organisationId/forms/:formId/replies/:replyId/return',
  summary: { zh: '退回无需审批的实名填写记录', en: 'Return a named reply that has no approvals' },
  access: acting,
  params: idParams('organisationId', 'formId', 'replyId'),
  body: z.strictObject({ reason: line(500), revision: Version }),
  returns: Done,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'STALE_VERSION'],
})
