/**
 * Private travel abroad (因私出国（境）): approval, then handing out the travel document, then its return by a deadline. Personnel file
 * updates are in server/modules/intranet/appointments.
 */
import { procedure, say } from '../engine/procedure.ts'

export const cadreTravel = procedure({
  code: 'cadre-travel',
  version: 1,
  words: say('因私出国（境）', 'Private travel abroad'),
  about: say('审批通过后领取证件，回国（境）后按期交回。', 'Collect the travel document after approval and return it on time.'),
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
        words: say('谁用哪本证件？', 'Who is travelling, and on which document?'),
        short: say('持证人及证件', 'Traveller and document'),
        type: 'entry',
        among: { found: 'appointments.certificates' },
        listed: true,
      },
      where: {
        words: say('去哪个国家或地区？', 'To which country or region?'),
        short: say('目的地', 'Destination'),
        type: 'text',
        listed: true,
      },
      why: {
        words: say('什么事由？', 'What for?'),
        short: say('事由', 'Purpose'),
        type: 'one of',
        options: { HOLIDAY: say('旅游', 'A holiday'), KIN: say('探亲', 'To visit kin'), OTHER: say('其他私事', 'Another private matter') },
      },
      leavesOn: {
        words: say('哪天出境？', 'On which day do they leave?'),
        short: say('出境日期', 'Departure date'),
        type: 'day',
        lies: 'ahead',
        within: 'DAY-RANGE.longest',
        listed: true,
      },
      backOn: {
        words: say('哪天入境？', 'On which day are they back?'),
        short: say('入境日期', 'Return date'),
        type: 'day',
        within: 'DAY-RANGE.longest',
        must: { hold: 'answers.backOn >= answers.leavesOn', says: say('不能早于出境日期', 'Cannot be before the departure date') },
      },
      traveller: { words: say('姓名', 'Name'), type: 'text', brought: true },
      dueOn: { words: say('证件交回期限', 'Document due date'), type: 'day', brought: true },
    },
    back: {
      went: { words: say('实际出去了吗？', 'Did they go?'), short: say('是否成行', 'Trip taken'), type: 'yes/no' },
      differs: {
        words: say('出入境记录与批准内容不一致的，请说明', 'Describe any difference from the approved trip'),
        short: say('行程不一致说明', 'Differences from approved trip'),
        type: 'text',
        optional: true,
      },
    },
    reason: { reason: { words: say('为什么？', 'Why?'), short: say('原因', 'Reason'), type: 'text' } },
  },
  voiding: 'all',
  opens: { by: 'office', form: 'ask', state: 'ASKED' },
  states: {
    ASKED: { words: say('待审批', 'Awaiting approval'), within: 'CADRE-TRAVEL.decide' },
    APPROVED: {
      words: say('待领证件', 'Awaiting collection'),
      until: 'leavesOn',
      paper: say('因私出国（境）批件', 'Approval of travel'),
      reads: ['同意{traveller}同志于{leavesOn~backOn}因私前往{where}，事由：{why}。', '所用证件请于{dueOn}前交回。', '审批人：{@approve}'],
    },
    OUT: { words: say('证件待交回', 'Awaiting return'), until: 'dueOn' },
    BACK: {
      words: say('证件已交回', 'Document returned'),
      paper: say('证件领用和交回记录', 'Document issue and return record'),
      record: true,
      end: 'done',
    },
    REFUSED: { words: say('不予批准', 'Not approved'), end: 'refused' },
    WITHDRAWN: { words: say('已撤回', 'Withdrawn'), end: 'withdrawn' },
  },
  steps: {
    approve: { words: say('批准', 'Approve'), from: 'ASKED', by: 'head', to: 'APPROVED', notWhoDid: ['open'] },
    refuse: { words: say('驳回', 'Reject'), from: 'ASKED', by: 'head', to: 'REFUSED', form: 'reason', notWhoDid: ['open'] },
    handOut: { words: say('发放证件', 'Issue document'), from: 'APPROVED', by: 'office', to: 'OUT' },
    handBack: { words: say('收回证件', 'Record return'), from: 'OUT', by: 'office', to: 'BACK', form: 'back' },
    withdraw: { words: say('撤回', 'Withdraw'), from: ['ASKED', 'APPROVED'], by: 'office', to: 'WITHDRAWN', form: 'reason', anytime: true },
  },
  whole: [],
})
