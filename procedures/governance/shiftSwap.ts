/**
 * Shift swap (换班). The head must approve the request, so that no officer can give away another's shift. A colleague then accepts the
 * shift, which updates the roster.
 */
import { procedure } from '../engine/procedure.ts'
import { dutyGroup } from './duty.ts'

export const shiftSwap = procedure({
  code: 'shift-swap',
  version: 1,
  ...dutyGroup,
  words: { zh: '换班', en: 'Ask somebody to take a shift' },
  about: {
    zh: '值不了的班，请同事替。负责人同意以后，谁点了“我来值”就是谁的班，值班表自动改。',
    en: 'For a shift that you cannot take. Once the head allows it, whoever says that they will has it, and the roster is changed.',
  },
  basis: 'DUTY-SHIFT',
  agencies: true,
  sides: { duty: { may: 'take:case' }, head: { may: 'decide:case' }, machine: 'machine' },
  forms: {
    ask: {
      shift: {
        words: { zh: '哪个班值不了？', en: 'Which shift?' },
        short: { zh: '班次', en: 'Shift' },
        type: 'entry',
        among: { register: 'shifts', naming: 'who' },
        listed: true,
      },
      day: {
        words: { zh: '是哪天的班？', en: 'On which day is it?' },
        short: { zh: '哪天', en: 'Day' },
        type: 'day',
        notBefore: 'today',
        dayOf: 'shift',
        listed: true,
      },
      wish: {
        words: { zh: '想请谁替？可以拿哪个班换？', en: 'Whom do you ask, and what do you offer?' },
        short: { zh: '想请谁', en: 'Asks' },
        type: 'text',
        optional: true,
        listed: true,
      },
    },
  },
  opens: { by: 'duty', form: 'ask', state: 'TO_ALLOW' },
  states: {
    TO_ALLOW: { words: { zh: '待负责人同意', en: 'To be allowed' }, until: 'day', otherwise: 'lapse' },
    ASKED: { words: { zh: '等人替班', en: 'Nobody has it yet' }, until: 'day', otherwise: 'lapse' },
    SWAPPED: {
      words: { zh: '已换班', en: 'Somebody else has it' },
      paper: { zh: '换班单', en: 'Record of the swap' },
      record: true,
      end: 'done',
    },
    WITHDRAWN: { words: { zh: '不换了', en: 'No longer asked' }, end: 'withdrawn' },
    REFUSED: { words: { zh: '不同意换，原来的人值班', en: 'Not allowed: it stays as it was' }, end: 'refused' },
    NOBODY: { words: { zh: '没有换成，原来的人值班', en: 'Not swapped: it stays as it was' }, end: 'refused' },
  },
  steps: {
    allow: { words: { zh: '同意换', en: 'Allow it' }, from: 'TO_ALLOW', by: 'head', to: 'ASKED', notWhoDid: ['open'] },
    refuse: { words: { zh: '不同意', en: 'Refuse' }, from: 'TO_ALLOW', by: 'head', to: 'REFUSED', notWhoDid: ['open'] },
    take: {
      words: { zh: '我来值', en: 'I take it' },
      from: 'ASKED',
      by: 'duty',
      to: 'SWAPPED',
      notWhoDid: ['open', 'allow'],
      signs: 'shift.who',
    },
    withdraw: {
      words: { zh: '不换了', en: 'Never mind' },
      from: ['TO_ALLOW', 'ASKED'],
      by: 'duty',
      to: 'WITHDRAWN',
      anytime: true,
      onlyWhoOpened: true,
    },
    lapse: { words: { zh: '到了那天还没有换成', en: 'Not swapped in time' }, from: ['TO_ALLOW', 'ASKED'], by: 'machine', to: 'NOBODY' },
  },
  whole: [],
})
