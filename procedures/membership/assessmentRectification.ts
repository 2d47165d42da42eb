/**
 * Rectification after an assessment (考核整改), for problems whose fix cannot be seen in the platform's records. It opens when the unit
 * receives its result. The unit reports to the assessing office. This differs from `rectification`, which a branch assigns to one member
 * and verifies itself.
 */
import { procedure, say } from '../engine/procedure.ts'
import { suppliedField } from './assessmentAppeal.ts'

export const assessmentMending = procedure({
  code: 'assessment-mending',
  version: 1,
  words: say('考核整改', 'Put right after an assessment'),
  about: say(
    '考核反馈里要整改、记录上又看不出来的事项。改好后写一两句话，由考核单位核实，不用另交材料。',
    'What a result asks to be put right and no records can show. Say in a sentence or two what was done; the office verifies it, and nothing is handed in.',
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
      done: { words: say('怎么改的，结果怎样？', 'What was done, and how did it go?'), short: say('整改情况', 'Done'), type: 'text' },
    },
    lacking: { lacking: { words: say('还差什么？', 'What is missing?'), short: say('还差', 'Missing'), type: 'text' } },
  },
  opens: { by: 'office', form: 'item', state: 'OPEN', words: say('随考核结果反馈', 'Told with the result') },
  states: {
    OPEN: { words: say('整改中', 'Being put right'), within: 'ASSESS-REVIEW.mend' },
    DONE: { words: say('待核实', 'To be verified'), within: 'LIFE-VERIFY.verify' },
    VERIFIED: { words: say('已改到位', 'Put right'), end: 'done' },
    DROPPED: { words: say('不再需要整改', 'No longer to be put right'), end: 'withdrawn' },
  },
  steps: {
    finish: { words: say('报整改情况', 'Report it done'), from: 'OPEN', by: 'unit', to: 'DONE', form: 'done' },
    verify: { words: say('核实通过', 'Verify it'), from: 'DONE', by: 'office', to: 'VERIFIED', notWhoDid: ['finish'] },
    sendBack: {
      words: say('退回', 'Send it back'),
      from: 'DONE',
      by: 'office',
      to: 'OPEN',
      form: 'lacking',
      notWhoDid: ['finish'],
      most: 9,
    },
    drop: { words: say('结果已更正', 'The result was corrected'), from: ['OPEN', 'DONE'], by: 'machine', to: 'DROPPED', anytime: true },
  },
  whole: [],
})
