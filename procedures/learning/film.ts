/**
 * Film production and release (制播), from topic approval to release to stations and branches. A film is unpublished automatically when its
 * licence ends.
 */
import { languages } from '../engine/languages.ts'
import { type Form, procedure } from '../engine/procedure.ts'
import * as reviewed from './threeReviews.ts'

const publishedStateSettings = {
  until: 'ends',
  otherwise: 'end',
  paper: { zh: '播出单', en: 'Release slip' },
  reads: [
    '{kind}《{title}》已经三审三校，授权核对无误，准予播出。',
    '片长{minutes}分钟，语言：{languages}。片源：{where}。',
    '播出范围：{reach}。',
    '初审：{@first}；复审：{@second}；终审：{@final}；核对授权：{@release}。',
    '版权：{owner}。授权书编号：{licence}。授权到{ends}，到期自动下线。',
  ],
} as const
const notWhoDid = ['open', 'deliver', 'correct', 'final'] as const

/** Also used to renew the licence. */
const licenceFields = {
  licence: {
    words: {
      zh: '授权书编号是多少？自己拍的写“自有”',
      en: 'What is the number of the licence? Write “own” for what you made yourselves',
    },
    short: { zh: '授权书编号', en: 'Licence' },
    type: 'text',
  },
  ends: {
    words: { zh: '授权到哪天？自己拍的写打算播到哪天', en: 'Until when is it licensed? For your own: until when will it be shown?' },
    short: { zh: '授权到', en: 'Licensed until' },
    type: 'day',
    lies: 'ahead',
  },
} as const satisfies Form

