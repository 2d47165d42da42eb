/**
 * Rectification item (整改事项): a problem that a branch must fix, with an owner and a deadline. Neither the owner nor the person who
 * reported it done may verify it.
 */
import { procedure } from '../engine/procedure.ts'
import { departureOf } from '../engine/departure.ts'

export const rectification = procedure({
  code: 'rectification',
  version: 1,
  words: { zh: '整改事项', en: 'Rectification item' },
  about: {
    zh: '登记组织生活会查摆的问题，明确责任人和期限，完成后由他人核实。',
    en: 'Record a problem identified by the branch, with an owner and deadline. Another person verifies completion.',
  },
  basis: 'LIFE-RECTIFY',
  readers: 'read:commitment',
  filed: 'year',
  sides: { branch: { may: 'write:review' }, owner: { named: 'owner' }, verifier: { may: 'verify:rectification' }, machine: 'machine' },
  forms: {
    item: {
      year: { words: { zh: '哪一年的整改？', en: 'For which year?' }, short: { zh: '年度', en: 'Year' }, type: 'year' },
      problem: {
        words: { zh: '问题是什么？', en: 'What is wrong?' },
        short: { zh: '问题描述', en: 'Problem' },
        type: 'text',
        listed: true,
      },
      measure: {
        words: { zh: '怎么改？', en: 'What will be done?' },
        short: { zh: '整改措施', en: 'Measure' },
        type: 'text',
        listed: true,
      },
      owner: { words: { zh: '谁负责？', en: 'Who is responsible?' }, short: { zh: '责任人', en: 'Owner' }, type: 'member', listed: true },
      dueOn: {
        words: { zh: '改到哪天？', en: 'Until when?' },
        short: { zh: '整改期限', en: 'Deadline' },
        type: 'day',
        listed: true,
        must: {
          hold: 'answers.dueOn >= answers.year',
          says: { zh: '整改期限不得早于所选年度', en: 'The deadline cannot be before the selected year' },
        },
      },
    },
    note: { note: { words: { zh: '办到哪一步了？', en: 'How is it going?' }, short: { zh: '进展情况', en: 'Progress' }, type: 'text' } },
    done: {
      done: {
        words: { zh: '怎么办的，结果怎样？', en: 'What was done, and how did it go?' },
        short: { zh: '整改情况', en: 'Action taken' },
        type: 'text',
      },
    },
    verdict: {
      verdict: {
        words: { zh: '怎么核实的，还差什么？', en: 'How was it verified, or what is missing?' },
        short: { zh: '核实意见', en: 'Verification comments' },
        type: 'text',
      },
    },
  },
  voiding: 'all',
  opens: { by: 'branch', form: 'item', state: 'OPEN' },
  states: {
    OPEN: { words: { zh: '整改中', en: 'In progress' }, until: 'dueOn', remind: 'LIFE-RECTIFY.daysBefore' },
    UNASSIGNED: { words: { zh: '待变更责任人', en: 'Awaiting reassignment' }, until: 'dueOn' },
    DONE: { words: { zh: '待核实', en: 'Awaiting verification' }, within: 'LIFE-VERIFY.verify' },
    VERIFIED: { words: { zh: '已核实', en: 'Verified' }, end: 'done' },
  },
  steps: {
    finish: { words: { zh: '提交整改情况', en: 'Submit report' }, from: 'OPEN', by: 'owner', to: 'DONE', form: 'done' },
    change: { words: { zh: '修改', en: 'Edit' }, from: 'OPEN', by: 'branch', to: 'same', form: 'item', anytime: true },
    depart: { ...departureOf('owner'), from: 'OPEN', to: 'UNASSIGNED', most: 9 },
    reassign: { words: { zh: '变更责任人', en: 'Change the owner' }, from: 'UNASSIGNED', by: 'branch', to: 'OPEN', form: 'item' },
    follow: {
      words: { zh: '更新进展', en: 'Update progress' },
      from: ['OPEN', 'DONE'],
      by: ['branch', 'owner'],
      to: 'same',
      form: 'note',
      anytime: true,
    },
    verify: {
      words: { zh: '核实通过', en: 'Verify' },
      from: 'DONE',
      by: 'verifier',
      to: 'VERIFIED',
      form: 'verdict',
      notWhoDid: ['finish'],
    },
    sendBack: {
      words: { zh: '退回', en: 'Return' },
      from: 'DONE',
      by: 'verifier',
      to: 'OPEN',
      form: 'verdict',
      notWhoDid: ['finish'],
      most: 9,
    },
  },
  whole: [],
})
