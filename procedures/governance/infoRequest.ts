/**
 * Information request to lower levels (向下要材料). Data that the platform already has cannot be requested. Other requests need a second
 * person's approval, show recipients the time they cost, and expire on their end date. Source: 整治形式主义为基层减负若干规定 (2024).
 */
import { collectionFrequencies, collectionLevels } from '#contract/administration/collectionTerms'
import { procedure } from '../engine/procedure.ts'
import { remedies } from '../remedies.ts'

const when = 'size(answers.rest) > 0'

const existingDataOptions = {
  MEMBERS: { zh: '党员人数、名单（见“党员”）', en: 'Members (see Members)' },
  ORGANISATIONS: { zh: '党组织和班子（见“党组织”）', en: 'Organisations and committees (see Organisations)' },
  GATHERINGS: { zh: '会议及参会情况（见“三会一课与主题党日”）', en: 'Meetings and attendance (see Meetings)' },
  DUTIES: { zh: '三会一课完成情况（见“组织生活督办”）', en: 'Completion of required meetings' },
  FLOATING: { zh: '流动党员情况（见“流动党员”）', en: 'Floating members (see Floating members)' },
  STUDY: { zh: '学习和学时（见“学习资源”）', en: 'Study hours (see Study)' },
  REGISTERS: { zh: '站点、场所、设备、师资（见“基础台账”）', en: 'Stations, rooms, equipment, teachers (see Registers)' },
  CASES: { zh: '办件量及超期情况（见“办件管理”）', en: 'Case volume and timeliness (see Cases)' },
} as const

