/**
 * Private travel abroad (因私出国（境）): approval, then handing out the travel document, then its return by a deadline. Personnel file
 * updates are in server/modules/intranet/appointments.
 */
import { procedure, say } from '../engine/procedure.ts'

export const cadreTravel = procedure({
  code: 'cadre-travel',
  version: 1,
  words: say('因私出国（境）', 'Private travel abroad'),
  about: say(
    '先审批，再领证件；回来后按期交回，到期前后都在“今天”提醒。',
    'It is approved before the certificate is handed out, and the certificate comes back by a day that stands on Today.',
  ),
  basis: 'CADRE-TRAVEL',
  page: '/console/travel',
  sides: { office: { may: 'keep:personnel' }, head: { may: 'decide:personnel' } },
  // The accounts of the traveller and their relatives. The module supplies them with every step; they are in no form.
  apart: 'apart',
  watchedBy: 'head',
  once: 'at a time',
  forms: {
    ask: {
      certificate: {
        words: say('谁用哪本证件？', 'Who travels, with which certificate?'),
        short: say('证件', 'Certificate'),
        type: 'entry',
        among: { found: 'appointments.certificates' },
        listed: true,
      },
      where: { words: say('去哪个国家或地区？', 'To which country or region?'), short: say('目的地', 'To'), type: 'text', listed: true },
      why: {
        words: say('什么事由？', 'What for?'),
        short: say('事由', 'Purpose'),
        type: 'one of',
        options: { HOLIDAY: say('旅游', 'A holiday'), KIN: say('探亲', 'To visit kin'), OTHER: say('其他私事', 'Another private matter') },
      },
      leavesOn: {
        words: say('哪天出境？', 'On which day do they leave?'),
        short: say('出境', 'Leaves'),
        type: 'day',
        lies: 'ahead',
        within: 'DAY-RANGE.longest',
        listed: true,
      },
      backOn: {
        words: say('哪天入境？', 'On which day are they back?'),
        short: say('入境', 'Back'),
        type: 'day',
        within: 'DAY-RANGE.longest',
        must: { hold: 'answers.backOn >= answers.leavesOn', says: say('不能早于出境的那天', 'It must not lie before they leave') },
      },
      traveller: { words: say('姓名', 'Name'), type: 'text', brought: true },
      dueOn: { words: say('证件最迟交回', 'Certificate back by'), type: 'day', brought: true },
    },
    back: {
      went: { words: say('实际出去了吗？', 'Did they go?'), short: say('已成行', 'Went'), type: 'yes/no' },
      differs: {
        words: say('出入境记录与批准的不一致的，写在这里', 'Where the stamps differ from what was approved, say how'),
        short: say('不一致', 'Differs'),
        type: 'text',
        optional: true,
      },
    },
    reason: { reason: { words: say('为什么？', 'Why?'), short: say('原因', 'Reason'), type: 'text' } },
  },
  opens: { by: 'office', form: 'ask', state: 'ASKED' },
  states: {
    ASKED: { words: say('待审批', 'To be approved'), within: 'CADRE-TRAVEL.decide' },
    APPROVED: {
      words: say('待领证件', 'Certificate to be handed out'),
      until: 'leavesOn',
      paper: say('因私出国（境）批件', 'Approval of travel'),
      reads: ['同意{traveller}同志于{leavesOn~backOn}因私前往{where}，事由：{why}。', '所用证件请于{dueOn}前交回。', '审批人：{@approve}'],
    },
    OUT: { words: say('证件已领出，待交回', 'Certificate is out; to be handed back'), until: 'dueOn' },
    BACK: {
      words: say('证件已交回', 'Certificate is back'),
      paper: say('证件领用和交回记录', 'Record of the certificate'),
      record: true,
      end: 'done',
    },
    REFUSED: { words: say('不予批准', 'Not approved'), end: 'refused' },
    WITHDRAWN: { words: say('已撤回', 'Withdrawn'), end: 'withdrawn' },
  },
  steps: {
    approve: { words: say('批准', 'Approve'), from: 'ASKED', by: 'head', to: 'APPROVED', notWhoDid: ['open'] },
    refuse: { words: say('不批准', 'Refuse'), from: 'ASKED', by: 'head', to: 'REFUSED', form: 'reason', notWhoDid: ['open'] },
    handOut: { words: say('发给证件', 'Hand it out'), from: 'APPROVED', by: 'office', to: 'OUT' },
    handBack: { words: say('收回证件', 'Take it back'), from: 'OUT', by: 'office', to: 'BACK', form: 'back' },
    withdraw: { words: say('撤回', 'Withdraw'), from: ['ASKED', 'APPROVED'], by: 'office', to: 'WITHDRAWN', form: 'reason', anytime: true },
  },
  whole: [],
})
