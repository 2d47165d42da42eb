/** Public pledge (公开承诺): a member's pledge to the branch, with progress notes. It creates no tasks and is excluded from statistics. */
import { procedure } from '../engine/procedure.ts'
import { departureOf } from '../engine/departure.ts'
import { remedies } from '../remedies.ts'

const content = {
  text: {
    words: { zh: '承诺办一件什么实事？', en: 'What do you pledge to do?' },
    short: { zh: '承诺事项', en: 'Pledge' },
    type: 'text',
    listed: true,
  },
  dueOn: {
    words: { zh: '什么时候办成？', en: 'Done by when?' },
    short: { zh: '完成期限', en: 'Due date' },
    type: 'day',
    notBefore: 'today',
    optional: true,
    listed: true,
  },
} as const

export const promise = procedure({
  code: 'promise',
  version: 1,
  words: { zh: '公开承诺', en: 'Public pledge' },
  about: {
    zh: '党员承诺本年度为群众办理的实事，在支部内公开，可随时更新进展，不作评分。',
    en: 'A member’s pledge of service for the year, visible to the branch. Progress can be updated at any time and is not graded.',
  },
  basis: 'LIFE-PROMISE',
  readers: 'read:commitment',
  sides: { member: { named: 'member' }, branch: { may: 'write:review' }, machine: 'machine' },
  forms: {
    promise: {
      member: {
        words: { zh: '谁的承诺？', en: 'Who is making the pledge?' },
        short: { zh: '党员', en: 'Member' },
        type: 'member',
        listed: true,
      },
      ...content,
    },
    content,
    note: { note: { words: { zh: '现在怎么样了？', en: 'How is it going?' }, short: { zh: '进展情况', en: 'Progress' }, type: 'text' } },
    closing: {
      closing: {
        words: { zh: '请简要填写结果，未完成的如实说明。', en: 'How did it go, in a sentence? If it was not done, say so.' },
        short: { zh: '践诺结果', en: 'Result' },
        type: 'text',
      },
    },
  },
  voiding: { remedy: remedies.noOfficeStep },
  opens: { by: ['member', 'branch'], form: 'promise', state: 'OPEN' },
  states: {
    OPEN: { words: { zh: '践诺中', en: 'In progress' } },
    CLOSED: { words: { zh: '已结束', en: 'Closed' }, end: 'done' },
  },
  steps: {
    follow: { words: { zh: '更新进展', en: 'Update progress' }, from: 'OPEN', by: 'member', to: 'same', form: 'note', anytime: true },
    close: { words: { zh: '结束承诺', en: 'Close pledge' }, from: 'OPEN', by: 'member', to: 'CLOSED', form: 'closing', anytime: true },
    change: {
      words: { zh: '修改承诺', en: 'Edit pledge' },
      from: 'OPEN',
      by: 'member',
      to: 'same',
      form: 'content',
      again: true,
      anytime: true,
    },
    depart: { ...departureOf('member'), from: 'OPEN', to: 'CLOSED' },
  },
  whole: [],
})
