/**
 * Rectification after an assessment (考核整改), for problems whose fix cannot be seen in the platform's records. It opens when the unit
 * receives its result. The unit reports to the assessing office. This differs from `rectification`, which a branch assigns to one member
 * and verifies itself.
 */
import { procedure, say } from '../engine/procedure.ts'
import { remedies } from '../remedies.ts'
import { suppliedField } from './assessmentAppeal.ts'

export const assessmentMending = procedure({
  code: 'assessment-mending',
  version: 1,
  words: say('考核整改', 'Assessment rectification'),
  about: say(
    '考核反馈问题整改完成后，简要填报整改情况，由考核单位核实，无需另交材料。',
    'Briefly report how an assessment finding was rectified. The assessing unit verifies it. No documents are required.',
  ),
  basis: 'ASSESS-REVIEW',
  sides: { unit: { may: 'answer:assessment' }, office: { may: 'run:assessment', whose: 'office' }, machine: 'machine' },
  forms: {
    item: {
      office: suppliedField('entry', '考核单位', 'Assessed by'),
      unit: { ...suppliedField('text', '整改单位', 'Unit'), listed: true },
      indicator: { ...suppliedField('text', '指标', 'Indicator'), listed: true },
      problem: suppliedField('text', '问题', 'Problem'),
    },
    done: {
      done: {
        words: say('怎么改的，结果怎样？', 'What was done, and how did it go?'),
        short: say('整改情况', 'Action taken'),
        type: 'text',
      },
    },
    lacking: {
      lacking: { words: say('还差什么？', 'What is missing?'), short: say('未整改到位事项', 'Outstanding issues'), type: 'text' },
    },
  },
  voiding: { except: ['verify', 'sendBack'], remedy: remedies.decided },
  opens: { by: 'office', form: 'item', state: 'OPEN', words: say('随考核结果反馈', 'Issued with the result') },
  states: {
    OPEN: { words: say('整改中', 'In progress'), within: 'ASSESS-REVIEW.mend' },
    DONE: { words: say('待核实', 'Awaiting verification'), within: 'LIFE-VERIFY.verify' },
    VERIFIED: { words: say('已整改', 'Rectified'), end: 'done' },
    DROPPED: { words: say('无需整改', 'No longer required'), end: 'withdrawn' },
  },
  steps: {
    finish: { words: say('提交整改情况', 'Submit report'), from: 'OPEN', by: 'unit', to: 'DONE', form: 'done' },
    verify: { words: say('核实通过', 'Verify'), from: 'DONE', by: 'office', to: 'VERIFIED', notWhoDid: ['finish'] },
    sendBack: {
      words: say('退回', 'Return'),
      from: 'DONE',
      by: 'office',
      to: 'OPEN',
      form: 'lacking',
      notWhoDid: ['finish'],
      most: 9,
    },
    drop: { words: say('结果已更正', 'Result corrected'), from: ['OPEN', 'DONE'], by: 'machine', to: 'DROPPED', anytime: true },
  },
  whole: [],
})
