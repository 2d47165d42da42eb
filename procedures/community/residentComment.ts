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
    invites: { zh: '发表意见', en: 'Add a comment' },
    about: {
      zh: '意见经社区答复后匿名公开。',
      en: 'Comments are published anonymously with the community’s reply.',
    },
    sides: { resident: 'applicant', community: { may: 'take:case', whose: 'about' }, machine: 'machine' },
    forms: {
      say: {
        about: {
          words: { zh: '相关事项', en: 'Subject' },
          short: called,
          type: 'entry',
          among: { shown: code },
          listed: true,
          why: { zh: '意见将提交至承办社区。', en: 'Sent to the responsible community.' },
        },
        view: {
          words: { zh: '您怎么看？', en: 'What do you think?' },
          short: { zh: '意见内容', en: 'Comment' },
          type: 'text',
          listed: true,
          why: {
            zh: '意见将随答复公开，请勿填写他人姓名及隐私。',
            en: 'Published with the reply. Do not include other people’s personal details.',
          },
        },
      },
      answer: {
        answer: {
          words: { zh: '怎么答复？', en: 'What is the answer?' },
          short: { zh: '答复内容', en: 'Reply' },
          type: 'text',
          listed: true,
        },
        hurts: {
          words: { zh: '里面有没有骂人的话、别人的姓名或家事？', en: 'Does it insult or name anybody?' },
          short: { zh: '含辱骂或他人隐私', en: 'Contains abuse or personal details' },
          type: 'yes/no',
        },
      },
      reason: reasonForm,
    },
    tells: ['about', 'view', 'answer'],
    voiding: 'all',
    opens: { by: 'resident', form: 'say', state: 'SAID' },
    states: {
      SAID: { words: { zh: '待答复', en: 'Awaiting reply' }, within: 'COBUILD-TIMES.answer' },
      SHOWN: { words: { zh: '已答复', en: 'Answered' }, shown: 'everybody', within: 'COBUILD-TIMES.longest', otherwise: 'rest' },
      ALONE: { words: { zh: '已答复（不公开）', en: 'Answered privately' }, end: 'done' },
      WITHDRAWN: { words: { zh: '已撤回', en: 'Withdrawn' }, end: 'withdrawn' },
    },
    steps: {
      answer: {
        words: { zh: '答复', en: 'Reply' },
        from: 'SAID',
        by: 'community',
        to: [{ when: 'answers.hurts', to: 'ALONE' }, { to: 'SHOWN' }],
        form: 'answer',
      },
      takeDown: {
        words: { zh: '取消公开', en: 'Unpublish' },
        from: 'SHOWN',
        by: 'community',
        to: 'ALONE',
        form: 'reason',
        anytime: true,
      },
      rest: { words: { zh: '公开期满', en: 'Publication ended' }, from: 'SHOWN', by: 'machine', to: 'ALONE' },
      withdraw: { words: { zh: '撤回', en: 'Withdraw' }, from: ['SAID', 'SHOWN'], by: 'resident', to: 'WITHDRAWN', anytime: true },
    },
    whole: [],
  })

export const projectSay = defineCommentProcedure(project, { zh: '项目意见', en: 'Project comments' })
export const topicSay = defineCommentProcedure(topic, { zh: '议题意见', en: 'Topic comments' })