export const infoRequest = procedure({
  code: 'info-request',
  version: 1,
  area: 'data',
  words: { zh: '报表任务下发', en: 'Report requests' },
  about: {
    zh: '报表任务经审核后下发，到期自动停报。平台已有数据无需下级报送。',
    en: 'Requests need approval and expire automatically. Data already on the platform is not requested again.',
  },
  basis: 'ANTI-8',
  agencies: true,
  // Heads have `approve:content`, and so has the approver (审批人), who is the only second person of a small county.
  sides: { writer: { may: 'take:case' }, head: { may: 'approve:content' }, machine: 'machine' },
  forms: {
    ask: {
      known: {
        words: {
          zh: '平台已有数据（无需下级报送）',
          en: 'Data already available (no report needed)',
        },
        short: { zh: '平台已有数据', en: 'Data already available' },
        type: 'some of',
        optional: true,
        options: existingDataOptions,
      },
      rest: {
        words: { zh: '其他报送内容', en: 'Other information required' },
        short: { zh: '报送内容', en: 'Information required' },
        type: 'text',
        optional: true,
        listed: true,
      },
      why: {
        words: { zh: '依据和用途', en: 'Basis and purpose' },
        type: 'text',
        when,
      },
      level: {
        words: { zh: '报送层级', en: 'Level' },
        type: 'one of',
        options: collectionLevels.words,
        when,
      },
      only: {
        words: {
          zh: '指定单位（以顿号分隔，留空为全部）',
          en: 'Specific units (separated by commas; blank for all)',
        },
        short: { zh: '指定单位', en: 'Specific units' },
        type: 'text',
        optional: true,
        when,
      },
      every: {
        words: { zh: '报送频次', en: 'Frequency' },
        type: 'one of',
        options: collectionFrequencies.words,
        when,
      },
      firstOn: {
        words: { zh: '首次报送期限', en: 'First due date' },
        type: 'day',
        lies: 'ahead',
        when,
      },
      until: {
        words: {
          zh: '停报日期（不超过规定期限）',
          en: 'End date (the maximum period applies)',
        },
        short: { zh: '停报日期', en: 'End date' },
        type: 'day',
        lies: 'ahead',
        when,
        must: {
          hold: 'answers.until >= answers.firstOn',
          says: { zh: '停报日期不能早于首次报送期限', en: 'End date cannot be before the first due date' },
        },
      },
      minutes: {
        words: {
          zh: '每个单位单次用时（分钟）',
          en: 'Staff minutes per report and unit',
        },
        short: { zh: '单次用时（分钟）', en: 'Minutes per report' },
        type: 'number',
        between: [1, 10_000],
        when,
      },
      // Calculated from the organisation tree and the calendar, so that the cost matches the actual request
      // (server/modules/core/cases/reporting/requests.ts).
      whom: { words: { zh: '报送单位', en: 'Reporting units' }, type: 'text', brought: true, listed: true },
      units: { words: { zh: '报送单位数', en: 'Number of units' }, type: 'number', brought: true },
      dueBy: { words: { zh: '报送期限', en: 'Due date' }, type: 'text', brought: true, listed: true },
      times: { words: { zh: '报送次数', en: 'Number of reports' }, type: 'number', brought: true },
      hours: {
        words: { zh: '合计用时（小时）', en: 'Total hours' },
        type: 'number',
        listed: true,
        reckoned: 'answers.units * answers.minutes * answers.times / 60.0',
      },
    },
    compared: {
      match: {
        words: { zh: '查重结果', en: 'Duplicate check' },
        type: 'one of',
        brought: true,
        options: {
          SAME: { zh: '平台已有数据', en: 'Data already available' },
          ALIKE: { zh: '疑似重复，请人工核实', en: 'Possible duplicate; please verify' },
          NONE: { zh: '未发现文字重复，请人工把关', en: 'No text match; check for other wording' },
        },
      },
      items: { words: { zh: '匹配内容', en: 'Matches' }, type: 'text', brought: true },
      found: { words: { zh: '查看位置', en: 'Available in' }, type: 'some of', brought: true, options: existingDataOptions },
    },
    reason: { reason: { words: { zh: '为什么？', en: 'Why?' }, short: { zh: '原因', en: 'Reason' }, type: 'text' } },
  },
  tells: ['rest', 'why', 'level', 'whom', 'dueBy', 'times', 'until', 'minutes', 'hours'],
  voiding: { remedy: remedies.decided },
  opens: { by: 'writer', form: 'ask', state: 'WRITTEN' },
  states: {
    WRITTEN: { words: { zh: '已提交', en: 'Submitted' }, otherwise: 'sort' },
    TO_AGREE: { words: { zh: '待审核', en: 'Awaiting approval' }, within: 'DATA-BURDEN.agree' },
    ASKED: {
      words: { zh: '已下发', en: 'Issued' },
      shown: 'below',
      until: 'until',
      within: 'DATA-BURDEN.longest',
      otherwise: 'end',
      paper: { zh: '报送材料通知', en: 'Request for information' },
      reads: [
        '各有关单位：',
        '请报送：{rest}。',
        '依据和用途：{why}。',
        '报送单位：{whom}。其他单位无需报送。',
        '报送时间：{dueBy}前，共{times}次。每个单位一次约需{minutes}分钟，合计约{hours}小时。',
        '请通过平台“材料报送”提交，不另报纸质材料。如有异议，可通过“减负问题反映”提出。',
      ],
    },
    ON_RECORD: {
      words: {
        zh: '无需报送（平台已有数据）',
        en: 'Not required (data already available)',
      },
      end: 'refused',
    },
    REFUSED: { words: { zh: '已驳回', en: 'Rejected' }, end: 'refused' },
    STOPPED: { words: { zh: '已停报', en: 'Stopped' }, end: 'withdrawn' },
    ENDED: { words: { zh: '已到期停报', en: 'Expired' }, end: 'done' },
  },
  steps: {
    sort: {
      words: { zh: '自动查重', en: 'Checked for duplicates' },
      from: 'WRITTEN',
      by: 'machine',
      form: 'compared',
      to: [{ when: `${when} && answers.match != "SAME"`, to: 'TO_AGREE' }, { to: 'ON_RECORD' }],
    },
    agree: { words: { zh: '同意下发', en: 'Approve' }, from: 'TO_AGREE', by: 'head', to: 'ASKED', notWhoDid: ['open'] },
    refuse: {
      words: { zh: '不同意', en: 'Reject' },
      from: 'TO_AGREE',
      by: 'head',
      to: 'REFUSED',
      form: 'reason',
      notWhoDid: ['open'],
    },
    stop: {
      words: { zh: '停止报送', en: 'Stop request' },
      from: ['TO_AGREE', 'ASKED'],
      by: ['writer', 'head', 'machine'],
      to: 'STOPPED',
      anytime: true,
    },
    end: { words: { zh: '到期停报', en: 'Expired' }, from: 'ASKED', by: 'machine', to: 'ENDED' },
  },
  whole: [],
})
