/**
 * Film production and release (制播), from topic approval to release to stations and branches. A film is unpublished automatically when its
 * licence ends.
 */
import { languages } from '../engine/languages.ts'
import { type Form, procedure } from '../engine/procedure.ts'
import { remedies } from '../remedies.ts'
import * as reviewed from './threeReviews.ts'

const publishedStateSettings = {
  until: 'ends',
  otherwise: 'end',
  paper: { zh: '播出单', en: 'Release slip' },
  reads: [
    '{kind}《{title}》已通过审校，授权核对无误，准予播出。',
    '片长{minutes}分钟，语言：{languages}。片源：{where}。',
    '播出范围：{reach}。',
    '初审：{@first}；',
    '复审：{@second}；',
    '终审：{@final}；核对授权：{@release}。',
    '版权：{owner}。授权书编号：{licence}。授权有效期至{ends}，到期自动下线。',
  ],
} as const
const reviewStates = reviewed.statesOf('film')
const notWhoDid = ['open', 'deliver', 'correct', 'final'] as const

/** Also used to renew the licence. */
const licenceFields = {
  licence: {
    words: {
      zh: '授权书编号是多少？自制作品填写“自有”',
      en: 'What is the licence number? Enter “own” for in-house work',
    },
    short: { zh: '授权书编号', en: 'Licence number' },
    type: 'text',
  },
  ends: {
    words: {
      zh: '授权到哪天？自制作品填写计划下线日期',
      en: 'When does the licence expire? For in-house work, enter the last broadcast date',
    },
    short: { zh: '授权有效期至', en: 'Licensed until' },
    type: 'day',
    lies: 'ahead',
  },
} as const satisfies Form

