/** News article (资讯). Three people other than the author review it. It is then published in the phone app until its end date. */
import { procedure } from '../engine/procedure.ts'
import * as reviewed from './threeReviews.ts'

const publishedStateSettings = {
  until: 'until',
  within: 'PUBLISH-REVIEW.shown',
  otherwise: 'end',
  paper: { zh: '公开栏张贴件', en: 'Notice board copy' },
} as const

export const article = procedure({
  code: 'article',
  version: 1,
  area: 'education',
  words: { zh: '资讯', en: 'News' },
  about: {
    zh: '新闻、通知、政策解读经三审三校后发布，可随时撤下。',
    en: 'News, notices and policy guides are published after three reviews and can be recalled at any time.',
  },
  basis: 'PUBLISH-REVIEW',
  sides: reviewed.sides,
  forms: {
    article: {
      title: { words: { zh: '标题是什么？', en: 'What is its title?' }, short: { zh: '标题', en: 'Title' }, type: 'text', listed: true },
      column: {
        words: { zh: '放在哪个栏目？', en: 'Which channel?' },
        short: { zh: '栏目', en: 'Channel' },
        type: 'one of',
        listed: true,
        options: {
          NEWS: { zh: '要闻', en: 'News' },
          NOTICE: { zh: '通知公告', en: 'Notices' },
          VILLAGES: { zh: '基层动态', en: 'Local news' },
          POLICY: { zh: '政策解读', en: 'Policy guides' },
          PEOPLE: { zh: '身边榜样', en: 'Role models' },
          DAILY: { zh: '便民提示', en: 'Service tips' },
        },
      },
      agreed: {
        words: {
          zh: '本人单独同意公开姓名、照片和事迹吗？',
          en: 'Has the person consented to publication of their name, photos and story?',
        },
        short: { zh: '本人单独同意公开', en: 'Consent to publish' },
        type: 'one of',
        options: { YES: { zh: '同意', en: 'Yes' }, NO: { zh: '未同意', en: 'No' } },
        when: 'answers.column == "PEOPLE"',
        must: { hold: 'answers.agreed == "YES"', says: { zh: '未经本人同意，不得发布。', en: 'Consent is required to publish.' } },
      },
      text: { words: { zh: '正文写什么？', en: 'What does it say?' }, short: { zh: '正文', en: 'Text' }, type: 'text', long: true },
      files: {
        words: { zh: '有照片或附件吗？', en: 'Any photos or attachments?' },
        short: { zh: '附件', en: 'Attachments' },
        type: 'files',
        optional: true,
      },
      source: {
        words: { zh: '转载的，原文在哪里、谁写的？', en: 'If reprinted, what is the source and author?' },
        short: { zh: '转载来源', en: 'Source' },
        type: 'text',
        optional: true,
      },
      corrects: {
        words: {
          zh: '更正以前发错的？写明哪里错了、应该是什么',
          en: 'Does it correct an earlier one? Say what was wrong, and what is right',
        },
        short: { zh: '更正说明', en: 'Correction note' },
        type: 'text',
        optional: true,
        listed: true,
      },
      reach: reviewed.reach,
      until: {
        words: { zh: '只在一段时间有用的，发到哪天？', en: 'When does it expire?' },
        short: { zh: '有效期至', en: 'Valid until' },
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
    SHOWN_BELOW: { words: { zh: '已发布（党员可见）', en: 'Published to members' }, shown: 'below', ...publishedStateSettings },
  },
  steps: {
    ...reviewed.steps(
      ['open', 'correct'],
      [
        { when: `${reviewed.hasPassed} && ${reviewed.isForAll}`, to: 'SHOWN' },
        { when: reviewed.hasPassed, to: 'SHOWN_BELOW' },
      ],
    ),
    correct: {
      words: { zh: '修改后重新提交', en: 'Edit and resubmit' },
      from: 'RETURNED',
      by: 'staff',
      to: 'FIRST',
      form: 'article',
      most: 9,
    },
    withdraw: {
      words: { zh: '撤回', en: 'Withdraw' },
      from: ['FIRST', 'SECOND', 'FINAL', 'RETURNED'],
      by: 'staff',
      to: 'DROPPED',
      form: 'why',
      anytime: true,
    },
  },
  whole: [],
})
