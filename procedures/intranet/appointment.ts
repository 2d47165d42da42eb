/**
 * Cadre appointment (选拔任用), from the motion to the end of probation. Validation, dates and personnel file updates are in
 * server/modules/intranet/appointments.
 */
import { procedure, say } from '../engine/procedure.ts'

const heads = { type: 'number', between: [0, 99] } as const
const brought = { type: 'text', brought: true, optional: true } as const
const beforeOffice = ['MOTION', 'RECOMMENDED', 'INSPECTED', 'DECIDED', 'PUBLIC', 'SHOWN', 'OBJECTED', 'NOTICED', 'READY'] as const
const daysOutside = {
  publicUntil: { words: say('公示到', 'Public until'), type: 'day', brought: true, optional: true },
  stood: { words: say('公示情况', 'The notice'), ...brought },
} as const

export const cadreAppointment = procedure({
  code: 'cadre-appointment',
  version: 1,
  words: say('选拔任用', 'Appointment'),
  about: say(
    '从动议到试用期满，一步一步办，每一步的材料自动生成。职数、回避和任职年限由平台核对，任职后写入本人档案。',
    'From the motion to the end of probation, each step with its paper. Places, avoidance and years are checked, and the office is written into the file.',
  ),
  basis: 'CADRE-QUORUM',
  page: '/console/appointments',
  sides: { office: { may: 'keep:personnel' }, head: { may: 'decide:personnel' }, machine: 'machine' },
  // The accounts of the candidate and their relatives. The module supplies them with every step; they are in no form.
  apart: 'apart',
  watchedBy: 'head',
  forms: {
    motion: {
      // This field comes first so that the case is linked to the position, and can be found if the position is abolished.
      position: {
        words: say('拟任哪个职位？', 'For which position?'),
        short: say('拟任职务', 'Position'),
        type: 'entry',
        among: { found: 'appointments.positions' },
        listed: true,
      },
      candidate: {
        words: say('人选是谁？', 'Who is proposed?'),
        short: say('人选', 'Candidate'),
        type: 'entry',
        among: { found: 'appointments.files' },
        listed: true,
      },
      keeps: {
        words: say('现任职务是否保留（兼任）？', 'Do they keep their present office beside it?'),
        short: say('兼任', 'Beside the present office'),
        type: 'yes/no',
      },
      grounds: { words: say('任免理由是什么？', 'On which grounds?'), short: say('任免理由', 'Grounds'), type: 'text' },
      exception: {
        words: say(
          '破格、越级或不适用地域回避的，写批准文号或理由；没有不填',
          'For an exception to the years, the levels or the home area: its approval or reason',
        ),
        short: say('例外的依据', 'Exception'),
        type: 'text',
        optional: true,
      },
      leaves: { words: say('拟免职务', 'Office that ends'), ...brought },
      promotes: { words: say('是否提拔', 'A promotion'), type: 'yes/no', brought: true },
      checked: { words: say('核对结果', 'What was checked'), ...brought },
    },
    recommendation: {
      recommendedOn: { words: say('哪天推荐的？', 'On which day?'), short: say('推荐日期', 'Recommended on'), type: 'day', lies: 'back' },
      ways: {
        words: say('用的什么方式？', 'In which way?'),
        short: say('推荐方式', 'Way'),
        type: 'some of',
        options: { TALKS: say('谈话调研推荐', 'In talks'), MEETING: say('会议推荐', 'At a meeting') },
      },
      asked: { words: say('多少人参加？', 'How many took part?'), short: say('参加人数', 'Took part'), type: 'number', between: [1, 5000] },
      recommending: {
        words: say('其中多少人推荐这位人选？', 'How many of them recommended the candidate?'),
        short: say('推荐人数', 'Recommended'),
        type: 'number',
        between: [0, 5000],
        must: { hold: 'answers.recommending <= answers.asked', says: say('不能多于参加的人数', 'No more than took part') },
      },
      holds: { words: say('有效期', 'How long it holds'), ...brought },
    },
    inspection: {
      inspectedOn: {
        words: say('考察哪天结束？', 'On which day did it end?'),
        short: say('考察日期', 'Inspected on'),
        type: 'day',
        lies: 'back',
      },
      team: { words: say('考察组有谁？至少两人', 'Who inspected? Two at least'), short: say('考察组', 'Team'), type: 'text' },
      done: {
        words: say('“凡提四必”做了哪些？', 'Which of the four checks were made?'),
        short: say('凡提四必', 'Checks'),
        type: 'some of',
        options: {
          FILE: say('审核干部人事档案', 'The file was examined'),
          REPORT: say('查核个人有关事项报告', 'Their report on personal matters was verified'),
          DISCIPLINE: say('听取纪检监察机关意见', 'The discipline commission was heard'),
          LETTERS: say('核查线索具体的信访举报', 'Specific complaints were looked into'),
        },
        must: { hold: 'size(answers.done) == 4', says: say('四项都做完才能提交讨论', 'All four come before the discussion') },
      },
      report: {
        words: say('考察材料：德能勤绩廉的表现和主要不足', 'The report: conduct, ability, work, and weaknesses'),
        short: say('考察材料', 'Report'),
        type: 'text',
        long: true,
      },
      aside: { words: say('讨论时应当回避', 'Stand aside at the discussion'), ...brought },
    },
    decision: {
      decidedOn: {
        words: say('哪天开的会？', 'On which day was the meeting?'),
        short: say('会议日期', 'Meeting on'),
        type: 'day',
        lies: 'back',
      },
      members: {
        words: say('应到会成员几人？回避的也算在内', 'How many members are there, with those who stand aside?'),
        short: say('应到会', 'Members'),
        type: 'number',
        between: [3, 99],
      },
      standAside: {
        words: say('其中几人是本人或其亲属，已经回避？', 'How many stood aside, as the candidate or kin?'),
        short: say('回避', 'Stood aside'),
        ...heads,
      },
      agree: { words: say('同意几票？', 'How many agree?'), short: say('同意', 'Agree'), ...heads },
      disagree: { words: say('不同意几票？', 'How many disagree?'), short: say('不同意', 'Disagree'), ...heads },
      defer: {
        words: say('缓议几票？', 'How many want to wait?'),
        short: say('缓议', 'Wait'),
        ...heads,
        must: {
          hold: 'answers.agree + answers.disagree + answers.defer + answers.standAside <= answers.members',
          says: say(
            '票数加回避人数多于应到会成员；回避的人不参加表决',
            'Votes and those who stood aside are more than the members; whoever stands aside does not vote',
          ),
        },
      },
      outcome: {
        words: say('结果', 'Outcome'),
        type: 'one of',
        brought: true,
        options: { PASSED: say('通过', 'Passed'), DEFERRED: say('暂缓', 'Put off'), REJECTED: say('没有通过', 'Not passed') },
      },
      count: { words: say('计票', 'The count'), ...brought },
    },
    notice: {
      contact: {
        words: say('有意见向哪里反映？写办公电话和地址', 'Where are objections heard? An office telephone and address'),
        short: say('受理方式', 'Objections to'),
        type: 'text',
      },
      notice: { words: say('公示内容（只有这段文字发到外网）', 'The notice (this text alone goes outside)'), ...brought },
    },
    shown: daysOutside,
    objection: {
      objection: {
        words: say('反映了什么？不写反映人', 'What is objected? Do not say by whom'),
        short: say('反映', 'Objection'),
        type: 'text',
      },
    },
    answer: {
      answer: { words: say('逐条核查的结果是什么？', 'What was found on each?'), short: say('核查结果', 'Found'), type: 'text' },
      ...daysOutside,
    },
    office: {
      document: {
        words: say('任职通知的文号是什么？', 'What is the number of the appointment?'),
        short: say('文号', 'Document'),
        type: 'text',
      },
      talkedBy: { words: say('任职谈话是谁谈的？', 'Who held the talk before it?'), short: say('任职谈话', 'Talk by'), type: 'text' },
      elected: {
        words: say('这个职务是选举产生的吗？', 'Is the office filled by an election?'),
        short: say('选举产生', 'Elected'),
        type: 'yes/no',
      },
      since: { words: say('任职日期', 'In office since'), type: 'day', brought: true },
      trialUntil: { words: say('试用期至', 'Probation until'), type: 'day', brought: true, optional: true },
      leaves: { words: say('免去职务', 'Office that ended'), ...brought },
      stood: { words: say('公示情况', 'The notice'), ...brought },
    },
    trial: {
      assessed: {
        words: say('试用期满考核的结论是什么？', 'What did the assessment of the probation find?'),
        short: say('考核结论', 'Assessment'),
        type: 'text',
      },
    },
    reason: { reason: { words: say('为什么？', 'Why?'), short: say('原因', 'Reason'), type: 'text' } },
  },
  opens: { by: 'office', form: 'motion', state: 'MOTION', words: say('动议', 'Motion') },
  states: {
    MOTION: { words: say('待民主推荐', 'To be recommended'), within: 'CADRE-TIMES.decide' },
    RECOMMENDED: {
      words: say('待考察', 'To be inspected'),
      within: 'CADRE-TIMES.decide',
      paper: say('民主推荐情况', 'Record of the recommendation'),
      reads: [
        '就{position}人选，于{recommendedOn}进行了{ways}。{asked}人参加，其中{recommending}人推荐{candidate}同志。',
        '{holds}。',
        '动议理由：{grounds}。',
      ],
    },
    INSPECTED: {
      words: say('待讨论决定', 'To be decided'),
      within: 'CADRE-TIMES.decide',
      paper: say('考察材料', 'Report of the inspection'),
      reads: ['考察对象：{candidate}，拟任{position}。', '{report}。', '已经{done}。', '考察组：{team}，{inspectedOn}。'],
    },
    DECIDED: {
      words: say('待公示', 'To be made public'),
      within: 'CADRE-TIMES.decide',
      paper: say('讨论决定记录', 'Record of the decision'),
      reads: ['{decidedOn}，会议讨论了{candidate}同志任{position}一事，{standAside}人回避。', '{count}。'],
    },
    PUBLIC: {
      words: say('公示待交换员送到外网、带回公开日期', 'The exchange is to carry the notice out, and its days back'),
      untimed: true,
      followedBy: ['office'],
      paper: say('干部任前公示', 'Public notice'),
      reads: ['{notice}。'],
    },
    SHOWN: { words: say('公示中', 'Public'), until: 'publicUntil', otherwise: 'noticeOver', followedBy: ['office'] },
    NOTICED: { words: say('公示期满，待任职', 'The notice is over; to take office'), within: 'CADRE-TIMES.decide' },
    OBJECTED: { words: say('有反映，待核查', 'Objected to; to be looked into'), within: 'CADRE-TIMES.answer' },
    READY: { words: say('待任职', 'To take office'), within: 'CADRE-TIMES.decide', paper: say('讨论决定记录', 'Record of the decision') },
    ON_TRIAL: {
      words: say('试用期', 'On probation'),
      until: 'trialUntil',
      otherwise: 'trialOver',
      paper: say('任职通知', 'Appointment'),
      reads: [
        '{document}',
        '经{decidedOn}会议研究决定：{candidate}同志任{position}，任职时间从{since}起算。',
        '免去其{leaves}职务。',
        '试用期至{trialUntil}。',
      ],
    },
    TRIAL_OVER: { words: say('试用期满，待考核', 'Probation is over; to be assessed'), within: 'CADRE-TIMES.decide' },
    IN_OFFICE: { words: say('已任职', 'In office'), paper: say('任职通知', 'Appointment'), end: 'done' },
    CONFIRMED: {
      words: say('正式任职', 'Confirmed'),
      paper: say('正式任职通知', 'Confirmation'),
      end: 'done',
      reads: ['{candidate}同志试用期满，经考核胜任现职，正式任{position}，任职时间从{since}起算。'],
    },
    NOT_CONFIRMED: {
      words: say('免去试任职务', 'Not confirmed'),
      paper: say('免职通知', 'End of the office'),
      end: 'refused',
      reads: ['{candidate}同志经考核不胜任试任职务，免去其{position}职务，另行安排工作。'],
    },
    REJECTED: { words: say('没有通过', 'Not passed'), paper: say('讨论决定记录', 'Record of the decision'), end: 'refused' },
    STOPPED: { words: say('反映属实，不予任用', 'The objection holds; not appointed'), end: 'refused' },
    LAPSED: { words: say('职位已撤销，任用终止', 'Ended: the position was abolished'), end: 'withdrawn' },
    WITHDRAWN: { words: say('已撤回', 'Withdrawn'), end: 'withdrawn' },
  },
  steps: {
    recommend: {
      words: say('登记推荐结果', 'Record the recommendation'),
      from: 'MOTION',
      by: 'office',
      to: 'RECOMMENDED',
      form: 'recommendation',
    },
    inspect: {
      words: say('提交考察材料', 'Hand in the inspection'),
      from: 'RECOMMENDED',
      by: 'office',
      to: 'INSPECTED',
      form: 'inspection',
    },
    inspectAtOnce: {
      words: say('不是提拔，直接考察', 'No promotion: inspect at once'),
      from: 'MOTION',
      by: 'office',
      to: 'INSPECTED',
      form: 'inspection',
      when: '!answers.promotes',
      anytime: true,
    },
    recommendAgain: {
      words: say('重新推荐', 'Recommend anew'),
      from: ['RECOMMENDED', 'INSPECTED'],
      by: 'office',
      to: 'same',
      form: 'recommendation',
      anytime: true,
    },
    decide: {
      words: say('登记会议决定', 'Record the decision'),
      from: 'INSPECTED',
      by: 'head',
      form: 'decision',
      notWhoDid: ['open', 'inspect', 'inspectAtOnce'],
      to: [
        { when: "answers.outcome == 'DEFERRED'", to: 'same' },
        { when: "answers.outcome == 'REJECTED'", to: 'REJECTED' },
        { when: 'answers.promotes', to: 'DECIDED' },
        { to: 'READY' },
      ],
      paper: say('讨论决定记录', 'Record of the decision'),
    },
    publish: { words: say('发布公示', 'Make it public'), from: 'DECIDED', by: 'office', to: 'PUBLIC', form: 'notice' },
    shown: {
      words: say('公示已在外网公开', 'The notice stands outside'),
      from: 'PUBLIC',
      by: 'machine',
      to: 'SHOWN',
      form: 'shown',
      anytime: true,
    },
    noticeOver: { words: say('公示期满', 'The notice is over'), from: 'SHOWN', by: 'machine', to: 'NOTICED' },
    object: {
      words: say('登记反映', 'Record an objection'),
      from: ['PUBLIC', 'SHOWN', 'NOTICED', 'OBJECTED'],
      by: 'office',
      to: 'OBJECTED',
      form: 'objection',
      anytime: true,
      prepares: true,
      most: 99,
    },
    clear: {
      words: say('不影响任用', 'It does not stand in the way'),
      from: 'OBJECTED',
      by: 'head',
      to: [{ when: "answers.publicUntil != ''", to: 'SHOWN' }, { to: 'PUBLIC' }],
      form: 'answer',
      notWhoDid: ['open'],
      most: 99,
    },
    uphold: { words: say('反映属实，不予任用', 'It holds: do not appoint'), from: 'OBJECTED', by: 'head', to: 'STOPPED', form: 'answer' },
    takeOffice: {
      words: say('办理任职', 'Put into office'),
      from: ['NOTICED', 'READY'],
      by: 'office',
      form: 'office',
      to: [{ when: 'answers.promotes && !answers.elected', to: 'ON_TRIAL' }, { to: 'IN_OFFICE' }],
    },
    trialOver: { words: say('试用期满', 'Probation is over'), from: 'ON_TRIAL', by: 'machine', to: 'TRIAL_OVER' },
    confirm: { words: say('胜任，正式任职', 'Confirm'), from: 'TRIAL_OVER', by: 'head', to: 'CONFIRMED', form: 'trial' },
    dismiss: { words: say('不胜任，免去职务', 'Do not confirm'), from: 'TRIAL_OVER', by: 'head', to: 'NOT_CONFIRMED', form: 'trial' },
    lapse: { words: say('职位撤销', 'The position was abolished'), from: beforeOffice, by: 'machine', to: 'LAPSED', anytime: true },
    withdraw: { words: say('撤回', 'Withdraw'), from: beforeOffice, by: 'head', to: 'WITHDRAWN', form: 'reason', anytime: true },
  },
  whole: [],
})
