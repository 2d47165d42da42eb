/** Booking of an exhibition hall visit (预约参观) by a school, group or branch. Attendance is recorded only as a headcount. */
import { languages } from '../engine/languages.ts'
import { type Procedure, procedure, type Side } from '../engine/procedure.ts'
import { remedies } from '../remedies.ts'

const day = {
  words: { zh: '哪天参观？', en: 'On which day?' },
  short: { zh: '参观日期', en: 'Date' },
  type: 'day',
  lies: 'ahead',
  within: 'DAY-RANGE.longest',
  listed: true,
} as const
const half = {
  words: { zh: '上午还是下午？', en: 'In the morning or in the afternoon?' },
  short: { zh: '时段', en: 'Time slot' },
  type: 'one of',
  listed: true,
  options: { MORNING: { zh: '上午', en: 'Morning' }, AFTERNOON: { zh: '下午', en: 'Afternoon' } },
} as const
const guide = {
  words: { zh: '谁讲解？', en: 'Who will guide them?' },
  short: { zh: '讲解员', en: 'Guide' },
  type: 'text',
  listed: true,
} as const
const meet = {
  words: { zh: '在哪里集合，联系电话是多少？', en: 'What is the meeting point and contact number?' },
  short: { zh: '集合地点和电话', en: 'Meeting point and phone' },
  type: 'text',
  listed: true,
} as const
const reason = { words: { zh: '为什么？', en: 'Why?' }, short: { zh: '原因', en: 'Reason' }, type: 'text' } as const

