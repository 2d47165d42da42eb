/**
 * Dues relief (党费减免): a member in hardship pays less or nothing for some months. The branch reviews the request and the superior
 * committee approves it.
 */
import { procedure } from '../engine/procedure.ts'
import { departureOf } from '../engine/departure.ts'
import { remedies } from '../remedies.ts'

export const duesRelief = procedure({
  code: 'dues-relief',
  version: 1,
  words: { zh: '党费减免', en: 'Dues relief' },
  about: {
    zh: '交纳党费确有困难的党员可申请少交或免交，经支部研究后报上一级党委批准。申请不对其他党员公开。',
    en: 'Members in hardship may apply for a reduction or exemption, subject to branch review and committee approval. Other members cannot see the application.',
  },
  basis: 'FEE-RELIEF',
  sides: {
    member: { named: 'member' },
    clerk: { may: 'take:case' },
    branch: { may: 'decide:case' },
    superior: { may: 'decide:case', above: true },
    machine: 'machine',
  },
  forms: {
    ask: {
      member: { words: { zh: '谁申请？', en: 'Who is applying?' }, short: { zh: '党员', en: 'Member' }, type: 'member', listed: true },
      hardship: {
        words: { zh: '有什么困难？请简要说明，无需填写病情。', en: 'Briefly describe the hardship. No medical details are needed.' },
        short: { zh: '困难情况（无需填写病情）', en: 'Hardship (no medical details)' },
        type: 'text',
        why: { zh: '用于支部研究和上级党委审批。', en: 'Used for branch review and committee approval.' },
      },
      relief: {
        words: { zh: '申请免交还是少交？', en: 'Exemption or reduction?' },
        short: { zh: '减免方式', en: 'Relief type' },
        type: 'one of',
        options: { EXEMPT: { zh: '免交', en: 'Exemption' }, REDUCE: { zh: '少交', en: 'Reduction' } },
        listed: true,
      },
      monthly: {
        words: { zh: '每月能交多少（元）？', en: 'How much a month (yuan)?' },
        short: { zh: '每月交纳金额', en: 'Monthly amount' },
        type: 'money',
        when: 'answers.relief == "REDUCE"',
      },
      months: {
        words: { zh: '减免几个月？自首个未交纳月份起算。', en: 'For how many months, from the first unpaid month?' },
        short: { zh: '减免月数', en: 'Months of relief' },
        type: 'number',
        between: [1, 24],
      },
      since: { words: { zh: '从哪天起', en: 'From' }, short: { zh: '开始日期', en: 'Start date' }, type: 'day', brought: true },
      until: { words: { zh: '到哪天止', en: 'Until' }, short: { zh: '截止日期', en: 'End date' }, type: 'day', brought: true },
    },
    considered: {
      consideredOn: {
        words: { zh: '支部哪天研究的？', en: 'On which day did the branch consider it?' },
        short: { zh: '支部研究日期', en: 'Branch review date' },
        type: 'day',
        lies: 'back',
        within: 'DAY-RANGE.longest',
      },
    },
    reason: { reason: { words: { zh: '为什么不同意？', en: 'Why not?' }, short: { zh: '原因', en: 'Reason' }, type: 'text' } },
  },
  // A relief runs for up to two years, and nothing else ends it.
  voiding: { except: [], anytime: true, remedy: remedies.decided },
  opens: { by: ['member', 'clerk'], form: 'ask', state: 'ASKED' },
  states: {
    ASKED: { words: { zh: '待支部研究', en: 'Awaiting branch review' }, within: 'FEE-TIMES.discuss' },
    SUPPORTED: { words: { zh: '待上级党委批准', en: 'Awaiting committee approval' }, within: 'FEE-TIMES.decide' },
    GRANTED: {
      words: { zh: '已批准', en: 'Approved' },
      end: 'done',
      paper: { zh: '党费减免批复', en: 'Dues relief approval' },
      reads: [
        '{member}同志交纳党费确有困难，党支部已于{consideredOn}研究。经审核，同意{since~until}期间{relief}党费，共{months}个月。',
        '减免期间每月交纳{monthly}。',
        '期满后按核定的数额交纳；仍有困难的，可以再次申请。',
      ],
    },
    REFUSED: { words: { zh: '未批准', en: 'Not approved' }, end: 'refused' },
    WITHDRAWN: { words: { zh: '已撤回', en: 'Withdrawn' }, end: 'withdrawn' },
  },
  steps: {
    support: {
      words: { zh: '同意并上报', en: 'Endorse and submit' },
      from: 'ASKED',
      by: 'branch',
      to: 'SUPPORTED',
      form: 'considered',
      judges: true,
    },
    decline: { words: { zh: '不同意', en: 'Decline' }, from: 'ASKED', by: 'branch', to: 'REFUSED', form: 'reason' },
    approve: { words: { zh: '批准', en: 'Approve' }, from: 'SUPPORTED', by: 'superior', to: 'GRANTED', notWhoDid: ['open', 'support'] },
    refuse: {
      words: { zh: '不予批准', en: 'Reject' },
      from: 'SUPPORTED',
      by: 'superior',
      to: 'REFUSED',
      form: 'reason',
      notWhoDid: ['open', 'support'],
    },
    withdraw: { words: { zh: '撤回', en: 'Withdraw' }, from: ['ASKED', 'SUPPORTED'], by: 'member', to: 'WITHDRAWN', anytime: true },
    depart: { ...departureOf('member'), from: ['ASKED', 'SUPPORTED'], to: 'WITHDRAWN' },
  },
  whole: [],
})
