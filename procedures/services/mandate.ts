/**
 * Mandate (帮办代办委托): a resident authorises the village station to apply on their behalf, for selected matters and until a date. The
 * resident can see all the agent's actions in the case timeline.
 */
import { matters } from '#contract/directory/agencies'
import { procedure, say } from '../engine/procedure.ts'
import { reasonForm } from './application.ts'

const excludedMatters = new Set(['ANY', 'DISCIPLINE'])
const whileInForce = { from: 'IN_FORCE', to: 'same', anytime: true } as const

export const mandate = procedure({
  code: 'mandate',
  version: 1,
  words: say('请村服务站代办', 'Let the village station act for me'),
  about: say(
    '出门不便、不会用手机的，可以委托村服务站免费代办，也可以请代办员上门。办了什么都有记录，随时可以取消。',
    'Whoever cannot travel or use a phone may let the village station apply for them, free of charge, and have its agent come. All it does is written down, and you can end it at any time.',
  ),
  basis: 'SVC-COUNTER',
  sides: { citizen: 'applicant', machine: 'machine', agent: { matter: 'ANY', level: 'VILLAGE' } },
  forms: {
    give: {
      applicant: {
        words: say('谁要请人代办？', 'Who needs an agent?'),
        short: say('委托人', 'Principal'),
        type: 'person',
        why: say('代办员只能替这个人办。', 'The agent acts for this person alone.'),
      },
      matters: {
        words: say('哪些方面的事？', 'In which matters?'),
        short: say('委托范围', 'Scope'),
        type: 'some of',
        options: Object.fromEntries(Object.entries(matters.words).filter(([matter]) => !excludedMatters.has(matter))),
        why: say('范围以外的事，代办员不能替您办。', 'The agent does nothing outside them.'),
      },
      until: {
        words: say('委托到哪天？', 'Until when?'),
        short: say('委托期限', 'Until'),
        type: 'day',
        lies: 'ahead',
        within: 'DAY-RANGE.longest',
        listed: true,
        why: say('过了这天委托自动结束。', 'After this day it ends by itself.'),
      },
      house: {
        words: say('要上门的，写住在哪里', 'If the agent is to come: where?'),
        short: say('上门地址', 'House'),
        type: 'text',
        optional: true,
        listed: true,
        why: say('只用来上门收材料、送结果。', 'Only for fetching papers and bringing results.'),
      },
    },
    consent: {
      seen: {
        words: say(
          '见到本人和身份证，本人签字或按了手印？',
          'Did you see them with their identity card, and did they sign or give their thumbprint?',
        ),
        short: say('本人当面同意', 'Agreed in person'),
        type: 'yes/no',
        must: { hold: 'answers.seen', says: say('本人当面同意后才能代办，请先上门或请他来', 'They must agree in person first') },
      },
    },
    note: {
      note: { words: say('做了什么？委托人会看到', 'What was done? They read it'), short: say('情况', 'What was done'), type: 'text' },
    },
    papers: { papers: { words: say('哪些原件？', 'Which originals?'), short: say('原件', 'Originals'), type: 'text' } },
    used: { did: { words: say('代办的事', 'Done for you'), type: 'text', brought: true } },
    held: { holds: { words: say('还有原件没退', 'Originals are still held'), type: 'yes/no', brought: true } },
    reason: reasonForm,
  },
  opens: { by: 'citizen', form: 'give', state: 'ASKED' },
  states: {
    ASKED: { words: say('待代办员当面确认', 'To be agreed with the agent'), within: 'SVC-CASE.accept' },
    IN_FORCE: { words: say('委托中', 'In force'), paper: say('帮办代办委托书', 'Mandate'), until: 'until', otherwise: 'expire' },
    ENDING: { words: say('委托结束，核对原件', 'Ended; originals are checked'), otherwise: 'settle' },
    RETURNING: { words: say('委托已结束，待退还原件', 'Ended; originals are to be given back'), within: 'HOME-VISIT.come' },
    ENDED: { words: say('委托已结束', 'Ended'), end: 'done' },
    DECLINED: { words: say('不能代办', 'Not possible'), end: 'withdrawn' },
  },
  steps: {
    agree: { words: say('接受委托', 'Take it on'), from: 'ASKED', by: 'agent', to: 'IN_FORCE', form: 'consent' },
    decline: { words: say('不能代办', 'Decline'), from: 'ASKED', by: 'agent', to: 'DECLINED', form: 'reason' },
    visit: { words: say('上门', 'A visit'), by: 'agent', ...whileInForce, form: 'note' },
    takeOriginals: { words: say('收取原件', 'Originals taken'), by: 'agent', ...whileInForce, form: 'papers' },
    returnOriginals: { words: say('退还原件', 'Originals given back'), by: 'agent', ...whileInForce, form: 'papers' },
    used: { words: say('代办了一件事', 'Acted for you'), by: 'machine', ...whileInForce, form: 'used' },
    revoke: { words: say('取消委托', 'End it'), from: ['ASKED', 'IN_FORCE'], by: 'citizen', to: 'ENDING', anytime: true },
    expire: { words: say('委托到期', 'It has run out'), from: 'IN_FORCE', by: 'machine', to: 'ENDING' },
    settle: {
      words: say('核对原件', 'Originals checked'),
      from: 'ENDING',
      by: 'machine',
      to: [{ when: 'answers.holds', to: 'RETURNING' }, { to: 'ENDED' }],
      form: 'held',
    },
    returnAfter: { words: say('退还原件', 'Originals given back'), from: 'RETURNING', by: 'agent', to: 'ENDED', form: 'papers' },
  },
  whole: [],
})
