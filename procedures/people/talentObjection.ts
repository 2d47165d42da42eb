/**
 * Objection to a talent award (对公示人选提异议), open to the public during the notice period. The publishing office investigates. The
 * objector's identity is not disclosed.
 */
import { procedure } from '../engine/procedure.ts'
import { remedies } from '../remedies.ts'

export const talentObjection = procedure({
  code: 'talent-objection',
  version: 1,
  area: 'talent',
  province: '53',
  words: { zh: '公示人选异议', en: 'Object to an award' },
  invites: { zh: '对公示人选有异议，可在线提出', en: 'Raise an objection to a candidate' },
  about: {
    zh: '人选弄虚作假或不符合条件的，可在公示期内提出异议，由省级部门核实答复。异议人信息予以保密。',
    en: 'Object during the notice period if a candidate is ineligible. You will get a reply, and your identity stays confidential.',
  },
  basis: 'TALENT-TERM',
  sides: { objector: 'applicant', publisher: { may: 'take:case', whose: 'notice' } },
  forms: {
    objection: {
      notice: {
        words: { zh: '对哪位人选有异议？', en: 'Which candidate?' },
        short: { zh: '公示人选', en: 'Candidate' },
        type: 'entry',
        among: { shown: 'talent' },
        listed: true,
        why: { zh: '由公示单位核实。', en: 'Verified by the publisher.' },
      },
      text: {
        words: { zh: '哪里不符合，有什么依据？', en: 'What is wrong, and how do you know?' },
        short: { zh: '异议内容', en: 'Objection' },
        type: 'text',
        why: {
          zh: '请写明事实、时间和依据。您的身份将予以保密。',
          en: 'Give facts, dates and evidence. Your identity stays confidential.',
        },
      },
      files: {
        words: { zh: '有证明材料吗？', en: 'Any proof?' },
        short: { zh: '证明材料', en: 'Evidence' },
        type: 'files',
        optional: true,
        why: { zh: '提供材料有助于加快核实。', en: 'Evidence speeds up verification.' },
      },
    },
    finding: {
      finding: { words: { zh: '核实的结果是什么？', en: 'What was found?' }, short: { zh: '核实结果', en: 'Finding' }, type: 'text' },
    },
  },
  voiding: { except: ['uphold'], remedy: remedies.decided },
  opens: { by: 'objector', form: 'objection', state: 'MADE', words: { zh: '提出异议', en: 'Objected' } },
  states: {
    MADE: { words: { zh: '核实中', en: 'Under investigation' }, within: 'TALENT-TIMES.answer' },
    UPHELD: { words: { zh: '异议成立，已转入处理', en: 'Upheld and referred' }, end: 'done' },
    UNFOUNDED: { words: { zh: '经核实不成立', en: 'Not upheld' }, end: 'refused' },
    WITHDRAWN: { words: { zh: '已撤回', en: 'Withdrawn' }, end: 'withdrawn' },
  },
  steps: {
    uphold: {
      words: { zh: '认定异议成立', en: 'Uphold' },
      from: 'MADE',
      by: 'publisher',
      to: 'UPHELD',
      form: 'finding',
      moves: 'notice.hold',
    },
    dismiss: { words: { zh: '驳回异议', en: 'Dismiss' }, from: 'MADE', by: 'publisher', to: 'UNFOUNDED', form: 'finding' },
    withdraw: { words: { zh: '撤回', en: 'Withdraw' }, from: 'MADE', by: 'objector', to: 'WITHDRAWN', anytime: true },
  },
  whole: [],
})
