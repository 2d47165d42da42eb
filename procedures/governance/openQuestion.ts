/**
 * A reader's question about a disclosure (公开事项提问). The publisher must reply by a deadline. The reply is published with the disclosure
 * unless it names other people.
 */
import { procedure } from '../engine/procedure.ts'

export const openQuestion = procedure({
  code: 'open-question',
  version: 1,
  area: 'governance',
  words: { zh: '公开事项咨询', en: 'Disclosure enquiry' },
  invites: { zh: '对公开内容有疑问，可在线提问', en: 'Ask about published affairs and accounts' },
  about: {
    zh: '由公布单位答复，问答匿名公开；涉及他人隐私的，仅答复本人。',
    en: 'The publisher replies publicly without naming you. Questions involving others are answered privately.',
  },
  basis: 'VILLAGE-OPEN',
  sides: { asker: 'applicant', answerer: { may: 'take:case', whose: 'about' }, machine: 'machine' },
  forms: {
    question: {
      about: {
        words: { zh: '对哪一项有疑问？', en: 'Which disclosure?' },
        short: { zh: '公开事项', en: 'Disclosure' },
        type: 'entry',
        among: { shown: 'disclosure' },
        listed: true,
        why: { zh: '问题将提交至公布单位。', en: 'Sent to the publisher.' },
      },
      question: {
        words: { zh: '想问什么？', en: 'What is your question?' },
        short: { zh: '问题描述', en: 'Question' },
        type: 'text',
        listed: true,
        why: {
          zh: '问题将随答复公开，请勿填写他人姓名及隐私。',
          en: 'Published with the reply. Do not include other people’s personal details.',
        },
      },
    },
    answer: {
      answer: {
        words: { zh: '怎么答复？', en: 'What is the answer?' },
        short: { zh: '答复内容', en: 'Reply' },
        type: 'text',
        listed: true,
      },
      others: {
        words: {
          zh: '问题或答复里，有没有别人的姓名、家里的事，或者只在党内公开的内容？',
          en: 'Does the question or reply contain personal or members-only information?',
        },
        short: { zh: '含他人信息或党内事项', en: 'Contains personal or members-only information' },
        type: 'yes/no',
      },
    },
    reason: {
      reason: { words: { zh: '为什么不再公开？', en: 'Why is it being unpublished?' }, short: { zh: '原因', en: 'Reason' }, type: 'text' },
    },
  },
  tells: ['about', 'question', 'answer'],
  voiding: 'all',
  opens: { by: 'asker', form: 'question', state: 'ASKED' },
  states: {
    ASKED: { words: { zh: '待答复', en: 'Awaiting reply' }, within: 'OPEN-TIMES.answer' },
    ANSWERED: {
      words: {
        zh: '已答复（公布不及时、不真实的，可向乡镇政府或街道办反映）',
        en: 'Answered (report late or false disclosure to the township or subdistrict)',
      },
      shown: 'everybody',
      within: 'OPEN-TIMES.longest',
      otherwise: 'rest',
    },
    ALONE: {
      words: {
        zh: '已单独答复（公布不及时、不真实的，可向乡镇政府或街道办反映）',
        en: 'Answered privately (report late or false disclosure to the township or subdistrict)',
      },
      end: 'done',
    },
    WITHDRAWN: { words: { zh: '已撤回', en: 'Withdrawn' }, end: 'withdrawn' },
  },
  steps: {
    answer: {
      words: { zh: '答复', en: 'Reply' },
      from: 'ASKED',
      by: 'answerer',
      to: [{ when: 'answers.others', to: 'ALONE' }, { to: 'ANSWERED' }],
      form: 'answer',
    },
    takeDown: {
      words: { zh: '取消公开', en: 'Unpublish' },
      from: 'ANSWERED',
      by: 'answerer',
      to: 'ALONE',
      form: 'reason',
      anytime: true,
    },
    rest: { words: { zh: '公开期满', en: 'Publication ended' }, from: 'ANSWERED', by: 'machine', to: 'ALONE' },
    withdraw: { words: { zh: '撤回', en: 'Withdraw' }, from: 'ASKED', by: 'asker', to: 'WITHDRAWN', anytime: true },
  },
  whole: [],
})
