/**
 * Assessment appeal (考核申诉). A unit disputes one indicator of its result, and a person not involved in that result decides. Step hooks:
 * server/modules/appraisal/assessments/results/appeal.ts.
 */
import { procedure, say } from '../engine/procedure.ts'
import { remedies } from '../remedies.ts'

/** Builds a field whose value the assessments module supplies. */
export const suppliedField = <const T extends string>(type: T, zh: string, en: string) =>
  ({ words: say(zh, en), type, brought: true }) as const

const reason = {
  words: say('为什么？被考核单位可见。', 'What is the reason? The assessed unit will see it.'),
  short: say('复核意见（被考核单位可见）', 'Review comments (visible to the unit)'),
  type: 'text',
} as const

export const assessmentAppeal = procedure({
  code: 'assessment-appeal',
  version: 1,
  words: say('考核申诉', 'Assessment appeal'),
  about: say(
    '对考核结果有异议的，可在反馈意见的对应项目中点击“申诉”。由未参与评分、认定和反馈的人员复核，不因申诉减分。',
    'To dispute a result, select “Appeal” on the item in the feedback. An independent reviewer decides. Appeals never lower a score.',
  ),
  basis: 'ASSESS-REVIEW',
  apart: 'apart',
  sides: { unit: { may: 'answer:assessment' }, reviewer: { may: 'run:assessment', whose: 'office' } },
  forms: {
    ask: {
      about: { words: say('申诉项目', 'Disputed item'), type: 'own' },
      office: suppliedField('entry', '考核单位', 'Assessed by'),
      unit: { ...suppliedField('text', '申诉单位', 'Unit'), listed: true },
      indicator: { ...suppliedField('text', '指标', 'Indicator'), listed: true },
      told: { ...suppliedField('text', '反馈结果', 'Notified result'), listed: true },
      isVeto: suppliedField('yes/no', '是否一票否决', 'Veto item'),
      grounds: { words: say('哪里不对？', 'What are the grounds for appeal?'), short: say('申诉理由', 'Grounds'), type: 'text' },
      apart: suppliedField('own', '回避人员', 'Recused persons'),
    },
    correction: {
      corrected: {
        words: say(
          '这一项改为几分？扣分项填写仍应扣除的分值。',
          'What is the corrected score? For a deduction, enter the points still deducted.',
        ),
        short: say('更正后分值（扣分项填应扣分）', 'Corrected score or deduction'),
        type: 'number',
        between: [0, 100],
        fractions: true,
      },
      reason,
    },
    reason: { reason },
  },
  voiding: { remedy: remedies.decided },
  opens: { by: 'unit', form: 'ask', state: 'ASKED', words: say('提出申诉', 'Appealed') },
  states: {
    ASKED: { words: say('待复核', 'Awaiting review'), within: 'ASSESS-REVIEW.decide' },
    UPHELD: { words: say('申诉成立', 'Upheld'), end: 'done' },
    REJECTED: { words: say('已维持原结果', 'Original result maintained'), end: 'refused' },
    WITHDRAWN: { words: say('已撤回', 'Withdrawn'), end: 'withdrawn' },
  },
  steps: {
    uphold: {
      words: say('支持申诉并更正', 'Uphold and correct'),
      from: 'ASKED',
      by: 'reviewer',
      when: '!answers.isVeto',
      to: 'UPHELD',
      form: 'correction',
      notWhoDid: ['open'],
    },
    lift: {
      words: say('支持申诉并撤销否决', 'Uphold and lift veto'),
      from: 'ASKED',
      by: 'reviewer',
      when: 'answers.isVeto',
      to: 'UPHELD',
      form: 'reason',
      notWhoDid: ['open'],
    },
    reject: {
      words: say('维持原结果', 'Maintain original result'),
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
