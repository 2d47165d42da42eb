import { helpCategories, helpTimeSlots } from '../community/community.ts'
import { register } from '../engine/register.ts'

export const resources = register({
  code: 'resources',
  words: { zh: '共建资源', en: 'Resources' },
  about: {
    zh: '本单位能给社区出的人手、场地和东西。社区有需求时从这里找，再请你们认领。',
    en: 'People, rooms and things that you can offer to communities. One that has a need finds them here, and asks you.',
  },
  offered: true,
  fields: {
    name: { words: { zh: '能出什么？', en: 'What do you offer?' }, short: { zh: '名称', en: 'Name' }, type: 'text', listed: true },
    kind: { words: { zh: '类别', en: 'Kind' }, type: 'one of', options: helpCategories, listed: true },
    times: { words: { zh: '可用时段', en: 'Available' }, type: 'some of', options: helpTimeSlots, listed: true },
  },
})
