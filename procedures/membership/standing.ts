/**
 * Membership status changes (党籍和状态变动): lost contact, stays abroad, suspension and termination. Each change produces a document. Date
 * checks and updates to the member record are in server/modules/membership/standing.
 */
import { departureOf } from '../engine/departure.ts'
import { procedure, say } from '../engine/procedure.ts'
import { remedies } from '../remedies.ts'

/** Changes that the branch records without approval. */
const factualChanges = "['LOST_CONTACT', 'FOUND', 'ABROAD', 'BACK']"
/** Changes that need a vote at the general meeting. Source: 党章 Art.9. */
const votedChanges = "['RESIGNED', 'REMOVED_LOST', 'REMOVED_IDLE']"
/** Disciplinary decisions. The platform stores the decision number, but never the reason. */
const disciplinaryChanges = "['RIGHTS_REST', 'OTHER_END']"

export const standing = procedure({
  code: 'standing',
  version: 1,
  words: say('党员信息变更', 'Member status change'),
  area: 'membership',
  about: say(
    '办理党员失联、出国（境）、去世、停止或恢复党籍、退党、除名等变更。',
    'Record loss of contact, travel abroad, death, suspension, restoration, resignation or removal.',
  ),
  basis: 'MEM-LOST-SUSPEND',
  source: say('《中国共产党章程》《中国共产党党员教育管理工作条例》', 'The Party Constitution and the regulations on members'),
  sides: { branch: { may: 'take:case' }, committee: { may: 'decide:case', above: true }, machine: 'machine' },
  forms: {
    ask: {
      member: { words: say('哪位同志？', 'Which member?'), short: say('姓名', 'Name'), type: 'member', onFile: true, listed: true },
      what: {
        words: say('是什么变动？', 'What has changed?'),
        short: say('变更类型', 'Change type'),
        type: 'one of',
        listed: true,
        options: {
          LOST_CONTACT: say('失去联系', 'Lost contact'),
          FOUND: say('恢复联系', 'Contact restored'),
          ABROAD: say('出国（境）', 'Went abroad'),
          BACK: say('回国', 'Returned from abroad'),
          SUSPENDED_LOST: say('因失联停止党籍', 'Suspension: out of contact'),
          SUSPENDED_SETTLED: say('因出国定居停止党籍', 'Suspension: settled abroad'),
          SUSPENDED_STUDY: say('因出国学习未归停止党籍', 'Suspension: not back from studies abroad'),
          RESTORED: say('恢复党籍', 'Membership restored'),
          DIED: say('去世', 'Died'),
          RESIGNED: say('本人要求退党', 'Resignation'),
          REMOVED_LOST: say('停止党籍后仍无法联系，除名', 'Removal: still out of contact after suspension'),
          REMOVED_IDLE: say('自行脱党，除名', 'Removal: membership abandoned'),
          RIGHTS_REST: say('按上级决定中止表决权', 'Voting rights suspended by superior decision'),
          OTHER_END: say('按上级决定出党', 'Membership ended by superior decision'),
        },
      },
      on: {
        words: say('是哪一天？失去联系的，填写最后一次联系的日期', 'On what date? For lost contact, enter the date of last contact'),
        short: say('发生日期（失联填最后联系日期）', 'Date (or date of last contact)'),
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
        short: say('脱党行为起始日期', 'Inactive since'),
        type: 'day',
        lies: 'back',
        when: "answers.what == 'REMOVED_IDLE'",
      },
      until: {
        words: say('中止到哪天？', 'Until which day?'),
        short: say('中止截止日期', 'Suspended until'),
        type: 'day',
        when: "answers.what == 'RIGHTS_REST'",
        must: { hold: 'answers.until >= answers.on', says: say('不得早于开始日期', 'Cannot be before the start date') },
      },
      document: {
        words: say('决定的文号是什么？请勿填写原因', 'What is the number of the decision? Give no reasons'),
        short: say('决定文号', 'Decision number'),
        type: 'text',
        when: `answers.what in ${disciplinaryChanges}`,
      },
      grounds: {
        words: say('情况是怎样的，怎么核实的？', 'What are the facts, and how were they verified?'),
        short: say('事实及核实情况', 'Facts and verification'),
        type: 'text',
        when: `!(answers.what in ${disciplinaryChanges})`,
      },
      sum: { words: say('期限计算', 'Time limit calculation'), type: 'text', brought: true, optional: true },
    },
    meeting: { vote: { words: say('支部大会表决', 'Branch vote'), type: 'text', brought: true } },
    reason: { reason: { words: say('为什么？', 'Why?'), short: say('原因', 'Reason'), type: 'text' } },
  },
  // A suspension of voting rights is kept out of the ledger, which more people can read, so it is voided in its case.
  voiding: {
    except: ['sort', 'voted', 'refuse', 'withdraw', 'depart'],
    onlyIf: { what: 'RIGHTS_REST' },
    anytime: true,
    remedy: remedies.ledger,
  },
  opens: { by: 'branch', form: 'ask', state: 'WRITTEN' },
  correction: { voidedState: 'WITHDRAWN', dayField: 'on' },
  states: {
    WRITTEN: { words: say('已提交', 'Submitted'), otherwise: 'sort' },
    NOTED: { words: say('已登记', 'Recorded'), paper: say('党员状态变动登记表', 'Status change record'), record: true, end: 'done' },
    MEETING: { words: say('待支部大会表决', 'Awaiting branch vote'), within: 'MEM-TIMES.meet' },
    ASKED: { words: say('待党委审批', 'Awaiting committee approval'), within: 'MEM-TIMES.answer' },
    APPROVED: {
      words: say('已批准', 'Approved'),
      paper: say('党籍变动批复', 'Membership change approval'),
      reads: [
        '{@}：',
        '你支部报来的{member}同志“{what}”事项收悉。经审核，同意办理。',
        '发生日期：{on}。',
        '中止至{until}。',
        '依据：{document}。',
        '{sum}。',
        '{vote}。',
        '审批人：{@approve}',
      ],
      end: 'done',
    },
    REFUSED: { words: say('未批准', 'Not approved'), end: 'refused' },
    WITHDRAWN: { words: say('已撤回', 'Withdrawn'), end: 'withdrawn' },
  },
  steps: {
    sort: {
      words: say('按规定分办', 'Routed automatically'),
      from: 'WRITTEN',
      by: 'machine',
      to: [
        { when: `answers.what in ${factualChanges}`, to: 'NOTED' },
        { when: `answers.what in ${votedChanges}`, to: 'MEETING' },
        { to: 'ASKED' },
      ],
    },
    voted: {
      words: say('上报大会决议', 'Submit resolution'),
      from: 'MEETING',
      by: 'branch',
      to: 'ASKED',
      form: 'meeting',
    },
    approve: { words: say('批准', 'Approve'), from: 'ASKED', by: 'committee', to: 'APPROVED', notWhoDid: ['open', 'voted'] },
    refuse: {
      words: say('不予批准', 'Reject'),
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
