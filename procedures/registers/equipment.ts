import { register } from '../engine/register.ts'

export const equipment = register({
  code: 'equipment',
  words: { zh: '设备', en: 'Equipment' },
  about: {
    zh: '登记站点和党组织设备的位置、状况及启用日期。',
    en: 'Location, condition and start date of equipment.',
  },
  fields: {
    name: { words: { zh: '叫什么？', en: 'What is it?' }, short: { zh: '名称', en: 'Name' }, type: 'text', listed: true },
    kind: {
      words: { zh: '是哪一类？', en: 'Of which kind?' },
      short: { zh: '类别', en: 'Kind' },
      type: 'one of',
      listed: true,
      options: {
        TERMINAL: { zh: '自助终端', en: 'Self-service terminal' },
        SCREEN: { zh: '播放设备', en: 'Screen or player' },
        VIDEO: { zh: '视频会议', en: 'Video meetings' },
        PRINTER: { zh: '打印复印', en: 'Printer or copier' },
        SPEAKER: { zh: '应急广播', en: 'Loudspeakers' },
        OTHER: { zh: '其他', en: 'Other' },
      },
    },
    where: {
      words: { zh: '放在哪里？', en: 'Where does it stand?' },
      short: { zh: '位置', en: 'Place' },
      type: 'text',
      optional: true,
      listed: true,
    },
    works: {
      words: { zh: '现在能用吗？', en: 'Does it work?' },
      short: { zh: '状况', en: 'State' },
      type: 'one of',
      listed: true,
      options: {
        YES: { zh: '能用', en: 'Works' },
        REPAIR: { zh: '待修', en: 'To be repaired' },
        NO: { zh: '不能用', en: 'Does not work' },
      },
    },
    serial: {
      words: { zh: '编号是多少？', en: 'Which number?' },
      short: { zh: '编号', en: 'Number' },
      type: 'text',
      optional: true,
      listed: true,
    },
    boughtOn: {
      words: { zh: '哪天启用的？', en: 'In use since when?' },
      short: { zh: '启用日期', en: 'In use since' },
      type: 'day',
      lies: 'back',
      optional: true,
    },
  },
})
