/**
 * Booking of a half-day slot at a station (预约办事). It needs no approval; a request for a full slot is rejected immediately
 * (server/modules/public-services/stations/booking.ts). Morning and afternoon are separate states, so bookings can be counted without
 * reading applicants' answers.
 */
import { procedure } from '../engine/procedure.ts'
import { deathOfApplicant } from '../engine/departure.ts'
import { remedies } from '../remedies.ts'

const bookedStateSettings = {
  until: 'day',
  otherwise: 'pass',
  paper: { zh: '办事预约单', en: 'Appointment' },
  reads: ['{who}：', '已预约{day}{half}到{station}办事。', '到场后请告知窗口已预约，可优先叫号。如无法前往，请及时取消。'],
} as const
const bookedStates = ['MORNING', 'AFTERNOON'] as const

export const appointment = procedure({
  code: 'appointment',
  version: 1,
  words: { zh: '预约办事', en: 'Book an appointment' },
  about: {
    zh: '预约后优先叫号，未预约也可现场办理。老年人、残疾人不受名额限制。',
    en: 'Bookings get priority; walk-ins are welcome. Seniors and disabled people can book even when slots are full.',
  },
  basis: 'APPOINTMENT',
  sides: { station: { may: 'take:case', whose: 'station' }, resident: 'applicant', machine: 'machine' },
  forms: {
    ask: {
      station: {
        words: { zh: '去哪个服务站或服务中心？', en: 'At which station or centre?' },
        short: { zh: '办事网点', en: 'Location' },
        type: 'entry',
        among: { register: 'stations' },
        why: { zh: '预约将提交至该网点。', en: 'Sent to this location.' },
      },
      who: {
        words: { zh: '怎么称呼去办事的人？', en: 'Who is the appointment for?' },
        short: { zh: '预约人', en: 'Name' },
        type: 'text',
        listed: true,
        why: { zh: '到窗口报此称呼即可，无需身份证号。', en: 'Give this name at the counter. No ID number is needed.' },
      },
      first: {
        words: { zh: '是60岁以上的老人，或者残疾人吗？', en: 'Are they 60 or older, or disabled?' },
        short: { zh: '老年人或残疾人', en: 'Senior or disabled' },
        type: 'yes/no',
        listed: true,
        why: {
          zh: '年满60周岁或残疾人不受名额限制，优先叫号，无需证明。',
          en: 'People aged 60 or over or disabled can always book and are called first. No proof is needed.',
        },
      },
      day: {
        words: { zh: '哪天去？', en: 'On which day?' },
        short: { zh: '预约日期', en: 'Date' },
        type: 'day',
        lies: 'ahead',
        within: 'APPOINTMENT.longest',
        listed: true,
        why: { zh: '请选择网点办公日。', en: 'Select an opening day.' },
      },
      half: {
        words: { zh: '上午还是下午？', en: 'In the morning or in the afternoon?' },
        short: { zh: '时段', en: 'Time slot' },
        type: 'one of',
        listed: true,
        options: { MORNING: { zh: '上午', en: 'Morning' }, AFTERNOON: { zh: '下午', en: 'Afternoon' } },
        why: { zh: '错峰办理，减少等候。', en: 'Helps reduce waiting.' },
      },
      what: {
        words: { zh: '办什么事？', en: 'What is it about?' },
        short: { zh: '办理事项', en: 'Service needed' },
        type: 'text',
        optional: true,
        listed: true,
        why: { zh: '便于窗口提前准备。', en: 'Helps the counter prepare.' },
      },
    },
    reason: {
      reason: {
        words: { zh: '为什么取消，建议改到哪天？', en: 'Why, and which day would suit?' },
        short: { zh: '原因及建议日期', en: 'Reason and suggested date' },
        type: 'text',
      },
    },
  },
  voiding: { remedy: remedies.booking },
  opens: { by: 'resident', form: 'ask', state: 'ASKED' },
  states: {
    ASKED: { words: { zh: '预约中', en: 'Booking' }, otherwise: 'book' },
    MORNING: { words: { zh: '已预约（上午）', en: 'Booked for the morning' }, ...bookedStateSettings },
    AFTERNOON: { words: { zh: '已预约（下午）', en: 'Booked for the afternoon' }, ...bookedStateSettings },
    PASSED: { words: { zh: '已过期', en: 'Expired' }, within: 'APPOINTMENT.record', otherwise: 'lapse' },
    CAME: { words: { zh: '已到场', en: 'Checked in' }, end: 'done' },
    NOT_COME: { words: { zh: '未到场', en: 'No-show' }, end: 'withdrawn' },
    CALLED_OFF: { words: { zh: '网点已取消', en: 'Cancelled by station' }, end: 'refused' },
    WITHDRAWN: { words: { zh: '已取消', en: 'Cancelled' }, end: 'withdrawn' },
  },
  steps: {
    book: {
      words: { zh: '预留名额', en: 'Reserve slot' },
      from: 'ASKED',
      by: 'machine',
      to: [{ when: 'answers.half == "MORNING"', to: 'MORNING' }, { to: 'AFTERNOON' }],
    },
    came: { words: { zh: '确认到场', en: 'Check in' }, from: [...bookedStates, 'PASSED'], by: 'station', to: 'CAME' },
    pass: { words: { zh: '预约日期已过', en: 'Appointment date passed' }, from: bookedStates, by: 'machine', to: 'PASSED' },
    lapse: { words: { zh: '未到场', en: 'No-show' }, from: 'PASSED', by: 'machine', to: 'NOT_COME' },
    callOff: {
      words: { zh: '取消接待', en: 'Cancel as unavailable' },
      from: bookedStates,
      by: 'station',
      to: 'CALLED_OFF',
      form: 'reason',
      anytime: true,
    },
    die: { ...deathOfApplicant, from: bookedStates, to: 'WITHDRAWN' },
    withdraw: {
      words: { zh: '取消预约', en: 'Cancel' },
      from: bookedStates,
      by: 'resident',
      to: 'WITHDRAWN',
      anytime: true,
      onSideEnd: true,
    },
  },
  whole: [],
})
