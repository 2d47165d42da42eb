/**
 * Information request to lower levels (向下要材料). Data that the platform already has cannot be requested. Other requests need a second
 * person's approval, show recipients the time they cost, and expire on their end date. Source: 整治形式主义为基层减负若干规定 (2024).
 */
import { procedure } from '../engine/procedure.ts'

const when = 'size(answers.rest) > 0'

const existingDataOptions = {
  MEMBERS: { zh: '党员人数、名单（看“党员”）', en: 'Members (under Members)' },
  ORGANISATIONS: { zh: '党组织和班子（看“概况”）', en: 'Organisations and their committees (under Overview)' },
  GATHERINGS: { zh: '开了哪些会、到了多少人（看“会议和活动”）', en: 'Meetings and attendance (under Gatherings)' },
  DUTIES: { zh: '三会一课完成没有（看“应办事项”）', en: 'Duties met (under Duties)' },
  FLOATING: { zh: '外出的党员（看“流动党员”）', en: 'Members who work away (under Floating members)' },
  STUDY: { zh: '学习和学时（看“学习”）', en: 'Study and hours (under Study)' },
  REGISTERS: { zh: '站点、场所、设备、师资（看“名册”）', en: 'Stations, rooms, equipment, teachers (under Registers)' },
  CASES: { zh: '办了多少事、超没超期（看“办件”）', en: 'Cases and whether they were in time (under Cases)' },
} as const

