/** News article (资讯). Three people other than the author review it. It is then published in the phone app until its end date. */
import { procedure } from '../engine/procedure.ts'
import * as reviewed from './threeReviews.ts'

const publishedStateSettings = {
  until: 'until',
  within: 'PUBLISH-REVIEW.shown',
  otherwise: 'end',
  paper: { zh: '公开栏张贴件', en: 'For the notice board' },
} as const

export const article = procedure({
  code: 'article',
  version: 1,
  area: 'education',
  words: { zh: '资讯', en: 'News' },
  about: {
    zh: '写一篇消息、通知或者政策解读，三个人审校过，就发到手机上。发错了随时撤下。',
    en: 'Write a report, a notice or what a policy means. Once three people have read it, it is on the phones; a mistake can be recalled at any time.',
  },
  basis: 'PUBLISH-REVIEW',
  sides: reviewed.sides,
  forms: {
    article: {
      title: { words: { zh: '标题是什么？', en: 'What is its title?' }, short: { zh: '标题', en: 'Title' }, type: 'text', listed: true },
      column: {
        words: { zh: '放在哪个栏目？', en: 'In which column?' },
        short: { zh: '栏目', en: 'Column' },
        type: 'one of',
        listed: true,
        options: {
          NEWS: { zh: '要闻', en: 'News' },
          NOTICE: { zh: '通知公告', en: 'Notices' },
          VILLAGES: { zh: '基层动态', en: 'From the villages' },
          POLICY: { zh: '政策解读', en: 'What a policy means' },
          PEOPLE: { zh: '身边榜样', en: 'People to learn from' },
          DAILY: { zh: '便民提示', en: 'Good to know' },
        },
      },
      agreed: {
        words: {
          zh: '本人单独同意公开姓名、照片和事迹吗？',
          en: 'Has the person agreed that name, photos and story are published?',
        },
        short: { zh: '本人同意公开', en: 'Agreed to by the person' },
        type: 'one of',
        options: { YES: { zh: '同意', en: 'Yes' }, NO: { zh: '没有', en: 'No' } },
        when: 'answers.column == "PEOPLE"',
        must: { hold: 'answers.agreed == "YES"', says: { zh: '本人没有同意，不能发。', en: 'Without that it is not published.' } },
      },
      text: { words: { zh: '正文写什么？', en: 'What does it say?' }, short: { zh: '正文', en: 'Text' }, type: 'text', long: true },
      files: {
        words: { zh: '有照片或附件吗？', en: 'Are there photos or papers?' },
        short: { zh: '附件', en: 'Attached' },
        type: 'files',
        optional: true,
      },
      source: {
        words: { zh: '转载的，原文在哪里、谁写的？', en: 'If it is taken from elsewhere: from where, and who wrote it?' },
        short: { zh: '转载自', en: 'Taken from' },
        type: 'text',
        optional: true,
      },
      corrects: {
        words: {
          zh: '更正以前发错的？写明哪里错了、应该是什么',
          en: 'Does it correct an earlier one? Say what was wrong, and what is right',
        },
        short: { zh: '更正', en: 'Corrects' },
        type: 'text',
        optional: true,
        listed: true,
      },
      reach: reviewed.reach,
      until: {
        words: { zh: '只在一段时间有用的，发到哪天？', en: 'If it is of use only for a while: until when?' },
        short: { zh: '发到', en: 'Until' },
        type: 'day',
        lies: 'ahead',
        optional: true,
      },
    },
    ...reviewed.forms,
  },
  inner: reviewed.inner,
  opens: { by: 'staff', form: 'article', state: 'FIRST' },
  states: {
    ...reviewed.states,
    SHOWN: { words: { zh: '已发布', en: 'Published' }, shown: 'everybody', ...publishedStateSettings },
    SHOWN_BELOW: { words: { zh: '已发给党员', en: 'Published to members' }, shown: 'below', ...publishedStateSettings },
  },
  steps: {
    ...reviewed.steps(
      ['open', 'correct'],
      [
        { when: `${reviewed.hasPassed} && ${reviewed.isForAll}`, to: 'SHOWN' },
        { when: reviewed.hasPassed, to: 'SHOWN_BELOW' },
      ],
    ),
    correct: { words: { zh: '改好再交', en: 'Correct it' }, from: 'RETURNED', by: 'staff', to: 'FIRST', form: 'article', most: 9 },
    withdraw: {
      words: { zh: '不发了', en: 'Do not publish it' },
      from: ['FIRST', 'SECOND', 'FINAL', 'RETURNED'],
      by: 'staff',
      to: 'DROPPED',
      form: 'why',
      anytime: true,
    },
  },
  whole: [],
})
