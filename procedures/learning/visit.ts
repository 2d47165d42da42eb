/** Booking of an exhibition hall visit (预约参观) by a school, group or branch. Attendance is recorded only as a headcount. */
import { languages } from '../engine/languages.ts'
import { type Procedure, procedure, type Side } from '../engine/procedure.ts'

const day = {
  words: { zh: '哪天参观？', en: 'On which day?' },
  short: { zh: '日期', en: 'Day' },
  type: 'day',
  lies: 'ahead',
  within: 'DAY-RANGE.longest',
  listed: true,
} as const
const half = {
  words: { zh: '上午还是下午？', en: 'In the morning or in the afternoon?' },
  short: { zh: '时段', en: 'Time of day' },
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
  words: { zh: '在哪里集合？到了打哪个电话？', en: 'Where do they meet you, and which telephone do they ring?' },
  short: { zh: '集合地点和电话', en: 'Meeting place and telephone' },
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
          short: { zh: '参观的人', en: 'Visitors' },
          type: 'text',
          listed: true,
          why: { zh: '如“某某小学三年级”，讲解员好准备。', en: 'Such as the third form of a school, so that the guide can prepare.' },
        },
        hall: {
          words: { zh: '参观哪个展厅？', en: 'Which hall?' },
          short: { zh: '展厅', en: 'Hall' },
          type: 'entry',
          among: { register: 'halls' },
          why: { zh: '预约直接交给这个展厅。', en: 'It goes straight to this hall.' },
        },
        day: { ...day, why: { zh: '看那天能不能接待。', en: 'To see whether the hall can receive you.' } },
        half: { ...half, why: { zh: '几批人错开，看得清楚。', en: 'So that groups do not meet.' } },
        heads: {
          words: { zh: '一共多少人？', en: 'How many people?' },
          short: { zh: '人数', en: 'People' },
          type: 'number',
          between: [1, 2000],
          listed: true,
          why: { zh: '人多要分批进。', en: 'Many go in one group after another.' },
        },
        language: {
          words: { zh: '用哪种语言讲解？', en: 'In which language?' },
          short: { zh: '讲解语言', en: 'Language' },
          type: 'one of',
          options: languages,
          why: { zh: '好安排会讲的讲解员。', en: 'So that the guide speaks it.' },
        },
        ramp: {
          words: { zh: '有人坐轮椅，或者上下台阶不方便吗？', en: 'Does anybody need step-free access?' },
          short: { zh: '需要无障碍通道', en: 'Step-free access' },
          type: 'yes/no',
          why: { zh: '提前安排好走的路线。', en: 'So that the way is arranged for them.' },
        },
        contact: {
          words: { zh: '当天谁带队，电话多少？', en: 'Who leads the group, and on which telephone?' },
          short: { zh: '带队的人', en: 'Leads the group' },
          type: 'text',
          why: { zh: '路上耽搁了，展厅好联系。', en: 'So that the hall can reach you on the way.' },
        },
      },
      book: { guide, meet },
      other: { day, half, guide, meet, reason },
      reason: { reason },
      heads: {
        came: {
          words: { zh: '实际来了多少人？', en: 'How many came?' },
          short: { zh: '实到人数', en: 'Came' },
          type: 'number',
          between: [1, 2000],
          listed: true,
        },
      },
      remark: {
        remark: {
          words: { zh: '看完想说什么？', en: 'What do you want to say?' },
          short: { zh: '留言', en: 'Remark' },
          type: 'text',
          listed: true,
          why: { zh: '展厅的人会看，好改进讲解和布置。', en: 'The people of the hall read it and do better.' },
        },
      },
    },
    opens: { by: 'visitor', form: 'ask', state: 'ASKED' },
    states: {
      ASKED: { words: { zh: '待答复', en: 'To be answered' }, until: 'day', within: 'VISIT.answer' },
      PROPOSED: {
        words: { zh: '另提了日期，待答复', en: 'Another day was proposed' },
        until: 'day',
        within: 'VISIT.reply',
        otherwise: 'lapse',
      },
      BOOKED: {
        words: { zh: '已约好', en: 'Booked' },
        until: 'day',
        otherwise: 'pass',
        paper: { zh: '参观预约单', en: 'Booking of a visit' },
        reads: [
          '{who}：',
          '已约好{day}{half}参观{hall}，共{heads}人，由{guide}用{language}讲解，不收费。',
          '集合地点和电话：{meet}。',
          '带队的人：{contact}。',
          '去不了的，请提前告诉展厅。',
        ],
      },
      PASSED: { words: { zh: '待登记人数', en: 'How many came?' }, within: 'VISIT.record' },
      VISITED: { words: { zh: '已参观，可以留言', en: 'Visited; a remark is welcome' }, within: 'VISIT.remark', otherwise: 'close' },
      DONE: { words: { zh: '已参观', en: 'Visited' }, end: 'done' },
      NOT_COME: { words: { zh: '没有来', en: 'Nobody came' }, end: 'withdrawn' },
      REFUSED: { words: { zh: '接待不了', en: 'Not possible' }, end: 'refused' },
      WITHDRAWN: { words: { zh: '不去了', en: 'Called off' }, end: 'withdrawn' },
    },
    steps: {
      book: { words: { zh: '可以，安排讲解', en: 'Book it' }, from: 'ASKED', by: 'hall', to: 'BOOKED', form: 'book' },
      propose: { words: { zh: '提议另一天', en: 'Propose another day' }, from: 'ASKED', by: 'hall', to: 'PROPOSED', form: 'other' },
      refuse: { words: { zh: '接待不了', en: 'Not possible' }, from: 'ASKED', by: 'hall', to: 'REFUSED', form: 'reason' },
      agree: { words: { zh: '这天可以', en: 'This day suits us' }, from: 'PROPOSED', by: 'visitor', to: 'BOOKED' },
      decline: { words: { zh: '不去了', en: 'We do not come' }, from: 'PROPOSED', by: 'visitor', to: 'WITHDRAWN' },
      lapse: { words: { zh: '没有答复', en: 'No answer' }, from: 'PROPOSED', by: 'machine', to: 'WITHDRAWN' },
      guided: {
        words: { zh: '参观完了，登记人数', en: 'Record how many came' },
        from: ['BOOKED', 'PASSED'],
        by: 'hall',
        to: 'VISITED',
        form: 'heads',
      },
      missed: { words: { zh: '没有来', en: 'Nobody came' }, from: 'PASSED', by: 'hall', to: 'NOT_COME' },
      pass: { words: { zh: '参观日期已过', en: 'The day has passed' }, from: 'BOOKED', by: 'machine', to: 'PASSED' },
      callOff: {
        words: { zh: '临时接待不了', en: 'Call it off' },
        from: 'BOOKED',
        by: 'hall',
        to: 'REFUSED',
        form: 'reason',
        anytime: true,
      },
      withdraw: { words: { zh: '不去了', en: 'We do not come' }, from: ['ASKED', 'BOOKED'], by: 'visitor', to: 'WITHDRAWN', anytime: true },
      remark: { words: { zh: '留言', en: 'Leave a remark' }, from: 'VISITED', by: 'visitor', to: 'DONE', form: 'remark', anytime: true },
      close: { words: { zh: '留言时间已过', en: 'The time for remarks is over' }, from: 'VISITED', by: 'machine', to: 'DONE' },
    },
    whole: [],
  })

export const visit = defineVisitProcedure('applicant', {
  code: 'visit',
  words: { zh: '预约参观展厅', en: 'Visit an exhibition' },
  about: {
    zh: '学校、单位、乡亲们约好都可以来，不收费。写明哪天、多少人，展厅安排讲解。',
    en: 'Schools and groups are welcome, free of charge. Say when and how many, and the hall arranges a guide.',
  },
})

export const branchVisit = defineVisitProcedure(
  { may: 'take:case' },
  {
    code: 'branch-visit',
    // Lets the branch's members see the visit that they will join.
    readers: 'read:case',
    words: { zh: '组织党员参观展厅', en: 'Visit an exhibition with the branch' },
    about: {
      zh: '支部带党员去展厅参观。写明哪天、多少人，展厅安排讲解；可以和主题党日放在同一天。',
      en: 'A branch visits a hall with its members. Say when and how many, and the hall arranges a guide; it can be the theme day.',
    },
  },
)
