/** An employer's need for talent (单位人才需求). The region's committee proposes people from its pool, and the employer reports the outcome. */
import { talentFields } from '#contract/public-services/talents'
import { procedure, say } from '../engine/procedure.ts'

const fromPool = { type: 'entry', among: { found: 'talents.pool' } } as const

export const talentNeed = procedure({
  code: 'talent-need',
  version: 1,
  area: 'talent',
  agencies: true,
  words: say('人才需求', 'Talent need'),
  about: say(
    '用人单位填报人才需求，组织部门从人才库推荐人选，单位反馈对接结果。',
    'An employer files a need. The organisation department proposes people from the talent pool, and the employer reports the outcome.',
  ),
  basis: 'LOCAL-TALENT',
  sides: { employer: { may: 'take:case' }, office: { may: 'take:case', whose: 'office' } },
  forms: {
    need: {
      position: { words: say('需求岗位', 'Position'), type: 'text', listed: true },
      employer: {
        words: say('为哪个单位填报？本单位的需求可不填。', 'For which employer? Leave it empty for your own.'),
        short: say('用人单位', 'Employer'),
        type: 'text',
        optional: true,
        listed: true,
      },
      field: { words: say('专业领域', 'Field'), type: 'one of', options: talentFields.words, listed: true },
      people: { words: say('需求人数', 'People needed'), type: 'number', between: [1, 1000], listed: true },
      requirements: { words: say('岗位要求及待遇', 'Requirements and terms'), type: 'text' },
      telephone: { words: say('联系电话', 'Phone'), type: 'text', telephone: true },
      office: { words: say('受理单位', 'Handled by'), type: 'entry', brought: true },
    },
    match: {
      candidate: { words: say('推荐人选', 'Candidate'), ...fromPool },
      candidate2: { words: say('推荐人选二', 'Second candidate'), ...fromPool, optional: true },
      candidate3: { words: say('推荐人选三', 'Third candidate'), ...fromPool, optional: true },
      introduction: { words: say('人选情况及对接方式', 'Background and how to make contact'), type: 'text' },
    },
    outcome: { outcome: { words: say('对接结果', 'Outcome'), type: 'text' } },
    reason: { reason: { words: say('原因', 'Reason'), type: 'text' } },
  },
  voiding: 'all',
  opens: { by: 'employer', form: 'need', state: 'FILED' },
  states: {
    FILED: { words: say('待推荐人选', 'Awaiting candidates'), within: 'LOCAL-TALENT.match' },
    MATCHED: { words: say('对接中', 'Candidates proposed'), within: 'LOCAL-TALENT.match' },
    FILLED: { words: say('已落实', 'Filled'), end: 'done' },
    UNFILLED: { words: say('未落实', 'Not filled'), end: 'refused' },
    WITHDRAWN: { words: say('已撤回', 'Withdrawn'), end: 'withdrawn' },
  },
  steps: {
    match: { words: say('推荐人选', 'Propose candidates'), from: 'FILED', by: 'office', to: 'MATCHED', form: 'match' },
    fill: { words: say('确认落实', 'Confirm as filled'), from: 'MATCHED', by: 'employer', to: 'FILLED', form: 'outcome' },
    askAgain: { words: say('申请重新推荐', 'Ask for others'), from: 'MATCHED', by: 'employer', to: 'FILED', form: 'reason', most: 5 },
    close: { words: say('终止推荐', 'Close unfilled'), from: 'FILED', by: 'office', to: 'UNFILLED', form: 'reason' },
    withdraw: {
      words: say('撤回', 'Withdraw'),
      from: ['FILED', 'MATCHED'],
      by: 'employer',
      to: 'WITHDRAWN',
      anytime: true,
      onSideEnd: true,
    },
  },
  whole: [],
})
