/** Review of a new or changed study pack (学习资料). The `study` module opens the case, holds the content and publishes it. */
import { procedure } from '../engine/procedure.ts'
import * as reviewed from './threeReviews.ts'

const { FIRST, SECOND, FINAL, RETURNED, DROPPED } = reviewed.states
const { first, second, final, lapse } = reviewed.steps(['open', 'correct'], [{ when: reviewed.hasPassed, to: 'APPROVED' }])
const underReview = ['FIRST', 'SECOND', 'FINAL'] as const

export const studyPack = procedure({
  code: 'study-pack',
  version: 1,
  area: 'education',
  words: { zh: '学习资料', en: 'Study material' },
  about: {
    zh: '新增或修改的学习资料经三审三校后发布。请在“学习资源”中编写并提交。',
    en: 'New or changed study material is published after three reviews. Write and submit it under Study materials.',
  },
  basis: 'PUBLISH-REVIEW',
  sides: reviewed.sides,
  forms: {
    pack: {
      title: { words: { zh: '标题', en: 'Title' }, type: 'text', listed: true, brought: true },
      packId: { words: { zh: '学习资料', en: 'Study material' }, type: 'own', brought: true },
    },
    review: reviewed.forms.review,
    why: reviewed.forms.why,
  },
  inner: ['review', 'why'],
  opens: { by: 'staff', form: 'pack', state: 'FIRST' },
  states: { FIRST, SECOND, FINAL, RETURNED, DROPPED, APPROVED: { words: { zh: '已发布', en: 'Published' }, end: 'done' } },
  steps: {
    first,
    second,
    final,
    lapse,
    correct: {
      words: { zh: '重新提交审核', en: 'Resubmit for review' },
      from: 'RETURNED',
      by: 'staff',
      to: 'FIRST',
      form: 'pack',
      most: 30,
    },
    withdraw: {
      words: { zh: '撤回审核', en: 'Withdraw from review' },
      from: [...underReview, 'RETURNED'],
      by: 'staff',
      to: 'DROPPED',
      form: 'why',
      anytime: true,
    },
    // An edit during the review takes this step and then `correct`, so the reviews start again and the editor counts as an author.
    restart: { words: { zh: '内容已修改', en: 'Content changed' }, from: underReview, by: 'machine', to: 'RETURNED', anytime: true },
    cancel: {
      words: { zh: '学习资料已撤回', en: 'Study material withdrawn' },
      from: [...underReview, 'RETURNED'],
      by: 'machine',
      to: 'DROPPED',
      anytime: true,
    },
  },
  whole: [],
})
