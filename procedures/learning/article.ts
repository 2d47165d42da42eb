/**
 * News article (资讯). Up to three people other than the author review it. It is then published in the phone app until its end date. The
 * `brought` fields come from the editor (server/modules/media/news); an article from the plain form has none of them.
 */
import { builtInChannels } from '#contract/media/news'
import { procedure } from '../engine/procedure.ts'
import { remedies } from '../remedies.ts'
import * as reviewed from './threeReviews.ts'

const publishedStateSettings = {
  until: 'until',
  within: 'PUBLISH-REVIEW.shown',
  otherwise: 'end',
  paper: { zh: '公开栏张贴件', en: 'Notice board copy' },
} as const

const brought = { brought: true, optional: true } as const
const publishedStates = ['SHOWN', 'SHOWN_BELOW', 'SHOWN_SUBTREE'] as const
const isForSubtree = 'answers.audience != ""'

const reviewSteps = reviewed.steps(
  ['open', 'correct'],
  [
    { when: `${reviewed.hasPassed} && answers.isScheduled`, to: 'SCHEDULED' },
    { when: `${reviewed.hasPassed} && ${isForSubtree}`, to: 'SHOWN_SUBTREE' },
    { when: `${reviewed.hasPassed} && ${reviewed.isForAll}`, to: 'SHOWN' },
    { when: reviewed.hasPassed, to: 'SHOWN_BELOW' },
  ],
)

export const article = procedure({
  code: 'article',
  version: 1,
  area: 'education',
  words: { zh: '资讯', en: 'News' },
  about: {
    zh: '新闻、通知、政策解读经审校后发布，可随时撤下。',
    en: 'News, notices and policy guides are published after review and can be recalled at any time.',
  },
  basis: 'PUBLISH-REVIEW',
  sides: reviewed.sides,
  readers: 'handle:content',
  forms: {
    article: {
      title: { words: { zh: '标题是什么？', en: 'What is its title?' }, short: { zh: '标题', en: 'Title' }, type: 'text', listed: true },
      column: {
        words: { zh: '放在哪个栏目？', en: 'Which channel?' },
        short: { zh: '栏目', en: 'Channel' },
        type: 'one of',
        listed: true,
        options: builtInChannels.words,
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
          zh: '更正以前发错的？请写明原文错误和正确内容',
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
      revision: { words: { zh: '送审版本', en: 'Revision' }, type: 'number', ...brought },
      // In a form with an `own` field, the generic pages show a reviewer only those `brought` texts that are `long`.
      channel: { words: { zh: '本级栏目', en: 'Own channel' }, type: 'text', long: true, ...brought },
      audience: { words: { zh: '仅限以下党组织', en: 'Only for this organisation' }, type: 'text', long: true, ...brought },
      publishAt: { words: { zh: '定时发布', en: 'Scheduled for' }, type: 'text', long: true, ...brought },
      // Listed as members, so that the engine bars them from the reviews.
      authors: { words: { zh: '撰稿人', en: 'Authors' }, type: 'own', ...brought },
    },
    ...reviewed.forms,
    review: {
      ...reviewed.forms.review,
      isScheduled: { words: { zh: '未到发布时间', en: 'Not yet due' }, type: 'yes/no', ...brought },
    },
  },
  inner: reviewed.inner,
  tells: ['title', 'column', 'agreed', 'text', 'files', 'source', 'corrects', 'reach', 'until'],
  voiding: { remedy: remedies.published },
  opens: { by: 'staff', form: 'article', state: 'FIRST' },
  states: {
    ...reviewed.statesOf('article'),
    SHOWN: { words: { zh: '已发布', en: 'Published' }, shown: 'everybody', ...publishedStateSettings },
    SHOWN_BELOW: { words: { zh: '已发布（党员可见）', en: 'Published to members' }, shown: 'below', ...publishedStateSettings },
    // These two have no `shown`, which knows neither a time nor a subtree. The news module publishes `SHOWN_SUBTREE` itself.
    SHOWN_SUBTREE: { words: { zh: '已发布（指定党组织可见）', en: 'Published to one organisation' }, ...publishedStateSettings },
    SCHEDULED: { words: { zh: '待定时发布', en: 'Scheduled' }, untimed: true },
  },
  steps: {
    ...reviewSteps,
    recall: { ...reviewSteps.recall, from: [...publishedStates, 'SCHEDULED'] },
    end: { ...reviewSteps.end, from: publishedStates },
    release: {
      words: { zh: '定时发布', en: 'Published as scheduled' },
      from: 'SCHEDULED',
      by: 'machine',
      to: [{ when: isForSubtree, to: 'SHOWN_SUBTREE' }, { when: reviewed.isForAll, to: 'SHOWN' }, { to: 'SHOWN_BELOW' }],
      anytime: true,
    },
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
