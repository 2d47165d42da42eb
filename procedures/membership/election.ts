/**
 * Committee election (换届选举): request, nomination, meeting, count, report and approval. Voting is on paper; the case stores the tellers'
 * counts. Candidate lists and counts are `own` fields handled by server/modules/membership/elections, which also supplies `next`.
 */
import { procedure, say } from '../engine/procedure.ts'
import { remedies } from '../remedies.ts'

const customField = { words: say('内容', 'Details'), type: 'own' } as const

/** Fields that the elections module supplies with each step. */
const progressFields = {
  noted: { ...customField, brought: true },
  named: { ...customField, brought: true },
  next: {
    words: say('下一步', 'Next'),
    type: 'one of',
    brought: true,
    options: {
      REPORT: say('报告选举结果', 'Report the result'),
      VOTE: say('投票计票', 'Vote and count'),
      MEETING: say('召开党员大会', 'General meeting'),
      SESSION: say('召开委员会会议', 'Committee meeting'),
      NOMINATE: say('提名候选人', 'Nominate candidates'),
    },
  },
  counted: { words: say('已计票', 'Votes counted'), type: 'yes/no', brought: true },
  mayStrike: { words: say('可更正计票', 'Count can be corrected'), type: 'yes/no', brought: true },
  mayReduce: { words: say('可减少名额', 'Seats can be reduced'), type: 'yes/no', brought: true },
} as const
const { next: _next, ...initialProgressFields } = progressFields

const votingTargets = [
  { when: 'answers.next == "MEETING"', to: 'MEETING' },
  { when: 'answers.next == "SESSION"', to: 'SESSION' },
  { when: 'answers.next == "VOTE"', to: 'VOTING' },
] as const
const nextTargets = [...votingTargets, { when: 'answers.next == "NOMINATE"', to: 'NOMINATING' }, { to: 'ELECTED' }] as const

const branchStates = ['NOMINATING', 'MEETING', 'SESSION', 'VOTING', 'ELECTED'] as const
const activeStates = ['ASKED', 'NOMINATED', 'REPORTED', ...branchStates] as const
/** A person who took one of these steps for the organisation cannot approve or refuse for its superior. */
const notWhoDid = ['open', 'nominate', 'renominate', 'meet', 'meetAgain', 'count', 'strike', 'reduce', 'decline', 'report'] as const
const isElection = 'answers.what == "TERM" || answers.what == "BY_ELECTION"'
const why = { words: say('为什么？', 'Why?'), short: say('原因', 'Reason'), type: 'text' } as const
const documentNo = {
  words: say('批复的文号？', 'What is the approval document number?'),
  short: say('批复文号', 'Document number'),
  type: 'text',
  optional: true,
} as const
/** The phone number is already stored, but is asked again: a post is granted only to a number that two people have entered. */
const confirmedPhoneField = { type: 'text', telephone: true, optional: true } as const

