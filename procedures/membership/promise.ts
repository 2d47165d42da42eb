/** Public pledge (公开承诺): a member's pledge to the branch, with progress notes. It creates no tasks and is excluded from statistics. */
import { procedure } from '../engine/procedure.ts'
import { departureOf } from '../engine/departure.ts'

const content = {
  text: {
    words: { zh: '承诺办一件什么实事？', en: 'What will be done for others?' },
    short: { zh: '承诺', en: 'Promise' },
    type: 'text',
    listed: true,
  },
  dueOn: {
    words: { zh: '什么时候办成？', en: 'Done by when?' },
    short: { zh: '办成日期', en: 'By' },
    type: 'day',
    notBefore: 'today',
    optional: true,
    listed: true,
  },
} as const

export const promise = procedure({
  code: 'promise',
  version: 1,
  words: { zh: '公开承诺', en: 'Public promise' },
  about: {
    zh: '党员写下这一年为群众办什么实事，全支部都看得到。做到哪一步随时记，办完用一句话结束，不打分。',
    en: 'What a member will do for others this year, seen by the whole branch. Say at any time how it is going, and close it with a sentence. Nothing is graded.',
  },
  basis: 'LIFE-PROMISE',
  readers: 'read:commitment',
  sides: { member: { named: 'member' }, branch: { may: 'write:review' }, machine: 'machine' },
  forms: {
    promise: {
      member: {
        words: { zh: '谁的承诺？', en: 'Whose promise is it?' },
        short: { zh: '党员', en: 'Member' },
        type: 'member',
        listed: true,
      },
      ...content,
    },
    content,
    note: { note: { words: { zh: '现在怎么样了？', en: 'How is it going?' }, short: { zh: '进展', en: 'Note' }, type: 'text' } },
    closing: {
      closing: {
        words: { zh: '用一句话说说结果。没有办成也照实写。', en: 'How did it go, in a sentence? If it was not done, say so.' },
        short: { zh: '结果', en: 'Result' },
        type: 'text',
      },
    },
  },
  opens: { by: ['member', 'branch'], form: 'promise', state: 'OPEN' },
  states: {
    OPEN: { words: { zh: '正在办', en: 'Under way' } },
    CLOSED: { words: { zh: '已结束', en: 'Closed' }, end: 'done' },
  },
  steps: {
    follow: { words: { zh: '写进展', en: 'Say how it goes' }, from: 'OPEN', by: 'member', to: 'same', form: 'note', anytime: true },
    close: { words: { zh: '结束承诺', en: 'Close the promise' }, from: 'OPEN', by: 'member', to: 'CLOSED', form: 'closing', anytime: true },
    change: {
      words: { zh: '修改承诺', en: 'Edit the promise' },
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
