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
  words: { zh: '单位报到', en: 'Partner registration' },
  about: {
    zh: '单位向社区报到，经同意后成为共建单位。可提供的人员、场地请在“资源清单”中登记。',
    en: 'Register as a community partner. List available staff and venues under “Resources”.',
  },
  basis: 'COBUILD-TIMES',
  agencies: true,
  once: 'at a time',
  sides: { unit: { may: 'decide:case' }, community: { may: 'decide:case', whose: 'community' }, machine: 'machine' },
  forms: {
    agreement: {
      contact: {
        words: { zh: '单位名称、联系人和电话是什么？', en: 'What is the unit’s name, contact and phone number?' },
        short: { zh: '单位、联系人及电话', en: 'Unit, contact and phone' },
        type: 'text',
        listed: true,
      },
      community: communityField,
      terms: { words: { zh: '双方各做什么？', en: 'What will each side do?' }, short: { zh: '协议内容', en: 'Terms' }, type: 'text' },
      until: {
        words: { zh: '协议到哪天？', en: 'Until when?' },
        short: { zh: '有效期至', en: 'Valid until' },
        type: 'day',
        lies: 'ahead',
        listed: true,
      },
    },
    reason: reasonForm,
  },
  voiding: 'all',
  opens: { by: 'unit', form: 'agreement', state: 'REPORTED' },
  states: {
    REPORTED: { words: { zh: '待社区审核', en: 'Awaiting community approval' }, within: 'COBUILD-TIMES.answer' },
    AGREED: { words: { zh: '共建中', en: 'Active' }, until: 'until', otherwise: 'expire' },
    OVER: { words: { zh: '协议已结束', en: 'Ended' }, end: 'done' },
    REFUSED: { words: { zh: '未达成协议', en: 'Declined' }, end: 'refused' },
    WITHDRAWN: { words: { zh: '已撤回', en: 'Withdrawn' }, end: 'withdrawn' },
  },
  steps: {
    agree: { words: { zh: '同意共建', en: 'Approve' }, from: 'REPORTED', by: 'community', to: 'AGREED' },
    refuse: { words: { zh: '不同意', en: 'Decline' }, from: 'REPORTED', by: 'community', to: 'REFUSED', form: 'reason' },
    withdraw: { words: { zh: '撤回', en: 'Withdraw' }, from: 'REPORTED', by: 'unit', to: 'WITHDRAWN', anytime: true, onSideEnd: true },
    expire: { words: { zh: '协议到期', en: 'Agreement expired' }, from: 'AGREED', by: 'machine', to: 'OVER' },
    end: {
      words: { zh: '提前终止', en: 'Terminate' },
      from: 'AGREED',
      by: ['unit', 'community'],
      to: 'OVER',
      form: 'reason',
      anytime: true,
      onSideEnd: true,
    },
  },
  whole: [],
})
