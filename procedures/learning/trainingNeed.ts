/** Training request (培训需求) from a branch or committee. Its superior offers a class or gives a reason for refusing. */
import { procedure } from '../engine/procedure.ts'

export const trainingNeed = procedure({
  code: 'training-need',
  version: 1,
  area: 'education',
  words: { zh: '培训需求', en: 'Training request' },
  about: {
    zh: '向上级党组织提交培训需求，确定办班后将通知报名。',
    en: 'Submit training needs to the parent organisation. You will be notified when enrolment opens.',
  },
  basis: 'EDU-HOURS-MEMBER',
  sides: { unit: { may: 'take:case' }, superior: { may: 'publish:study', above: true }, machine: 'machine' },
  forms: {
    need: {
      subject: {
        words: { zh: '需要学什么？', en: 'What training is needed?' },
        short: { zh: '培训内容', en: 'Subject' },
        type: 'text',
        listed: true,
      },
      people: {
        words: { zh: '大概多少人要学？', en: 'About how many people?' },
        short: { zh: '预计人数', en: 'Expected participants' },
        type: 'number',
        between: [1, 100_000],
      },
      when: {
        words: { zh: '什么时候方便？', en: 'When does it suit them?' },
        short: { zh: '意向时间', en: 'Preferred time' },
        type: 'text',
        optional: true,
      },
    },
    plan: {
      openBy: {
        words: { zh: '最迟哪天发培训通知？', en: 'By which day will the class be announced?' },
        short: { zh: '通知发布期限', en: 'Announcement deadline' },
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
  voiding: 'all',
  opens: { by: 'unit', form: 'need', state: 'ASKED' },
  states: {
    ASKED: { words: { zh: '待答复', en: 'Awaiting reply' }, within: 'TRAINING.answer' },
    PLANNED: { words: { zh: '筹备中', en: 'Planned' }, until: 'openBy' },
    OFFERED: { words: { zh: '待报名', en: 'Open for enrolment' }, within: 'TRAINING.enrol', otherwise: 'close' },
    ANSWERED: { words: { zh: '已安排培训班', en: 'Class arranged' }, end: 'done' },
    REFUSED: { words: { zh: '未列入计划', en: 'Not planned' }, end: 'refused' },
    WITHDRAWN: { words: { zh: '已撤回', en: 'Withdrawn' }, end: 'withdrawn' },
  },
  steps: {
    plan: { words: { zh: '列入计划', en: 'Plan a class' }, from: 'ASKED', by: 'superior', to: 'PLANNED', form: 'plan' },
    offer: {
      words: { zh: '通知报名', en: 'Invite enrolment' },
      from: ['ASKED', 'PLANNED'],
      by: 'superior',
      to: 'OFFERED',
      form: 'offer',
    },
    refuse: {
      words: { zh: '暂不办班', en: 'Decline' },
      from: ['ASKED', 'PLANNED'],
      by: 'superior',
      to: 'REFUSED',
      form: 'reason',
    },
    callOff: {
      words: { zh: '培训班已取消', en: 'Class cancelled' },
      from: 'OFFERED',
      by: 'machine',
      to: 'ASKED',
      follows: 'class.callOff',
      most: 9,
    },
    enrolled: { words: { zh: '确认完成报名', en: 'Confirm enrolment' }, from: 'OFFERED', by: 'unit', to: 'ANSWERED' },
    close: { words: { zh: '报名截止', en: 'Enrolment closed' }, from: 'OFFERED', by: 'machine', to: 'ANSWERED' },
    withdraw: {
      words: { zh: '撤回', en: 'Withdraw' },
      from: ['ASKED', 'PLANNED'],
      by: 'unit',
      to: 'WITHDRAWN',
      anytime: true,
      onSideEnd: true,
    },
  },
  whole: [],
})
