/**
 * Assessment appeal (考核申诉). A unit disputes one indicator of its result, and a person not involved in that result decides. Step hooks:
 * server/modules/appraisal/assessments/results/appeal.ts.
 */
import { procedure, say } from '../engine/procedure.ts'

/** Builds a field whose value the assessments module supplies. */
export const suppliedField = <const T extends string>(type: T, zh: string, en: string) =>
  ({ words: say(zh, en), type, brought: true }) as const

const reason = {
  words: say('为什么？被考核单位会看到。', 'Why? The unit reads it.'),
  short: say('复核意见', 'Reason'),
  type: 'text',
} as const

export const assessmentAppeal = procedure({
  code: 'assessment-appeal',
  version: 1,
  words: say('考核申诉', 'Appeal against an assessment'),
  about: say(
    '对考核结果的某一项有异议的，在反馈意见里点这一项的“申诉”。由没有参加评分、认定和反馈的人复核，不会因申诉而减分。',
    'For a unit that disputes a line of its result: press “Appeal” on that line. Somebody decides who did not score, find or tell it, and no appeal costs anything.',
  ),
  basis: 'ASSESS-REVIEW',
  apart: 'apart',
  sides: { unit: { may: 'answer:assessment' }, reviewer: { may: 'run:assessment', whose: 'office' } },
  forms: {
    ask: {
      about: { words: say('哪一项？', 'Which line?'), type: 'own' },
      office: suppliedField('entry', '考核单位', 'Assessed by'),
      unit: { ...suppliedField('text', '申诉单位', 'Unit'), listed: true },
      indicator: { ...suppliedField('text', '指标', 'Indicator'), listed: true },
      told: { ...suppliedField('text', '反馈的结果', 'As it was told'), listed: true },
      isVeto: suppliedField('yes/no', '是一票否决', 'It is a veto'),
      grounds: { words: say('哪里不对？', 'What is wrong with it?'), short: say('申诉理由', 'Grounds'), type: 'text' },
      apart: suppliedField('own', '回避的人', 'Kept apart'),
    },
    correction: {
      corrected: {
        words: say('这一项改为几分？扣分项写还扣几分。', 'What does the line give instead? Of a deduction, what it still takes.'),
        short: say('改为', 'Corrected to'),
        type: 'number',
        between: [0, 100],
        fractions: true,
      },
      reason,
    },
    reason: { reason },
  },
  opens: { by: 'unit', form: 'ask', state: 'ASKED', words: say('提出申诉', 'Appealed') },
  states: {
    ASKED: { words: say('待复核', 'To be decided'), within: 'ASSESS-REVIEW.decide' },
    UPHELD: { words: say('申诉成立', 'Upheld'), end: 'done' },
    REJECTED: { words: say('维持原结果', 'The result stands'), end: 'refused' },
    WITHDRAWN: { words: say('已撤回', 'Withdrawn'), end: 'withdrawn' },
  },
  steps: {
    uphold: {
      words: say('申诉成立，更正这一项', 'Uphold it and correct the line'),
      from: 'ASKED',
      by: 'reviewer',
      when: '!answers.isVeto',
      to: 'UPHELD',
      form: 'correction',
      notWhoDid: ['open'],
    },
    lift: {
      words: say('申诉成立，撤销否决', 'Uphold it and lift the veto'),
      from: 'ASKED',
      by: 'reviewer',
      when: 'answers.isVeto',
      to: 'UPHELD',
      form: 'reason',
      notWhoDid: ['open'],
    },
    reject: {
      words: say('维持原结果', 'The result stands'),
      from: 'ASKED',
      by: 'reviewer',
      to: 'REJECTED',
      form: 'reason',
      notWhoDid: ['open'],
    },
    withdraw: { words: say('撤回', 'Withdraw'), from: 'ASKED', by: 'unit', to: 'WITHDRAWN', anytime: true },
  },
  whole: [],
})