const defineVisitProcedure = (visitor: Side, details: Pick<Procedure, 'code' | 'words' | 'about' | 'readers'>): Procedure =>
  procedure({
    ...details,
    version: 1,
    area: 'education',
    basis: 'VISIT',
    sides: { hall: { may: 'take:case', whose: 'hall' }, visitor, machine: 'machine' },
    forms: {
      ask: {
        who: {
          words: { zh: '谁来参观？', en: 'Who is coming?' },
          short: { zh: '参观团体', en: 'Visitors' },
          type: 'text',
          listed: true,
          why: { zh: '如：某某小学三年级。', en: 'For example, Year 3 of a primary school.' },
        },
        hall: {
          words: { zh: '参观哪个展厅？', en: 'Which hall?' },
          short: { zh: '展厅', en: 'Hall' },
          type: 'entry',
          among: { register: 'halls' },
          why: { zh: '预约将提交至该展厅。', en: 'Sent to this hall.' },
        },
        day: { ...day, why: { zh: '用于确认接待安排。', en: 'Used to check availability.' } },
        half: { ...half, why: { zh: '用于安排错峰参观。', en: 'Used to stagger visits.' } },
        heads: {
          words: { zh: '一共多少人？', en: 'How many people?' },
          short: { zh: '参观人数', en: 'Group size' },
          type: 'number',
          between: [1, 2000],
          listed: true,
          why: { zh: '人数较多时分批入场。', en: 'Large groups enter in batches.' },
        },
        language: {
          words: { zh: '用哪种语言讲解？', en: 'In which language?' },
          short: { zh: '讲解语言', en: 'Language' },
          type: 'one of',
          options: languages,
          why: { zh: '用于安排讲解员。', en: 'Used to assign a guide.' },
        },
        ramp: {
          words: { zh: '有人坐轮椅，或者上下台阶不方便吗？', en: 'Does anybody need step-free access?' },
          short: { zh: '需要无障碍通道', en: 'Step-free access' },
          type: 'yes/no',
          why: { zh: '用于安排参观路线。', en: 'Used to plan the route.' },
        },
        contact: {
          words: { zh: '当天谁带队，电话多少？', en: 'What is the group leader’s name and phone number?' },
          short: { zh: '领队及电话', en: 'Group leader and phone' },
          type: 'text',
          why: { zh: '用于参观当日联系。', en: 'For contact on the day.' },
        },
      },
      book: { guide, meet },
      other: { day, half, guide, meet, reason },
      reason: { reason },
      heads: {
        came: {
          words: { zh: '实际来了多少人？', en: 'How many came?' },
          short: { zh: '实到人数', en: 'Actual visitors' },
          type: 'number',
          between: [1, 2000],
          listed: true,
        },
      },
      remark: {
        remark: {
          words: { zh: '看完想说什么？', en: 'Any feedback on your visit?' },
          short: { zh: '留言', en: 'Feedback' },
          type: 'text',
          listed: true,
          why: { zh: '用于改进讲解和展陈。', en: 'Helps improve tours and exhibits.' },
        },
      },
    },
    voiding: { remedy: remedies.booking },
    opens: { by: 'visitor', form: 'ask', state: 'ASKED' },
    states: {
      ASKED: { words: { zh: '待答复', en: 'Awaiting reply' }, until: 'day', within: 'VISIT.answer' },
      PROPOSED: {
        words: { zh: '改期待确认', en: 'New date proposed' },
        until: 'day',
        within: 'VISIT.reply',
        otherwise: 'lapse',
      },
      BOOKED: {
        words: { zh: '已预约', en: 'Booked' },
        until: 'day',
        otherwise: 'pass',
        paper: { zh: '参观预约单', en: 'Visit confirmation' },
        reads: [
          '{who}：',
          '已预约{day}{half}参观{hall}，共{heads}人，由{guide}用{language}免费讲解。',
          '集合地点和电话：{meet}。',
          '领队：{contact}。',
          '如无法按时参观，请提前告知展厅。',
        ],
      },
      PASSED: { words: { zh: '待登记人数', en: 'Awaiting visitor count' }, within: 'VISIT.record' },
      VISITED: { words: { zh: '已参观（可留言）', en: 'Visited (feedback open)' }, within: 'VISIT.remark', otherwise: 'close' },
      DONE: { words: { zh: '已参观', en: 'Visited' }, end: 'done' },
      NOT_COME: { words: { zh: '未到场', en: 'No-show' }, end: 'withdrawn' },
      REFUSED: { words: { zh: '无法接待', en: 'Declined' }, end: 'refused' },
      WITHDRAWN: { words: { zh: '已取消', en: 'Cancelled' }, end: 'withdrawn' },
    },
    steps: {
      book: { words: { zh: '确认预约', en: 'Confirm booking' }, from: 'ASKED', by: 'hall', to: 'BOOKED', form: 'book' },
      propose: { words: { zh: '建议改期', en: 'Propose new date' }, from: 'ASKED', by: 'hall', to: 'PROPOSED', form: 'other' },
      refuse: { words: { zh: '驳回预约', en: 'Decline booking' }, from: 'ASKED', by: 'hall', to: 'REFUSED', form: 'reason' },
      agree: { words: { zh: '同意改期', en: 'Accept new date' }, from: 'PROPOSED', by: 'visitor', to: 'BOOKED' },
      decline: { words: { zh: '放弃预约', en: 'Decline new date' }, from: 'PROPOSED', by: 'visitor', to: 'WITHDRAWN' },
      lapse: { words: { zh: '逾期未答复', en: 'No reply received' }, from: 'PROPOSED', by: 'machine', to: 'WITHDRAWN' },
      guided: {
        words: { zh: '登记参观人数', en: 'Record visitor count' },
        from: ['BOOKED', 'PASSED'],
        by: 'hall',
        to: 'VISITED',
        form: 'heads',
      },
      missed: { words: { zh: '登记未到场', en: 'Mark no-show' }, from: 'PASSED', by: 'hall', to: 'NOT_COME' },
      pass: { words: { zh: '参观日期已过', en: 'Visit date passed' }, from: 'BOOKED', by: 'machine', to: 'PASSED' },
      callOff: {
        words: { zh: '取消接待', en: 'Cancel visit' },
        from: 'BOOKED',
        by: 'hall',
        to: 'REFUSED',
        form: 'reason',
        anytime: true,
      },
      withdraw: {
        words: { zh: '取消预约', en: 'Cancel booking' },
        from: ['ASKED', 'BOOKED'],
        by: 'visitor',
        to: 'WITHDRAWN',
        anytime: true,
        onSideEnd: true,
      },
      remark: { words: { zh: '留言', en: 'Leave feedback' }, from: 'VISITED', by: 'visitor', to: 'DONE', form: 'remark', anytime: true },
      close: { words: { zh: '留言截止', en: 'Feedback closed' }, from: 'VISITED', by: 'machine', to: 'DONE' },
    },
    whole: [],
  })

export const visit = defineVisitProcedure('applicant', {
  code: 'visit',
  words: { zh: '展厅预约', en: 'Exhibition booking' },
  about: {
    zh: '学校、单位和群众均可免费预约参观，展厅提供讲解。',
    en: 'Schools, organisations and residents can book a free guided visit.',
  },
})

export const branchVisit = defineVisitProcedure(
  { may: 'take:case' },
  {
    code: 'branch-visit',
    // Lets the branch's members see the visit that they will join.
    readers: 'read:case',
    words: { zh: '组织党员参观展厅', en: 'Branch exhibition visit' },
    about: {
      zh: '支部可结合主题党日预约参观，展厅提供讲解。',
      en: 'Book a guided branch visit, which can be combined with a theme day.',
    },
  },
)
