/** Reviews of a new or changed course or exhibition hall. The owning module opens the case, holds the content and publishes it. */
import type { LocalizedText } from '#rules'
import { type Procedure, procedure } from '../engine/procedure.ts'
import { remedies } from '../remedies.ts'
import * as reviewed from './threeReviews.ts'

const { first, second, final, waiveFirst, waiveSecond, lapse } = reviewed.steps(
  ['open', 'correct'],
  [{ when: reviewed.hasPassed, to: 'APPROVED' }],
)
const underReview = ['FIRST', 'SECOND', 'FINAL'] as const

interface ReviewedContent extends Pick<Procedure, 'code' | 'words' | 'about'> {
  /** The name of the opening form. Its field `<form>Id` holds the id of the content. */
  form: 'pack' | 'hall'
  /** The label of the step that ends the review of withdrawn content. */
  withdrawn: LocalizedText
}

const waiveFinal = {
  words: { zh: '按本地规定直接发布', en: 'Published without review by local rule' },
  from: 'FINAL',
  by: 'machine',
  to: 'APPROVED',
  anytime: true,
} as const

function defineReview({ form, withdrawn, ...names }: ReviewedContent): Procedure {
  const { FIRST, SECOND, FINAL, RETURNED, DROPPED } = reviewed.statesOf(form)
  // Only members read study packs. Content for the public always has a final review.
  const mayHaveNoReview = form === 'pack'
  return procedure<Procedure>({
    ...names,
    version: 1,
    area: 'education',
    basis: 'PUBLISH-REVIEW',
    sides: reviewed.sides,
    readers: 'handle:content',
    forms: {
      [form]: {
        title: { words: { zh: '标题', en: 'Title' }, type: 'text', listed: true, brought: true },
        [`${form}Id`]: { words: names.words, type: 'own', brought: true },
      },
      review: reviewed.forms.review,
      why: reviewed.forms.why,
    },
    inner: ['review', 'why'],
    voiding: { remedy: remedies.published },
    opens: { by: 'staff', form, state: 'FIRST' },
    states: {
      FIRST,
      SECOND,
      FINAL: mayHaveNoReview ? { ...FINAL, waiver: { step: 'waiveFinal', rule: 'CONTENT-REVIEWS.packReviews', below: 1 } } : FINAL,
      RETURNED,
      DROPPED,
      APPROVED: { words: { zh: '已发布', en: 'Published' }, end: 'done' },
    },
    steps: {
      first,
      second,
      final,
      waiveFirst,
      waiveSecond,
      ...(mayHaveNoReview && { waiveFinal }),
      lapse,
      correct: {
        words: { zh: '重新提交审核', en: 'Resubmit for review' },
        from: 'RETURNED',
        by: 'staff',
        to: 'FIRST',
        form,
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
        words: withdrawn,
        from: [...underReview, 'RETURNED'],
        by: 'machine',
        to: 'DROPPED',
        anytime: true,
      },
    },
    whole: [],
  })
}

export const studyPack = defineReview({
  code: 'study-pack',
  words: { zh: '学习资料', en: 'Study material' },
  about: {
    zh: '新增或修改的学习资料按本地规定审校后发布。请在“学习资源”中编写并提交。',
    en: 'New or changed study material is published after the locally required reviews. Write and submit it under Study materials.',
  },
  form: 'pack',
  withdrawn: { zh: '学习资料已撤回', en: 'Study material withdrawn' },
})

export const exhibitionHall = defineReview({
  code: 'exhibition-hall',
  words: { zh: '网上展厅', en: 'Online hall' },
  about: {
    zh: '新建或修改的网上展厅按本地规定审校后开放。请在“网上展厅”中布展并提交。',
    en: 'A new or changed hall opens after the locally required reviews. Build and submit it under Online halls.',
  },
  form: 'hall',
  withdrawn: { zh: '展厅已关闭', en: 'Hall closed' },
})
