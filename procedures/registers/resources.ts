import { helpCategories, helpTimeSlots } from '../community/community.ts'
import { register } from '../engine/register.ts'

export const resources = register({
  code: 'resources',
  words: { zh: '共建资源', en: 'Resources' },
  about: {
    zh: '登记本单位可提供的人员、场地和物资，供社区匹配需求。',
    en: 'Staff, venues and supplies your unit can offer to communities.',
  },
  offered: true,
  fields: {
    name: { words: { zh: '能出什么？', en: 'What do you offer?' }, short: { zh: '名称', en: 'Name' }, type: 'text', listed: true },
    kind: { words: { zh: '类别', en: 'Kind' }, type: 'one of', options: helpCategories, listed: true },
    times: { words: { zh: '可用时段', en: 'Available' }, type: 'some of', options: helpTimeSlots, listed: true },
  },
})
