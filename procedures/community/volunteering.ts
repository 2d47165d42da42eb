/**
 * 双报到 for members, and volunteer hours. Only the member can open these cases, and the branch is not involved. Source: 志愿服务条例 3,
 * 19.
 */
import { procedure } from '../engine/procedure.ts'
import { communityField, helpCategories, reasonForm, helpTimeSlots, residentGroup } from './community.ts'
import { departureOf } from '../engine/departure.ts'
import { remedies } from '../remedies.ts'

const sides = { member: { named: 'member' }, community: { may: 'take:case', whose: 'community' }, machine: 'machine' } as const
const voluntaryDefaults = { version: 1, ...residentGroup, basis: 'VOL-FREE', voluntary: true, sides, whole: [] } as const
const member = { words: { zh: '党员', en: 'Member' }, type: 'member' } as const

export const neighbour = procedure({
  code: 'neighbour',
  ...voluntaryDefaults,
  once: 'at a time',
  words: { zh: '党员到社区报到', en: 'Community volunteer registration' },
  about: {
    zh: '党员自愿到居住地社区报到，可随时退出。报到信息仅该社区可见。',
    en: 'Volunteer in your home community and leave at any time. Only that community sees your details.',
  },
  forms: {
    offer: {
      member,
      community: communityField,
      kinds: {
        words: { zh: '愿意帮什么忙？', en: 'What would you help with?' },
        short: { zh: '服务意向', en: 'Service interests' },
        type: 'some of',
        options: helpCategories,
        listed: true,
      },
      times: {
        words: { zh: '什么时候有空？', en: 'When are you free?' },
        short: { zh: '可服务时段', en: 'Availability' },
        type: 'some of',
        options: helpTimeSlots,
        listed: true,
      },
      contact: {
        words: { zh: '社区怎么联系您？', en: 'How can the community contact you?' },
        short: { zh: '联系方式', en: 'Contact' },
        type: 'text',
      },
    },
  },
  voiding: 'all',
  opens: { by: 'member', form: 'offer', state: 'REPORTED' },
  states: {
    REPORTED: { words: { zh: '待社区联系', en: 'Awaiting contact' }, within: 'COBUILD-TIMES.verify', otherwise: 'keep' },
    KNOWN: { words: { zh: '已报到', en: 'Registered' }, within: 'COBUILD-TIMES.longest', otherwise: 'expire' },
    OVER: { words: { zh: '已结束（可重新报到）', en: 'Ended (may register again)' }, end: 'done' },
  },
  steps: {
    welcome: { words: { zh: '确认联系', en: 'Confirm contact' }, from: 'REPORTED', by: 'community', to: 'KNOWN' },
    keep: { words: { zh: '列入名单', en: 'Add to list' }, from: 'REPORTED', by: 'machine', to: 'KNOWN' },
    expire: { words: { zh: '期满', en: 'Expired' }, from: 'KNOWN', by: 'machine', to: 'OVER' },
    depart: { ...departureOf('member'), from: ['REPORTED', 'KNOWN'], to: 'OVER' },
    leave: { words: { zh: '退出', en: 'Leave' }, from: ['REPORTED', 'KNOWN'], by: 'member', to: 'OVER', anytime: true },
  },
})

export const volunteerHours = procedure({
  code: 'volunteer-hours',
  ...voluntaryDefaults,
  words: { zh: '志愿服务记录', en: 'Volunteer hours' },
  about: {
    zh: '自愿登记，社区确认后免费出具证明。确认后的记录仅供本人查看。',
    en: 'Record hours voluntarily for a free certificate. Confirmed records are listed only for you.',
  },
  forms: {
    service: {
      member,
      community: communityField,
      what: { words: { zh: '做了什么？', en: 'What did you do?' }, short: { zh: '服务内容', en: 'Service' }, type: 'text', listed: true },
      day: {
        words: { zh: '哪一天？', en: 'On which day?' },
        short: { zh: '服务日期', en: 'Date' },
        type: 'day',
        lies: 'back',
        within: 'DAY-RANGE.longest',
        listed: true,
      },
      hours: {
        words: { zh: '做了几个小时？', en: 'For how many hours?' },
        short: { zh: '服务时长（小时）', en: 'Hours' },
        type: 'number',
        between: [0.1, 24],
        fractions: true,
      },
    },
    reason: reasonForm,
  },
  voiding: { except: ['refuse'], remedy: remedies.decided },
  opens: { by: 'member', form: 'service', state: 'WRITTEN' },
  states: {
    WRITTEN: { words: { zh: '待社区确认', en: 'Awaiting confirmation' }, within: 'COBUILD-TIMES.verify', otherwise: 'lapse' },
    CONFIRMED: {
      words: { zh: '已确认', en: 'Confirmed' },
      paper: { zh: '志愿服务记录证明', en: 'Certificate' },
      reads: ['兹证明{member}于{day}参加志愿服务，计{hours}小时。服务内容：{what}。', '经{community}确认属实，特此证明。'],
      end: 'done',
    },
    UNCONFIRMED: { words: { zh: '未确认（可重新提交）', en: 'Not confirmed (may resubmit)' }, end: 'refused' },
    WITHDRAWN: { words: { zh: '已撤回', en: 'Withdrawn' }, end: 'withdrawn' },
  },
  steps: {
    confirm: { words: { zh: '确认属实', en: 'Confirm' }, from: 'WRITTEN', by: 'community', to: 'CONFIRMED' },
    refuse: { words: { zh: '不予确认', en: 'Reject' }, from: 'WRITTEN', by: 'community', to: 'UNCONFIRMED', form: 'reason' },
    lapse: { words: { zh: '逾期未确认', en: 'Not confirmed in time' }, from: 'WRITTEN', by: 'machine', to: 'UNCONFIRMED' },
    withdraw: { words: { zh: '撤回', en: 'Withdraw' }, from: 'WRITTEN', by: 'member', to: 'WITHDRAWN', anytime: true },
  },
})
