/**
 * Residents' comments (居民意见) on a topic or project. The community replies before a comment is published, so that it can withhold
 * comments that insult or name a person.
 */
import type { LocalizedText } from '#rules'
import { type Procedure, procedure } from '../engine/procedure.ts'
import { reasonForm } from './community.ts'
import { project } from './project.ts'
import { topic } from './topic.ts'

const defineCommentProcedure = ({ code, area, group, basis, words: called }: Procedure, words: LocalizedText) =>
  procedure({
    code: `${code}-say`,
    version: 1,
    area,
    group,
    basis,
    words,
    local: true,
    invites: { zh: '我也说两句', en: 'Have your say' },
    about: {
      zh: '居民有话直接说。社区答复后大家都看得到，不写是谁说的。',
      en: 'Residents say what they think. Once the community has answered all can read it; who said it is not told.',
    },
    sides: { resident: 'applicant', community: { may: 'take:case', whose: 'about' }, machine: 'machine' },
    forms: {
      say: {
        about: {
          words: { zh: '说的是哪件事？', en: 'About what?' },
          short: called,
          type: 'entry',
          among: { shown: code },
          listed: true,
          why: { zh: '会直接交给办这件事的社区。', en: 'It goes straight to that community.' },
        },
        view: {
          words: { zh: '您怎么看？', en: 'What do you think?' },
          short: { zh: '意见', en: 'View' },
          type: 'text',
          listed: true,
          why: { zh: '会和答复一起公开，请不要写别人的姓名和家事。', en: 'It is shown with the answer: name nobody else.' },
        },
      },
      answer: {
        answer: { words: { zh: '怎么答复？', en: 'What is the answer?' }, short: { zh: '答复', en: 'Answer' }, type: 'text', listed: true },
        hurts: {
          words: { zh: '里面有没有骂人的话、别人的姓名或家事？', en: 'Does it insult or name anybody?' },
          short: { zh: '不宜公开', en: 'Not for all' },
          type: 'yes/no',
        },
      },
      reason: reasonForm,
    },
    tells: ['about', 'view', 'answer'],
    opens: { by: 'resident', form: 'say', state: 'SAID' },
    states: {
      SAID: { words: { zh: '待答复', en: 'To be answered' }, within: 'COBUILD-TIMES.answer' },
      SHOWN: { words: { zh: '已答复', en: 'Answered' }, shown: 'everybody', within: 'COBUILD-TIMES.longest', otherwise: 'rest' },
      ALONE: { words: { zh: '已答复，不公开', en: 'Answered, and not shown' }, end: 'done' },
      WITHDRAWN: { words: { zh: '已撤回', en: 'Withdrawn' }, end: 'withdrawn' },
    },
    steps: {
      answer: {
        words: { zh: '答复', en: 'Answer' },
        from: 'SAID',
        by: 'community',
        to: [{ when: 'answers.hurts', to: 'ALONE' }, { to: 'SHOWN' }],
        form: 'answer',
      },
      takeDown: {
        words: { zh: '不再公开', en: 'Take it down' },
        from: 'SHOWN',
        by: 'community',
        to: 'ALONE',
        form: 'reason',
        anytime: true,
      },
      rest: { words: { zh: '公开期满', en: 'Its time is over' }, from: 'SHOWN', by: 'machine', to: 'ALONE' },
      withdraw: { words: { zh: '撤回', en: 'Withdraw' }, from: ['SAID', 'SHOWN'], by: 'resident', to: 'WITHDRAWN', anytime: true },
    },
    whole: [],
  })

export const projectSay = defineCommentProcedure(project, { zh: '对项目的意见', en: 'Views on projects' })
export const topicSay = defineCommentProcedure(topic, { zh: '对议题的意见', en: 'Views on topics' })
