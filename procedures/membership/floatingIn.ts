/** A branch hosts a floating member whose home branch is outside the platform (外地流入党员). The membership stays at home. */
import { procedure, say } from '../engine/procedure.ts'
import { remedies } from '../remedies.ts'
import { area } from './transfer.ts'

const conduct = { words: say('参加组织生活情况和现实表现', 'Attendance and conduct'), type: 'text' } as const

export const floatingIn = procedure({
  code: 'floating-in',
  version: 1,
  words: say('外地流入党员', 'Floating member from elsewhere'),
  about: say(
    '组织关系不在本平台的流动党员，由支部查验证件后登记。登记后列入支部活动的点名名单，不计入党员总数。',
    'The branch checks the documents of a floating member whose home is not on this platform. They then appear on its roll calls, but not in its member count.',
  ),
  basis: 'FLOW-REG',
  sides: { branch: { may: 'take:case' }, machine: 'machine' },
  forms: {
    arrival: {
      person: {
        words: say('是哪位党员？请对照身份证填写。', 'Which member? Enter the details from their identity card.'),
        short: say('党员', 'Member'),
        type: 'person',
      },
      home: { words: say('组织关系所在党组织', 'Home organisation'), type: 'text', listed: true },
      area: { ...area, short: say('流出地', 'Home area'), listed: true },
      documentNo: { words: say('活动证或党员证明信编号', 'Number of the pass or membership letter'), type: 'text' },
      arrivedOn: { words: say('报到日期', 'Arrival date'), type: 'day', lies: 'back' },
    },
    feedback: { conduct },
    departure: {
      leftOn: {
        words: say('离开日期', 'Departure date'),
        type: 'day',
        lies: 'back',
        must: {
          hold: 'answers.leftOn >= answers.arrivedOn',
          says: say('离开日期不能早于报到日期', 'The departure cannot be before the arrival'),
        },
      },
      conduct,
    },
  },
  voiding: { remedy: remedies.decided },
  opens: { by: 'branch', form: 'arrival', state: 'HOSTED', words: say('登记报到', 'Arrival registered') },
  states: {
    HOSTED: { words: say('已报到', 'Reported in') },
    LEFT: {
      words: say('已离开', 'Left'),
      paper: say('流动党员情况反馈', 'Report to the home organisation'),
      reads: ['{home}：', '你处党员{person}同志已于{arrivedOn}到{@}报到。', '该同志于{leftOn}离开我处。', '流入期间情况：{conduct}'],
      end: 'done',
    },
    SETTLED: { words: say('组织关系已转入', 'Membership transferred here'), end: 'done' },
    WITHDRAWN: { words: say('已撤销', 'Cancelled'), end: 'withdrawn' },
  },
  steps: {
    feedback: {
      words: say('向流出地反馈', 'Report to the home organisation'),
      from: 'HOSTED',
      by: 'branch',
      to: 'same',
      form: 'feedback',
      paper: say('流动党员情况反馈', 'Report to the home organisation'),
      anytime: true,
    },
    leave: { words: say('登记离开', 'Record departure'), from: 'HOSTED', by: 'branch', to: 'LEFT', form: 'departure', anytime: true },
    settle: { words: say('转为本地党员', 'Became a member here'), from: 'HOSTED', by: 'machine', to: 'SETTLED', anytime: true },
    withdraw: { words: say('撤销登记', 'Cancel registration'), from: 'HOSTED', by: 'branch', to: 'WITHDRAWN', anytime: true },
  },
  whole: [],
})