export const film = procedure({
  code: 'film',
  version: 1,
  area: 'education',
  words: { zh: '党员教育片', en: 'Educational film' },
  about: {
    zh: '办理教育片选题、采编、审校和授权核验。授权到期自动下线。',
    en: 'Manage proposals, production, reviews and licensing. Films go offline when their licence expires.',
  },
  basis: 'EDU-PUSH-YN',
  sides: reviewed.sides,
  readers: 'handle:content',
  forms: {
    topic: {
      title: { words: { zh: '片名是什么？', en: 'What is it called?' }, short: { zh: '片名', en: 'Title' }, type: 'text', listed: true },
      kind: {
        words: { zh: '是哪一类？', en: 'Which category?' },
        short: { zh: '类别', en: 'Category' },
        type: 'one of',
        listed: true,
        options: {
          COURSE: { zh: '课程', en: 'Course' },
          FILM: { zh: '电视片', en: 'Television film' },
          CASE: { zh: '案例', en: 'Case study' },
        },
      },
      languages: {
        words: { zh: '说什么语言？', en: 'In which languages?' },
        short: { zh: '语言', en: 'Languages' },
        type: 'some of',
        listed: true,
        options: languages,
      },
      about: {
        words: { zh: '讲什么，给谁看？', en: 'What is it about, and for whom?' },
        short: { zh: '内容简介', en: 'Synopsis' },
        type: 'text',
      },
    },
    plan: {
      readyOn: {
        words: { zh: '哪天前交片？', en: 'When is delivery due?' },
        short: { zh: '交片日期', en: 'Delivery date' },
        type: 'day',
        lies: 'ahead',
        within: 'DAY-RANGE.longest',
      },
    },
    // The library's step hook requires either `asset`, or `minutes` and `where`.
    film: {
      asset: {
        words: { zh: '从媒体库选择成片', en: 'Select the film from the media library' },
        short: { zh: '成片', en: 'Film' },
        type: 'entry',
        among: { found: 'library.assets' },
        optional: true,
      },
      minutes: {
        words: { zh: '未上传媒体库的，片长几分钟？', en: 'If it is not in the library, how many minutes?' },
        short: { zh: '片长（分钟）', en: 'Minutes' },
        type: 'number',
        between: [0.5, 600],
        fractions: true,
        optional: true,
      },
      where: {
        words: { zh: '未上传媒体库的，请填写链接或介质编号', en: 'If it is not in the library, what is its link or media number?' },
        short: { zh: '片源（链接或介质编号）', en: 'Video link or media number' },
        type: 'text',
        optional: true,
      },
      files: {
        words: { zh: '有封面、字幕或片花吗？', en: 'Any cover image, subtitles or trailer?' },
        short: { zh: '附件', en: 'Attachments' },
        type: 'files',
        optional: true,
      },
      reach: reviewed.reach,
    },
    rights: {
      owner: { words: { zh: '版权是谁的？', en: 'Who owns the rights?' }, short: { zh: '版权方', en: 'Copyright holder' }, type: 'text' },
      ...licenceFields,
      agreed: {
        words: {
          zh: '配乐、图片和出镜的人，都同意使用吗？',
          en: 'Are music, images and appearances all cleared for use?',
        },
        short: { zh: '配乐、图片、肖像均已授权', en: 'Music, images and appearances cleared' },
        type: 'yes/no',
        must: {
          hold: 'answers.agreed',
          says: { zh: '存在未授权内容，请退回替换。', en: 'Return the film to replace uncleared content.' },
        },
      },
    },
    renewal: licenceFields,
    ...reviewed.forms,
  },
  inner: ['plan', 'rights', 'renewal', ...reviewed.inner],
  voiding: { remedy: remedies.published },
  opens: { by: 'staff', form: 'topic', state: 'TOPIC' },
  states: {
    TOPIC: { words: { zh: '选题待审批', en: 'Proposal awaiting approval' }, within: 'PUBLISH-REVIEW.decide' },
    REFUSED: { words: { zh: '选题未通过', en: 'Proposal rejected' }, end: 'refused' },
    MAKING: { words: { zh: '采编中', en: 'In production' }, until: 'readyOn' },
    RIGHTS: { words: { zh: '待核验授权', en: 'Awaiting rights check' }, within: 'PUBLISH-REVIEW.check' },
    SHOWN: { words: { zh: '已上线', en: 'Released' }, shown: 'everybody', ...publishedStateSettings },
    SHOWN_BELOW: { words: { zh: '已上线（党员可见）', en: 'Released to members' }, shown: 'below', ...publishedStateSettings },
    ...reviewStates,
    // Re-editing a film takes longer than correcting an article.
    RETURNED: { ...reviewStates.RETURNED, within: 'PUBLISH-REVIEW.remake' },
  },
  steps: {
    approve: {
      words: { zh: '同意选题', en: 'Approve proposal' },
      from: 'TOPIC',
      by: 'head',
      to: 'MAKING',
      form: 'plan',
      notWhoDid: ['open'],
    },
    refuse: {
      words: { zh: '驳回选题', en: 'Reject proposal' },
      from: 'TOPIC',
      by: 'head',
      to: 'REFUSED',
      form: 'why',
      notWhoDid: ['open'],
    },
    deliver: { words: { zh: '提交成片', en: 'Submit film' }, from: 'MAKING', by: 'staff', to: 'FIRST', form: 'film' },
    postpone: {
      words: { zh: '变更交片日期', en: 'Change delivery date' },
      from: 'MAKING',
      by: 'head',
      to: 'same',
      form: 'plan',
      anytime: true,
    },
    ...reviewed.steps(['open', 'deliver', 'correct'], [{ when: reviewed.hasPassed, to: 'RIGHTS' }]),
    correct: {
      words: { zh: '修改后重新提交', en: 'Edit and resubmit' },
      from: 'RETURNED',
      by: 'staff',
      to: 'FIRST',
      again: true,
      form: 'film',
      most: 9,
    },
    release: {
      words: { zh: '核对授权并发布', en: 'Verify rights and release' },
      from: 'RIGHTS',
      by: 'reviewer',
      to: [{ when: reviewed.isForAll, to: 'SHOWN' }, { to: 'SHOWN_BELOW' }],
      form: 'rights',
      notWhoDid,
    },
    renew: {
      words: { zh: '授权续期', en: 'Renew licence' },
      from: ['SHOWN', 'SHOWN_BELOW'],
      by: 'head',
      to: 'same',
      again: true,
      form: 'renewal',
      anytime: true,
    },
    unlicensed: {
      words: { zh: '退回补充授权', en: 'Return for licensing' },
      from: 'RIGHTS',
      by: 'reviewer',
      to: 'RETURNED',
      form: 'why',
      notWhoDid,
    },
    withdraw: {
      words: { zh: '终止', en: 'Terminate' },
      from: ['TOPIC', 'MAKING', 'FIRST', 'SECOND', 'FINAL', 'RETURNED', 'RIGHTS'],
      by: 'staff',
      to: 'DROPPED',
      form: 'why',
      anytime: true,
    },
  },
  whole: [],
})
