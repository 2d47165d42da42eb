/**
 * Transfer of a member to another committee (组织关系转接). The sending committee stays responsible until the receiving branch confirms
 * arrival, or the receipt from another province is recorded. Only then does the home branch change (server/modules/membership/transfers).
 */
import { ethnicities, otherProvinces } from '#contract/codes'
import { type Field, procedure, say } from '../engine/procedure.ts'

/** Builds a field whose value the transfers module supplies. */
export const suppliedField = (zh: string, en: string, type: Field['type'] = 'text') =>
  ({ words: say(zh, en), type, brought: true }) as const

export const committee = {
  words: say(
    '转到哪个党委？也可以输入村、社区或单位的名字来找。',
    'To which committee? You may also type the name of a village, community or firm.',
  ),
  short: say('接收党委', 'Receiving committee'),
  type: 'entry',
  among: { found: 'committees' },
  listed: true,
} as const

export const newBranch = {
  words: say('编入哪个支部？', 'Into which branch?'),
  short: say('接收支部', 'Receiving branch'),
  type: 'entry',
  among: { found: 'branches' },
} as const

export const reason = { reason: { words: say('是什么原因？', 'For what reason?'), short: say('原因', 'Reason'), type: 'text' } } as const

export const genderOptions = { 1: say('男', 'Male'), 2: say('女', 'Female') }
export const stageOptions = { FULL: say('正式党员', 'Full member'), PROBATIONARY: say('预备党员', 'Probationary member') }

const destination = {
  where: {
    words: say('转到哪里？', 'Where to?'),
    short: say('去向', 'Where to'),
    type: 'one of',
    options: { INSIDE: say('本省', 'This province'), OUTSIDE: say('外省', 'Another province'), ARMY: say('军队', 'The army') },
  },
  committee: { ...committee, when: 'answers.where == "INSIDE"' },
  province: {
    words: say('转到哪个省？', 'To which province?'),
    short: say('省份', 'Province'),
    type: 'one of',
    options: otherProvinces.words,
    when: 'answers.where == "OUTSIDE"',
  },
  addressee: {
    words: say('介绍信开给哪个党组织？', 'To which organisation is the letter addressed?'),
    short: say('接收党组织', 'Receiving organisation'),
    type: 'text',
    when: 'answers.where != "INSIDE"',
    listed: true,
    why: say(
      '请先问清对方党委的全称。转往军队的，只写对方告知的对外名称。',
      'Ask them for the full name of their committee. Of the army, write only the name that they give out.',
    ),
  },
} as const

const duesUntil = suppliedField('党费交至', 'Dues paid until', 'day')
const letterIssuedStates = ['SENT', 'PLACING', 'ACCEPTED', 'AWAY'] as const
const letterTitle = say('党员组织关系介绍信', 'Letter of introduction')
const followedBy = ['branch', 'sender']

/** Steps that change the receiving branch before the member arrives. Also used for transfers from other provinces. */
export const branchReassignmentSteps = {
  handBack: {
    words: say('不应编在本支部', 'Not for this branch'),
    from: 'ACCEPTED',
    by: 'home',
    to: 'PLACING',
    form: 'reason',
    anytime: true,
    most: 3,
  },
  replace: {
    words: say('改编别的支部', 'Choose another branch'),
    from: 'ACCEPTED',
    by: 'receiver',
    to: 'same',
    form: 'place',
    anytime: true,
    judges: true,
  },
  follow: {
    words: say('接收支部已合并', 'The branch was merged'),
    from: 'ACCEPTED',
    by: 'machine',
    to: 'same',
    form: 'merged',
    anytime: true,
  },
  unplace: {
    words: say('接收支部已撤销', 'The branch has ended'),
    from: 'ACCEPTED',
    by: 'machine',
    to: 'PLACING',
    anytime: true,
    most: 9,
  },
} as const

