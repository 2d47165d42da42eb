/**
 * 双报到 for members, and volunteer hours. Only the member can open these cases, and the branch is not involved. Source: 志愿服务条例 3,
 * 19.
 */
import { procedure } from '../engine/procedure.ts'
import { communityField, helpCategories, reasonForm, helpTimeSlots, residentGroup } from './community.ts'
import { departureOf } from '../engine/departure.ts'

const sides = { member: { named: 'member' }, community: { may: 'take:case', whose: 'community' }, machine: 'machine' } as const
const voluntaryDefaults = { version: 1, ...residentGroup, basis: 'VOL-FREE', voluntary: true, sides, whole: [] } as const
const member = { words: { zh: '党员', en: 'Member' }, type: 'member' } as const

export const neighbour = procedure({
  code: 'neighbour',
  ...voluntaryDefaults,
  once: 'at a time',
  words: { zh: '党员到社区报到', en: 'Report where you live' },
  about: {
    zh: '愿意在住的地方帮忙的党员，告诉社区能做什么、什么时候有空。全凭自愿，随时可以退出，只有这个社区看得到。',
    en: 'Members who like to help where they live say what they can do, and when. It is voluntary, can be ended at any time, and only that community sees it.',
  },
  forms: {
    offer: {
      member,
      community: communityField,
      kinds: {
        words: { zh: '愿意帮什么忙？', en: 'What would you help with?' },
        short: { zh: '能帮的', en: 'Helps with' },
        type: 'some of',
        options: helpCategories,
        listed: true,
      },
      times: {
        words: { zh: '什么时候有空？', en: 'When are you free?' },
        short: { zh: '有空', en: 'Free' },
        type: 'some of',
        options: helpTimeSlots,
        listed: true,
      },
      contact: { words: { zh: '社区怎么联系您？', en: 'How are you reached?' }, short: { zh: '联系方式', en: 'Contact' }, type: 'text' },
    },
  },
  opens: { by: 'member', form: 'offer', state: 'REPORTED' },
  states: {
    REPORTED: { words: { zh: '待社区联系', en: 'The community is to get in touch' }, within: 'COBUILD-TIMES.verify', otherwise: 'keep' },
    KNOWN: { words: { zh: '已报到', en: 'Reported' }, within: 'COBUILD-TIMES.longest', otherwise: 'expire' },
    OVER: { words: { zh: '已结束，愿意可以再报到', en: 'Over; report again if you like' }, end: 'done' },
  },
  steps: {
    welcome: { words: { zh: '已联系', en: 'We are in touch' }, from: 'REPORTED', by: 'community', to: 'KNOWN' },
    keep: { words: { zh: '记入名单', en: 'Put on the list' }, from: 'REPORTED', by: 'machine', to: 'KNOWN' },
    expire: { words: { zh: '期满', en: 'Its time is over' }, from: 'KNOWN', by: 'machine', to: 'OVER' },
    depart: { ...departureOf('member'), from: ['REPORTED', 'KNOWN'], to: 'OVER' },
    leave: { words: { zh: '退出', en: 'Leave' }, from: ['REPORTED', 'KNOWN'], by: 'member', to: 'OVER', anytime: true },
  },
})

export const volunteerHours = procedure({
  code: 'volunteer-hours',
  ...voluntaryDefaults,
  words: { zh: '志愿服务记录', en: 'Volunteer hours' },
  about: {
    zh: '想记就记，社区确认后免费出证明。记录归本人：确认以后只列在本人手机上，哪个组织都不汇总。',
    en: 'Write them down if you like: the community confirms, and the certificate is free. After that they are listed for you alone, and no organisation sums them.',
  },
  forms: {
    service: {
      member,
      community: communityField,
      what: { words: { zh: '做了什么？', en: 'What did you do?' }, short: { zh: '服务内容', en: 'Service' }, type: 'text', listed: true },
      day: {
        words: { zh: '哪一天？', en: 'On which day?' },
        short: { zh: '日期', en: 'Day' },
        type: 'day',
        lies: 'back',
        within: 'DAY-RANGE.longest',
        listed: true,
      },
      hours: {
        words: { zh: '做了几个小时？', en: 'For how many hours?' },
        short: { zh: '小时数', en: 'Hours' },
        type: 'number',
        between: [0.1, 24],
        fractions: true,
      },
    },
    reason: reasonForm,
  },
  opens: { by: 'member', form: 'service', state: 'WRITTEN' },
  states: {
    WRITTEN: { words: { zh: '待社区确认', en: 'The community is to confirm' }, within: 'COBUILD-TIMES.verify', otherwise: 'lapse' },
    CONFIRMED: {
      words: { zh: '记录属实', en: 'Confirmed' },
      paper: { zh: '志愿服务记录证明', en: 'Certificate' },
      reads: ['兹证明{member}于{day}参加志愿服务，计{hours}小时。服务内容：{what}。', '经{community}确认属实，特此证明。'],
      end: 'done',
    },
    UNCONFIRMED: { words: { zh: '社区没有确认，可以再写一次', en: 'Not confirmed; you may write it again' }, end: 'refused' },
    WITHDRAWN: { words: { zh: '已撤回', en: 'Withdrawn' }, end: 'withdrawn' },
  },
  steps: {
    confirm: { words: { zh: '属实', en: 'Confirm' }, from: 'WRITTEN', by: 'community', to: 'CONFIRMED' },
    refuse: { words: { zh: '对不上', en: 'It was not so' }, from: 'WRITTEN', by: 'community', to: 'UNCONFIRMED', form: 'reason' },
    lapse: { words: { zh: '到期没有确认', en: 'Not confirmed in time' }, from: 'WRITTEN', by: 'machine', to: 'UNCONFIRMED' },
    withdraw: { words: { zh: '撤回', en: 'Withdraw' }, from: 'WRITTEN', by: 'member', to: 'WITHDRAWN', anytime: true },
  },
})
