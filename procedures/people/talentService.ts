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
  words: say('凭人才服务卡申请服务', 'A service by the talent card'),
  about: say(
    '有人才服务卡的，可以申请就医、落户、子女入学等服务。县里指定联系人，限时办好。',
    'For holders of a talent card: doctors, a school, a flat and more. The county names a contact, who has a time to keep.',
  ),
  basis: 'TALENT-SERVICE',
  sides: { county: { matter: 'LABOUR', level: 'COUNTY' }, applicant: 'applicant' },
  forms: {
    claim: {
      service: {
        words: say('要哪项服务？', 'Which service?'),
        short: say('服务', 'Service'),
        type: 'one of',
        options: Object.fromEntries(policyEntries.map(([code, { words }]) => [code, words])),
        listed: true,
        why: say('每项服务有自己的条件和时限。', 'Each has its own conditions and its own time.'),
      },
      wish: {
        words: say('有什么要先告诉联系人的？', 'Anything your contact should know?'),
        short: say('具体需要', 'What is needed'),
        type: 'text',
        optional: true,
        why: say('不写也行，联系人会来问。', 'You may leave it empty: your contact will ask.'),
      },
      person: { words: say('持卡人', 'Holder'), type: 'person', brought: true },
      because: { words: say('符合的条件', 'Why it may be claimed'), type: 'text', brought: true },
    },
    contact: {
      contact: { words: say('由谁联系、负责到底？', 'Who sees it through?'), short: say('联系人', 'Contact'), type: 'text' },
      telephone: {
        words: say('联系人的办公电话', 'Their telephone at work'),
        short: say('电话', 'Telephone'),
        type: 'text',
        telephone: true,
      },
    },
    result: { result: { words: say('办成了什么？', 'What was done?'), short: say('结果', 'Result'), type: 'text' } },
    reason: { reason: { words: say('为什么办不了？', 'Why not?'), short: say('原因', 'Reason'), type: 'text' } },
  },
  opens: { by: 'applicant', form: 'claim', state: 'CLAIMED' },
  states: {
    CLAIMED: { words: say('待指定联系人', 'A contact is to be named'), within: 'TALENT-SERVICE.accept' },
    IN_HAND: {
      words: say('联系人办理中', 'With your contact'),
      within: 'TALENT-SERVICE.decide',
      varies: { by: 'service', times: Object.fromEntries(policyEntries.map(([code, { within }]) => [code, within])) },
    },
    DONE: { words: say('已办好', 'Done'), end: 'done' },
    REFUSED: { words: say('办不了', 'Not possible'), end: 'refused' },
    WITHDRAWN: { words: say('已撤回', 'Withdrawn'), end: 'withdrawn' },
  },
  steps: {
    name: { words: say('指定联系人', 'Name a contact'), from: 'CLAIMED', by: 'county', to: 'IN_HAND', form: 'contact' },
    finish: { words: say('办好了', 'It is done'), from: 'IN_HAND', by: 'county', to: 'DONE', form: 'result' },
    rename: { words: say('换联系人', 'Another contact'), from: 'IN_HAND', by: 'county', to: 'same', form: 'contact', anytime: true },
    refuse: {
      words: say('办不了', 'Not possible'),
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
