/**
 * Booking of a half-day slot at a station (预约办事). It needs no approval; a request for a full slot is rejected immediately
 * (server/modules/public-services/stations/booking.ts). Morning and afternoon are separate states, so bookings can be counted without
 * reading applicants' answers.
 */
import { procedure } from '../engine/procedure.ts'

const bookedStateSettings = {
  until: 'day',
  otherwise: 'pass',
  paper: { zh: '办事预约单', en: 'Appointment' },
  reads: ['{who}：', '已约好{day}{half}到{station}办事。', '到了告诉窗口“有预约”，会先叫您。去不了的请取消，把名额留给别人。'],
} as const
const bookedStates = ['MORNING', 'AFTERNOON'] as const

export const appointment = procedure({
  code: 'appointment',
  version: 1,
  words: { zh: '预约办事', en: 'Book a time at a station' },
  about: {
    zh: '约好哪天上午或下午去，到了先叫号。老人和残疾人约满了也能约；不预约也照样办。',
    en: 'Book a morning or an afternoon and be called sooner. The old and the disabled can book when it is full; nobody has to book.',
  },
  basis: 'APPOINTMENT',
  sides: { station: { may: 'take:case', whose: 'station' }, resident: 'applicant', machine: 'machine' },
  forms: {
    ask: {
      station: {
        words: { zh: '去哪个服务站或服务中心？', en: 'At which station or centre?' },
        short: { zh: '地点', en: 'Where' },
        type: 'entry',
        among: { register: 'stations' },
        why: { zh: '预约直接交给那里的窗口。', en: 'It goes straight to its counter.' },
      },
      who: {
        words: { zh: '怎么称呼去办事的人？', en: 'What is the name of whoever comes?' },
        short: { zh: '称呼', en: 'Name' },
        type: 'text',
        listed: true,
        why: { zh: '到了窗口报这个称呼就行，不用身份证号。', en: 'This is all the counter asks for; no identity number.' },
      },
      first: {
        words: { zh: '是60岁以上的老人，或者残疾人吗？', en: 'Are they 60 or older, or disabled?' },
        short: { zh: '老人或残疾人', en: 'Old or disabled' },
        type: 'yes/no',
        listed: true,
        why: { zh: '约满了也能约，到了最先叫。不用证明。', en: 'They can book when it is full, and are called first. No proof is asked.' },
      },
      day: {
        words: { zh: '哪天去？', en: 'On which day?' },
        short: { zh: '日期', en: 'Day' },
        type: 'day',
        lies: 'ahead',
        within: 'APPOINTMENT.longest',
        listed: true,
        why: { zh: '请选开门的日子。', en: 'Choose a day on which it is open.' },
      },
      half: {
        words: { zh: '上午还是下午？', en: 'In the morning or in the afternoon?' },
        short: { zh: '时段', en: 'Time of day' },
        type: 'one of',
        listed: true,
        options: { MORNING: { zh: '上午', en: 'Morning' }, AFTERNOON: { zh: '下午', en: 'Afternoon' } },
        why: { zh: '大家错开，少排队。', en: 'So that not everybody comes at once.' },
      },
      what: {
        words: { zh: '办什么事？', en: 'What is it about?' },
        short: { zh: '要办的事', en: 'About' },
        type: 'text',
        optional: true,
        listed: true,
        why: { zh: '窗口好提前准备，可以不填。', en: 'So that the counter can prepare; you need not say.' },
      },
    },
    reason: {
      reason: {
        words: { zh: '为什么？改到哪天合适？', en: 'Why, and which day would suit?' },
        short: { zh: '原因', en: 'Reason' },
        type: 'text',
      },
    },
  },
  opens: { by: 'resident', form: 'ask', state: 'ASKED' },
  states: {
    ASKED: { words: { zh: '正在预约', en: 'Being booked' }, otherwise: 'book' },
    MORNING: { words: { zh: '已约好上午', en: 'Booked for the morning' }, ...bookedStateSettings },
    AFTERNOON: { words: { zh: '已约好下午', en: 'Booked for the afternoon' }, ...bookedStateSettings },
    PASSED: { words: { zh: '日期已过', en: 'The day has passed' }, within: 'APPOINTMENT.record', otherwise: 'lapse' },
    CAME: { words: { zh: '已到窗口', en: 'Came' }, end: 'done' },
    NOT_COME: { words: { zh: '没有去', en: 'Did not come' }, end: 'withdrawn' },
    CALLED_OFF: { words: { zh: '那天办不了', en: 'Not possible on that day' }, end: 'refused' },
    WITHDRAWN: { words: { zh: '已取消', en: 'Cancelled' }, end: 'withdrawn' },
  },
  steps: {
    book: {
      words: { zh: '留出名额', en: 'Keep a place' },
      from: 'ASKED',
      by: 'machine',
      to: [{ when: 'answers.half == "MORNING"', to: 'MORNING' }, { to: 'AFTERNOON' }],
    },
    came: { words: { zh: '人到了', en: 'They have come' }, from: [...bookedStates, 'PASSED'], by: 'station', to: 'CAME' },
    pass: { words: { zh: '预约日期已过', en: 'The day has passed' }, from: bookedStates, by: 'machine', to: 'PASSED' },
    lapse: { words: { zh: '没有去', en: 'Did not come' }, from: 'PASSED', by: 'machine', to: 'NOT_COME' },
    callOff: {
      words: { zh: '那天办不了', en: 'Call it off' },
      from: bookedStates,
      by: 'station',
      to: 'CALLED_OFF',
      form: 'reason',
      anytime: true,
    },
    withdraw: { words: { zh: '取消预约', en: 'Cancel' }, from: bookedStates, by: 'resident', to: 'WITHDRAWN', anytime: true },
  },
  whole: [],
})
