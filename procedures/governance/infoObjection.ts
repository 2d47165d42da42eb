/**
 * Objection to an information request (对要材料提意见). The requester replies, and the objector may appeal once to the next level. Offices
 * never see which person objected.
 */
import { procedure } from '../engine/procedure.ts'
import { remedies } from '../remedies.ts'

const closeWithRequest = {
  words: { zh: '材料已停报', en: 'The request has ended' },
  from: ['MADE', 'ANSWERED', 'APPEALED'],
  by: 'machine',
  to: 'REQUEST_ENDED',
} as const

export const infoObjection = procedure({
  code: 'info-objection',
  version: 1,
  area: 'data',
  words: { zh: '减负问题反映', en: 'Reporting burden feedback' },
  about: {
    zh: '报表任务重复、耗时或超出职责的，可匿名反映。对答复有异议的，可提请上级裁定。',
    en: 'Anonymously flag requests that are duplicated, time-consuming or outside your remit. You can appeal the reply.',
  },
  basis: 'ANTI-8',
  sides: {
    objector: 'applicant',
    asker: { may: 'decide:case', whose: 'request' },
    superior: { may: 'decide:case', whose: 'request', above: true },
    machine: 'machine',
  },
  forms: {
    objection: {
      request: {
        words: { zh: '哪一项不该报？', en: 'Which request?' },
        short: { zh: '报表任务', en: 'Request' },
        type: 'entry',
        among: { shown: 'info-request' },
        listed: true,
        why: { zh: '意见将提交至下发单位。', en: 'Sent to the requesting unit.' },
      },
      kind: {
        words: { zh: '为什么不该报？', en: 'Why not?' },
        short: { zh: '理由', en: 'Reason' },
        type: 'one of',
        listed: true,
        options: {
          KNOWN: { zh: '平台已有数据', en: 'Data already available' },
          TWICE: { zh: '多头重复报送', en: 'Duplicate request' },
          LONG: { zh: '耗时超出预估', en: 'Takes longer than estimated' },
          NOT_OURS: { zh: '不属本单位职责', en: 'Outside our remit' },
          OTHER: { zh: '其他', en: 'Other' },
        },
        why: { zh: '用于分类清理报表任务。', en: 'Helps identify unnecessary requests.' },
      },
      text: {
        words: { zh: '具体说明', en: 'Details' },
        short: { zh: '说明', en: 'Details' },
        type: 'text',
        why: { zh: '请注明已有数据的位置或已报送的部门。', en: 'State where the data is or who already requested it.' },
      },
      own: {
        words: { zh: '别处照报，只让自己单位不报，也行吗？', en: 'Would you accept an exemption for your unit only?' },
        short: { zh: '接受仅本单位免报', en: 'Accept exemption for own unit' },
        type: 'yes/no',
        why: {
          zh: '选择“是”将向对方显示单位名称，免报后本单位负责人可查看本意见。均不显示反映人。',
          en: '“Yes” reveals your unit, and its head can read this once exempted. Your name stays hidden.',
        },
      },
      place: { words: { zh: '单位', en: 'Unit' }, type: 'entry', brought: true },
      // Older cases store the unit as typed text.
      unit: { words: { zh: '单位', en: 'Unit' }, type: 'text', brought: true },
    },
    answer: { answer: { words: { zh: '为什么还要报？', en: 'Why is it needed?' }, short: { zh: '答复内容', en: 'Reply' }, type: 'text' } },
    ruling: { ruling: { words: { zh: '怎么裁定？', en: 'What is decided?' }, short: { zh: '裁定意见', en: 'Decision' }, type: 'text' } },
  },
  voiding: { remedy: remedies.decided },
  opens: { by: 'objector', form: 'objection', state: 'MADE' },
  states: {
    MADE: { words: { zh: '待答复', en: 'Awaiting reply' }, within: 'DATA-BURDEN.answer' },
    ANSWERED: { words: { zh: '已答复（继续报送）', en: 'Answered: still required' }, within: 'DATA-BURDEN.appeal', otherwise: 'rest' },
    APPEALED: { words: { zh: '待上级裁定', en: 'Awaiting ruling' }, within: 'DATA-BURDEN.answer' },
    UPHELD: { words: { zh: '已采纳并停报', en: 'Upheld: request stopped' }, end: 'done' },
    EXCUSED: { words: { zh: '反映单位已免报', en: 'Unit exempted' }, end: 'done' },
    SETTLED: { words: { zh: '已办结（继续报送）', en: 'Closed: still required' }, end: 'refused' },
    REQUEST_ENDED: { words: { zh: '已停报，无需处理', en: 'Closed: the request has ended' }, end: 'withdrawn' },
    WITHDRAWN: { words: { zh: '已撤回', en: 'Withdrawn' }, end: 'withdrawn' },
  },
  steps: {
    uphold: {
      words: { zh: '采纳并停报', en: 'Uphold and stop request' },
      from: 'MADE',
      by: 'asker',
      to: 'UPHELD',
      moves: 'request.stop',
    },
    excuse: {
      words: { zh: '同意该单位免报', en: 'Exempt unit' },
      from: 'MADE',
      by: 'asker',
      to: 'EXCUSED',
      when: 'answers.own',
    },
    answer: { words: { zh: '说明报送理由', en: 'Explain request' }, from: 'MADE', by: 'asker', to: 'ANSWERED', form: 'answer' },
    appeal: {
      words: { zh: '提请上级裁定', en: 'Appeal' },
      from: 'ANSWERED',
      by: 'objector',
      to: 'APPEALED',
      anytime: true,
      most: 1,
    },
    rest: { words: { zh: '期满无异议', en: 'No objection received' }, from: 'ANSWERED', by: 'machine', to: 'SETTLED' },
    overrule: {
      words: { zh: '裁定停报', en: 'Stop request' },
      from: 'APPEALED',
      by: 'superior',
      to: 'UPHELD',
      form: 'ruling',
      moves: 'request.stop',
      notWhoDid: ['answer'],
    },
    excuseAbove: {
      words: { zh: '裁定该单位免报', en: 'Grant exemption' },
      from: 'APPEALED',
      by: 'superior',
      to: 'EXCUSED',
      when: 'answers.own',
      form: 'ruling',
      notWhoDid: ['answer'],
    },
    confirm: {
      words: { zh: '裁定继续报送', en: 'Uphold request' },
      from: 'APPEALED',
      by: 'superior',
      to: 'SETTLED',
      form: 'ruling',
      notWhoDid: ['answer'],
    },
    requestStopped: { ...closeWithRequest, follows: 'request.stop' },
    requestExpired: { ...closeWithRequest, follows: 'request.end' },
    withdraw: { words: { zh: '撤回', en: 'Withdraw' }, from: 'MADE', by: 'objector', to: 'WITHDRAWN', anytime: true },
  },
  whole: [],
})
