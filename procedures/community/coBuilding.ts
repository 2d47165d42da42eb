/**
 * 双报到 for units. While its agreement with a community is in force, a unit is a co-building unit there and can be called by a whistle
 * (吹哨).
 */
import { procedure } from '../engine/procedure.ts'
import { communityField, reasonForm, coBuildingGroup } from './community.ts'

export const coBuilding = procedure({
  code: 'co-building',
  version: 1,
  ...coBuildingGroup,
  words: { zh: '单位报到', en: 'Co-building units' },
  about: {
    zh: '单位到社区报到，写明一起做什么、做到哪天。社区同意后就是共建单位；能出的人手、场地写在“共建资源”里。',
    en: 'A unit reports to a community, saying what it will do and until when. Once agreed it is a co-building unit; what it can offer goes under “Resources”.',
  },
  basis: 'COBUILD-TIMES',
  agencies: true,
  once: 'at a time',
  sides: { unit: { may: 'decide:case' }, community: { may: 'decide:case', whose: 'community' }, machine: 'machine' },
  forms: {
    agreement: {
      contact: {
        words: { zh: '哪个单位？有事找谁，电话多少？', en: 'Which unit, and who is reached there by which telephone?' },
        short: { zh: '单位和联系人', en: 'Unit and contact' },
        type: 'text',
        listed: true,
      },
      community: communityField,
      terms: { words: { zh: '双方各做什么？', en: 'What will each side do?' }, short: { zh: '协议内容', en: 'Terms' }, type: 'text' },
      until: {
        words: { zh: '协议到哪天？', en: 'Until when?' },
        short: { zh: '到期日', en: 'Until' },
        type: 'day',
        lies: 'ahead',
        listed: true,
      },
    },
    reason: reasonForm,
  },
  opens: { by: 'unit', form: 'agreement', state: 'REPORTED' },
  states: {
    REPORTED: { words: { zh: '待社区同意', en: 'The community is to agree' }, within: 'COBUILD-TIMES.answer' },
    AGREED: { words: { zh: '共建中', en: 'In force' }, until: 'until', otherwise: 'expire' },
    OVER: { words: { zh: '协议已结束', en: 'Over' }, end: 'done' },
    REFUSED: { words: { zh: '没有谈成', en: 'Not agreed' }, end: 'refused' },
  },
  steps: {
    agree: { words: { zh: '同意共建', en: 'Agree' }, from: 'REPORTED', by: 'community', to: 'AGREED' },
    refuse: { words: { zh: '不同意', en: 'Refuse' }, from: 'REPORTED', by: 'community', to: 'REFUSED', form: 'reason' },
    expire: { words: { zh: '协议到期', en: 'Its term is over' }, from: 'AGREED', by: 'machine', to: 'OVER' },
    end: { words: { zh: '提前结束', en: 'End it' }, from: 'AGREED', by: ['unit', 'community'], to: 'OVER', form: 'reason', anytime: true },
  },
  whole: [],
})
