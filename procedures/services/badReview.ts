/** 差评整改: a person not involved in the rated case investigates a bad review, fixes the problem and replies. Source: 国办发〔2019〕51号. */
import { ratingLevels, ratingReasons } from '#contract/public-services/ratings'
import { procedure } from '../engine/procedure.ts'
import { remedies } from '../remedies.ts'

export const badReview = procedure({
  code: 'bad-review',
  version: 1,
  words: { zh: '差评整改', en: 'Negative rating follow-up' },
  about: {
    zh: '由非原经办人员核实、整改并答复。误评或恶意差评可申诉。',
    en: 'Staff not involved in the case investigate, rectify and reply. Mistaken or malicious ratings can be appealed.',
  },
  basis: 'RATE-BAD',
  sealed: true,
  apart: 'handlers',
  watchedBy: 'judge',
  sides: { office: { may: 'take:case', whose: 'office' }, judge: { may: 'take:case', whose: 'judge' }, rater: 'applicant' },
  forms: {
    review: {
      level: {
        words: { zh: '评价', en: 'Rating' },
        type: 'one of',
        options: { BAD: ratingLevels.words.BAD, VERY_BAD: ratingLevels.words.VERY_BAD },
        brought: true,
        listed: true,
      },
      reasons: { words: { zh: '差评原因', en: 'Reasons' }, type: 'some of', options: ratingReasons.words, brought: true },
      said: { words: { zh: '评价内容', en: 'Comments' }, type: 'text', brought: true },
      reach: {
        words: { zh: '回访', en: 'Follow-up call' },
        type: 'one of',
        options: {
          RING: { zh: '评价人同意电话回访', en: 'Agreed to a call' },
          NONE: { zh: '匿名评价：请对照自查，不得查问评价人身份', en: 'Anonymous: investigate without trying to identify the reviewer' },
        },
        brought: true,
      },
      who: { words: { zh: '姓名和电话', en: 'Name and telephone' }, type: 'text', brought: true },
      rated: { words: { zh: '相关办件', en: 'Related case' }, type: 'text', brought: true },
      office: { words: { zh: '整改单位', en: 'Responsible office' }, type: 'entry', brought: true },
      judge: { words: { zh: '督办复核单位', en: 'Supervising office' }, type: 'entry', brought: true },
    },
    found: {
      found: { words: { zh: '回访、核实到什么情况？', en: 'What was found?' }, short: { zh: '核实情况', en: 'Findings' }, type: 'text' },
    },
    answer: {
      answer: {
        words: { zh: '改了什么？评价人可见', en: 'What was rectified? Visible to the reviewer' },
        short: { zh: '答复内容', en: 'Reply' },
        type: 'text',
      },
    },
    appeal: {
      ground: {
        words: { zh: '为什么不该计入？', en: 'Why should it not count?' },
        short: { zh: '申诉类别', en: 'Grounds' },
        type: 'one of',
        options: { MISTAKEN: { zh: '误评', en: 'Mistaken' }, MALICIOUS: { zh: '恶意差评', en: 'Malicious' } },
      },
      facts: { words: { zh: '事实和依据', en: 'Facts and basis' }, type: 'text' },
    },
    upheld: {
      answer: {
        words: { zh: '为什么不计入？评价人可见', en: 'Why is it excluded? Visible to the reviewer' },
        short: { zh: '复核意见', en: 'Ruling' },
        type: 'text',
      },
    },
    dismissed: { ruling: { words: { zh: '复核意见', en: 'Ruling' }, type: 'text' } },
  },
  inner: ['found', 'appeal', 'dismissed'],
  voiding: { remedy: remedies.answered },
  opens: { by: 'rater', form: 'review', state: 'NEW' },
  states: {
    NEW: { words: { zh: '待回访核实', en: 'Awaiting verification' }, within: 'RATE-TIMES.verify' },
    FIXING: { words: { zh: '整改中', en: 'Under rectification' }, within: 'RATE-TIMES.fix' },
    APPEALED: { words: { zh: '单位已申诉，待复核', en: 'Under appeal' }, within: 'RATE-TIMES.decide' },
    // A separate state with a shorter limit, so that an appeal does not restart the full time limit.
    DISMISSED: { words: { zh: '申诉不成立，整改中', en: 'Appeal dismissed, under rectification' }, within: 'RATE-TIMES.answer' },
    ANSWERED: { words: { zh: '已整改答复', en: 'Rectified and answered' }, end: 'done' },
    EXCLUDED: { words: { zh: '经复核不计入满意率', en: 'Excluded on appeal' }, end: 'refused' },
  },
  steps: {
    verify: { words: { zh: '登记回访核实', en: 'Record findings' }, from: 'NEW', by: 'office', to: 'FIXING', form: 'found' },
    answer: { words: { zh: '答复评价人', en: 'Reply' }, from: ['FIXING', 'DISMISSED'], by: 'office', to: 'ANSWERED', form: 'answer' },
    appeal: { words: { zh: '申诉', en: 'Appeal' }, from: 'FIXING', by: 'office', to: 'APPEALED', form: 'appeal', anytime: true },
    uphold: {
      words: { zh: '认定申诉成立', en: 'Uphold appeal' },
      from: 'APPEALED',
      by: 'judge',
      to: 'EXCLUDED',
      form: 'upheld',
      notWhoDid: ['verify', 'appeal'],
    },
    dismiss: {
      words: { zh: '驳回申诉', en: 'Dismiss' },
      from: 'APPEALED',
      by: 'judge',
      to: 'DISMISSED',
      form: 'dismissed',
      notWhoDid: ['verify', 'appeal'],
    },
  },
  whole: [],
})