export const film = procedure({
  code: 'film',
  version: 1,
  area: 'education',
  words: { zh: '党员教育片', en: 'Film' },
  about: {
    zh: '课程、电视片和案例，从选题、采编、三审三校到核对授权，都在这里办。每月推送的片子从这里出，授权到期自动下线。',
    en: 'Courses, television films and cases, from the topic through three reviews to the licence. What is sent out each month comes from here, and goes off by itself when its licence ends.',
  },
  basis: 'EDU-PUSH-YN',
  sides: reviewed.sides,
  forms: {
    topic: {
      title: { words: { zh: '片名是什么？', en: 'What is it called?' }, short: { zh: '片名', en: 'Title' }, type: 'text', listed: true },
      kind: {
        words: { zh: '是哪一类？', en: 'Of which kind?' },
        short: { zh: '类别', en: 'Kind' },
        type: 'one of',
        listed: true,
        options: {
          COURSE: { zh: '课程', en: 'Course' },
          FILM: { zh: '电视片', en: 'Television film' },
          CASE: { zh: '案例', en: 'Case' },
        },
      },
      languages: {
        words: { zh: '说什么语言？', en: 'In which languages?' },
        short: { zh: '语言', en: 'Languages' },
        type: 'some of',
        listed: true,
        options: languages,
      },
      about: { words: { zh: '讲什么，给谁看？', en: 'What is it about, and for whom?' }, short: { zh: '内容', en: 'About' }, type: 'text' },
    },
    plan: {
      readyOn: {
        words: { zh: '哪天前交片？', en: 'By which day is it to be ready?' },
        short: { zh: '交片日期', en: 'Ready by' },
        type: 'day',
        lies: 'ahead',
        within: 'DAY-RANGE.longest',
      },
    },
    film: {
      minutes: {
        words: { zh: '片长几分钟？', en: 'How many minutes?' },
        short: { zh: '片长（分钟）', en: 'Minutes' },
        type: 'number',
        between: [0.5, 600],
        fractions: true,
      },
      where: {
        words: { zh: '片子在哪里？写链接或者介质编号', en: 'Where is it? Give the link or the number of the medium' },
        short: { zh: '片源', en: 'Where' },
        type: 'text',
      },
      files: {
        words: { zh: '有封面、字幕或片花吗？', en: 'Is there a cover, are there subtitles or a short piece of it?' },
        short: { zh: '附件', en: 'Attached' },
        type: 'files',
        optional: true,
      },
      reach: reviewed.reach,
    },
    rights: {
      owner: { words: { zh: '版权是谁的？', en: 'Who owns the rights?' }, short: { zh: '版权', en: 'Rights' }, type: 'text' },
      ...licenceFields,
      agreed: {
        words: {
          zh: '配乐、图片和出镜的人，都同意使用吗？',
          en: 'Have the owners of music and pictures agreed, and everybody who is seen?',
        },
        short: { zh: '都已同意', en: 'All agreed' },
        type: 'yes/no',
        must: {
          hold: 'answers.agreed',
          says: { zh: '有没同意的，先退回换掉。', en: 'Where somebody has not, send it back and have it replaced.' },
        },
      },
    },
    renewal: licenceFields,
    ...reviewed.forms,
  },
  inner: ['plan', 'rights', 'renewal', ...reviewed.inner],
  opens: { by: 'staff', form: 'topic', state: 'TOPIC' },
  states: {
    TOPIC: { words: { zh: '选题待审批', en: 'Topic to be approved' }, within: 'PUBLISH-REVIEW.decide' },
    REFUSED: { words: { zh: '选题未通过', en: 'Topic refused' }, end: 'refused' },
    MAKING: { words: { zh: '采编中', en: 'Being made' }, until: 'readyOn' },
    RIGHTS: { words: { zh: '待核授权', en: 'Rights to be checked' }, within: 'PUBLISH-REVIEW.check' },
    SHOWN: { words: { zh: '播放中', en: 'Released' }, shown: 'everybody', ...publishedStateSettings },
    SHOWN_BELOW: { words: { zh: '党员播放中', en: 'Released to members' }, shown: 'below', ...publishedStateSettings },
    ...reviewed.states,
    // Re-editing a film takes longer than correcting an article.
    RETURNED: { ...reviewed.states.RETURNED, within: 'PUBLISH-REVIEW.remake' },
  },
  steps: {
    approve: {
      words: { zh: '同意选题', en: 'Approve the topic' },
      from: 'TOPIC',
      by: 'head',
      to: 'MAKING',
      form: 'plan',
      notWhoDid: ['open'],
    },
    refuse: { words: { zh: '不拍', en: 'Refuse it' }, from: 'TOPIC', by: 'head', to: 'REFUSED', form: 'why', notWhoDid: ['open'] },
    deliver: { words: { zh: '交片', en: 'Hand it in' }, from: 'MAKING', by: 'staff', to: 'FIRST', form: 'film' },
    postpone: { words: { zh: '改交片日期', en: 'Change the day' }, from: 'MAKING', by: 'head', to: 'same', form: 'plan', anytime: true },
    ...reviewed.steps(['open', 'deliver', 'correct'], [{ when: reviewed.hasPassed, to: 'RIGHTS' }]),
    correct: {
      words: { zh: '改好再交', en: 'Correct it' },
      from: 'RETURNED',
      by: 'staff',
      to: 'FIRST',
      again: true,
      form: 'film',
      most: 9,
    },
    release: {
      words: { zh: '核对授权并发布', en: 'Check the rights and release' },
      from: 'RIGHTS',
      by: 'staff',
      to: [{ when: reviewed.isForAll, to: 'SHOWN' }, { to: 'SHOWN_BELOW' }],
      form: 'rights',
      notWhoDid,
    },
    renew: {
      words: { zh: '续授权', en: 'Extend the licence' },
      from: ['SHOWN', 'SHOWN_BELOW'],
      by: 'head',
      to: 'same',
      again: true,
      form: 'renewal',
      anytime: true,
    },
    unlicensed: {
      words: { zh: '授权不全，退回', en: 'Not licensed: send back' },
      from: 'RIGHTS',
      by: 'staff',
      to: 'RETURNED',
      form: 'why',
      notWhoDid,
    },
    withdraw: {
      words: { zh: '不做了', en: 'Give it up' },
      from: ['TOPIC', 'MAKING', 'FIRST', 'SECOND', 'FINAL', 'RETURNED', 'RIGHTS'],
      by: 'staff',
      to: 'DROPPED',
      form: 'why',
      anytime: true,
    },
  },
  whole: [],
})
