/**
 * Disputed figure (数字有误): any user with a post can report a wrong statistic. Statistics are always computed from records, so the
 * organisation either corrects the record or explains the figure. Source: 政务数据共享条例 26.
 */
import { procedure } from '../engine/procedure.ts'

const disputeParagraphs = ['现收到对{place}有关数据的校核申请：{figure}。', '申请人建议更正为：{should}。']
const correctionDocument = {
  paper: { zh: '数据更正单', en: 'Data correction notice' },
  reads: [...disputeParagraphs, '经核对，记录有误，现已更正：{correction}。', '相关数据自动更新，无需另行报送。'],
} as const
const explanationDocument = {
  paper: { zh: '数据核对说明', en: 'Data verification statement' },
  reads: [...disputeParagraphs, '经核对，数据无误：{explanation}。'],
} as const

export const figure = procedure({
  code: 'figure',
  version: 1,
  area: 'data',
  words: { zh: '数据纠错', en: 'Data correction' },
  about: {
    zh: '统计数据与实际不符的，可提交纠错，由所属单位核实更正。',
    en: 'Report an incorrect figure for its organisation to verify and correct.',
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
        words: { zh: '哪个单位的数字？', en: 'Which organisation’s data?' },
        short: { zh: '数据所属单位', en: 'Organisation' },
        type: 'entry',
        among: { places: true },
        listed: true,
        why: { zh: '由该单位核实。', en: 'This organisation will verify it.' },
      },
      figure: {
        words: { zh: '哪个数字，现在是多少？', en: 'Which figure, and what does it say now?' },
        short: { zh: '指标及当前数值', en: 'Figure and current value' },
        type: 'text',
        listed: true,
        why: { zh: '点击数据可查看明细。', en: 'Select a figure to view its records.' },
      },
      should: {
        words: { zh: '应该是多少，依据是什么？', en: 'What should it say, and how do you know?' },
        short: { zh: '正确数值及依据', en: 'Correct value and evidence' },
        type: 'text',
        listed: true,
        why: { zh: '请注明遗漏或多计的记录。', en: 'Identify any missing or extra records.' },
      },
    },
    correction: {
      correction: {
        words: { zh: '改了哪条记录？', en: 'Which record was corrected?' },
        short: { zh: '更正内容', en: 'Correction' },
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
  voiding: 'all',
  opens: { by: 'asker', form: 'doubt', state: 'DOUBTED' },
  states: {
    DOUBTED: { words: { zh: '待核实', en: 'Awaiting verification' }, within: 'DATA-CORRECT.answer' },
    EXPLAINED: {
      words: { zh: '已答复（数据无误）', en: 'Answered: no error' },
      within: 'DATA-CORRECT.answer',
      otherwise: 'rest',
      ...explanationDocument,
    },
    ORDERED: { words: { zh: '待原单位更正', en: 'Awaiting correction' }, within: 'DATA-CORRECT.answer' },
    INSISTED: { words: { zh: '待上级复核', en: 'Awaiting higher-level review' }, within: 'DATA-CORRECT.answer' },
    CORRECTED: {
      words: { zh: '已更正', en: 'Corrected' },
      within: 'DATA-CORRECT.answer',
      otherwise: 'settle',
      ...correctionDocument,
    },
    SETTLED: { words: { zh: '已办结（已更正）', en: 'Closed: corrected' }, end: 'done', ...correctionDocument },
    RIGHT: { words: { zh: '已办结（数据无误）', en: 'Closed: no error' }, end: 'refused', ...explanationDocument },
    WITHDRAWN: { words: { zh: '已撤回', en: 'Withdrawn' }, end: 'withdrawn' },
  },
  steps: {
    correct: {
      words: { zh: '登记更正', en: 'Record correction' },
      from: 'DOUBTED',
      by: 'keeper',
      to: 'CORRECTED',
      form: 'correction',
    },
    explain: { words: { zh: '确认数据无误', en: 'Confirm no error' }, from: 'DOUBTED', by: 'keeper', to: 'EXPLAINED', form: 'explanation' },
    insist: {
      words: { zh: '申请上级复核', en: 'Request review' },
      from: ['EXPLAINED', 'CORRECTED'],
      by: 'asker',
      to: 'INSISTED',
      anytime: true,
      most: 1,
    },
    rest: { words: { zh: '期满无异议', en: 'No objection received' }, from: 'EXPLAINED', by: 'machine', to: 'RIGHT' },
    settle: { words: { zh: '更正后无异议', en: 'No objection received' }, from: 'CORRECTED', by: 'machine', to: 'SETTLED' },
    order: {
      words: { zh: '责成更正', en: 'Require correction' },
      from: 'INSISTED',
      by: 'superior',
      to: 'ORDERED',
      form: 'explanation',
      notWhoDid: ['explain', 'correct'],
    },
    carryOut: { words: { zh: '反馈更正结果', en: 'Report correction' }, from: 'ORDERED', by: 'keeper', to: 'SETTLED', form: 'correction' },
    confirm: {
      words: { zh: '复核确认无误', en: 'Uphold figure' },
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
