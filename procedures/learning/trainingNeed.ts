/** Training request (培训需求) from a branch or committee. Its superior offers a class or gives a reason for refusing. */
import { procedure } from '../engine/procedure.ts'

export const trainingNeed = procedure({
  code: 'training-need',
  version: 1,
  area: 'education',
  words: { zh: '培训需求', en: 'Something to learn' },
  about: {
    zh: '党员和干部需要学什么，报给上级党组织。上级答复办不办班，发了培训通知就请你们报名。',
    en: 'Tell the superior organisation what your people need to learn. It answers whether there will be a class, and you hear when to enrol.',
  },
  basis: 'EDU-HOURS-MEMBER',
  sides: { unit: { may: 'take:case' }, superior: { may: 'publish:study', above: true }, machine: 'machine' },
  forms: {
    need: {
      subject: {
        words: { zh: '需要学什么？', en: 'What needs to be learnt?' },
        short: { zh: '内容', en: 'Subject' },
        type: 'text',
        listed: true,
      },
      people: {
        words: { zh: '大概多少人要学？', en: 'About how many people?' },
        short: { zh: '人数', en: 'People' },
        type: 'number',
        between: [1, 100_000],
      },
      when: {
        words: { zh: '什么时候方便？', en: 'When does it suit them?' },
        short: { zh: '方便的时间', en: 'Suits them' },
        type: 'text',
        optional: true,
      },
    },
    plan: {
      openBy: {
        words: { zh: '最迟哪天发培训通知？', en: 'By which day will the class be announced?' },
        short: { zh: '培训通知最迟', en: 'Announced by' },
        type: 'day',
        lies: 'ahead',
        within: 'DAY-RANGE.longest',
      },
    },
    offer: {
      class: {
        words: { zh: '哪个班？', en: 'Which class?' },
        short: { zh: '培训班', en: 'Class' },
        type: 'entry',
        among: { shown: 'training-class' },
      },
    },
    reason: { reason: { words: { zh: '为什么不办？', en: 'Why not?' }, short: { zh: '原因', en: 'Reason' }, type: 'text' } },
  },
  opens: { by: 'unit', form: 'need', state: 'ASKED' },
  states: {
    ASKED: { words: { zh: '待答复', en: 'To be answered' }, within: 'TRAINING.answer' },
    PLANNED: { words: { zh: '准备办班', en: 'There will be a class' }, until: 'openBy' },
    OFFERED: { words: { zh: '培训通知已发，请报名', en: 'There is a class: enrol' }, within: 'TRAINING.enrol', otherwise: 'close' },
    ANSWERED: { words: { zh: '已安排培训班', en: 'A class was offered' }, end: 'done' },
    REFUSED: { words: { zh: '暂不办班', en: 'No class for now' }, end: 'refused' },
    WITHDRAWN: { words: { zh: '已撤回', en: 'Withdrawn' }, end: 'withdrawn' },
  },
  steps: {
    plan: { words: { zh: '准备办班', en: 'Plan a class' }, from: 'ASKED', by: 'superior', to: 'PLANNED', form: 'plan' },
    offer: {
      words: { zh: '已发培训通知，请报名', en: 'There is a class' },
      from: ['ASKED', 'PLANNED'],
      by: 'superior',
      to: 'OFFERED',
      form: 'offer',
    },
    refuse: {
      words: { zh: '暂不办班', en: 'No class for now' },
      from: ['ASKED', 'PLANNED'],
      by: 'superior',
      to: 'REFUSED',
      form: 'reason',
    },
    callOff: {
      words: { zh: '培训班已取消', en: 'The class was cancelled' },
      from: 'OFFERED',
      by: 'machine',
      to: 'ASKED',
      follows: 'class.callOff',
      most: 9,
    },
    enrolled: { words: { zh: '报好名了', en: 'We have enrolled' }, from: 'OFFERED', by: 'unit', to: 'ANSWERED' },
    close: { words: { zh: '报名时间已过', en: 'The time to enrol is over' }, from: 'OFFERED', by: 'machine', to: 'ANSWERED' },
    withdraw: {
      words: { zh: '撤回', en: 'Withdraw' },
      from: ['ASKED', 'PLANNED'],
      by: 'unit',
      to: 'WITHDRAWN',
      anytime: true,
    },
  },
  whole: [],
})
