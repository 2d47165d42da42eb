/** 差评整改: a person not involved in the rated case investigates a bad review, fixes the problem and replies. Source: 国办发〔2019〕51号. */
import { ratingLevels, ratingReasons } from '#contract/public-services/ratings'
import { procedure } from '../engine/procedure.ts'

export const badReview = procedure({
  code: 'bad-review',
  version: 1,
  words: { zh: '差评整改', en: 'Bad review' },
  about: {
    zh: '没有经办原来那件事的人核实、整改，再答复评价人。误评和恶意差评可以申诉。',
    en: 'Somebody who had no hand in the case looks into it, puts it right and answers. The office may appeal against one that is mistaken or malicious.',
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
      reasons: { words: { zh: '哪里不好', en: 'What was not good' }, type: 'some of', options: ratingReasons.words, brought: true },
      said: { words: { zh: '评价人的话', en: 'Their words' }, type: 'text', brought: true },
      reach: {
        words: { zh: '回访', en: 'Ringing back' },
        type: 'one of',
        options: {
          RING: { zh: '评价人同意电话回访', en: 'They agree to be rung' },
          NONE: { zh: '评价人不留名：不要打听是谁，按所说的自查', en: 'They stay unknown: do not ask who it was, look into what they say' },
        },
        brought: true,
      },
      who: { words: { zh: '姓名和电话', en: 'Name and telephone' }, type: 'text', brought: true },
      rated: { words: { zh: '评价的办件', en: 'The rated case' }, type: 'text', brought: true },
      office: { words: { zh: '整改单位', en: 'To be put right by' }, type: 'entry', brought: true },
      judge: { words: { zh: '督办和复核', en: 'Hears of delay and appeals' }, type: 'entry', brought: true },
    },
    found: {
      found: { words: { zh: '回访、核实到什么情况？', en: 'What was found?' }, short: { zh: '核实情况', en: 'Found' }, type: 'text' },
    },
    answer: {
      answer: {
        words: { zh: '改了什么？评价人会看到', en: 'What was put right? Whoever rated reads it' },
        short: { zh: '答复', en: 'Answer' },
        type: 'text',
      },
    },
    appeal: {
      ground: {
        words: { zh: '为什么不该计入？', en: 'Why should it not count?' },
        short: { zh: '申诉类别', en: 'Ground' },
        type: 'one of',
        options: { MISTAKEN: { zh: '误评', en: 'Mistaken' }, MALICIOUS: { zh: '恶意差评', en: 'Malicious' } },
      },
      facts: { words: { zh: '事实和依据', en: 'Facts and the law' }, type: 'text' },
    },
    upheld: {
      answer: {
        words: { zh: '为什么不计入？评价人会看到', en: 'Why does it not count? Whoever rated reads it' },
        short: { zh: '复核意见', en: 'Ruling' },
        type: 'text',
      },
    },
    dismissed: { ruling: { words: { zh: '复核意见', en: 'Ruling' }, type: 'text' } },
  },
  inner: ['found', 'appeal', 'dismissed'],
  opens: { by: 'rater', form: 'review', state: 'NEW' },
  states: {
    NEW: { words: { zh: '待回访核实', en: 'To be looked into' }, within: 'RATE-TIMES.verify' },
    FIXING: { words: { zh: '整改中', en: 'Being put right' }, within: 'RATE-TIMES.fix' },
    APPEALED: { words: { zh: '单位已申诉，待复核', en: 'The office has appealed' }, within: 'RATE-TIMES.decide' },
    // A separate state with a shorter limit, so that an appeal does not restart the full time limit.
    DISMISSED: { words: { zh: '申诉不成立，整改中', en: 'Appeal dismissed, being put right' }, within: 'RATE-TIMES.answer' },
    ANSWERED: { words: { zh: '已整改答复', en: 'Put right and answered' }, end: 'done' },
    EXCLUDED: { words: { zh: '经复核不计入满意率', en: 'Left out of the numbers on appeal' }, end: 'refused' },
  },
  steps: {
    verify: { words: { zh: '登记回访核实', en: 'Note what was found' }, from: 'NEW', by: 'office', to: 'FIXING', form: 'found' },
    answer: { words: { zh: '答复评价人', en: 'Answer' }, from: ['FIXING', 'DISMISSED'], by: 'office', to: 'ANSWERED', form: 'answer' },
    appeal: { words: { zh: '申诉', en: 'Appeal' }, from: 'FIXING', by: 'office', to: 'APPEALED', form: 'appeal', anytime: true },
    uphold: {
      words: { zh: '申诉成立，不计入', en: 'Uphold: it does not count' },
      from: 'APPEALED',
      by: 'judge',
      to: 'EXCLUDED',
      form: 'upheld',
      notWhoDid: ['verify', 'appeal'],
    },
    dismiss: {
      words: { zh: '申诉不成立', en: 'Dismiss' },
      from: 'APPEALED',
      by: 'judge',
      to: 'DISMISSED',
      form: 'dismissed',
      notWhoDid: ['verify', 'appeal'],
    },
  },
  whole: [],
})
