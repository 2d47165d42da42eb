/**
 * A reader's question about a disclosure (公开事项提问). The publisher must reply by a deadline. The reply is published with the disclosure
 * unless it names other people.
 */
import { procedure } from '../engine/procedure.ts'

export const openQuestion = procedure({
  code: 'open-question',
  version: 1,
  area: 'governance',
  words: { zh: '对公开事项提问', en: 'Ask about open affairs' },
  invites: { zh: '村里公布的账和事，看不明白就问', en: 'Ask where the accounts and affairs of the village are not clear' },
  about: {
    zh: '看了公开的事项有疑问，直接问。由公开的单位答复，大家都看得到，不写是谁问的；提到别人姓名或家事的，只答复您。',
    en: 'Ask about what was disclosed. Whoever disclosed it answers, for all to read; who asked is not told. Where it names others, you alone are answered.',
  },
  basis: 'VILLAGE-OPEN',
  sides: { asker: 'applicant', answerer: { may: 'take:case', whose: 'about' }, machine: 'machine' },
  forms: {
    question: {
      about: {
        words: { zh: '对哪一项有疑问？', en: 'About what?' },
        short: { zh: '公开事项', en: 'About' },
        type: 'entry',
        among: { shown: 'disclosure' },
        listed: true,
        why: { zh: '问题会直接交给公开它的单位。', en: 'It goes straight to whoever disclosed it.' },
      },
      question: {
        words: { zh: '想问什么？', en: 'What do you ask?' },
        short: { zh: '问题', en: 'Question' },
        type: 'text',
        listed: true,
        why: { zh: '答复会和问题一起公开，请不要写别人的姓名和家事。', en: 'The answer is shown together with it: name nobody else.' },
      },
    },
    answer: {
      answer: { words: { zh: '怎么答复？', en: 'What is the answer?' }, short: { zh: '答复', en: 'Answer' }, type: 'text', listed: true },
      others: {
        words: {
          zh: '问题或答复里，有没有别人的姓名、家里的事，或者只在党内公开的内容？',
          en: 'Does the question or the answer name others, tell of their family, or say what is for members only?',
        },
        short: { zh: '提到别人', en: 'Names others' },
        type: 'yes/no',
      },
    },
    reason: {
      reason: { words: { zh: '为什么不再公开？', en: 'Why is it shown no longer?' }, short: { zh: '原因', en: 'Reason' }, type: 'text' },
    },
  },
  tells: ['about', 'question', 'answer'],
  opens: { by: 'asker', form: 'question', state: 'ASKED' },
  states: {
    ASKED: { words: { zh: '待答复', en: 'To be answered' }, within: 'OPEN-TIMES.answer' },
    ANSWERED: {
      words: {
        zh: '已答复；公布不及时、不真实的，可以向乡镇政府或街道办反映',
        en: 'Answered; what is late or untrue can be reported to the township or subdistrict',
      },
      shown: 'everybody',
      within: 'OPEN-TIMES.longest',
      otherwise: 'rest',
    },
    ALONE: {
      words: {
        zh: '已答复提问的人，不公开；公布不及时、不真实的，可以向乡镇政府或街道办反映',
        en: 'Whoever asked was answered; it is not shown. What is late or untrue can be reported to the township or subdistrict',
      },
      end: 'done',
    },
    WITHDRAWN: { words: { zh: '已撤回', en: 'Withdrawn' }, end: 'withdrawn' },
  },
  steps: {
    answer: {
      words: { zh: '答复', en: 'Answer' },
      from: 'ASKED',
      by: 'answerer',
      to: [{ when: 'answers.others', to: 'ALONE' }, { to: 'ANSWERED' }],
      form: 'answer',
    },
    takeDown: {
      words: { zh: '不再公开', en: 'Show it no longer' },
      from: 'ANSWERED',
      by: 'answerer',
      to: 'ALONE',
      form: 'reason',
      anytime: true,
    },
    rest: { words: { zh: '公开期满', en: 'Its time is over' }, from: 'ANSWERED', by: 'machine', to: 'ALONE' },
    withdraw: { words: { zh: '撤回', en: 'Withdraw' }, from: 'ASKED', by: 'asker', to: 'WITHDRAWN', anytime: true },
  },
  whole: [],
})