export const transfer = procedure({
  code: 'transfer',
  version: 1,
  words: say('组织关系转接', 'Transfer of membership'),
  about: say(
    '工作单位、居住地变了，或外出六个月以上、地点固定的党员，把组织关系转过去。到新支部报到之前，仍在原支部过组织生活、交党费。',
    'For members who work or live elsewhere now, or have been at one place for six months. Until they arrive at the new branch they take part and pay dues in the old one.',
  ),
  basis: 'TRF-DUTY',
  sides: {
    member: { named: 'member' },
    branch: { may: 'take:case' },
    sender: { may: 'decide:case', above: true },
    receiver: { may: 'decide:case', whose: 'committee' },
    home: { may: 'take:case', whose: 'newBranch' },
    machine: 'machine',
  },
  forms: {
    ask: {
      member: { words: say('哪位党员要转？', 'Which member goes?'), short: say('党员', 'Member'), type: 'member', listed: true },
      ...destination,
      cause: {
        words: say('为什么转？', 'Why?'),
        short: say('事由', 'Why'),
        type: 'one of',
        options: {
          WORK: say('工作变动', 'Other work'),
          HOME: say('搬家', 'Another home'),
          SETTLED: say('外出半年以上，地点固定', 'Away at one place for half a year'),
          SERVICE: say('升学、入伍', 'Study or service'),
          OTHER: say('其他', 'Something else'),
        },
      },
      duesUntil,
      duesKnown: suppliedField('党费有记录', 'Dues are on record', 'yes/no'),
      byBranch: suppliedField('支部提出', 'The branch asks', 'yes/no'),
    },
    dues: {
      paid: {
        words: say('这位党员的党费交到哪个月了？', 'Until which month are their dues paid?'),
        short: say('党费', 'Dues'),
        type: 'one of',
        options: { THIS: say('本月', 'This month'), LAST: say('上个月', 'Last month'), OTHER: say('别的月份', 'Another month') },
        why: say('介绍信上要写，平台上还没有记录。', 'The letter must say it, and nothing is on record here.'),
      },
      paidDay: {
        words: say('交到哪个月？选那个月的任意一天。', 'Which month? Choose any day of it.'),
        short: say('月份', 'Month'),
        type: 'day',
        when: 'answers.paid == "OTHER"',
        within: 'DAY-RANGE.longest',
      },
      duesUntil,
    },
    letter: {
      letterNo: { ...suppliedField('介绍信编号', 'Number of the letter'), listed: true },
      issuer: suppliedField('转出党委', 'Sending committee'),
      issuerContact: suppliedField('转出党委联系方式', 'How to reach it'),
      fromBranch: suppliedField('转出支部', 'Sending branch'),
      gender: { ...suppliedField('性别', 'Gender', 'one of'), options: genderOptions },
      age: { ...suppliedField('年龄', 'Age', 'number'), between: [0, 150] },
      ethnicity: { ...suppliedField('民族', 'Ethnicity', 'one of'), options: ethnicities.words },
      stage: { ...suppliedField('人员类别', 'Stage', 'one of'), options: stageOptions },
      identity: suppliedField('身份证号（报到时核对）', 'Identity number (compare on arrival)'),
      duesUntil,
      review: {
        ...suppliedField('今年的民主评议', 'This year’s review', 'one of'),
        options: {
          DONE: say('已在转出前参加', 'Done before the transfer'),
          OPEN: say('还没有参加，报到后在接收支部参加', 'Not yet: at the receiving branch, after arriving'),
        },
      },
      gradeYear: suppliedField('最近一次评议的年度', 'Year of the last review', 'year'),
      grade: {
        ...suppliedField('评定等次', 'Grade', 'one of'),
        options: {
          EXCELLENT: say('优秀', 'Excellent'),
          QUALIFIED: say('合格', 'Qualified'),
          BASICALLY_QUALIFIED: say('基本合格', 'Basically qualified'),
          UNQUALIFIED: say('不合格', 'Not qualified'),
        },
      },
      days: { ...suppliedField('有效天数', 'Days of validity', 'number'), between: [1, 365] },
      validUntil: suppliedField('有效期至', 'Valid until', 'day'),
      reckoning: suppliedField('怎么算的', 'How it was counted'),
    },
    place: { newBranch },
    merged: { newBranch: suppliedField('接收支部', 'Receiving branch', 'entry') },
    reason,
    destination,
    again: {
      reason: { ...reason.reason, words: say('为什么重开？如过期、遗失。', 'Why a new letter? It has expired or was lost, for example.') },
      wanted: {
        words: say('有效期给几天？不填按常规。', 'Valid for how many days? Leave it empty for the usual.'),
        short: say('有效天数', 'Days'),
        type: 'number',
        between: [1, 365],
        optional: true,
      },
    },
    receipt: {
      receivedOn: {
        words: say('回执上写的是哪天接收的？', 'On which day were they taken in, by the receipt?'),
        short: say('接收日期', 'Taken in on'),
        type: 'day',
        lies: 'back',
      },
      scan: { words: say('回执的照片', 'A photo of the receipt'), type: 'files', optional: true },
    },
    lapse: {
      lapsed: {
        ...suppliedField('原因', 'Reason', 'one of'),
        options: {
          STANDING: say('党籍情况有变化', 'The membership has changed'),
          MOVED: say('党员已不在转出党委', 'The member has left the sending committee'),
        },
      },
    },
  },
  opens: { by: ['member', 'branch'], form: 'ask', state: 'NEW', words: say('申请转接', 'Asked for') },
  states: {
    NEW: { words: say('已提出', 'Asked for'), otherwise: ['submit', 'toBranch'] },
    AT_BRANCH: { words: say('等支部核对', 'The branch checks it'), within: 'TRF-TIMES.check' },
    APPROVING: { words: say('等转出党委审批', 'The sending committee decides'), within: 'TRF-TIMES.decide' },
    ISSUING: { words: say('正在开介绍信', 'The letter is being written'), otherwise: 'issue' },
    SENT: {
      words: say('等接收党委接收', 'The receiving committee answers'),
      within: 'TRF-TIMES.accept',
      until: 'validUntil',
      paper: letterTitle,
      followedBy,
    },
    PLACING: {
      words: say('等接收党委另定支部', 'Another branch is being chosen'),
      within: 'TRF-TIMES.accept',
      until: 'validUntil',
      followedBy,
    },
    ACCEPTED: {
      words: say('等党员到新支部报到', 'The member reports to the new branch'),
      until: 'validUntil',
      remind: 'TRF-TIMES.daysBefore',
      followedBy,
    },
    AWAY: { words: say('介绍信已开出，等回执', 'The letter is out; its receipt is awaited'), until: 'validUntil', paper: letterTitle },
    RETURNED: { words: say('对方没有接收，已退回', 'Sent back by the receiver'), within: 'TRF-TIMES.answer', followedBy: ['branch'] },
    EXPIRED: { words: say('介绍信已过期', 'The letter has expired'), within: 'TRF-TIMES.answer', followedBy: ['branch'] },
    ARRIVED: {
      words: say('已报到，转接完成', 'Arrived; the transfer is done'),
      paper: say('介绍信回执', 'Receipt of the letter'),
      end: 'done',
    },
    RECEIPTED: { words: say('收到回执，转接完成', 'The receipt is there; the transfer is done'), end: 'done' },
    REFUSED: { words: say('不同意转出', 'Not approved'), end: 'refused' },
    WITHDRAWN: { words: say('不转了，仍在原支部', 'Called off; the member stays'), end: 'withdrawn' },
    LAPSED: { words: say('已终止', 'Lapsed'), end: 'withdrawn' },
  },
  steps: {
    toBranch: { words: say('交支部核对', 'Passed to the branch'), from: 'NEW', by: 'machine', to: 'AT_BRANCH' },
    submit: {
      words: say('报党委审批', 'Passed to the committee'),
      from: 'NEW',
      by: 'machine',
      to: 'APPROVING',
      when: 'answers.byBranch && answers.duesKnown',
    },
    confirm: {
      words: say('情况属实，报党委', 'Confirm and pass on'),
      from: 'AT_BRANCH',
      by: 'branch',
      to: 'APPROVING',
      when: 'answers.duesKnown',
    },
    confirmDues: {
      words: say('核对党费，报党委', 'Confirm the dues and pass on'),
      from: 'AT_BRANCH',
      by: 'branch',
      to: 'APPROVING',
      when: '!answers.duesKnown',
      form: 'dues',
      judges: true,
    },
    approve: {
      words: say('同意转出', 'Approve'),
      from: 'APPROVING',
      by: 'sender',
      to: 'ISSUING',
      notWhoDid: ['open', 'confirm', 'confirmDues'],
      bulk: true,
    },
    decline: {
      words: say('不同意', 'Refuse'),
      from: 'APPROVING',
      by: 'sender',
      to: 'REFUSED',
      form: 'reason',
      notWhoDid: ['open', 'confirm', 'confirmDues'],
    },
    issue: {
      words: say('开出介绍信', 'Letter issued'),
      from: 'ISSUING',
      by: 'machine',
      to: [{ when: 'answers.where == "INSIDE"', to: 'SENT' }, { to: 'AWAY' }],
      form: 'letter',
    },
    accept: {
      words: say('接收，编入支部', 'Accept into a branch'),
      from: ['SENT', 'PLACING'],
      by: 'receiver',
      to: 'ACCEPTED',
      form: 'place',
      judges: true,
    },
    refuse: {
      words: say('不能接收', 'Cannot accept'),
      from: ['SENT', 'PLACING'],
      by: 'receiver',
      to: 'RETURNED',
      form: 'reason',
      judges: true,
      most: 9,
    },
    arrive: { words: say('人已报到', 'They have arrived'), from: 'ACCEPTED', by: 'home', to: 'ARRIVED' },
    ...branchReassignmentSteps,
    receipt: {
      words: say('登记回执', 'Enter the receipt'),
      from: 'AWAY',
      by: 'sender',
      to: 'RECEIPTED',
      form: 'receipt',
      notWhoDid: ['redirect'],
    },
    expire: { words: say('过了有效期', 'Expired'), from: letterIssuedStates, by: 'machine', to: 'EXPIRED', anytime: true },
    reissue: {
      words: say('重开介绍信', 'Issue a new letter'),
      from: 'EXPIRED',
      by: 'sender',
      to: 'ISSUING',
      form: 'again',
      judges: true,
      most: 9,
    },
    lateReceipt: {
      words: say('回执到了', 'The receipt has come'),
      from: 'EXPIRED',
      by: 'sender',
      to: 'RECEIPTED',
      when: 'answers.where != "INSIDE"',
      form: 'receipt',
      notWhoDid: ['redirect'],
    },
    renew: {
      words: say('作废重开', 'Replace the letter'),
      from: ['SENT', 'AWAY'],
      by: 'sender',
      to: 'ISSUING',
      form: 'again',
      anytime: true,
      judges: true,
      most: 9,
    },
    redirect: {
      words: say('改去向，重开介绍信', 'Send it anew'),
      from: 'RETURNED',
      by: 'sender',
      to: 'ISSUING',
      form: 'destination',
      again: true,
      judges: true,
      most: 9,
    },
    withdraw: { words: say('不转了', 'Withdraw'), from: ['AT_BRANCH', 'APPROVING'], by: 'member', to: 'WITHDRAWN', anytime: true },
    cancel: {
      words: say('收回介绍信，不转了', 'Take the letter back'),
      from: [...letterIssuedStates, 'RETURNED', 'EXPIRED'],
      by: 'sender',
      to: 'WITHDRAWN',
      form: 'reason',
      anytime: true,
      judges: true,
    },
    lapse: {
      words: say('终止', 'Lapsed'),
      from: ['AT_BRANCH', 'APPROVING', ...letterIssuedStates, 'RETURNED', 'EXPIRED'],
      by: 'machine',
      to: 'LAPSED',
      form: 'lapse',
      anytime: true,
    },
  },
  whole: [],
})