export const election = procedure({
  code: 'election',
  version: 1,
  words: say('换届选举', 'Election'),
  about: say(
    '办理换届、补选或延期换届，自动生成请示、选票和计票单。上级批复后新班子到任。',
    'Handle a regular election, by-election or term extension. Requests, ballots and tally sheets are generated. The new committee takes office on approval.',
  ),
  area: 'membership',
  basis: 'ELEC-QUORUM',
  sides: { branch: { may: 'take:case' }, superior: { may: 'decide:case', above: true }, machine: 'machine' },
  forms: {
    request: {
      whose: { words: say('党组织', 'Organisation'), type: 'text', brought: true, listed: true },
      what: {
        words: say('要办哪一件？', 'What type of request is this?'),
        short: say('请示事项', 'Request type'),
        type: 'one of',
        listed: true,
        options: {
          TERM: say('换届', 'Regular election'),
          BY_ELECTION: say('补选', 'By-election'),
          EXTENSION: say('延期换届', 'Term extension'),
          VILLAGE_COMMITTEE: say('村（居）委会换届', 'Villagers’ or residents’ committee election'),
        },
        must: {
          hold: 'answers.what != "VILLAGE_COMMITTEE"',
          says: say(
            '村（居）民委员会由村（居）民依法选举，不属于党内选举，请联系乡镇人民政府或街道办事处。',
            'Villagers’ and residents’ committee elections are not Party elections. Contact the township government or subdistrict office.',
          ),
        },
      },
      meetOn: {
        words: say('打算哪天选举？', 'On which day is the election?'),
        short: say('拟选举日期', 'Planned election date'),
        type: 'day',
        when: isElection,
        within: 'DAY-RANGE.longest',
      },
      seats: {
        words: say('选几名委员？', 'How many members of the committee?'),
        short: say('应选委员人数', 'Seats'),
        type: 'number',
        between: [0, 21],
        when: isElection,
      },
      deputy: {
        words: say('选不选副书记？', 'Is a deputy secretary elected?'),
        short: say('是否选举副书记', 'Elect a deputy secretary'),
        type: 'yes/no',
        when: isElection,
      },
      until: {
        words: say('延到哪天？', 'Until when?'),
        short: say('延期至', 'Extended to'),
        type: 'day',
        when: 'answers.what == "EXTENSION"',
      },
      reason: { ...why, optional: true },
      ...initialProgressFields,
    },
    paper: { documentNo },
    reply: {
      noted: progressFields.noted,
      documentNo,
      secretaryPhone: { words: say('书记手机号（本人提供）', 'Secretary’s mobile (confirmed in person)'), ...confirmedPhoneField },
      recorderPhone: {
        words: say('组织委员手机号（本人提供）', 'Organisation officer’s mobile (confirmed in person)'),
        ...confirmedPhoneField,
      },
    },
    reason: { why },
    slate: { slate: customField, noted: progressFields.noted, named: progressFields.named },
    consent: { consent: customField, ...progressFields },
    sitting: { sitting: customField, ...progressFields },
    tally: { tally: customField, ...progressFields },
    leaving: { leaving: customField, ...progressFields },
    undoing: { why, ...progressFields },
    fewer: {
      agree: {
        words: say('大会上几人同意减少名额？', 'How many members agree to reduce the seats?'),
        short: say('同意减少名额人数', 'Votes to reduce seats'),
        type: 'number',
        between: [0, 9999],
      },
      ...progressFields,
    },
    duties: { duties: { ...customField, optional: true } },
    signed: { signed: { words: say('监票人签字的计票单', 'Signed tally sheets'), type: 'files' } },
  },
  voiding: { remedy: remedies.decided },
  opens: { by: 'branch', form: 'request', state: 'ASKED', words: say('提交请示', 'Request submitted') },
  states: {
    ASKED: { words: say('请示待批复', 'Request awaiting approval'), within: 'ELEC-TIMES.answer' },
    NOMINATING: { words: say('候选人酝酿中', 'Nomination in progress'), within: 'ELEC-TIMES.recommend' },
    NOMINATED: { words: say('候选人待审查', 'Candidates awaiting review'), within: 'ELEC-TIMES.answer' },
    MEETING: { words: say('待召开党员大会', 'Awaiting general meeting'), until: 'meetOn', least: 'ELEC-TIMES.reportUp' },
    SESSION: { words: say('待召开委员会会议', 'Awaiting committee meeting'), within: 'ELEC-TIMES.reportUp' },
    VOTING: { words: say('投票计票中', 'Voting and counting'), within: 'ELEC-TIMES.reportUp' },
    ELECTED: { words: say('选举结果待上报', 'Result awaiting submission'), within: 'ELEC-TIMES.reportUp' },
    REPORTED: { words: say('选举结果待批复', 'Result awaiting approval'), within: 'ELEC-TIMES.answer' },
    SEATED: { words: say('已批复，新班子到任', 'Approved and in office'), end: 'done' },
    EXTENDED: { words: say('已同意延期', 'Extended'), end: 'done' },
    REFUSED: { words: say('未批准', 'Not approved'), end: 'refused' },
    STOPPED: { words: say('已终止', 'Terminated'), end: 'withdrawn' },
    LAPSED: { words: say('已终止（党组织撤并）', 'Terminated (organisation dissolved or merged)'), end: 'withdrawn' },
  },
  steps: {
    approve: {
      words: say('同意', 'Approve'),
      from: 'ASKED',
      by: 'superior',
      form: 'paper',
      notWhoDid,
      to: [{ when: 'answers.what == "EXTENSION"', to: 'EXTENDED' }, { to: 'NOMINATING' }],
    },
    refuse: { words: say('不同意', 'Reject'), from: 'ASKED', by: 'superior', form: 'reason', notWhoDid, to: 'REFUSED' },
    nominate: { words: say('上报候选人', 'Submit candidates'), from: 'NOMINATING', by: 'branch', form: 'slate', to: 'NOMINATED' },
    consent: {
      words: say('同意候选人', 'Approve the candidates'),
      from: 'NOMINATED',
      by: 'superior',
      form: 'consent',
      notWhoDid,
      to: nextTargets,
      most: 20,
    },
    sendBack: {
      words: say('退回重新酝酿', 'Return for renomination'),
      from: 'NOMINATED',
      by: 'superior',
      form: 'reason',
      notWhoDid,
      to: 'NOMINATING',
      most: 20,
    },
    meet: { words: say('清点人数', 'Count attendance'), from: ['MEETING', 'SESSION'], by: 'branch', form: 'sitting', to: 'VOTING' },
    count: { words: say('填写计票单', 'Enter tally sheet'), from: 'VOTING', by: 'branch', form: 'tally', to: nextTargets, most: 60 },
    report: { words: say('报告选举结果', 'Report the result'), from: 'ELECTED', by: 'branch', form: 'duties', to: 'REPORTED' },
    reply: { words: say('批复同意', 'Approve the result'), from: 'REPORTED', by: 'superior', form: 'reply', notWhoDid, to: 'SEATED' },
    query: {
      words: say('退回核对', 'Return for checking'),
      from: 'REPORTED',
      by: 'superior',
      form: 'reason',
      notWhoDid,
      to: 'ELECTED',
      most: 9,
    },
    annul: {
      words: say('认定选举无效', 'Declare the election void'),
      from: 'REPORTED',
      by: 'superior',
      form: 'undoing',
      notWhoDid,
      to: 'NOMINATING',
      most: 3,
    },
    reduce: {
      words: say('减少应选名额', 'Reduce seats'),
      from: ['VOTING', 'NOMINATING'],
      by: 'branch',
      form: 'fewer',
      when: 'answers.mayReduce',
      to: nextTargets,
      anytime: true,
      most: 3,
    },
    attach: {
      words: say('上传签字计票单', 'Upload signed tally sheets'),
      from: ['ELECTED', 'REPORTED'],
      by: 'branch',
      form: 'signed',
      to: 'same',
      anytime: true,
      most: 9,
    },
    meetAgain: {
      words: say('重新清点人数', 'Recount attendance'),
      from: 'VOTING',
      by: 'branch',
      form: 'sitting',
      to: 'same',
      anytime: true,
      most: 20,
    },
    strike: {
      words: say('作废上一张计票单', 'Void last tally sheet'),
      from: branchStates,
      by: 'branch',
      form: 'undoing',
      when: 'answers.mayStrike',
      to: nextTargets,
      anytime: true,
      most: 20,
    },
    decline: {
      words: say('登记退选', 'Record withdrawal'),
      from: [...branchStates, 'REPORTED'],
      by: 'branch',
      form: 'leaving',
      to: nextTargets,
      anytime: true,
      most: 20,
    },
    renominate: {
      words: say('调整候选人', 'Change the candidates'),
      from: ['MEETING', 'SESSION', 'VOTING'],
      by: 'branch',
      form: 'slate',
      to: 'NOMINATED',
      anytime: true,
      most: 9,
    },
    // Not allowed after a count, so that a losing candidate cannot cancel the election.
    withdraw: {
      words: say('撤回请示', 'Withdraw the request'),
      from: ['ASKED', 'NOMINATING', 'NOMINATED', 'MEETING'],
      by: 'branch',
      when: '!answers.counted',
      to: 'STOPPED',
      anytime: true,
    },
    stop: {
      words: say('终止选举', 'Terminate election'),
      from: ['NOMINATED', 'REPORTED', ...branchStates],
      by: 'superior',
      form: 'reason',
      judges: true,
      to: 'STOPPED',
      anytime: true,
    },
    lapse: { words: say('党组织撤并', 'Organisation dissolved or merged'), from: activeStates, by: 'machine', to: 'LAPSED', anytime: true },
  },
  whole: [],
})
