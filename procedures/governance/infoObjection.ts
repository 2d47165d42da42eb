/**
 * Objection to an information request (对要材料提意见). The requester replies, and the objector may appeal once to the next level. Offices
 * never see which person objected.
 */
import { procedure } from '../engine/procedure.ts'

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
  words: { zh: '这份材料不该报', en: 'This should not be asked for' },
  about: {
    zh: '觉得上级要的材料重复、费时或者不归你报，直接说。要的单位答复；不服的，可以请再上一级裁定。对方看不到是谁提的。',
    en: 'Say so where what is asked for from above is on record already, costs too much or is not yours to report. They do not see who you are.',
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
        short: { zh: '要的材料', en: 'Request' },
        type: 'entry',
        among: { shown: 'info-request' },
        listed: true,
        why: { zh: '意见直接交给要材料的单位。', en: 'It goes straight to whoever asks for it.' },
      },
      kind: {
        words: { zh: '为什么不该报？', en: 'Why not?' },
        short: { zh: '理由', en: 'Reason' },
        type: 'one of',
        listed: true,
        options: {
          KNOWN: { zh: '平台上已经有', en: 'It is on record' },
          TWICE: { zh: '别的部门已经要过', en: 'Somebody else has asked for it' },
          LONG: { zh: '花的时间比写的多', en: 'It takes longer than it says' },
          NOT_OURS: { zh: '不归我们报', en: 'It is not ours to report' },
          OTHER: { zh: '其他', en: 'Something else' },
        },
        why: { zh: '同样的理由多了，上级就知道该停哪些。', en: 'So that it is seen what should stop.' },
      },
      text: {
        words: { zh: '具体说说', en: 'Tell more' },
        short: { zh: '说明', en: 'More' },
        type: 'text',
        why: { zh: '写清楚在哪里已经有、谁已经要过，好核对。', en: 'Say where it is, or who has asked, so that it can be checked.' },
      },
      own: {
        words: { zh: '别处照报，只让自己单位不报，也行吗？', en: 'Would it do if only your own unit were excused?' },
        short: { zh: '只免本单位也行', en: 'Own unit alone' },
        type: 'yes/no',
        why: {
          zh: '选“是”，对方就知道是哪个单位提的；免报以后，本单位负责人也看得到这条意见。都不写是谁。',
          en: 'With yes they know which unit asks, and once it is excused its head can read this. Nobody is told who wrote it.',
        },
      },
      place: { words: { zh: '单位', en: 'Unit' }, type: 'entry', brought: true },
      // Older cases store the unit as typed text.
      unit: { words: { zh: '单位', en: 'Unit' }, type: 'text', brought: true },
    },
    answer: { answer: { words: { zh: '为什么还要报？', en: 'Why is it needed?' }, short: { zh: '答复', en: 'Answer' }, type: 'text' } },
    ruling: { ruling: { words: { zh: '怎么裁定？', en: 'What is decided?' }, short: { zh: '裁定', en: 'Decision' }, type: 'text' } },
  },
  opens: { by: 'objector', form: 'objection', state: 'MADE' },
  states: {
    MADE: { words: { zh: '待答复', en: 'To be answered' }, within: 'DATA-BURDEN.answer' },
    ANSWERED: { words: { zh: '答复要报', en: 'Answered: it is needed' }, within: 'DATA-BURDEN.appeal', otherwise: 'rest' },
    APPEALED: { words: { zh: '待上级裁定', en: 'For the next level to decide' }, within: 'DATA-BURDEN.answer' },
    UPHELD: { words: { zh: '意见成立，已停报', en: 'You are right: it has stopped' }, end: 'done' },
    EXCUSED: { words: { zh: '您这里不用报，别处照报', en: 'You need not report it; others do' }, end: 'done' },
    SETTLED: { words: { zh: '已答复，还要报', en: 'Answered: it goes on' }, end: 'refused' },
    REQUEST_ENDED: { words: { zh: '已停报，无需处理', en: 'Closed: the request has ended' }, end: 'withdrawn' },
    WITHDRAWN: { words: { zh: '已撤回', en: 'Withdrawn' }, end: 'withdrawn' },
  },
  steps: {
    uphold: {
      words: { zh: '意见成立，停报', en: 'They are right: stop it' },
      from: 'MADE',
      by: 'asker',
      to: 'UPHELD',
      moves: 'request.stop',
    },
    excuse: {
      words: { zh: '您这里不用报，别处照报', en: 'You need not, others do' },
      from: 'MADE',
      by: 'asker',
      to: 'EXCUSED',
      when: 'answers.own',
    },
    answer: { words: { zh: '说明为什么要报', en: 'Say why it is needed' }, from: 'MADE', by: 'asker', to: 'ANSWERED', form: 'answer' },
    appeal: {
      words: { zh: '不服，请上级裁定', en: 'Ask the next level' },
      from: 'ANSWERED',
      by: 'objector',
      to: 'APPEALED',
      anytime: true,
      most: 1,
    },
    rest: { words: { zh: '没有再提', en: 'Left at that' }, from: 'ANSWERED', by: 'machine', to: 'SETTLED' },
    overrule: {
      words: { zh: '裁定停报', en: 'Decide that it stops' },
      from: 'APPEALED',
      by: 'superior',
      to: 'UPHELD',
      form: 'ruling',
      moves: 'request.stop',
      notWhoDid: ['answer'],
    },
    excuseAbove: {
      words: { zh: '裁定这里不用报，别处照报', en: 'Decide that they need not, and others do' },
      from: 'APPEALED',
      by: 'superior',
      to: 'EXCUSED',
      when: 'answers.own',
      form: 'ruling',
      notWhoDid: ['answer'],
    },
    confirm: {
      words: { zh: '裁定要报', en: 'Decide that it goes on' },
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
