/**
 * Talent service (人才服务): a card holder claims a service under a policy. The county assigns a contact person with a phone number, who
 * must deliver it by a deadline.
 */
import { procedure, say } from '../engine/procedure.ts'
import { policies } from './policies.ts'

const policyEntries = Object.entries(policies)

export const talentService = procedure({
  code: 'talent-service',
  version: 1,
  area: 'talent',
  province: '53',
  words: say('人才服务申请', 'Talent card services'),
  about: say(
    '持卡人可申请就医、落户、子女入学等服务，由县级指定专人限时办理。',
    'Cardholders can request healthcare, schooling, housing and other services through a county contact.',
  ),
  basis: 'TALENT-SERVICE',
  sides: { county: { matter: 'LABOUR', level: 'COUNTY' }, applicant: 'applicant' },
  forms: {
    claim: {
      service: {
        words: say('要哪项服务？', 'Which service?'),
        short: say('服务项目', 'Service'),
        type: 'one of',
        options: Object.fromEntries(policyEntries.map(([code, { words }]) => [code, words])),
        listed: true,
        why: say('各项服务的条件和时限不同。', 'Conditions and time limits vary by service.'),
      },
      wish: {
        words: say('有什么要先告诉联系人的？', 'Anything your contact should know?'),
        short: say('具体需求', 'Requirements'),
        type: 'text',
        optional: true,
        why: say('联系人将与您沟通确认。', 'Your contact will confirm the details.'),
      },
      person: { words: say('持卡人', 'Cardholder'), type: 'person', brought: true },
      because: { words: say('适用条件', 'Eligibility'), type: 'text', brought: true },
    },
    contact: {
      contact: { words: say('由谁联系、负责到底？', 'Who is the contact?'), short: say('联系人', 'Contact'), type: 'text' },
      telephone: {
        words: say('联系人的办公电话', 'Contact’s office phone'),
        short: say('办公电话', 'Office phone'),
        type: 'text',
        telephone: true,
      },
    },
    result: { result: { words: say('办成了什么？', 'What was done?'), short: say('办理结果', 'Result'), type: 'text' } },
    reason: { reason: { words: say('为什么办不了？', 'Why not?'), short: say('原因', 'Reason'), type: 'text' } },
  },
  voiding: 'all',
  opens: { by: 'applicant', form: 'claim', state: 'CLAIMED' },
  states: {
    CLAIMED: { words: say('待指定联系人', 'Awaiting contact assignment'), within: 'TALENT-SERVICE.accept' },
    IN_HAND: {
      words: say('办理中', 'In progress'),
      within: 'TALENT-SERVICE.decide',
      varies: { by: 'service', times: Object.fromEntries(policyEntries.map(([code, { within }]) => [code, within])) },
    },
    DONE: { words: say('已办结', 'Completed'), end: 'done' },
    REFUSED: { words: say('已驳回', 'Rejected'), end: 'refused' },
    WITHDRAWN: { words: say('已撤回', 'Withdrawn'), end: 'withdrawn' },
  },
  steps: {
    name: { words: say('指定联系人', 'Assign contact'), from: 'CLAIMED', by: 'county', to: 'IN_HAND', form: 'contact' },
    finish: { words: say('提交结果', 'Submit result'), from: 'IN_HAND', by: 'county', to: 'DONE', form: 'result' },
    rename: { words: say('更换联系人', 'Change contact'), from: 'IN_HAND', by: 'county', to: 'same', form: 'contact', anytime: true },
    refuse: {
      words: say('驳回申请', 'Reject'),
      from: ['CLAIMED', 'IN_HAND'],
      by: 'county',
      to: 'REFUSED',
      form: 'reason',
      anytime: true,
    },
    withdraw: { words: say('撤回', 'Withdraw'), from: ['CLAIMED', 'IN_HAND'], by: 'applicant', to: 'WITHDRAWN', anytime: true },
  },
  whole: [],
})
