/**
 * Editorial review (三审三校). Three different people, none of them the author, review and proofread each publication. Passing and
 * returning are the same step, so a reviewer stays limited to the same stage when corrected work comes back. If an organisation has too few
 * people, its superior reviews. The rule CONTENT-REVIEWS may waive the second review, and then the first.
 */
import type { LocalizedText } from '#rules'

export const sides = {
  staff: { may: 'edit:content' },
  reviewer: { may: 'review:content' },
  head: { may: 'approve:content' },
  machine: 'machine',
} as const

/** The audience field. */
export const reach = {
  words: { zh: '给谁看？', en: 'Who is it for?' },
  short: { zh: '发布范围', en: 'Audience' },
  type: 'one of',
  options: {
    EVERYBODY: { zh: '所有人', en: 'Everyone' },
    BELOW: { zh: '本级及下级党组织党员', en: 'Members at this level and below' },
  },
} as const
export const isForAll = 'answers.reach == "EVERYBODY"'

export const forms = {
  review: {
    verdict: {
      words: { zh: '这一审通过吗？', en: 'Does it pass?' },
      short: { zh: '审校意见', en: 'Review result' },
      type: 'one of',
      options: {
        PASS: {
          zh: '通过（导向、事实、保密、隐私、文字均无问题）',
          en: 'Approve (stance, facts, confidentiality, privacy and wording checked)',
        },
        BACK: { zh: '退回修改', en: 'Return for revision' },
      },
    },
    fault: {
      words: { zh: '哪里要改？', en: 'What must be changed?' },
      short: { zh: '修改意见', en: 'Changes required' },
      type: 'text',
      when: 'answers.verdict == "BACK"',
    },
  },
  recall: {
    reason: { words: { zh: '为什么撤下？', en: 'Why is it recalled?' }, short: { zh: '撤下原因', en: 'Reason' }, type: 'text' },
    again: {
      words: { zh: '改好以后还发吗？', en: 'Is it to be corrected and published again?' },
      short: { zh: '修改后重新发布', en: 'Republish after revision' },
      type: 'yes/no',
    },
  },
  why: { reason: { words: { zh: '为什么？', en: 'Why?' }, short: { zh: '原因', en: 'Reason' }, type: 'text' } },
} as const
/** Internal forms between reviewers and authors, which are not published. */
export const inner = ['review', 'recall', 'why'] as const

const within = 'PUBLISH-REVIEW.check'

/** The parameters of the rule CONTENT-REVIEWS. */
type ContentKind = 'article' | 'film' | 'hall' | 'pack'

/** Builds the review and end states for one kind of content. */
export const statesOf = (kind: ContentKind) =>
  ({
    FIRST: {
      words: { zh: '待初审', en: 'First review' },
      within,
      waiver: { step: 'waiveFirst', rule: `CONTENT-REVIEWS.${kind}Reviews`, below: 2 },
    },
    SECOND: {
      words: { zh: '待复审', en: 'Second review' },
      within,
      waiver: { step: 'waiveSecond', rule: `CONTENT-REVIEWS.${kind}Reviews`, below: 3 },
    },
    FINAL: { words: { zh: '待终审', en: 'Final review' }, within },
    RETURNED: { words: { zh: '待修改', en: 'Awaiting revision' }, within: 'PUBLISH-REVIEW.correct', otherwise: 'lapse' },
    DROPPED: { words: { zh: '已取消发布', en: 'Cancelled' }, end: 'withdrawn' },
    ENDED: { words: { zh: '已到期下线', en: 'Expired' }, end: 'done' },
    RECALLED: { words: { zh: '已撤下', en: 'Recalled' }, end: 'withdrawn' },
  }) as const

export const hasPassed = 'answers.verdict == "PASS"'

const reviewStep = <const From extends string, const Not extends string, const To extends readonly { when: string; to: string }[]>(
  words: LocalizedText,
  from: From,
  notWhoDid: readonly Not[],
  to: To,
) => ({ words, from, form: 'review', notWhoDid, to: [...to, { to: 'RETURNED' }] }) as const

/**
 * Builds the review, recall and expiry steps.
 * @param authors the steps that make a person an author
 * @param passed the target states after the final review
 */
export const steps = <const Author extends string, const To extends readonly { when: string; to: string }[]>(
  authors: readonly Author[],
  passed: To,
) =>
  ({
    first: {
      ...reviewStep(
        { zh: '初审初校', en: 'First review and proofreading' },
        'FIRST',
        [...authors, 'second', 'final'],
        [{ when: hasPassed, to: 'SECOND' }],
      ),
      by: 'reviewer',
    },
    second: {
      ...reviewStep(
        { zh: '复审复校', en: 'Second review and proofreading' },
        'SECOND',
        [...authors, 'first', 'final'],
        [{ when: hasPassed, to: 'FINAL' }],
      ),
      by: 'reviewer',
    },
    final: {
      ...reviewStep({ zh: '终审终校', en: 'Final review and proofreading' }, 'FINAL', [...authors, 'first', 'second'], passed),
      by: 'head',
    },
    waiveFirst: {
      words: { zh: '按本地规定免初审', en: 'First review waived by local rule' },
      from: 'FIRST',
      by: 'machine',
      to: 'SECOND',
      anytime: true,
    },
    waiveSecond: {
      words: { zh: '按本地规定免复审', en: 'Second review waived by local rule' },
      from: 'SECOND',
      by: 'machine',
      to: 'FINAL',
      anytime: true,
    },
    lapse: { words: { zh: '逾期未修改', en: 'Not corrected in time' }, from: 'RETURNED', by: 'machine', to: 'DROPPED' },
    recall: {
      words: { zh: '撤下', en: 'Recall' },
      from: ['SHOWN', 'SHOWN_BELOW'],
      by: 'staff',
      to: [{ when: 'answers.again', to: 'RETURNED' }, { to: 'RECALLED' }],
      form: 'recall',
      anytime: true,
    },
    end: { words: { zh: '到期下线', en: 'Expired' }, from: ['SHOWN', 'SHOWN_BELOW'], by: 'machine', to: 'ENDED' },
  }) as const
