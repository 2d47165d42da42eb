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
    zh: '低保家庭残疾人可申请生活补贴；一级、二级且需长期照护的残疾人可申请护理补贴。两项可同时申请，按月发放至银行账户。',
    en: 'The living allowance is for disabled people in minimum-income households; the care allowance is for grades 1 and 2 needing long-term care. You can apply for both. Paid monthly.',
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
        why: { zh: '用于核验残疾人证，无需提交证件。', en: 'Used to verify the disability certificate. No copy is needed.' },
      },
      kinds: {
        words: { zh: '申请哪一项？', en: 'Which allowance?' },
        short: { zh: '申请项目', en: 'Allowance' },
        type: 'some of',
        options: { LIVING: { zh: '困难残疾人生活补贴', en: 'Living allowance' }, CARE: { zh: '重度残疾人护理补贴', en: 'Care allowance' } },
        why: { zh: '两项条件不同，可多选。', en: 'Conditions differ. You can select both.' },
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
            zh: '护理补贴仅限一级、二级残疾人。请改选生活补贴或核对残疾等级。',
            en: 'The care allowance is for grades 1 and 2. Choose the living allowance, or check the certificate.',
          },
        },
        why: { zh: '用于核定护理补贴资格。', en: 'Determines care allowance eligibility.' },
      },
      lowIncome: {
        words: { zh: '家里在领低保吗？', en: 'Is the family on minimum income?' },
        short: { zh: '低保家庭', en: 'Minimum income' },
        type: 'yes/no',
        when: '"LIVING" in answers.kinds',
        must: {
          hold: 'answers.lowIncome',
          says: {
            zh: '生活补贴仅限低保家庭。请在“申请项目”中取消该项，或先申请低保。',
            en: 'The living allowance is for minimum-income households. Deselect it under “Allowance”, or apply for minimum income first.',
          },
        },
        why: { zh: '用于核定生活补贴资格。', en: 'Determines living allowance eligibility.' },
      },
      account: {
        words: { zh: '补贴发到哪个银行账号？', en: 'To which bank account is it paid?' },
        short: { zh: '银行账号', en: 'Bank account' },
        type: 'account',
        why: { zh: '仅用于发放补贴。', en: 'Used for the payment only.' },
      },
      more: {
        words: { zh: '还有什么要说明的？', en: 'Anything else to say?' },
        short: { zh: '补充说明', en: 'Remarks' },
        type: 'text',
        optional: true,
        why: { zh: '补正内容可在此填写。', en: 'Enter any requested corrections here.' },
      },
    },
    missing: {
      what: {
        words: { zh: '缺什么？请一次性列明', en: 'What is missing? List everything' },
        short: { zh: '补正内容', en: 'Corrections required' },
        type: 'text',
      },
    },
    appointment: {
      visitOn: {
        words: { zh: '哪天上门？申请人可见', en: 'When is the visit? Visible to the applicant' },
        short: { zh: '入户核查日期', en: 'Visit date' },
        type: 'day',
        sinceOpening: true,
        within: 'DAY-RANGE.longest',
      },
    },
    visit: {
      found: { words: { zh: '核查情况', en: 'Findings' }, type: 'text' },
      fits: {
        words: { zh: '和申请的一样吗？', en: 'Does it match the application?' },
        short: { zh: '与申请一致', en: 'Matches application' },
        type: 'yes/no',
      },
    },
    opinion: { view: { words: { zh: '审核意见', en: 'Opinion' }, type: 'text', optional: true } },
    reason: {
      reason: {
        words: { zh: '理由（申请人可见）', en: 'Reason (visible to the applicant)' },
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
      words: { zh: '待补正', en: 'Awaiting correction' },
      paper: { zh: '补正告知书', en: 'Correction request notice' },
      stops: { zh: '待申请人补正材料', en: 'awaiting the applicant’s corrections' },
      within: 'SVC-SUBSIDY.correct',
      otherwise: 'lapse',
    },
    ACCEPTED: {
      words: { zh: '已受理，待入户核查', en: 'Accepted, awaiting home visit' },
      paper: { zh: '受理通知书', en: 'Notice of acceptance' },
      within: 'SVC-SUBSIDY.plan',
    },
    VISIT: {
      words: { zh: '入户核查中', en: 'Home visit in progress' },
      stops: { zh: '入户核查', en: 'home visit' },
      within: 'SVC-SUBSIDY.visit',
    },
    JOINT: { words: { zh: '两部门审核中', en: 'Under joint review' }, within: 'SVC-SUBSIDY.opine' },
    DECIDING: { words: { zh: '待决定', en: 'Awaiting decision' }, within: 'SVC-SUBSIDY.decide' },
    GRANTED: {
      words: { zh: '已批准，待发放', en: 'Approved, awaiting payment' },
      paper: { zh: '批准通知书', en: 'Approval notice' },
      within: 'SVC-SUBSIDY.pay',
    },
    PAID: { words: { zh: '已发放', en: 'Paid' }, end: 'done' },
    REFUSED: { words: { zh: '不予批准', en: 'Refused' }, paper: { zh: '不予批准决定书', en: 'Decision of refusal' }, end: 'refused' },
    STOPPED: {
      words: { zh: '已终止办理', en: 'Terminated' },
      paper: { zh: '终止办理告知书', en: 'Termination notice' },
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
      words: { zh: '逾期未告知，视为受理', en: 'Deemed accepted' },
      from: 'RECEIVED',
      by: 'machine',
      to: 'ACCEPTED',
      asOf: 'RECEIVED',
    },
    return: {
      words: { zh: '告知补正', en: 'Request corrections' },
      from: 'RECEIVED',
      by: 'town',
      to: 'CORRECTING',
      form: 'missing',
      most: 1,
    },
    correct: { words: { zh: '补正', en: 'Submit corrections' }, from: 'CORRECTING', by: 'citizen', to: 'RECEIVED', form: 'apply' },
    lapse: {
      words: { zh: '逾期未补正，视为撤回', en: 'Deemed withdrawn (not corrected)' },
      from: 'CORRECTING',
      by: 'machine',
      to: 'WITHDRAWN',
    },
    withdraw: {
      words: { zh: '撤回申请', en: 'Withdraw' },
      from: ['RECEIVED', 'CORRECTING', 'ACCEPTED', 'VISIT', 'JOINT', 'DECIDING'],
      by: 'citizen',
      to: 'WITHDRAWN',
      anytime: true,
    },
    plan: { words: { zh: '安排入户', en: 'Schedule visit' }, from: 'ACCEPTED', by: 'town', to: 'VISIT', form: 'appointment' },
    visit: {
      words: { zh: '登记核查结果', en: 'Record findings' },
      from: 'VISIT',
      by: 'town',
      form: 'visit',
      to: [{ when: 'answers.fits', to: 'JOINT' }, { to: 'DECIDING' }],
    },
    move: {
      words: { zh: '变更入户日期', en: 'Reschedule visit' },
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
      words: { zh: '批准', en: 'Approve' },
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
      words: { zh: '延长办理期限', en: 'Extend deadline' },
      from: ['ACCEPTED', 'VISIT', 'JOINT', 'DECIDING'],
      by: 'head',
      to: 'same',
      form: 'reason',
      most: 1,
      anytime: true,
      extends: 'SVC-SUBSIDY.extend',
      paper: { zh: '延长办理期限告知书', en: 'Extension notice' },
    },
    stop: {
      words: { zh: '终止办理', en: 'Terminate' },
      from: ['RECEIVED', 'CORRECTING', 'ACCEPTED', 'VISIT', 'JOINT'],
      by: 'town',
      to: 'STOPPED',
      form: 'reason',
      anytime: true,
    },
    pay: { words: { zh: '发放', en: 'Pay' }, from: 'GRANTED', by: 'finance', to: 'PAID', bulk: true },
  },
  whole: [
    { words: { zh: '承诺办结', en: 'Target date' }, since: 'ACCEPTED', within: 'SVC-SUBSIDY.promised' },
    { words: { zh: '最迟办结', en: 'Final deadline' }, since: 'ACCEPTED', within: 'SVC-SUBSIDY.latest' },
  ],
})
