/**
 * Disputed figure (数字有误): any user with a post can report a wrong statistic. Statistics are always computed from records, so the
 * organisation either corrects the record or explains the figure. Source: 政务数据共享条例 26.
 */
import { procedure } from '../engine/procedure.ts'

const disputeParagraphs = ['有人对{place}的一个数字提出校核：{figure}。', '提出的人认为应该是：{should}。']
const correctionDocument = {
  paper: { zh: '数据更正单', en: 'Notice of a corrected figure' },
  reads: [...disputeParagraphs, '经核对，记录有误，已经更正：{correction}。', '数字按更正后的记录自动重算，不用另报。'],
} as const
const explanationDocument = {
  paper: { zh: '数据核对说明', en: 'Explanation of a figure' },
  reads: [...disputeParagraphs, '经核对，数字没有错：{explanation}。'],
} as const

export const figure = procedure({
  code: 'figure',
  version: 1,
  area: 'data',
  words: { zh: '数字不对', en: 'A figure is wrong' },
  about: {
    zh: '大屏、概况上的数字和实际对不上，在这里说。由那个单位核对原始记录，改了数字就跟着变。',
    en: 'Say so where a number is not what it should be. That organisation checks its records, and the number follows.',
  },
  basis: 'DATA-CORRECT',
  sides: {
    asker: 'applicant',
    keeper: { may: 'take:case', whose: 'place' },
    superior: { may: 'take:case', whose: 'place', above: true },
    machine: 'machine',
  },
  forms: {
    doubt: {
      place: {
        words: { zh: '哪个单位的数字？', en: 'Whose figure?' },
        short: { zh: '单位', en: 'Of' },
        type: 'entry',
        among: { places: true },
        listed: true,
        why: { zh: '由这个单位核对自己的记录。', en: 'They check their own records.' },
      },
      figure: {
        words: { zh: '哪个数字？现在写着多少？', en: 'Which figure, and what does it say now?' },
        short: { zh: '数字', en: 'Figure' },
        type: 'text',
        listed: true,
        why: { zh: '每个数字都能点开看明细，好逐条核对。', en: 'Each figure opens the records behind it.' },
      },
      should: {
        words: { zh: '应该是多少？怎么知道的？', en: 'What should it say, and how do you know?' },
        short: { zh: '应该是', en: 'Should be' },
        type: 'text',
        listed: true,
        why: { zh: '写清楚漏了、多了哪一条，改得快。', en: 'The record that is missing or too many is found sooner.' },
      },
    },
    correction: {
      correction: {
        words: { zh: '改了哪条记录？', en: 'Which record was put right?' },
        short: { zh: '改在哪里', en: 'Put right at' },
        type: 'text',
      },
    },
    explanation: {
      explanation: {
        words: { zh: '为什么是这个数？', en: 'Why is it this number?' },
        short: { zh: '说明', en: 'Explanation' },
        type: 'text',
      },
    },
  },
  opens: { by: 'asker', form: 'doubt', state: 'DOUBTED' },
  states: {
    DOUBTED: { words: { zh: '待核对', en: 'To be checked' }, within: 'DATA-CORRECT.answer' },
    EXPLAINED: {
      words: { zh: '数字没错，有说明', en: 'Explained: it is right' },
      within: 'DATA-CORRECT.answer',
      otherwise: 'rest',
      ...explanationDocument,
    },
    ORDERED: { words: { zh: '待原单位改', en: 'To be put right at its source' }, within: 'DATA-CORRECT.answer' },
    INSISTED: { words: { zh: '待上级核对', en: 'For the next level to check' }, within: 'DATA-CORRECT.answer' },
    CORRECTED: {
      words: { zh: '记录已改，数字跟着变', en: 'Put right: the number follows' },
      within: 'DATA-CORRECT.answer',
      otherwise: 'settle',
      ...correctionDocument,
    },
    SETTLED: { words: { zh: '已经改对', en: 'It is right now' }, end: 'done', ...correctionDocument },
    RIGHT: { words: { zh: '数字没错', en: 'The figure is right' }, end: 'refused', ...explanationDocument },
    WITHDRAWN: { words: { zh: '已撤回', en: 'Withdrawn' }, end: 'withdrawn' },
  },
  steps: {
    correct: {
      words: { zh: '记录有误，已经改了', en: 'The record was wrong and is put right' },
      from: 'DOUBTED',
      by: 'keeper',
      to: 'CORRECTED',
      form: 'correction',
    },
    explain: { words: { zh: '数字没错', en: 'The figure is right' }, from: 'DOUBTED', by: 'keeper', to: 'EXPLAINED', form: 'explanation' },
    insist: {
      words: { zh: '还是不对，请上级核对', en: 'Still wrong: ask the next level' },
      from: ['EXPLAINED', 'CORRECTED'],
      by: 'asker',
      to: 'INSISTED',
      anytime: true,
      most: 1,
    },
    rest: { words: { zh: '没有再提', en: 'Left at that' }, from: 'EXPLAINED', by: 'machine', to: 'RIGHT' },
    settle: { words: { zh: '改了以后没有再提', en: 'Left at that' }, from: 'CORRECTED', by: 'machine', to: 'SETTLED' },
    order: {
      words: { zh: '核对过，请原单位改', en: 'Checked: they are to put it right' },
      from: 'INSISTED',
      by: 'superior',
      to: 'ORDERED',
      form: 'explanation',
      notWhoDid: ['explain', 'correct'],
    },
    carryOut: { words: { zh: '已经改了', en: 'Put right' }, from: 'ORDERED', by: 'keeper', to: 'SETTLED', form: 'correction' },
    confirm: {
      words: { zh: '核对过，数字没错', en: 'Checked: it is right' },
      from: 'INSISTED',
      by: 'superior',
      to: 'RIGHT',
      form: 'explanation',
      notWhoDid: ['explain', 'correct'],
    },
    withdraw: { words: { zh: '撤回', en: 'Withdraw' }, from: 'DOUBTED', by: 'asker', to: 'WITHDRAWN', anytime: true },
  },
  whole: [],
})
