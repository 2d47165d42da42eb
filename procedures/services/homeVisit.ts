/**
 * Home visit (上门办理). A resident who cannot travel, or a relative, asks the village agent to visit. It needs no mandate or identity
 * number.
 */
import { procedure, say } from '../engine/procedure.ts'
import { reasonForm } from './application.ts'

export const homeVisit = procedure({
  code: 'home-visit',
  version: 1,
  words: say('请代办员上门', 'Ask the agent to come to the house'),
  about: say(
    '年纪大、生病或出不了门的，村服务站的代办员可以上门收材料、送结果，不收费。家人在外地也可以替他约。',
    'For whoever is old, ill or cannot leave the house, the agent of the village station fetches papers and brings results, free of charge. Relatives may ask from afar.',
  ),
  basis: 'HOME-VISIT',
  sides: { citizen: 'applicant', agent: { matter: 'ANY', level: 'VILLAGE' } },
  forms: {
    ask: {
      who: {
        words: say('上门找谁？', 'Whom is the agent to see?'),
        short: say('找谁', 'Whom'),
        type: 'text',
        listed: true,
        why: say('写名字就行，不用身份证号。', 'The name is enough; no identity number.'),
      },
      house: {
        words: say('住在哪里？', 'Where do they live?'),
        short: say('上门地址', 'House'),
        type: 'text',
        listed: true,
        why: say('写寨子和门牌，只用来上门。', 'Hamlet and house; used for this visit alone.'),
      },
      what: {
        words: say('要办什么事？', 'What is it about?'),
        short: say('要办的事', 'About'),
        type: 'text',
        why: say('代办员好带上要用的表。', 'So that the agent brings the right forms.'),
      },
      phone: {
        words: say('去之前打哪个电话？', 'Which number is to be rung first?'),
        short: say('电话', 'Telephone'),
        type: 'text',
        telephone: true,
        optional: true,
        why: say('免得家里没人，可以不填。', 'So that somebody is at home; you need not say.'),
      },
    },
    note: {
      note: {
        words: say('办了什么？约的人会看到', 'What was done? Whoever asked reads it'),
        short: say('情况', 'What was done'),
        type: 'text',
      },
    },
    reason: reasonForm,
  },
  opens: { by: 'citizen', form: 'ask', state: 'ASKED' },
  states: {
    ASKED: { words: say('等代办员上门', 'The agent is to come'), within: 'HOME-VISIT.come' },
    VISITED: { words: say('已上门', 'The agent has been'), end: 'done' },
    DECLINED: { words: say('不能上门', 'Not possible'), end: 'withdrawn' },
    WITHDRAWN: { words: say('已取消', 'Cancelled'), end: 'withdrawn' },
  },
  steps: {
    visit: { words: say('登记上门情况', 'Note the visit'), from: 'ASKED', by: 'agent', to: 'VISITED', form: 'note' },
    decline: { words: say('不能上门', 'Decline'), from: 'ASKED', by: 'agent', to: 'DECLINED', form: 'reason', anytime: true },
    withdraw: { words: say('不用来了', 'Cancel'), from: 'ASKED', by: 'citizen', to: 'WITHDRAWN', anytime: true },
  },
  whole: [],
})
