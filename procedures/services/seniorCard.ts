/**
 * Senior card (老年人优待证). It is issued automatically if the identity number shows an age of 60 or more, and has no valid card or
 * recorded death. Other applications go to a counter.
 */
import { procedure } from '../engine/procedure.ts'

export const seniorCard = procedure({
  code: 'senior-card',
  version: 1,
  words: { zh: '老年人优待证', en: 'Senior card' },
  about: {
    zh: '年满60周岁可在线申领，即时出证。乘车、游园、就医按当地规定享受优待。',
    en: 'Issued instantly to people aged 60 or over, for local transport, park and healthcare concessions.',
  },
  basis: 'SVC-SENIOR-CARD',
  trips: { before: 1, now: 0 },
  sides: { citizen: 'applicant', machine: 'machine', town: { matter: 'ANY', level: 'TOWNSHIP' } },
  forms: {
    apply: {
      person: {
        words: { zh: '给谁办？', en: 'Who is it for?' },
        short: { zh: '申请人', en: 'Applicant' },
        type: 'person',
        why: { zh: '按身份证号核验年龄，无需提交证件。', en: 'Age is verified by ID number. No documents are needed.' },
      },
      age: { words: { zh: '年龄', en: 'Age' }, type: 'number', ageOf: 'person' },
    },
    check: { doubtful: { words: { zh: '需窗口核验', en: 'Needs counter verification' }, type: 'yes/no', brought: true } },
    despite: {
      reason: {
        words: { zh: '仍予发证的理由（有预警时必填）', en: 'Reason for issuing (required if there is a warning)' },
        short: { zh: '仍予发证的理由', en: 'Override reason' },
        type: 'text',
        optional: true,
      },
    },
    reason: {
      reason: {
        words: { zh: '理由（申请人可见）', en: 'Reason (visible to the applicant)' },
        short: { zh: '理由', en: 'Reason' },
        type: 'text',
      },
    },
  },
  inner: ['check', 'despite'],
  voiding: 'all',
  opens: { by: 'citizen', form: 'apply', state: 'CHECK' },
  states: {
    CHECK: { words: { zh: '核验中', en: 'Verifying' }, otherwise: 'check' },
    WINDOW: {
      words: { zh: '待窗口核验', en: 'Awaiting counter verification' },
      within: 'SVC-SENIOR-CARD.window',
    },
    ISSUED: {
      words: { zh: '已发证', en: 'Issued' },
      paper: { zh: '老年人优待证', en: 'Senior card' },
      certificate: { personal: true },
      end: 'done',
    },
    REFUSED: { words: { zh: '不予办理', en: 'Refused' }, paper: { zh: '不予办理决定书', en: 'Decision of refusal' }, end: 'refused' },
    WITHDRAWN: { words: { zh: '已撤回', en: 'Withdrawn' }, end: 'withdrawn' },
  },
  steps: {
    check: {
      words: { zh: '核验年龄', en: 'Verify age' },
      from: 'CHECK',
      by: 'machine',
      form: 'check',
      to: [{ when: 'answers.doubtful ? false : answers.age >= 60', to: 'ISSUED' }, { to: 'WINDOW' }],
    },
    refuse: {
      words: { zh: '不予办理', en: 'Refuse' },
      from: 'WINDOW',
      by: 'town',
      to: 'REFUSED',
      form: 'reason',
    },
    issue: {
      words: { zh: '发证', en: 'Issue' },
      from: 'WINDOW',
      by: 'town',
      to: 'ISSUED',
      form: 'despite',
    },
    withdraw: { words: { zh: '撤回申请', en: 'Withdraw' }, from: 'WINDOW', by: 'citizen', to: 'WITHDRAWN', anytime: true },
  },
  whole: [{ words: { zh: '承诺办结', en: 'Target date' }, since: 'WINDOW', within: 'SVC-SENIOR-CARD.window' }],
})
