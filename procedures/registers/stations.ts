import { register } from '../engine/register.ts'
import { spot } from './spot.ts'
import { telephone } from './telephone.ts'

export const stations = register({
  code: 'stations',
  words: { zh: '站点和机构', en: 'Stations and offices' },
  about: {
    zh: '地址、电话和办公时间向群众公开，请准确填写。',
    en: 'Addresses, phone numbers and hours are public. Keep them accurate.',
  },
  keptBy: 'agencies',
  isPlace: true,
  offered: true,
  fields: {
    name: { words: { zh: '叫什么？', en: 'What is it called?' }, short: { zh: '名称', en: 'Name' }, type: 'text', listed: true },
    address: {
      words: { zh: '在哪里？', en: 'Where is it?' },
      short: { zh: '地址', en: 'Address' },
      type: 'text',
      optional: true,
      listed: true,
    },
    phone: {
      words: { zh: '办公电话是多少？', en: 'What is its telephone?' },
      short: { zh: '电话', en: 'Telephone' },
      ...telephone,
      optional: true,
    },
    hours: {
      words: { zh: '什么时候开门？', en: 'When is it open?' },
      short: { zh: '办公时间', en: 'Hours' },
      type: 'text',
      optional: true,
      listed: true,
    },
    days: {
      words: { zh: '哪些天开门？不选就是法定工作日', en: 'On which days is it open? None chosen: on official working days' },
      short: { zh: '办公日', en: 'Open on' },
      type: 'some of',
      optional: true,
      options: {
        1: { zh: '周一', en: 'Monday' },
        2: { zh: '周二', en: 'Tuesday' },
        3: { zh: '周三', en: 'Wednesday' },
        4: { zh: '周四', en: 'Thursday' },
        5: { zh: '周五', en: 'Friday' },
        6: { zh: '周六', en: 'Saturday' },
        7: { zh: '周日', en: 'Sunday' },
        HOLIDAYS: { zh: '节假日也开', en: 'Also on holidays' },
      },
    },
    closedFrom: {
      words: { zh: '要临时关门的，从哪天起？', en: 'If it closes for a while: from which day?' },
      short: { zh: '暂停服务起', en: 'Closed from' },
      type: 'day',
      optional: true,
    },
    closedUntil: {
      words: { zh: '关到哪天？只关一天的不用填', en: 'Until which day? Leave empty for one day' },
      short: { zh: '暂停服务至', en: 'Closed until' },
      type: 'day',
      optional: true,
      must: {
        hold: 'answers.closedFrom <= answers.closedUntil',
        says: { zh: '请先填写开始日期，结束日期不能早于开始日期', en: 'Enter a start date on or before the end date' },
      },
    },
    way: {
      words: { zh: '怎么走？写认得出的标志、坐哪趟车', en: 'How does one get there? Landmarks, buses' },
      short: { zh: '交通指引', en: 'The way' },
      type: 'text',
      optional: true,
    },
    wheelchair: {
      words: { zh: '轮椅能进去吗？', en: 'Can a wheelchair get in?' },
      short: { zh: '轮椅', en: 'Wheelchair' },
      type: 'one of',
      optional: true,
      options: {
        YES: { zh: '能自己进，没有台阶或有坡道', en: 'Yes: no steps, or a ramp' },
        HELP: { zh: '有台阶，工作人员会帮忙', en: 'There are steps; the staff will help' },
        NO: { zh: '进不去，请先打电话', en: 'No; please ring first' },
      },
    },
    offers: {
      words: { zh: '还提供哪些服务？', en: 'What else does it offer?' },
      short: { zh: '服务', en: 'Offers' },
      type: 'some of',
      optional: true,
      options: {
        AGENT: { zh: '帮办代办', en: 'Applying for you' },
        HOME: { zh: '上门办理', en: 'Home visits' },
        RESULT: { zh: '代领结果', en: 'Fetching results' },
        PRINT: { zh: '打印复印', en: 'Printing and copying' },
        KIOSK: { zh: '自助终端', en: 'Self-service terminal' },
        LANGUAGE: { zh: '民族语言服务', en: 'Local languages' },
      },
    },
    places: {
      words: {
        zh: '每个半天可以约几个人？不填不限，0 是不接受预约',
        en: 'How many can book each half day? Empty: any number; 0: no booking',
      },
      short: { zh: '预约名额', en: 'Bookings a half day' },
      type: 'number',
      between: [0, 500],
      optional: true,
    },
    spot,
  },
})
