/**
 * Disability allowances (残疾人两项补贴). The township accepts the application and visits the home. Civil affairs and the disability
 * federation review it jointly, the head of civil affairs decides, and the finance office pays.
 */
import { procedure } from '../engine/procedure.ts'

export const disabilitySubsidy = procedure({
  code: 'disability-subsidy',
  version: 1,
  words: { zh: '残疾人两项补贴', en: 'Disability allowances' },
  about: {
    zh: '低保家庭的残疾人可以领生活补贴，一级、二级残疾且需要长期照护的可以领护理补贴。两项可以一起申请，补贴按月发到银行账户。',
    en: 'People with a disability in families on minimum income may have a living allowance; those of grade 1 or 2 who need lasting care, a care allowance. Both may be asked for together and are paid monthly.',
  },
  basis: 'SVC-SUBSIDY',
  trips: { before: 2, now: 0 },
  sides: {
    citizen: 'applicant',
    machine: 'machine',
    town: { matter: 'ANY', level: 'TOWNSHIP' },
    federation: { matter: 'DISABILITY', level: 'COUNTY' },
    civil: { matter: 'CIVIL_AFFAIRS', level: 'COUNTY' },
    head: { matter: 'CIVIL_AFFAIRS', level: 'COUNTY', head: true },
    finance: { matter: 'FINANCE', level: 'COUNTY' },
  },
  forms: {
    apply: {
      person: {
        words: { zh: '谁申请补贴？', en: 'Who is the allowance for?' },
        short: { zh: '申请人', en: 'Applicant' },
        type: 'person',
        why: { zh: '用来核对残疾人证，证件不用再交。', en: 'To check the disability certificate, which need not be handed in.' },
      },
      kinds: {
        words: { zh: '申请哪一项？', en: 'Which allowance?' },
        short: { zh: '申请项目', en: 'Allowance' },
        type: 'some of',
        options: { LIVING: { zh: '困难残疾人生活补贴', en: 'Living allowance' }, CARE: { zh: '重度残疾人护理补贴', en: 'Care allowance' } },
        why: { zh: '两项条件不同，可以都选。', en: 'Their conditions differ; both may be chosen.' },
      },
      grade: {
        words: { zh: '残疾人证上是几级？', en: 'Which grade is on the certificate?' },
        short: { zh: '残疾等级', en: 'Grade' },
        type: 'one of',
        options: {
          '1': { zh: '一级', en: 'Grade 1' },
          '2': { zh: '二级', en: 'Grade 2' },
          '3': { zh: '三级', en: 'Grade 3' },
          '4': { zh: '四级', en: 'Grade 4' },
        },
        must: {
          hold: '!("CARE" in answers.kinds) || answers.grade in ["1", "2"]',
          says: {
            zh: '护理补贴只发给一级、二级。请改选生活补贴，或核对残疾人证。',
            en: 'The care allowance is for grades 1 and 2. Choose the living allowance, or check the certificate.',
          },
        },
        why: { zh: '护理补贴看残疾等级。', en: 'The care allowance depends on it.' },
      },
      lowIncome: {
        words: { zh: '家里在领低保吗？', en: 'Is the family on minimum income?' },
        short: { zh: '低保家庭', en: 'Minimum income' },
        type: 'yes/no',
        when: '"LIVING" in answers.kinds',
        must: {
          hold: 'answers.lowIncome',
          says: {
            zh: '生活补贴只发给低保家庭。请在“申请哪一项”里去掉它，或先申请低保。',
            en: 'The living allowance is for families on minimum income. Take it out where you chose the allowance, or apply for minimum income first.',
          },
        },
        why: { zh: '生活补贴发给低保家庭的残疾人。', en: 'The living allowance is for these families.' },
      },
      account: {
        words: { zh: '补贴发到哪个银行账号？', en: 'To which bank account is it paid?' },
        short: { zh: '银行账号', en: 'Bank account' },
        type: 'account',
        why: { zh: '只用来发补贴。', en: 'Used for the payment only.' },
      },
      more: {
        words: { zh: '还有什么要说明的？', en: 'Anything else to say?' },
        short: { zh: '补充说明', en: 'Remarks' },
        type: 'text',
        optional: true,
        why: { zh: '要求补正的内容也写在这里。', en: 'What was asked for afterwards is written here too.' },
      },
    },
    missing: {
      what: {
        words: { zh: '缺什么？请一次写全', en: 'What is missing? All of it, once' },
        short: { zh: '需要补正的内容', en: 'What is missing' },
        type: 'text',
      },
    },
    appointment: {
      visitOn: {
        words: { zh: '哪天上门？申请人会看到', en: 'On which day? The applicant is told' },
        short: { zh: '上门核查的日子', en: 'Day of the visit' },
        type: 'day',
        within: 'DAY-RANGE.longest',
      },
    },
    visit: {
      found: { words: { zh: '看到的情况', en: 'What was found' }, type: 'text' },
      fits: {
        words: { zh: '和申请的一样吗？', en: 'Is it as applied for?' },
        short: { zh: '和申请一致', en: 'As applied for' },
        type: 'yes/no',
      },
    },
    opinion: { view: { words: { zh: '审核意见', en: 'Opinion' }, type: 'text', optional: true } },
    reason: {
      reason: {
        words: { zh: '理由，申请人会看到', en: 'The reason, shown to the applicant' },
        short: { zh: '理由', en: 'Reason' },
        type: 'text',
      },
    },
    decision: {
      monthly: {
        words: { zh: '每月发多少元？', en: 'Yuan a month' },
        short: { zh: '每月金额', en: 'Monthly amount' },
        type: 'money',
        must: {
          hold: 'answers.monthly > 0 && answers.monthly <= 100000',
          says: { zh: '每月金额应当大于0、不超过1000元，请核对', en: 'The amount must be above 0 and at most 1000 yuan a month' },
        },
      },
    },
  },
  inner: ['visit', 'opinion'],
  opens: { by: 'citizen', form: 'apply', state: 'RECEIVED' },
  states: {
    RECEIVED: { words: { zh: '待受理', en: 'Received' }, within: 'SVC-SUBSIDY.accept', otherwise: 'silence' },
    CORRECTING: {
      words: { zh: '待补正', en: 'Something is missing' },
      paper: { zh: '补正告知书', en: 'Notice of what is missing' },
      stops: { zh: '等申请人补正材料', en: 'waits for what is missing' },
      within: 'SVC-SUBSIDY.correct',
      otherwise: 'lapse',
    },
    ACCEPTED: {
      words: { zh: '已受理，待入户核查', en: 'Accepted, to be visited' },
      paper: { zh: '受理通知书', en: 'Notice of acceptance' },
      within: 'SVC-SUBSIDY.plan',
    },
    VISIT: { words: { zh: '入户核查中', en: 'Being visited' }, stops: { zh: '入户核查', en: 'a visit' }, within: 'SVC-SUBSIDY.visit' },
    JOINT: { words: { zh: '两部门审核中', en: 'Judged by two departments' }, within: 'SVC-SUBSIDY.opine' },
    DECIDING: { words: { zh: '待决定', en: 'To be decided' }, within: 'SVC-SUBSIDY.decide' },
    GRANTED: {
      words: { zh: '已批准，待发放', en: 'Granted, to be paid' },
      paper: { zh: '批准通知书', en: 'Notice of grant' },
      within: 'SVC-SUBSIDY.pay',
    },
    PAID: { words: { zh: '已发放', en: 'Paid' }, end: 'done' },
    REFUSED: { words: { zh: '不予批准', en: 'Refused' }, paper: { zh: '不予批准决定书', en: 'Decision of refusal' }, end: 'refused' },
    STOPPED: {
      words: { zh: '已终止办理', en: 'Ended by the office' },
      paper: { zh: '终止办理告知书', en: 'Notice that the case has ended' },
      end: 'withdrawn',
    },
    WITHDRAWN: { words: { zh: '已撤回', en: 'Withdrawn' }, end: 'withdrawn' },
  },
  steps: {
    accept: {
      words: { zh: '受理', en: 'Accept' },
      from: 'RECEIVED',
      by: 'town',
      to: 'ACCEPTED',
      bulk: true,
    },
    silence: {
      words: { zh: '逾期未告知，视为受理', en: 'Accepted by silence' },
      from: 'RECEIVED',
      by: 'machine',
      to: 'ACCEPTED',
      asOf: 'RECEIVED',
    },
    return: {
      words: { zh: '告知补正', en: 'Ask for what is missing' },
      from: 'RECEIVED',
      by: 'town',
      to: 'CORRECTING',
      form: 'missing',
      most: 1,
    },
    correct: { words: { zh: '补正', en: 'Send what was missing' }, from: 'CORRECTING', by: 'citizen', to: 'RECEIVED', form: 'apply' },
    lapse: { words: { zh: '逾期未补正，视为撤回', en: 'Withdrawn by silence' }, from: 'CORRECTING', by: 'machine', to: 'WITHDRAWN' },
    withdraw: {
      words: { zh: '撤回申请', en: 'Withdraw' },
      from: ['RECEIVED', 'CORRECTING', 'ACCEPTED', 'VISIT', 'JOINT', 'DECIDING'],
      by: 'citizen',
      to: 'WITHDRAWN',
      anytime: true,
    },
    plan: { words: { zh: '安排入户', en: 'Arrange the visit' }, from: 'ACCEPTED', by: 'town', to: 'VISIT', form: 'appointment' },
    visit: {
      words: { zh: '登记核查结果', en: 'Note what was found' },
      from: 'VISIT',
      by: 'town',
      form: 'visit',
      to: [{ when: 'answers.fits', to: 'JOINT' }, { to: 'DECIDING' }],
    },
    move: {
      words: { zh: '改上门日子', en: 'Change the day of the visit' },
      from: 'VISIT',
      by: 'town',
      to: 'same',
      form: 'appointment',
      anytime: true,
    },
    opine: {
      words: { zh: '审核同意', en: 'Agree' },
      from: 'JOINT',
      by: ['civil', 'federation'],
      each: true,
      to: 'DECIDING',
      form: 'opinion',
      bulk: true,
    },
    object: { words: { zh: '不同意', en: 'Object' }, from: 'JOINT', by: ['civil', 'federation'], to: 'DECIDING', form: 'reason' },
    grant: {
      words: { zh: '批准', en: 'Grant' },
      from: 'DECIDING',
      by: 'head',
      to: 'GRANTED',
      form: 'decision',
      when: 'answers.fits',
      notWhoDid: ['open', 'visit', 'opine', 'object'],
    },
    refuse: {
      words: { zh: '不予批准', en: 'Refuse' },
      from: 'DECIDING',
      by: 'head',
      to: 'REFUSED',
      form: 'reason',
      notWhoDid: ['open', 'visit', 'opine', 'object'],
    },
    extend: {
      words: { zh: '延长办理期限', en: 'Take more time' },
      from: ['ACCEPTED', 'VISIT', 'JOINT', 'DECIDING'],
      by: 'head',
      to: 'same',
      form: 'reason',
      most: 1,
      anytime: true,
      extends: 'SVC-SUBSIDY.extend',
      paper: { zh: '延长办理期限告知书', en: 'Notice of an extension' },
    },
    stop: {
      words: { zh: '终止办理', en: 'End the case' },
      from: ['RECEIVED', 'CORRECTING', 'ACCEPTED', 'VISIT', 'JOINT'],
      by: 'town',
      to: 'STOPPED',
      form: 'reason',
      anytime: true,
    },
    pay: { words: { zh: '发放', en: 'Pay' }, from: 'GRANTED', by: 'finance', to: 'PAID', bulk: true },
  },
  whole: [
    { words: { zh: '承诺办结', en: 'Promised by' }, since: 'ACCEPTED', within: 'SVC-SUBSIDY.promised' },
    { words: { zh: '最迟办结', en: 'At the latest' }, since: 'ACCEPTED', within: 'SVC-SUBSIDY.latest' },
  ],
})
