/**
 * Membership status changes (党籍和状态变动): lost contact, stays abroad, suspension and termination. Each change produces a document. Date
 * checks and updates to the member record are in server/modules/membership/standing.
 */
import { departureOf } from '../engine/departure.ts'
import { procedure, say } from '../engine/procedure.ts'

/** Changes that the branch records without approval. */
const factualChanges = "['LOST_CONTACT', 'FOUND', 'ABROAD', 'BACK']"
/** Changes that need a vote at the general meeting. Source: 党章 Art.9. */
const votedChanges = "['RESIGNED', 'REMOVED_LOST', 'REMOVED_IDLE']"
/** Disciplinary decisions. The platform stores the decision number, but never the reason. */
const disciplinaryChanges = "['RIGHTS_REST', 'OTHER_END']"

export const standing = procedure({
  code: 'standing',
  version: 1,
  words: say('党籍和状态变动', 'Change of standing'),
  area: 'membership',
  about: say(
    '党员失联、出国（境）、去世、停止或恢复党籍、退党、除名，都从这里登记。该等多久、由谁批准，平台按规定算好。',
    'For a member who is out of contact, abroad or has died, and for suspension, return, resignation and removal. The platform knows how long to wait and who approves.',
  ),
  basis: 'MEM-LOST-SUSPEND',
  source: say('《中国共产党章程》《中国共产党党员教育管理工作条例》', 'The Party Constitution and the regulations on members'),
  sides: { branch: { may: 'take:case' }, committee: { may: 'decide:case', above: true }, machine: 'machine' },
  forms: {
    ask: {
      member: { words: say('哪位同志？', 'Who is it?'), short: say('姓名', 'Name'), type: 'member', onFile: true, listed: true },
      what: {
        words: say('是什么变动？', 'What changes?'),
        short: say('变动', 'Change'),
        type: 'one of',
        listed: true,
        options: {
          LOST_CONTACT: say('失去联系', 'Contact is lost'),
          FOUND: say('恢复联系', 'In contact again'),
          ABROAD: say('出国（境）', 'Went abroad'),
          BACK: say('回国', 'Came back'),
          SUSPENDED_LOST: say('因失联停止党籍', 'Suspension: out of contact'),
          SUSPENDED_SETTLED: say('因出国定居停止党籍', 'Suspension: settled abroad'),
          SUSPENDED_STUDY: say('因出国学习未归停止党籍', 'Suspension: not back from studies abroad'),
          RESTORED: say('恢复党籍', 'Membership is restored'),
          DIED: say('去世', 'Died'),
          RESIGNED: say('本人要求退党', 'Resigns'),
          REMOVED_LOST: say('停止党籍后仍无法联系，除名', 'Removal: still out of contact after suspension'),
          REMOVED_IDLE: say('自行脱党，除名', 'Removal: has dropped out'),
          RIGHTS_REST: say('按上级决定中止表决权', 'Without a vote, by a decision from above'),
          OTHER_END: say('按上级决定出党', 'Ends by a decision from above'),
        },
      },
      on: {
        words: say('是哪一天？失去联系的，填最后一次联系的那天', 'On which day? Where contact is lost, that of the last contact'),
        short: say('日期', 'Day'),
        type: 'day',
        lies: 'back',
        listed: true,
        when: `answers.what in ${factualChanges} || answers.what in ${disciplinaryChanges} || answers.what == 'DIED'`,
      },
      idleSince: {
        words: say(
          '从哪天起无正当理由不参加组织生活、不交党费或不做分配的工作？',
          'Since when have they, without good reason, stayed away, paid no dues or done no work?',
        ),
        short: say('起始日期', 'Since'),
        type: 'day',
        lies: 'back',
        when: "answers.what == 'REMOVED_IDLE'",
      },
      until: {
        words: say('中止到哪天？', 'Until which day?'),
        short: say('中止至', 'Until'),
        type: 'day',
        when: "answers.what == 'RIGHTS_REST'",
        must: { hold: 'answers.until >= answers.on', says: say('不能早于开始的那天', 'It must not lie before the first day') },
      },
      document: {
        words: say('决定的文号是什么？不要写原因', 'What is the number of the decision? Give no reasons'),
        short: say('文号', 'Decision'),
        type: 'text',
        when: `answers.what in ${disciplinaryChanges}`,
      },
      grounds: {
        words: say('情况是怎样的，怎么核实的？', 'What are the facts, and how were they verified?'),
        short: say('情况', 'Facts'),
        type: 'text',
        when: `!(answers.what in ${disciplinaryChanges})`,
      },
      sum: { words: say('期限计算', 'How the time is reckoned'), type: 'text', brought: true, optional: true },
    },
    meeting: { vote: { words: say('支部大会表决', 'Vote of the branch'), type: 'text', brought: true } },
    reason: { reason: { words: say('为什么？', 'Why?'), short: say('原因', 'Reason'), type: 'text' } },
  },
  opens: { by: 'branch', form: 'ask', state: 'WRITTEN' },
  states: {
    WRITTEN: { words: say('已填写', 'Written down'), otherwise: 'sort' },
    NOTED: { words: say('已登记', 'On record'), paper: say('党员状态变动登记表', 'Record of a change'), record: true, end: 'done' },
    MEETING: { words: say('待支部大会表决', 'To be voted on by the branch'), within: 'MEM-TIMES.meet' },
    ASKED: { words: say('待党委审批', 'To be approved by the committee'), within: 'MEM-TIMES.answer' },
    APPROVED: {
      words: say('已批准', 'Approved'),
      paper: say('党籍变动批复', 'Approval of a change of membership'),
      reads: [
        '{@}：',
        '你支部报来的{member}同志“{what}”一事，已经审核，同意按此办理。',
        '发生日期：{on}。',
        '中止至{until}。',
        '依据：{document}。',
        '{sum}。',
        '{vote}。',
        '审批人：{@approve}',
      ],
      end: 'done',
    },
    REFUSED: { words: say('不予批准', 'Not approved'), end: 'refused' },
    WITHDRAWN: { words: say('已撤回', 'Withdrawn'), end: 'withdrawn' },
  },
  steps: {
    sort: {
      words: say('按规定分办', 'Passed on by the rules'),
      from: 'WRITTEN',
      by: 'machine',
      to: [
        { when: `answers.what in ${factualChanges}`, to: 'NOTED' },
        { when: `answers.what in ${votedChanges}`, to: 'MEETING' },
        { to: 'ASKED' },
      ],
    },
    voted: {
      words: say('大会已通过，报党委', 'Passed: send it to the committee'),
      from: 'MEETING',
      by: 'branch',
      to: 'ASKED',
      form: 'meeting',
    },
    approve: { words: say('批准', 'Approve'), from: 'ASKED', by: 'committee', to: 'APPROVED', notWhoDid: ['open', 'voted'] },
    refuse: {
      words: say('不批准', 'Refuse'),
      from: 'ASKED',
      by: 'committee',
      to: 'REFUSED',
      form: 'reason',
      notWhoDid: ['open', 'voted'],
    },
    withdraw: {
      words: say('撤回', 'Withdraw'),
      from: ['MEETING', 'ASKED'],
      by: 'branch',
      to: 'WITHDRAWN',
      form: 'reason',
      judges: true,
      anytime: true,
    },
    depart: { ...departureOf('member'), onlyIfFormer: true, from: ['MEETING', 'ASKED'], to: 'WITHDRAWN' },
  },
  whole: [],
})
