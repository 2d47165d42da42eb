import { register } from '../engine/register.ts'
import { spot } from './spot.ts'

export const rooms = register({
  code: 'rooms',
  words: { zh: '活动场所', en: 'Rooms' },
  about: {
    zh: '登记可供借用的会议、培训和活动场所。',
    en: 'Rooms available for meetings, classes and activities.',
  },
  offered: true,
  fields: {
    name: { words: { zh: '叫什么？', en: 'What is it called?' }, short: { zh: '名称', en: 'Name' }, type: 'text', listed: true },
    address: { words: { zh: '在哪里？', en: 'Where is it?' }, short: { zh: '地点', en: 'Where' }, type: 'text', listed: true },
    seats: {
      words: { zh: '坐得下多少人？', en: 'How many can sit?' },
      short: { zh: '座位', en: 'Seats' },
      type: 'number',
      between: [1, 10_000],
      listed: true,
    },
    has: {
      words: { zh: '有什么设备？', en: 'What is there?' },
      short: { zh: '设备', en: 'Has' },
      type: 'some of',
      optional: true,
      listed: true,
      options: {
        SCREEN: { zh: '投影或大屏', en: 'Projector or screen' },
        SOUND: { zh: '音响', en: 'Sound' },
        VIDEO: { zh: '视频会议', en: 'Video meetings' },
        RAMP: { zh: '无障碍通道', en: 'Step-free access' },
      },
    },
    hours: {
      words: { zh: '什么时候可以用？', en: 'When can it be used?' },
      short: { zh: '开放时间', en: 'Hours' },
      type: 'text',
      optional: true,
    },
    spot,
  },
})
