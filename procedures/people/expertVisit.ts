/** An expert's service visit (专家服务). The region's committee sends a person from its pool to a host, and records the result. */
import { procedure, say } from '../engine/procedure.ts'
import { remedies } from '../remedies.ts'

export const expertVisit = procedure({
  code: 'expert-visit',
  version: 1,
  area: 'talent',
  words: say('专家服务', 'Expert visit'),
  about: say(
    '从人才库选派专家到基层和企业开展服务，结束后登记服务成效。',
    'Send an expert from the talent pool to a village, school or business, and record the result.',
  ),
  basis: 'LOCAL-TALENT',
  sides: { office: { may: 'take:case' } },
  forms: {
    plan: {
      subject: { words: say('服务内容', 'Subject'), type: 'text', listed: true },
      expert: { words: say('专家', 'Expert'), type: 'entry', among: { found: 'talents.pool' }, listed: true },
      // Text, because a cooperative or a business has no account here.
      host: { words: say('服务对象', 'Host'), type: 'text', listed: true },
      day: { words: say('服务日期', 'Date'), type: 'day', within: 'DAY-RANGE.longest', listed: true },
    },
    result: {
      people: { words: say('受益人数', 'People reached'), type: 'number', between: [0, 100_000] },
      result: { words: say('服务成效', 'Result'), type: 'text' },
      files: { words: say('照片或材料', 'Photos or documents'), type: 'files', optional: true },
    },
    reason: { reason: { words: say('原因', 'Reason'), type: 'text' } },
  },
  voiding: { except: ['cancel', 'change'], remedy: remedies.booking },
  opens: { by: 'office', form: 'plan', state: 'PLANNED' },
  states: {
    PLANNED: { words: say('待登记成效', 'Awaiting result'), until: 'day', least: 'LOCAL-TALENT.record' },
    DONE: { words: say('已完成', 'Completed'), end: 'done' },
    CANCELLED: { words: say('已取消', 'Cancelled'), end: 'withdrawn' },
  },
  steps: {
    record: { words: say('登记成效', 'Record result'), from: 'PLANNED', by: 'office', to: 'DONE', form: 'result' },
    change: { words: say('调整安排', 'Change plan'), from: 'PLANNED', by: 'office', to: 'same', form: 'plan', anytime: true },
    cancel: { words: say('取消服务', 'Cancel visit'), from: 'PLANNED', by: 'office', to: 'CANCELLED', form: 'reason', anytime: true },
  },
  whole: [],
})
