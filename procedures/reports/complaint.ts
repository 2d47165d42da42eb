/**
 * Complaint about a person (检举控告). Only the discipline office receives it. The investigation's findings are not stored on the platform.
 * Source: 信访工作条例 30.
 */
import { procedure } from '../engine/procedure.ts'
import { remedies } from '../remedies.ts'
import { reporterFields } from './report.ts'

export const complaint = procedure({
  code: 'complaint',
  version: 1,
  words: { zh: '检举控告', en: 'Misconduct complaint' },
  about: {
    zh: '仅纪委监委可见，不转交被反映人。',
    en: 'Visible only to the discipline office; never passed to the person reported.',
  },
  basis: 'PET-NO-LEAK',
  sealed: true,
  confided: 'DISCIPLINE',
  watchedBy: 'above',
  sides: { office: { may: 'take:case', whose: 'office' }, above: { may: 'take:case', whose: 'above' }, reporter: 'applicant' },
  forms: {
    complaint: {
      ...reporterFields,
      village: { words: { zh: '村（社区）', en: 'Village or community' }, type: 'text', brought: true },
      office: { words: { zh: '受理机关', en: 'Received by' }, type: 'entry', brought: true },
      above: { words: { zh: '逾期督办', en: 'Supervising office' }, type: 'entry', brought: true },
    },
    thing: {
      thing: {
        words: {
          zh: '要办的是什么事？请重新表述，勿涉及具体人员；原文、照片和录音不随件转出',
          en: 'Restate the issue without names. The original text, photos and audio are not forwarded',
        },
        short: { zh: '转办事项（不含人名）', en: 'Issue referred (no names)' },
        type: 'text',
      },
    },
    answer: {
      note: {
        words: { zh: '怎么答复反映人？请勿填写核查细节', en: 'What is the reply? Omit investigation details' },
        short: { zh: '答复（不含核查细节）', en: 'Reply (no investigation details)' },
        type: 'text',
      },
    },
  },
  voiding: { remedy: remedies.answered },
  opens: { by: 'reporter', form: 'complaint', state: 'NEW' },
  states: {
    NEW: { words: { zh: '纪委监委已收到', en: 'Received by the discipline office' }, within: 'COMPLAINT-TIMES.accept' },
    ACCEPTED: { words: { zh: '已受理', en: 'Accepted' }, within: 'COMPLAINT-TIMES.answer' },
    ANSWERED: { words: { zh: '已答复', en: 'Answered' }, end: 'done' },
    ELSEWHERE: { words: { zh: '不属受理范围', en: 'Outside remit' }, end: 'refused' },
  },
  steps: {
    accept: { words: { zh: '受理', en: 'Accept' }, from: 'NEW', by: 'office', to: 'ACCEPTED' },
    elsewhere: {
      words: { zh: '告知其他受理渠道', en: 'Refer elsewhere' },
      from: 'NEW',
      by: 'office',
      to: 'ELSEWHERE',
      form: 'answer',
    },
    toCentre: {
      words: { zh: '转受理中心（非检举控告）', en: 'Refer to intake centre (not misconduct)' },
      from: 'NEW',
      by: 'office',
      to: 'ELSEWHERE',
      form: 'thing',
      anytime: true,
    },
    answer: { words: { zh: '答复', en: 'Reply' }, from: 'ACCEPTED', by: 'office', to: 'ANSWERED', form: 'answer' },
  },
  whole: [],
})