export const infoRequest = procedure({
  code: 'info-request',
  version: 1,
  area: 'data',
  words: { zh: '向下级要材料', en: 'Ask those below for information' },
  about: {
    zh: '要下级报数、填表、交材料，先在这里写明。平台上已经有的不用再报；其余的经另一个人同意，下级才报，到期自动停。',
    en: 'Reports, forms and figures are asked for here first. What is on record is not asked for again; the rest takes the word of another person, and ends by itself.',
  },
  basis: 'ANTI-8',
  agencies: true,
  sides: { writer: { may: 'take:case' }, head: { may: 'decide:case' }, machine: 'machine' },
  forms: {
    ask: {
      known: {
        words: { zh: '要的东西里，有没有下面这些？平台上都有，自己查得到', en: 'Is any of this among it? All of it is on record' },
        short: { zh: '不用报，自己查', en: 'On record' },
        type: 'some of',
        optional: true,
        options: existingDataOptions,
      },
      rest: {
        words: { zh: '除了这些，还要下级报什么？没有就不填', en: 'What else is to be reported? Leave it empty if nothing is' },
        short: { zh: '要报什么', en: 'To be reported' },
        type: 'text',
        optional: true,
        listed: true,
      },
      why: {
        words: { zh: '依据哪个文件？拿来做什么？', en: 'By which document, and what for?' },
        short: { zh: '依据和用途', en: 'Why' },
        type: 'text',
        when,
      },
      level: {
        words: { zh: '要哪一级报？只有他们会收到', en: 'Which units report? Only they are asked' },
        short: { zh: '哪一级', en: 'Level' },
        type: 'one of',
        options: {
          PREFECTURE: { zh: '州（市）', en: 'Prefectures' },
          COUNTY: { zh: '县（市、区）', en: 'Counties' },
          TOWNSHIP: { zh: '乡镇（街道）', en: 'Townships' },
          VILLAGE: { zh: '村（社区）', en: 'Villages and communities' },
          BRANCH: { zh: '党支部', en: 'Branches' },
          DIRECT: { zh: '直属的下一级', en: 'Those directly below' },
        },
        when,
      },
      only: {
        words: {
          zh: '只要其中几个？写名称，用顿号隔开；都要就不填',
          en: 'Only some of them? Name them, with commas between; else leave it empty',
        },
        short: { zh: '只要这几个', en: 'Only' },
        type: 'text',
        optional: true,
        when,
      },
      every: {
        words: { zh: '多久报一次？', en: 'How often?' },
        short: { zh: '多久一次', en: 'How often' },
        type: 'one of',
        options: {
          ONCE: { zh: '只报一次', en: 'Once' },
          WEEK: { zh: '每周', en: 'Every week' },
          MONTH: { zh: '每月', en: 'Every month' },
          QUARTER: { zh: '每季度', en: 'Every quarter' },
          YEAR: { zh: '每年', en: 'Every year' },
        },
        when,
      },
      firstOn: {
        words: { zh: '哪天前报？定期报的写第一次，以后照这天推', en: 'By which day? If it recurs, the first; the others follow from it' },
        short: { zh: '第一次', en: 'First due' },
        type: 'day',
        lies: 'ahead',
        when,
      },
      until: {
        words: {
          zh: '报到哪天为止？到了自动停，写得太长的也会按规定停',
          en: 'Until which day? It ends by itself, and what is too long ends sooner',
        },
        short: { zh: '哪天停', en: 'Until' },
        type: 'day',
        lies: 'ahead',
        when,
        must: {
          hold: 'answers.until >= answers.firstOn',
          says: { zh: '不能早于第一次报的日子', en: 'It cannot end before it is first due' },
        },
      },
      minutes: {
        words: {
          zh: '每个单位报一次，经手的人加起来要花多少分钟？',
          en: 'How many minutes does it take each unit, everybody’s time together?',
        },
        short: { zh: '一次几分钟', en: 'Minutes each time' },
        type: 'number',
        between: [1, 10_000],
        when,
      },
      // Calculated from the organisation tree and the calendar, so that the cost matches the actual request
      // (server/modules/core/cases/reporting/requests.ts).
      whom: { words: { zh: '谁报', en: 'Who reports' }, type: 'text', brought: true, listed: true },
      units: { words: { zh: '几个单位报', en: 'Units' }, type: 'number', brought: true },
      dueBy: { words: { zh: '哪天前报', en: 'Due each time' }, type: 'text', brought: true, listed: true },
      times: { words: { zh: '一共报几次', en: 'Times in all' }, type: 'number', brought: true },
      hours: {
        words: { zh: '合计几小时', en: 'Hours it costs them in all' },
        type: 'number',
        listed: true,
        reckoned: 'answers.units * answers.minutes * answers.times / 60.0',
      },
    },
    compared: {
      match: {
        words: { zh: '对照结果', en: 'Result' },
        type: 'one of',
        brought: true,
        options: {
          SAME: { zh: '平台上已经有', en: 'It is on record' },
          ALIKE: { zh: '字面相近，是不是同一样请审核的人判断', en: 'The words are alike; whoever agrees judges if it is the same' },
          NONE: { zh: '字面上没有重复；换了说法的，请审核的人把关', en: 'No words match; whoever agrees watches for other wordings' },
        },
      },
      items: { words: { zh: '对上的是', en: 'What matches' }, type: 'text', brought: true },
      found: { words: { zh: '在哪里看', en: 'Where it stands' }, type: 'some of', brought: true, options: existingDataOptions },
    },
    reason: { reason: { words: { zh: '为什么？', en: 'Why?' }, short: { zh: '原因', en: 'Reason' }, type: 'text' } },
  },
  tells: ['rest', 'why', 'level', 'whom', 'dueBy', 'times', 'until', 'minutes', 'hours'],
  opens: { by: 'writer', form: 'ask', state: 'WRITTEN' },
  states: {
    WRITTEN: { words: { zh: '已写明', en: 'Written down' }, otherwise: 'sort' },
    TO_AGREE: { words: { zh: '待同意', en: 'To be agreed to' }, within: 'DATA-BURDEN.agree' },
    ASKED: {
      words: { zh: '请下级报', en: 'To be reported' },
      shown: 'below',
      until: 'until',
      within: 'DATA-BURDEN.longest',
      otherwise: 'end',
      paper: { zh: '报送材料通知', en: 'Request for information' },
      reads: [
        '各有关单位：',
        '请报送：{rest}。',
        '依据和用途：{why}。',
        '报送单位：{whom}。其他单位不用报。',
        '报送时间：{dueBy}前，共{times}次。每个单位一次约需{minutes}分钟，合计约{hours}小时。',
        '在平台的“报材料”里报，不另报纸质材料。认为不该报的，可以在平台上提意见。',
      ],
    },
    ON_RECORD: {
      words: {
        zh: '不用下级报：平台上已经有，照后面写的地方去看；还缺的另提',
        en: 'Nobody reports it: it is on record, where the answers say. Ask anew for what is not',
      },
      end: 'refused',
    },
    REFUSED: { words: { zh: '不同意要', en: 'Not agreed to' }, end: 'refused' },
    STOPPED: { words: { zh: '已停报', en: 'Stopped' }, end: 'withdrawn' },
    ENDED: { words: { zh: '到期，已停报', en: 'Its day has come' }, end: 'done' },
  },
  steps: {
    sort: {
      words: { zh: '按字面对照平台已有的', en: 'Its words were compared with what is on record' },
      from: 'WRITTEN',
      by: 'machine',
      form: 'compared',
      to: [{ when: `${when} && answers.match != "SAME"`, to: 'TO_AGREE' }, { to: 'ON_RECORD' }],
    },
    agree: { words: { zh: '同意，请下级报', en: 'Agree' }, from: 'TO_AGREE', by: 'head', to: 'ASKED', notWhoDid: ['open'] },
    refuse: {
      words: { zh: '不同意', en: 'Refuse' },
      from: 'TO_AGREE',
      by: 'head',
      to: 'REFUSED',
      form: 'reason',
      notWhoDid: ['open'],
    },
    stop: {
      words: { zh: '不用报了', en: 'No longer needed' },
      from: ['TO_AGREE', 'ASKED'],
      by: ['writer', 'head', 'machine'],
      to: 'STOPPED',
      anytime: true,
    },
    end: { words: { zh: '到期停报', en: 'Its day has come' }, from: 'ASKED', by: 'machine', to: 'ENDED' },
  },
  whole: [],
})
