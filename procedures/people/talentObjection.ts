/**
 * Objection to a talent award (对公示人选提异议), open to the public during the notice period. The publishing office investigates. The
 * objector's identity is not disclosed.
 */
import { procedure } from '../engine/procedure.ts'

export const talentObjection = procedure({
  code: 'talent-objection',
  version: 1,
  area: 'talent',
  province: '53',
  words: { zh: '对公示人选提异议', en: 'Object to an award' },
  invites: { zh: '觉得公示的人不够条件，在这里说', en: 'Say so where they do not meet the conditions' },
  about: {
    zh: '公示的人选有弄虚作假、不符合条件的，在公示期内说明。省里核实后答复您，不告诉别人是谁提的。',
    en: 'Where somebody who is to be awarded does not meet the conditions, say so while the notice stands. You are answered; who you are is not told.',
  },
  basis: 'TALENT-TERM',
  sides: { objector: 'applicant', publisher: { may: 'take:case', whose: 'notice' } },
  forms: {
    objection: {
      notice: {
        words: { zh: '对哪位人选有异议？', en: 'To whom do you object?' },
        short: { zh: '公示人选', en: 'Notice' },
        type: 'entry',
        among: { shown: 'talent' },
        listed: true,
        why: { zh: '直接交给公示的单位核实。', en: 'It goes straight to whoever published it.' },
      },
      text: {
        words: { zh: '哪里不符合？有什么依据？', en: 'What is wrong, and how do you know?' },
        short: { zh: '异议', en: 'Objection' },
        type: 'text',
        why: {
          zh: '有具体的事、时间和依据，才核实得了。不会告诉对方是谁提的。',
          en: 'Only what is specific can be looked into. They are not told who objected.',
        },
      },
      files: {
        words: { zh: '有证明材料吗？', en: 'Any proof?' },
        short: { zh: '证明材料', en: 'Proof' },
        type: 'files',
        optional: true,
        why: { zh: '有证据核实得快，没有也可以提。', en: 'With proof it is looked into sooner; you may object without.' },
      },
    },
    finding: {
      finding: { words: { zh: '核实的结果是什么？', en: 'What was found?' }, short: { zh: '核实结果', en: 'Finding' }, type: 'text' },
    },
  },
  opens: { by: 'objector', form: 'objection', state: 'MADE', words: { zh: '提出异议', en: 'Objected' } },
  states: {
    MADE: { words: { zh: '核实中', en: 'Being looked into' }, within: 'TALENT-TIMES.answer' },
    UPHELD: { words: { zh: '异议成立，已转入处理', en: 'Upheld: it is being dealt with' }, end: 'done' },
    UNFOUNDED: { words: { zh: '核实过，异议不成立', en: 'Looked into, and not upheld' }, end: 'refused' },
    WITHDRAWN: { words: { zh: '已撤回', en: 'Withdrawn' }, end: 'withdrawn' },
  },
  steps: {
    uphold: {
      words: { zh: '异议成立', en: 'Uphold' },
      from: 'MADE',
      by: 'publisher',
      to: 'UPHELD',
      form: 'finding',
      moves: 'notice.hold',
    },
    dismiss: { words: { zh: '异议不成立', en: 'Not upheld' }, from: 'MADE', by: 'publisher', to: 'UNFOUNDED', form: 'finding' },
    withdraw: { words: { zh: '撤回', en: 'Withdraw' }, from: 'MADE', by: 'objector', to: 'WITHDRAWN', anytime: true },
  },
  whole: [],
})
