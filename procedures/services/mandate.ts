/**
 * Mandate (帮办代办委托): a resident authorises the village station to apply on their behalf, for selected matters and until a date. The
 * resident can see all the agent's actions in the case timeline.
 */
import { matters } from '#contract/directory/agencies'
import { procedure, say } from '../engine/procedure.ts'
import { reasonForm } from './application.ts'
import { deathOfApplicant } from '../engine/departure.ts'
import { remedies } from '../remedies.ts'

const excludedMatters = new Set(['ANY', 'DISCIPLINE'])
const whileInForce = { from: 'IN_FORCE', to: 'same', anytime: true } as const

export const mandate = procedure({
  code: 'mandate',
  version: 1,
  words: say('委托代办', 'Authorise a service agent'),
  about: say(
    '可委托村服务站免费代办或上门办理。代办记录可查，委托可随时取消。',
    'The village station can apply for you or visit your home, free of charge. Actions are logged, and you can cancel at any time.',
  ),
  basis: 'SVC-COUNTER',
  sides: { citizen: 'applicant', machine: 'machine', agent: { matter: 'ANY', level: 'VILLAGE' } },
  forms: {
    give: {
      applicant: {
        words: say('谁要请人代办？', 'Who needs an agent?'),
        short: say('委托人', 'Applicant'),
        type: 'person',
        why: say('仅限为委托人本人代办。', 'The agent can act only for this person.'),
      },
      matters: {
        words: say('哪些方面的事？', 'For which services?'),
        short: say('委托范围', 'Scope'),
        type: 'some of',
        options: Object.fromEntries(Object.entries(matters.words).filter(([matter]) => !excludedMatters.has(matter))),
        why: say('仅限代办委托范围内的事项。', 'The agent can act only within this scope.'),
      },
      until: {
        words: say('委托到哪天？', 'Until when?'),
        short: say('委托期限', 'Valid until'),
        type: 'day',
        lies: 'ahead',
        within: 'DAY-RANGE.longest',
        listed: true,
        why: say('到期自动终止。', 'Expires automatically.'),
      },
      house: {
        words: say('需上门服务的，请填写住址', 'What is the address for home visits?'),
        short: say('上门地址', 'Address'),
        type: 'text',
        optional: true,
        listed: true,
        why: say('仅用于上门收取材料、送达结果。', 'Used only for collection and delivery.'),
      },
    },
    consent: {
      seen: {
        words: say(
          '见到本人和身份证，本人签字或按了手印？',
          'Did you see them with their identity card, and did they sign or give their thumbprint?',
        ),
        short: say('已当面核验身份并签字或捺印', 'ID checked and signed in person'),
        type: 'yes/no',
        must: {
          hold: 'answers.seen',
          says: say('须经本人当面同意，请上门或通知本人到站确认', 'The applicant must consent in person first'),
        },
      },
    },
    note: {
      note: {
        words: say('做了什么？委托人可见', 'What was done? Visible to the applicant'),
        short: say('办理情况', 'Notes'),
        type: 'text',
      },
    },
    papers: { papers: { words: say('哪些原件？', 'Which originals?'), short: say('原件清单', 'Originals'), type: 'text' } },
    used: { did: { words: say('代办事项', 'Action taken'), type: 'text', brought: true } },
    held: { holds: { words: say('有原件未退还', 'Originals not yet returned'), type: 'yes/no', brought: true } },
    reason: reasonForm,
  },
  voiding: { remedy: remedies.decided },
  opens: { by: 'citizen', form: 'give', state: 'ASKED' },
  states: {
    ASKED: { words: say('待代办员当面确认', 'Awaiting in-person confirmation'), within: 'SVC-CASE.accept' },
    IN_FORCE: {
      words: say('委托中', 'Active'),
      paper: say('帮办代办委托书', 'Letter of authorisation'),
      until: 'until',
      otherwise: 'expire',
    },
    ENDING: { words: say('委托已结束，待核对原件', 'Ended, checking originals'), otherwise: 'settle' },
    RETURNING: { words: say('委托已结束，待退还原件', 'Ended, awaiting return of originals'), within: 'HOME-VISIT.come' },
    ENDED: { words: say('委托已结束', 'Ended'), end: 'done' },
    DECLINED: { words: say('未接受委托', 'Declined'), end: 'withdrawn' },
  },
  steps: {
    agree: { words: say('接受委托', 'Accept'), from: 'ASKED', by: 'agent', to: 'IN_FORCE', form: 'consent' },
    decline: { words: say('拒绝委托', 'Decline'), from: 'ASKED', by: 'agent', to: 'DECLINED', form: 'reason' },
    visit: { words: say('登记上门', 'Record visit'), by: 'agent', ...whileInForce, form: 'note' },
    takeOriginals: { words: say('收取原件', 'Collect originals'), by: 'agent', ...whileInForce, form: 'papers' },
    returnOriginals: { words: say('退还原件', 'Return originals'), by: 'agent', ...whileInForce, form: 'papers' },
    used: { words: say('代办事项', 'Agent action'), by: 'machine', ...whileInForce, form: 'used' },
    revoke: {
      words: say('取消委托', 'Cancel authorisation'),
      from: ['ASKED', 'IN_FORCE'],
      by: 'citizen',
      to: 'ENDING',
      anytime: true,
      onSideEnd: true,
    },
    // Source: 民法典 173.
    die: { ...deathOfApplicant, from: ['ASKED', 'IN_FORCE'], to: 'ENDING' },
    expire: { words: say('委托到期', 'Expired'), from: 'IN_FORCE', by: 'machine', to: 'ENDING' },
    settle: {
      words: say('核对原件', 'Originals checked'),
      from: 'ENDING',
      by: 'machine',
      to: [{ when: 'answers.holds', to: 'RETURNING' }, { to: 'ENDED' }],
      form: 'held',
    },
    returnAfter: { words: say('退还原件', 'Return originals'), from: 'RETURNING', by: 'agent', to: 'ENDED', form: 'papers' },
  },
  whole: [],
})
