/**
 * Training class (培训班). A committee announces it to all organisations below it, until its last day. Enrolled members are notified of
 * changes and cancellation (enrolment.ts).
 */
import { procedure } from '../engine/procedure.ts'
import { remedies } from '../remedies.ts'

export const trainingClass = procedure({
  code: 'training-class',
  version: 1,
  area: 'education',
  words: { zh: '培训班', en: 'Training class' },
  about: {
    zh: '发布后下级党组织即可报名。变更或取消时，将通知已报名人员。',
    en: 'Lower-level organisations can enrol once published. Participants are notified of changes.',
  },
  basis: 'EDU-HOURS-MEMBER',
  sides: { holder: { may: 'publish:study' }, machine: 'machine' },
  forms: {
    class: {
      subject: {
        words: { zh: '办什么班？', en: 'What is the class name?' },
        short: { zh: '培训班名称', en: 'Class name' },
        type: 'text',
        listed: true,
      },
      whom: { words: { zh: '哪些人参加？', en: 'Who is it for?' }, short: { zh: '培训对象', en: 'Audience' }, type: 'text', listed: true },
      firstDay: {
        words: { zh: '哪天开班？', en: 'On which day does it begin?' },
        short: { zh: '开班日期', en: 'Start date' },
        type: 'day',
        within: 'DAY-RANGE.longest',
        listed: true,
      },
      lastDay: {
        words: { zh: '哪天结束？', en: 'On which day does it end?' },
        short: { zh: '结束日期', en: 'End date' },
        type: 'day',
        lies: 'ahead',
        within: 'DAY-RANGE.longest',
        listed: true,
        must: {
          hold: 'answers.lastDay >= answers.firstDay',
          says: { zh: '结束日期不能早于开班日期', en: 'End date cannot be before start date' },
        },
      },
      hours: {
        words: { zh: '全程参加，记多少学时？', en: 'How many study hours does full attendance earn?' },
        short: { zh: '学时', en: 'Hours' },
        type: 'number',
        // The server also limits the hours by the number of days (server/modules/education/training/classes/classHooks.ts).
        between: [0.5, 3000],
        fractions: true,
        listed: true,
      },
      places: {
        words: { zh: '有多少名额？', en: 'For how many people?' },
        short: { zh: '名额', en: 'Places' },
        type: 'number',
        between: [1, 10_000],
        listed: true,
      },
      room: {
        words: { zh: '在哪里上课？', en: 'Where is it?' },
        short: { zh: '培训地点', en: 'Venue' },
        type: 'entry',
        among: { register: 'rooms' },
        listed: true,
      },
      teacher: {
        words: { zh: '谁主讲？', en: 'Who teaches?' },
        short: { zh: '主讲人', en: 'Teacher' },
        type: 'entry',
        among: { register: 'teachers' },
        optional: true,
      },
      notes: {
        words: { zh: '还要告诉参加的人什么？', en: 'What else should people know?' },
        short: { zh: '说明', en: 'Notes' },
        type: 'text',
        optional: true,
      },
    },
    reason: {
      reason: { words: { zh: '为什么取消？', en: 'Why is it cancelled?' }, short: { zh: '取消原因', en: 'Reason' }, type: 'text' },
    },
  },
  voiding: { remedy: remedies.booking },
  opens: { by: 'holder', form: 'class', state: 'ANNOUNCED' },
  states: {
    ANNOUNCED: {
      words: { zh: '报名中', en: 'Open for enrolment' },
      shown: 'below',
      until: 'lastDay',
      otherwise: 'end',
    },
    OVER: { words: { zh: '已结束', en: 'Ended' }, end: 'done' },
    CALLED_OFF: { words: { zh: '已取消', en: 'Cancelled' }, end: 'withdrawn' },
  },
  steps: {
    end: { words: { zh: '培训结束', en: 'Class ended' }, from: 'ANNOUNCED', by: 'machine', to: 'OVER' },
    change: { words: { zh: '修改', en: 'Edit' }, from: 'ANNOUNCED', by: 'holder', to: 'same', form: 'class', anytime: true },
    callOff: {
      words: { zh: '取消培训班', en: 'Cancel class' },
      from: 'ANNOUNCED',
      by: 'holder',
      to: 'CALLED_OFF',
      form: 'reason',
      anytime: true,
    },
  },
  whole: [],
})
